package dev.torc.commands.feature.shield;

import dev.torc.commands.call.Call;
import dev.torc.commands.call.CommandException;
import dev.torc.commands.call.ServerState;
import dev.torc.commands.call.environment.ReplicaMiss;
import dev.torc.commands.call.state.StateKey;
import dev.torc.protocol.reply.Errors;
import dev.torc.store.Keyspace;
import dev.torc.store.Partition.Access;
import dev.torc.store.Record;
import dev.torc.store.hashing.Key;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/**
 * Lets a primary count the loads that begin at its replicas. A replica tells it the misses of a client's turn by TORC
 * MISSED, and holds the turn's replies until it has answered. So a load is counted before it begins.
 *
 * <p>If the primary does not answer soon, the replies leave and the misses are told as <em>late</em>. A delete and the
 * load's SET may both have come by then, so the primary drops the key. One per event loop.
 */
public final class ReplicaMisses {
    private static final StateKey<Call, ReplicaMisses> KEY = new StateKey<>(call -> new ReplicaMisses(call.server()));

    /** Replies wait for a quarter of the rule's time, within these bounds. */
    private static final long PATIENCE_MS_MIN = 100;

    private static final long PATIENCE_MS_MAX = 2_000;

    private static final String CANNOT_DROP = "TRYAGAIN this server cannot delete keys now";

    private final ServerState server;
    private final List<ReplicaMiss> ofTurn = new ArrayList<>();

    private ReplicaMisses(ServerState server) {
        this.server = server;
    }

    public static ReplicaMisses of(Call call) {
        return call.states().get(KEY);
    }

    // ---- the replica

    static boolean areOnReplica(Call call) {
        return call.keyspace().isHeld(Keyspace.Hold.REPLICA);
    }

    /** Notes a load that was just opened, if this server is a replica. */
    static void opened(Call call, Key key, ShieldedKey known) {
        if (areOnReplica(call)) {
            long patienceMs = Math.clamp(known.rule.windowMs() / 4, PATIENCE_MS_MIN, PATIENCE_MS_MAX);
            of(call).add(call.db(), key, known.rule, known.isRefreshing, 0, patienceMs);
        }
    }

    private void add(int db, Key key, ActiveRule rule, boolean isEarly, long ageMs, long patienceMs) {
        String name = new String(key.toArray(), StandardCharsets.ISO_8859_1);
        long atMs = server.bootTimeMs() - ageMs;
        ofTurn.add(new ReplicaMiss(db, name, isEarly, atMs, patienceMs, rule.history::loadedAtPrimary));
    }

    /** Returns whether the running turn has had a miss. Then {@link #tellPrimary} must end it. */
    public boolean any() {
        return !ofTurn.isEmpty();
    }

    /** Ends a turn. Its replies may go when the result is complete. */
    public CompletableFuture<?> tellPrimary() {
        List<ReplicaMiss> misses = List.copyOf(ofTurn);
        ofTurn.clear();
        return server.replication().tellPrimary(misses);
    }

    // ---- the primary

    /** TORC MISSED key [EARLY | LATE ms]. A replica that has replicas passes it on. */
    public static void missed(Call call) {
        boolean isEarly = call.count() == 4 && call.is(3, "early");
        boolean isLate = call.count() == 5 && call.is(3, "late");
        if (call.count() > 3 && !isEarly && !isLate) {
            throw new CommandException(Errors.SYNTAX);
        }
        long ageMs = isLate ? Math.clamp(call.requireInteger(4), 0, Integer.MAX_VALUE) : 0;
        Key key = call.key(2);
        PartitionShield shield = PartitionShield.of(call.partition(key));
        ActiveRule rule = shield == null ? null : shield.ruleOf(key);
        if (shield == null || rule == null) {
            call.reply().integer(0);
            return;
        }
        if (!isLate) {
            open(call, shield, key, rule, isEarly);
        } else if (areOnReplica(call)) {
            of(call).add(call.db(), key, rule, false, ageMs, 0);
        } else if (!dropAfterLateMiss(call, shield, key, rule, ageMs)) {
            call.reply().error(CANNOT_DROP);
            return;
        }
        call.reply().integer(rule.history.forReplicasMs());
    }

    private static void open(Call call, PartitionShield shield, Key key, ActiveRule rule, boolean isEarly) {
        long record = call.findMetadata(key, Access.PEEK); // reports an invalidated tag before the load opens
        long nowMs = shield.shield.nowMs();
        ShieldedKey known = shield.open(call.db(), key, rule, nowMs);
        known.isRefreshing = record != 0 && (isEarly || known.isRefreshing(record));
        if (isEarly && record != 0) {
            known.expireAtMs = Record.expireAtMs(record, Record.layout(record));
            rule.history.refreshBegun();
        }
        known.missed(0, call.keyspace().invalidations().last(), nowMs);
        opened(call, key, known);
    }

    /** Returns false if the key cannot be dropped now. */
    private static boolean dropAfterLateMiss(Call call, PartitionShield shield, Key key, ActiveRule rule, long ageMs) {
        long nowMs = shield.shield.nowMs();
        long missedMs = nowMs - ageMs;
        if (shield.takenOverMs(call.db(), key.hash()) >= Math.max(1, missedMs)) {
            return true; // this server has reckoned with such loads since it took over
        }
        if (!call.keyspace().mayDelete()) {
            return false;
        }
        call.partition(key).drop(call.db(), key);
        shield.lostTrack(call.db(), key, rule, missedMs + rule.windowMs(), nowMs);
        return true;
    }
}
