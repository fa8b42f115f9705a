package dev.torc.replication;

import dev.torc.commands.call.ServerState;
import dev.torc.commands.call.environment.Cluster;
import dev.torc.commands.call.spec.CommandSpec;
import dev.torc.commands.feature.cluster.LocalReads;
import dev.torc.commands.feature.events.KeyWatch;
import dev.torc.links.Heartbeat;
import dev.torc.links.MetadataVersion;
import dev.torc.protocol.reply.Errors;
import dev.torc.replication.replica.Target;
import dev.torc.settings.BooleanSetting;
import dev.torc.store.hashing.SlotSet;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Lets a node of a cluster answer reads until a deadline, which the cluster's decisions keep moving. Beyond it the node
 * cannot show how old its data is. It then refuses reads, and tells clients that track keys to forget them.
 * Thread-safe.
 */
final class ReadGate {
    /** How long a change of primaries may stop reads before clients must forget their keys. It mostly takes less. */
    private static final long CHANGE_NS = TimeUnit.SECONDS.toNanos(1);

    private final ServerState server;
    private final ServerRole role;
    private final BooleanSetting allowsOldValues;

    private volatile long untilNs;
    private volatile long untilBootTimeMs;

    /** {@link #untilNs} by the wall clock, which commands have read already. */
    private volatile long untilWallMs;

    private volatile boolean isOver = true;
    private volatile boolean asksForPromises;
    private volatile @Nullable Map<String, Long> readLeases;
    private volatile SlotSet watermarkSlots = SlotSet.NONE;

    /** Whether reads have stopped for another reason than a change of primaries, or for longer. */
    private volatile boolean isOutdated;

    private long changeEndsNs;
    private boolean hasServed;

    ReadGate(ServerState server, ServerRole role) {
        this.server = server;
        this.role = role;
        this.allowsOldValues = server.settings().cluster.allowReadsWhenDown;
        this.changeEndsNs = server.nanoTime();
    }

    /** Sets the deadline, for the monotonic clock and for the boot-time clock. */
    synchronized void openUntil(long deadlineNs, long deadlineMs) {
        untilNs = deadlineNs;
        untilBootTimeMs = deadlineMs;
        untilWallMs = deadlineMs - server.bootTimeMs() + server.wallMs();
        look();
    }

    /** Sets the slots that this replica's watermark covers. */
    void watermarkSlots(SlotSet slots) {
        watermarkSlots = slots;
    }

    /** Notes that a change of primaries may stop reads from now on. Near caches outlive it if it is quick. */
    synchronized void expectChange() {
        changeEndsNs = server.nanoTime() + CHANGE_NS;
        look();
    }

    /** Compares the deadline with the clocks. Called ten times a second. */
    synchronized void look() {
        isOver = hasPassed(untilNs, untilBootTimeMs);
        boolean serves = isCurrent(server.wallMs());
        boolean wasOutdated = isOutdated;
        isOutdated = !serves && server.nanoTime() - changeEndsNs >= 0;
        if (isOutdated && !wasOutdated) {
            KeyWatch.of(server).tracking().invalidateAll();
        }
        if (hasServed && isOutdated && isInShard()) {
            hasServed = false;
            server.log()
                    .warn(
                            "This node cannot bound its staleness, so it {}",
                            allowsOldValues.isOn() ? "may serve stale values" : "refuses reads until it can");
        }
        hasServed |= serves;
    }

    /** Returns whether the deadline had passed at the last look. */
    boolean isClosed() {
        return isOver;
    }

    boolean isOutdated() {
        return isOutdated;
    }

    boolean hasPassed(long deadlineNs, long deadlineMs) {
        return server.nanoTime() - deadlineNs >= 0 || server.bootTimeMs() >= deadlineMs;
    }

    // ---- what commands ask

    /** Returns why this node must not run a command at this wall time, or null. */
    @Nullable String refusal(CommandSpec command, long nowMs) {
        if (isCurrent(nowMs) || !readsData(command)) {
            return null;
        }
        Target target = role.target();
        boolean follows = target != null && !target.isNobody();
        if (follows && command.group().equals("pubsub")) {
            return null; // shard channels have slots, but no data
        }
        if (command.isWrite() && isInShard() && !isNamedPrimary()) {
            return Errors.READ_ONLY.text(); // as when it is current, so the client looks for the primary
        }
        if (!allowsOldValues.isOn() || target != null && !follows) {
            return Errors.CLUSTER_DOWN.text();
        }
        return command.isWrite() ? Errors.CLUSTER_DOWN_FOR_WRITES.text() : null;
    }

    /** SCAN, KEYS and RANDOMKEY do not wait for a change of primaries as others do, so they go on during one. */
    private boolean readsData(CommandSpec command) {
        return command.concernsKeys()
                || isOutdated && command.isReadonly() && command.group().equals("generic") && isInShard();
    }

    /** Returns whether this replica must not answer a READONLY client about a slot. */
    boolean isTooOld(int slot, long nowMs) {
        return !(isCurrent(nowMs) && watermarkSlots.contains(slot)) && !allowsOldValues.isOn();
    }

    /** Returns whether this server is a primary, and no other one can have acknowledged a write. */
    boolean leads(long nowMs) {
        return role.isPrimary() && isOpen(nowMs);
    }

    /** A replica that the topology names as primary gets ordinary reads, and its data is not good enough for those. */
    private boolean isCurrent(long nowMs) {
        Target target = role.target();
        return isOpen(nowMs) && (target == null || !target.isNobody() && !isNamedPrimary());
    }

    /** {@link #isOver} is renewed ten times a second. If that thread was stopped for longer, the wall clock decides. */
    private boolean isOpen(long nowMs) {
        return !isOver && nowMs < untilWallMs;
    }

    private boolean isNamedPrimary() {
        Cluster cluster = server.cluster();
        return cluster != null && cluster.view().isPrimary();
    }

    private boolean isInShard() {
        Cluster cluster = server.cluster();
        return cluster != null && cluster.view().myShard() != null;
    }

    // ---- what a primary tells its replicas

    /** Sets the monotonic expiry of each process's read lease; null while leases are not in use. */
    void grant(@Nullable Map<String, Long> untilNs) {
        readLeases = untilNs;
    }

    void askForPromises(boolean ask) {
        asksForPromises = ask;
    }

    /**
     * Returns the part of a heartbeat that makes a time which a replica has sent its watermark. Another shard may
     * already write to frozen slots, so a primary that has some gives no watermark.
     */
    Heartbeat.Reads watermarkFor(String process, long replicasNs) {
        long leaseNs = Heartbeat.Reads.NO_LEASES;
        if (readLeases instanceof Map<String, Long> granted) {
            leaseNs = granted.get(process) instanceof Long expiryNs
                            && !LocalReads.of(server).isSuspended()
                    ? Math.max(0, expiryNs - server.nanoTime())
                    : 0;
        }
        Cluster cluster = server.cluster();
        boolean givesWatermark =
                leads(server.wallMs()) && (cluster == null || !cluster.view().hasFrozen());
        MetadataVersion known = MetadataVersion.of(server);
        long watermarkNs = givesWatermark ? replicasNs : Heartbeat.Reads.NO_TIME;
        return new Heartbeat.Reads(watermarkNs, known.topologyEpoch(), known.definitions(), asksForPromises, leaseNs);
    }
}
