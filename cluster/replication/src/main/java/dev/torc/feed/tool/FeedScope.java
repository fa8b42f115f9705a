package dev.torc.feed.tool;

import dev.torc.commands.call.ServerState;
import dev.torc.commands.call.client.Client;
import dev.torc.commands.call.environment.Cluster;
import dev.torc.commands.call.environment.ClusterView;
import dev.torc.commands.feature.users.Users;
import dev.torc.store.Keyspace;
import dev.torc.store.hashing.Homes;
import dev.torc.store.hashing.KeySelection;
import dev.torc.store.hashing.SlotSet;
import dev.torc.store.hashing.Slots;
import java.util.BitSet;
import java.util.function.LongPredicate;
import org.jspecify.annotations.Nullable;

/** What a tool's feed shows: which slots, and whether users. The feed ends when it may not show that any more. */
final class FeedScope {
    private final ServerState server;
    private final Client client;
    private final LongPredicate leads;
    private final SlotSet slots;
    private final Homes homes;
    private final KeySelection keys;
    private final boolean areSlotsNamed;
    private final boolean isOnReplica;
    private final boolean hasUsers;

    /** The last view in which the slots were in order. */
    private @Nullable ClusterView checked;

    /**
     * @param named the slots that the tool has asked for, or null
     * @param leads whether this server is a primary that may answer reads, at a wall time
     */
    FeedScope(ServerState server, Client client, @Nullable SlotSet named, LongPredicate leads) {
        this.server = server;
        this.client = client;
        this.leads = leads;
        Cluster cluster = server.cluster();
        this.slots = named != null ? named : cluster == null ? SlotSet.ALL : slotsOf(cluster.view());
        this.homes = server.keyspace().homes();
        this.keys = homes.select(slots);
        this.areSlotsNamed = named != null;
        this.isOnReplica = server.keyspace().isHeld(Keyspace.Hold.REPLICA);
        this.hasUsers = may("acl|list");
    }

    private static SlotSet slotsOf(ClusterView view) {
        BitSet mine = new BitSet();
        for (int slot = 0; slot < Slots.COUNT; slot++) {
            mine.set(slot, view.has(slot));
        }
        return SlotSet.of(mine);
    }

    SlotSet slots() {
        return slots;
    }

    Homes homes() {
        return homes;
    }

    KeySelection keys() {
        return keys;
    }

    boolean isOnReplica() {
        return isOnReplica;
    }

    /** Returns whether the feed shows users. They have the hashes of their passwords, as in ACL LIST. */
    boolean hasUsers() {
        return hasUsers;
    }

    private boolean may(String command) {
        return Users.of(server).mayRunOnAllKeys(client, command);
    }

    /** Returns the error that refuses or ends the feed, or null. Asked after reading and before sending. */
    @Nullable String refusal() {
        if (!may("torc|feed")) {
            return "NOPERM a feed shows all keys (expected: a user who may run TORC FEED and read every key of every"
                    + " database)";
        }
        if (hasUsers && !may("acl|list")) {
            return "TRYAGAIN the permissions of this user have changed";
        }
        if (!isOnReplica && !leads.test(server.wallMs())) {
            return "TRYAGAIN this node is not the primary now";
        }
        Cluster cluster = server.cluster();
        return cluster == null || hasSlots(cluster.view())
                ? null
                : "TRYAGAIN slots of this feed move, or belong to another shard (expected: a new feed for each shard)";
    }

    /** Frozen slots count as gone, because this server deletes their keys soon, and no tool may follow that. */
    private boolean hasSlots(ClusterView view) {
        if (!homes.equals(server.keyspace().homes()) && !slots.equals(SlotSet.ALL)) {
            return false;
        }
        if (!view.equals(checked)) {
            SlotSet mine = slotsOf(view);
            for (int slot = 0; slot < Slots.COUNT; slot++) {
                if (slots.contains(slot)
                        ? !mine.contains(slot) || view.isFrozen(slot)
                        : mine.contains(slot) && !areSlotsNamed) {
                    return false;
                }
            }
            checked = view;
        }
        return true;
    }
}
