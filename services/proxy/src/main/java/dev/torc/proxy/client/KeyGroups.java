package dev.torc.proxy.client;

import dev.torc.commands.call.spec.CommandSpec;
import dev.torc.commands.call.spec.KeyFinder;
import dev.torc.commands.call.spec.KeyPositions;
import dev.torc.protocol.reply.Errors;
import dev.torc.proxy.hotkeys.WrittenKeys;
import dev.torc.proxy.resp.CommandWords;
import dev.torc.proxy.topology.Placement;
import dev.torc.store.hashing.Homes;
import dev.torc.store.hashing.PlacementRules;
import dev.torc.store.hashing.Slots;
import dev.torc.store.hashing.WholeDatabases;
import java.util.Arrays;

/** Finds the groups that a command's keys belong to. One object serves all commands of a loop. */
final class KeyGroups {
    /** Result for a command whose keys belong to several groups. */
    static final int SEVERAL = -2;

    private static final String PINNED = "database 16 with the line 'cluster-whole-databases 1' on Torc's nodes";
    private static final String SPLIT = "the proxy's option split-multi if the commands need not be atomic";

    private final KeyPositions keys = new KeyPositions();

    /** Returns the group of all keys, {@link #SEVERAL}, or {@link ClientRequest#ANY_GROUP} if there is no key. */
    int of(CommandSpec spec, CommandWords words, Client client) {
        int first = spec.firstKey();
        if (first > 0 && spec.lastKey() == first && !spec.hasMovableKeys()) {
            return first < words.count() ? group(words, first, client) : ClientRequest.ANY_GROUP;
        }
        if (spec.name().equals("spublish")) {
            return client.loop()
                    .placement()
                    .group(words.address(1), words.length(1)); // shard channels have slots like keys
        }
        if (!KeyFinder.find(spec, words, keys)) {
            return spec.hasMovableKeys() ? groupWithoutKeys(spec, words, client) : ClientRequest.ANY_GROUP;
        }
        int group = groupOfKey(0, words, client);
        for (int i = 1; i < keys.count(); i++) {
            if (!client.loop().placement().areTogether(group, groupOfKey(i, words, client))) {
                return SEVERAL;
            }
        }
        return group;
    }

    /** A script may build the names of its keys. If nothing tells which, it runs with the database's oldest rule. */
    private static int groupWithoutKeys(CommandSpec spec, CommandWords words, Client client) {
        int database = client.state().database;
        Placement placement = client.loop().placement();
        Homes homes = placement.homes();
        int slot = client.loop().proxy().homeOfWhole(placement, database);
        if (slot == Homes.NO_SLOT && homes.hasRules(database) && spec.group().equals("scripting")) {
            int first = Homes.SCRIPT_ARGUMENTS;
            slot = homes.ofScript(
                    database,
                    words.count() - first,
                    i -> homes.ofRule(database, words.address(first + i), words.length(first + i)));
            if (slot == Homes.NO_SLOT) {
                slot = homes.rules().of(database).stream()
                        .mapToInt(PlacementRules.Group::slot)
                        .findFirst()
                        .orElse(Homes.NO_SLOT);
            }
        }
        return slot == Homes.NO_SLOT ? ClientRequest.ANY_GROUP : slot;
    }

    /** Returns the hashes of the keys that a command may write, for {@link WrittenKeys}. */
    int[] written(CommandSpec spec, CommandWords words) {
        return WrittenKeys.of(spec, words, keys);
    }

    private int groupOfKey(int i, CommandWords words, Client client) {
        return group(words, keys.position(i), client);
    }

    private static int group(CommandWords words, int key, Client client) {
        int database = client.state().database;
        int group = client.loop().placement().group(database, words.address(key), words.length(key));
        // A route may have sent the key to a pool, whose groups lie above the cluster's slots.
        return group < Slots.COUNT && client.loop().proxy().whole().has(database)
                ? WholeDatabases.homeOf(database)
                : group;
    }

    /** Returns the error for a command whose keys are of several groups. */
    static String crossSlot(Placement placement) {
        return Errors.CROSS_SLOT.text() + (placement.isCluster() ? " (expected: one hash tag, or " + PINNED + ")" : "");
    }

    /** Returns the error for a transaction that the proxy could split. */
    static String crossSlotInMulti(Placement placement) {
        return Errors.CROSS_SLOT.text() + " (expected: " + SPLIT
                + (placement.isCluster() ? ", one hash tag, or " + PINNED : "") + ")";
    }

    /**
     * Returns the group and the number of each key, sorted by both. Keys are numbered from 0, groups are in the upper
     * half. Valid after {@link #of}.
     */
    long[] sorted(CommandWords words, Client client) {
        long[] sorted = new long[keys.count()];
        for (int i = 0; i < sorted.length; i++) {
            sorted[i] = (long) groupOfKey(i, words, client) << 32 | i;
        }
        Arrays.sort(sorted);
        return sorted;
    }

    /** Returns the index of a key among the command's words. */
    int position(int key) {
        return keys.position(key);
    }
}
