package dev.torc.proxy.client;

import dev.torc.commands.call.spec.CommandSpec;
import dev.torc.commands.call.spec.KeyFinder;
import dev.torc.commands.call.spec.KeyPositions;
import dev.torc.proxy.topology.Placement;
import java.util.Arrays;

/** Finds the groups that a command's keys belong to. One object serves all commands of a loop. */
final class KeyGroups {
    /** Result for a command whose keys belong to several groups. */
    static final int SEVERAL = -2;

    private final KeyPositions keys = new KeyPositions();

    /** Returns the group of all keys, {@link #SEVERAL}, or {@link ClientRequest#ANY_GROUP} if there is no key. */
    int of(CommandSpec spec, CommandWords words, Placement placement) {
        int first = spec.firstKey();
        if (first > 0 && spec.lastKey() == first && !spec.hasMovableKeys()) {
            return first < words.count()
                    ? placement.group(words.address(first), words.length(first))
                    : ClientRequest.ANY_GROUP;
        }
        if (spec.name().equals("spublish")) {
            return placement.group(words.address(1), words.length(1)); // shard channels have slots like keys
        }
        if (!KeyFinder.find(spec, words, keys)) {
            return ClientRequest.ANY_GROUP;
        }
        int group = groupOfKey(0, words, placement);
        for (int i = 1; i < keys.count(); i++) {
            if (groupOfKey(i, words, placement) != group) {
                return SEVERAL;
            }
        }
        return group;
    }

    /** Finds the keys among a command's words. */
    KeyPositions positions(CommandSpec spec, CommandWords words) {
        KeyFinder.find(spec, words, keys);
        return keys;
    }

    /** Returns the hashes of the keys that a command may write, for {@link WrittenKeys}. */
    int[] written(CommandSpec spec, CommandWords words) {
        return WrittenKeys.of(spec, words, keys);
    }

    private int groupOfKey(int i, CommandWords words, Placement placement) {
        int at = keys.position(i);
        return placement.group(words.address(at), words.length(at));
    }

    /**
     * Returns the group and the number of each key, sorted by both. Keys are numbered from 0, groups are in the upper
     * half. Valid after {@link #of}.
     */
    long[] sorted(CommandWords words, Placement placement) {
        long[] sorted = new long[keys.count()];
        for (int i = 0; i < sorted.length; i++) {
            sorted[i] = (long) groupOfKey(i, words, placement) << 32 | i;
        }
        Arrays.sort(sorted);
        return sorted;
    }

    /** Returns the index of a key among the command's words. */
    int position(int key) {
        return keys.position(key);
    }
}
