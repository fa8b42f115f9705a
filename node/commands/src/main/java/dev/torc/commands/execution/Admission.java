package dev.torc.commands.execution;

import dev.torc.commands.call.AdmissionCheck;
import dev.torc.commands.call.Call;
import dev.torc.commands.call.CommandRegistry;
import dev.torc.commands.call.Locking;
import dev.torc.commands.call.MemoryNeed;
import dev.torc.commands.call.ScriptFlag;
import dev.torc.commands.call.ServerState;
import dev.torc.commands.call.TextTooLongException;
import dev.torc.commands.call.client.Client;
import dev.torc.commands.call.client.KeptRequest;
import dev.torc.commands.call.client.Transaction;
import dev.torc.commands.call.client.Wait;
import dev.torc.commands.call.client.WaitList;
import dev.torc.commands.call.environment.AllShards;
import dev.torc.commands.call.environment.Cluster;
import dev.torc.commands.call.environment.ClusterView;
import dev.torc.commands.call.environment.Persistence;
import dev.torc.commands.call.environment.Replication;
import dev.torc.commands.call.environment.WriteLog;
import dev.torc.commands.call.spec.CommandFlag;
import dev.torc.commands.call.spec.CommandSpec;
import dev.torc.commands.call.spec.KeyPositions;
import dev.torc.commands.call.spec.Rejection;
import dev.torc.commands.call.spec.Trait;
import dev.torc.commands.feature.blocking.BlockedCommand;
import dev.torc.commands.feature.maintenance.HandOverNotices;
import dev.torc.commands.feature.maintenance.Maintenance;
import dev.torc.commands.feature.stats.CommandStats;
import dev.torc.commands.feature.stats.LatencyMonitor;
import dev.torc.commands.feature.stats.RegionWait;
import dev.torc.heap.HeapExhaustedException;
import dev.torc.memory.CheckedMode;
import dev.torc.protocol.reply.Errors;
import dev.torc.store.Compression;
import dev.torc.store.Keyspace;
import dev.torc.store.Partition;
import dev.torc.store.SecondaryIndexes;
import dev.torc.store.SsdTier;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Decides whether a command may run now. It checks arguments, permissions, slots, memory, disk, role and pauses in
 * Redis's order, and evicts to make room for the write. Holds no locks. One per event loop.
 */
final class Admission {
    /** The decision about a command. */
    enum Verdict {
        /** Run it, and call {@link #releaseRoom} afterwards. */
        RUN,
        /** Do not run it; the error was replied. */
        REFUSED,
        /** Do not run it; its client is postponed, and the command comes again. */
        POSTPONED
    }

    /** What an entry takes in memory beyond its key and value, about. */
    private static final int ENTRY_BYTES = 64;

    private final ServerState server;
    private final Keyspace keyspace;
    private final CommandRegistry registry;
    private final Call call;
    private final CommandStats stats;
    private final LatencyMonitor latencies;
    private final WriteLog log;
    private final SlotCheck slots;
    private final Checks checks;

    private final SsdPrefetch values;

    private boolean lacksMemory;

    private final Transactions transactions;

    /** PING, which is refused like a write when the disk fails, so that monitoring notices. */
    private final @Nullable CommandSpec ping;

    /** SET and GET. A script is refused whenever the server's state forbids the one that it resembles. */
    private final @Nullable CommandSpec anyWrite;

    private final @Nullable CommandSpec anyRead;

    private final @Nullable CommandSpec clusterSlots;

    private long reservedBytes;

    /** The topology when the last script or transaction was admitted, or null outside a cluster. */
    private @Nullable ClusterView admittedIn;

    Admission(
            ServerState server, Call call, CommandStats stats, WriteLog log, Transactions transactions, Checks checks) {

        this.transactions = transactions;
        this.server = server;
        this.keyspace = server.keyspace();
        this.registry = server.commands();
        this.call = call;
        this.stats = stats;
        this.latencies = LatencyMonitor.of(server);
        this.log = log;
        this.slots = new SlotCheck(server);
        this.checks = checks;
        this.values = new SsdPrefetch(server, call);
        this.ping = registry.table().own("ping");
        this.anyWrite = registry.table().own("set");
        this.anyRead = registry.table().own("get");
        CommandSpec cluster = registry.table().own("cluster");
        this.clusterSlots = cluster == null ? null : cluster.subcommand("slots");
    }

    /**
     * Decides about the command that the call has begun.
     *
     * @param hash the hash of its key, if it has exactly one
     */
    Verdict check(Client client, CommandSpec spec, long hash, long nowMs) {
        if (registry.isScript(spec)) {
            noteTopology();
        }
        String refusal = refusal(client, spec, hash);
        if (client.postponed()) {
            return Verdict.POSTPONED; // its slots are frozen
        }
        if (refusal == null && !isForOthersToo(client, spec)) {
            if (isHeldForCluster(client, spec, nowMs)) {
                return Verdict.POSTPONED; // another node is becoming primary: check the command again afterwards
            }
            if (client.isArrival()
                    && spec.concernsKeys()
                    && Maintenance.of(server).holds(client, mayWrite(spec))) {
                return Verdict.POSTPONED;
            }
            if (spec == clusterSlots && HandOverNotices.of(server).holdsTopology(client)) {
                return Verdict.POSTPONED;
            }
            Compression compression = keyspace.compression();
            if (compression != null && isImport(spec) && compression.delaysImport(neededBytes(spec))) {
                return awaitCompression(client);
            }
            boolean mayShrink = mayShrink();
            refusal = refusalNow(client, spec, hash, nowMs);
            if (lacksMemory && mayShrink && (neededBytes(spec) > 0 || registry.isScript(spec))) {
                return awaitCompression(client);
            }
            if (refusal != null && isHeldForCluster(client, spec, nowMs)) {
                return Verdict.POSTPONED; // the hold began with the refusal's reason, just after the first look
            }
        }
        if (refusal == null && isForOthersToo(client, spec)) {
            return runEverywhere(client, spec);
        }
        if (refusal != null) {
            reject(refusal, spec);
            return Verdict.REFUSED;
        }
        boolean writes = mayWrite(spec);
        return waits(client, spec, writes, nowMs, writes ? journaledBytes(spec) : 0)
                        || writes && isDelayedByIndex(client, spec) && awaitsIndexes(client)
                        || awaitsValues(client, spec)
                ? Verdict.POSTPONED
                : Verdict.RUN;
    }

    /**
     * Whether a command on the {@link FastPath} may run without {@link #check}: its key is here, nothing pauses, and
     * there is room for it. If not, nothing has happened yet.
     *
     * @param bytes the size of its request
     */
    boolean allowsAgain(Client client, CommandSpec spec, long hash, int bytes, long nowMs) {
        Cluster cluster = server.cluster();
        boolean allows = (cluster == null || slots.leads(cluster.view(), client, hash))
                && !server.pause().isOn(nowMs)
                && (!spec.isWrite() || hasRoomAtHand(bytes));
        if (CheckedMode.ON && allows) {
            CheckedKeys.of(call).hasRights(spec);
            CheckedKeys.of(call).hasSlots(spec);
        }
        return allows;
    }

    private boolean hasRoomAtHand(int bytes) {
        SecondaryIndexes indexes = keyspace.indexes();
        return keyspace.memory().hasRoomAtHand(ENTRY_BYTES + bytes)
                && log.hasRoomFor(bytes)
                && (indexes == null || !indexes.areBehind());
    }

    /** Whether the client's rights and the features allow a command again that they have just allowed. */
    boolean allowsRepeats(Client client) {
        return checks.allowRepeats(client);
    }

    /** Whether the client is postponed by a pause, as while its shard changes primaries. */
    private boolean isHeldForCluster(Client client, CommandSpec spec, long nowMs) {
        return server.cluster() != null && server.pause().holds(client, spec, mayWrite(spec), nowMs);
    }

    /** Looks ahead at a command that runs after the one for whose values the client waits. */
    void fetchEarly(CommandSpec spec, Client client) {
        SsdTier tier = keyspace.ssd();
        if (tier != null && spec.allowsArguments(call.count())) {
            values.fetchEarly(tier, spec, client);
        }
    }

    /** Whether the client is postponed because values of several keys are on the SSD. */
    private boolean awaitsValues(Client client, CommandSpec spec) {
        SsdTier tier = keyspace.ssd();
        if (tier == null || registry.locking(spec) == Locking.KEY || client.transaction() != null) {
            return false;
        }
        values.clear();
        values.add(spec, client.db());
        return values.fetch(tier, client);
    }

    /** Whether all shards of the cluster must run the command, not only this server. */
    private boolean isForOthersToo(Client client, CommandSpec spec) {
        return registry.isForAllShards(spec) && server.cluster() != null && !client.forOneShard();
    }

    /**
     * Has all shards run the command, this one included. Each gets it over a connection and checks it like any other.
     */
    private Verdict runEverywhere(Client client, CommandSpec spec) {
        if (RegionWait.isUnderWay(client)) {
            return awaitRegions(spec);
        }
        List<byte[]> words = new ArrayList<>();
        try {
            for (int i = 0; i < call.count(); i++) {
                words.add(call.bytes(i));
            }
        } catch (TextTooLongException | HeapExhaustedException e) {
            reject(String.valueOf(e.getMessage()), spec);
            return Verdict.REFUSED;
        }
        String answer =
                server.replication().allShards().run(client, spec.has(Trait.IN_DATABASE) ? client.db() : 0, words);
        if (answer == null) {
            return Verdict.POSTPONED;
        }
        if (AllShards.isDone(answer) && RegionWait.isAskedFor(call)) {
            return awaitRegions(spec);
        }
        if (answer.startsWith(":")) {
            call.reply().integer(Long.parseLong(answer.substring(1)));
        } else if (AllShards.isDone(answer)) {
            call.reply().ok();
        } else {
            reject(answer, spec);
        }
        return Verdict.REFUSED;
    }

    /** Answers when all other regions have what the command did. */
    private Verdict awaitRegions(CommandSpec spec) {
        String error = RegionWait.go(call);
        if (error == null) {
            return Verdict.POSTPONED;
        }
        if (error.isEmpty()) {
            call.reply().ok();
        } else {
            reject(error, spec);
        }
        return Verdict.REFUSED;
    }

    /** Decides whether EXEC may run all commands that the client has queued. */
    Verdict checkExec(Client client, Transaction transaction, CommandSpec exec, long nowMs) {
        noteTopology();
        Call.Request outer = call.request();
        CommandSpec strictest = exec;
        long neededBytes = 0;
        long journaledBytes = 0;
        boolean deniesOom = false;
        boolean isDelayed = false;
        String refusal = checks.refusal(client, exec, AdmissionCheck.Context.COMMAND);
        int slot = -1;
        boolean mayEvict = keyspace.memory().maxmemory() != 0;
        Partition first = null;
        values.clear();
        for (long at = transaction.first(); at != 0 && refusal == null; at = KeptRequest.next(at)) {
            CommandSpec spec = registry.spec(KeptRequest.specIndex(at));
            call.queuedArguments(at);
            call.begin(client, spec, nowMs);
            long hash = KeptRequest.keyHash(at);
            String elsewhere = elsewhere(client, spec, hash);
            Cluster cluster = server.cluster();
            int next = cluster == null ? -1 : slots.slot(spec, call, hash);
            if (cluster != null && next >= 0 && !client.postponed()) {
                boolean apart = slot >= 0 && !slots.mayBeTogether(slot, next, cluster.view());
                elsewhere = elsewhere == null && apart ? Errors.CROSS_SLOT.text() : elsewhere;
                slot = next;
            }
            if (elsewhere != null || client.postponed()) {
                call.request(outer);
                if (elsewhere == null) {
                    return Verdict.POSTPONED;
                }
                reject(elsewhere, exec);
                return Verdict.REFUSED;
            }
            if (keyspace.ssd() != null) {
                values.add(spec, client.db());
            }
            refusal = refusal(spec, nowMs);
            if (refusal != null && isHeldForCluster(client, spec, nowMs)) {
                call.request(outer);
                return Verdict.POSTPONED;
            }
            if (mayEvict && first == null) {
                first = partitionOf(spec, hash);
            }
            neededBytes += neededBytes(spec);
            deniesOom |= neededBytes(spec) > 0;
            if (mayWrite(spec)) {
                strictest = spec;
                journaledBytes += journaledBytes(spec);
                isDelayed |= isDelayedByIndex(client, spec);
            }
        }
        call.request(outer);
        boolean mayShrink = mayShrink();
        lacksMemory = refusal == null && mayEvict && !hasRoom(neededBytes, first, nowMs);
        if (lacksMemory && mayShrink && registry.mayWrite(strictest)) {
            return awaitCompression(client);
        }
        if (lacksMemory && deniesOom) {
            refusal = Errors.OUT_OF_MEMORY.text();
        }
        if (refusal != null) {
            reject(Errors.execAborted(refusal), exec);
            return Verdict.REFUSED;
        }
        SsdTier tier = keyspace.ssd();
        return waits(client, strictest, registry.mayWrite(strictest), nowMs, journaledBytes)
                        || isDelayed && awaitsIndexes(client)
                        || tier != null && values.fetch(tier, client)
                ? Verdict.POSTPONED
                : Verdict.RUN;
    }

    /** Whether the call's command may change keys. A script may, unless it declares that it does not. */
    private boolean mayWrite(CommandSpec spec) {
        if (!registry.mayWrite(spec)) {
            return false;
        }
        Set<ScriptFlag> flags = registry.scriptFlags(spec, call);
        return flags == null || !flags.contains(ScriptFlag.NO_WRITES);
    }

    /**
     * Whether the client is postponed, because of a pause or because the journal has no room for the command's changes.
     */
    private boolean waits(Client client, CommandSpec spec, boolean writes, long nowMs, long journaledBytes) {
        return server.pause().holds(client, spec, writes, nowMs) || writes && lacksRoom(client, journaledBytes);
    }

    /**
     * Replies with an error in place of running a command.
     *
     * @param spec null if the command is unknown
     */
    void reject(String error, @Nullable CommandSpec spec) {
        call.reply().error(error);
        if (spec != null) {
            stats.countRejected(spec);
        }
    }

    /** Returns why the client may not run the command here, whatever state the server is in, or null. */
    private @Nullable String refusal(Client client, CommandSpec spec, long hash) {
        if (!spec.allowsArguments(call.count())) {
            String error = Rejection.wrongArity(spec);
            return transactions.isExec(spec) ? Errors.execAborted(error.substring("ERR ".length())) : error;
        }
        if (!client.authenticated() && !spec.isNoAuth() && server.requiresPassword()) {
            String error = Errors.NO_AUTH.text();
            return transactions.isExec(spec) ? Errors.execAborted(error) : error;
        }
        if (client.transaction() != null && (spec.has(CommandFlag.NO_MULTI) || isForOthersToo(client, spec))) {
            return Errors.NOT_INSIDE_MULTI.text();
        }
        String denied = checks.refusal(client, spec, AdmissionCheck.Context.COMMAND);
        return denied != null
                ? (transactions.isExec(spec) ? Errors.execAborted(denied) : denied)
                : elsewhere(client, spec, hash);
    }

    /** Returns why the server's current state forbids the command, or null. */
    private @Nullable String refusalNow(Client client, CommandSpec spec, long hash, long nowMs) {
        lacksMemory = keyspace.memory().maxmemory() != 0 && !hasRoomFor(spec, hash, nowMs);
        if (lacksMemory && neededBytes(spec) > 0) {
            return Errors.OUT_OF_MEMORY.text();
        }
        String refusal = refusal(spec, nowMs);
        if (refusal == null && client.subscribed() && client.protocol() == 2 && !isAllowedToSubscribers(spec)) {
            String error = Errors.notWhileSubscribed(spec.fullName());
            return transactions.isExec(spec) ? Errors.execAborted(error.substring("ERR ".length())) : error;
        }
        if (refusal == null && client.monitor() && (spec.isWrite() || spec.isReadonly())) {
            return Errors.WATCHER_AND_KEYS.text();
        }
        return refusal;
    }

    /**
     * Returns the error that sends the client to another node, in Redis's words. Null if the command belongs here, or
     * if the client is postponed until that is known.
     */
    private @Nullable String elsewhere(Client client, CommandSpec spec, long hash) {
        Cluster cluster = server.cluster();
        if (cluster == null) {
            return client.followsRedirects() ? redirection(client, spec) : null;
        }
        while (true) {
            ClusterView view = cluster.view();
            String refusal = slots.refusal(view, client, spec, call, hash);
            if (!slots.hasToWait() || cluster.current().postpone(client, view)) {
                return refusal;
            }
        }
    }

    /**
     * Returns the error by which a replica sends a client to its primary, or null. During FAILOVER the client is
     * postponed until the other server leads.
     */
    private @Nullable String redirection(Client client, CommandSpec spec) {
        boolean needsPrimary = spec.isWrite() || spec.isReadonly() && !client.readOnly();
        Replication.Primary primary = needsPrimary ? server.replication().primary() : null;
        if (primary == null) {
            return null;
        }
        boolean switching = !server.replication().failoverState().equals("no-failover");
        return switching && server.pause().holds(client, spec, true, call.nowMs())
                ? null
                : "REDIRECT " + primary.host() + ":" + primary.port();
    }

    private void noteTopology() {
        Cluster cluster = server.cluster();
        admittedIn = cluster == null ? null : cluster.view();
    }

    /** Returns the topology in which the running script was admitted. Only in a cluster. */
    ClusterView admittedIn() {
        return Objects.requireNonNull(admittedIn);
    }

    /** Whether memory was full when the running command began. */
    boolean lacksMemory() {
        return lacksMemory;
    }

    /** Whether the client has the right to run the call's command. */
    boolean permits(Client client, CommandSpec spec) {
        return checks.refusal(client, spec, AdmissionCheck.Context.QUESTION) == null;
    }

    /**
     * Returns the error that sends a waiting command's client to another node, or null. Called on the client's loop,
     * between two commands.
     */
    @Nullable String elsewhere(BlockedCommand command) {
        call.arguments(command.request);
        // While its slots are frozen nobody changes its keys. It is checked again afterwards.
        Cluster cluster = Objects.requireNonNull(server.cluster());
        return slots.refusal(cluster.view(), command.client, command.spec, call, call.hashOfKey(command.spec));
    }

    /** Returns why the call's command, which has waited, may no longer use its keys here, or null. */
    @Nullable String refusalAfterWaiting(BlockedCommand command) {
        String denied = checks.refusal(command.client, command.spec, AdmissionCheck.Context.WAITED);
        return denied != null || server.cluster() == null ? denied : elsewhere(command);
    }

    /** Whether a subscribed client may send the command in RESP2, where only some replies can be told from messages. */
    private boolean isAllowedToSubscribers(CommandSpec spec) {
        return spec.changesSubscriptions() || spec.has(Trait.WHILE_SUBSCRIBED);
    }

    /** Returns why the state of disk, role or data forbids the command, in Redis's order, or null. */
    @Nullable String refusal(CommandSpec command, long nowMs) {
        CommandSpec spec = registry.isScript(command) ? resembledBy(command) : command;
        Persistence persistence = server.persistence();
        if (spec.isWrite() || spec == ping) {
            String refusal = persistence.writeRefusal();
            if (refusal != null) {
                return refusal;
            }
        }
        String role = server.replication().refusal(spec, nowMs);
        if (role != null) {
            return role;
        }
        return !spec.isLoading() && persistence.loading() != null ? Errors.LOADING.text() : null;
    }

    /** Returns the command that the call's script resembles by its flags. */
    private CommandSpec resembledBy(CommandSpec script) {
        Set<ScriptFlag> flags = registry.scriptFlags(script, call);
        if (flags != null && !flags.contains(ScriptFlag.NO_WRITES)) {
            return Objects.requireNonNullElse(anyWrite, script);
        }
        return flags != null && flags.contains(ScriptFlag.ALLOW_STALE)
                ? script
                : Objects.requireNonNullElse(anyRead, script);
    }

    /** Whether the call's script has flags, and none of them lets it run when memory is full. */
    private boolean declaresNeedOfMemory(CommandSpec spec) {
        Set<ScriptFlag> flags = registry.scriptFlags(spec, call);
        return flags != null && !flags.contains(ScriptFlag.NO_WRITES) && !flags.contains(ScriptFlag.ALLOW_OOM);
    }

    /** Returns about how many bytes the command adds to the journal. */
    private long journaledBytes(CommandSpec spec) {
        MemoryNeed stored = registry.storedBytes(spec);
        return call.requestBytes() + (stored == null ? 0 : Math.max(0, stored.bytes(call)));
    }

    /**
     * Whether the command has to wait for room in the journal or in a snapshot's buffer. If so, its client is
     * postponed.
     */
    private boolean lacksRoom(Client client, long bytes) {
        if (log.hasRoomFor(bytes)) {
            return false;
        }
        if (log.isComplete()) {
            client.closeAfterReply(true); // without a reply, which would not be true after the restart
            return true;
        }
        Wait<?> wait = server.waitingForRoom().add(client);
        boolean cameJustNow = log.hasRoomFor(bytes);
        return !cameJustNow || !wait.takeBack();
    }

    private static boolean isImport(CommandSpec spec) {
        return spec.has(Trait.HAS_PAYLOAD) || spec.has(Trait.HAS_EFFECTS);
    }

    /** Whether compression may still free memory. Ask before looking for room, because it may finish in between. */
    private boolean mayShrink() {
        Compression compression = keyspace.compression();
        if (compression != null && compression.isForced()) {
            compression.drain();
        }
        return compression != null && compression.hasBacklog();
    }

    /** Postpones the client until compression has taken its next step. */
    private Verdict awaitCompression(Client client) {
        releaseRoom();
        server.waitingForRoom().add(client);
        Objects.requireNonNull(keyspace.compression()).hurry();
        return Verdict.POSTPONED;
    }

    /** Whether a key of the call's command belongs to a search index that is far behind the writes. */
    private boolean isDelayedByIndex(Client client, CommandSpec spec) {
        SecondaryIndexes indexes = keyspace.indexes();
        if (indexes == null || !indexes.areBehind() || client.db() != SecondaryIndexes.DB) {
            return false;
        }
        KeyPositions keys = call.keys(spec);
        for (int i = 0; i < keys.count(); i++) {
            if (indexes.delays(call.address(keys.position(i)), call.length(keys.position(i)))) {
                return true;
            }
        }
        return false;
    }

    /** Postpones the client until a search index has caught up. Returns false if it may go on at once. */
    private boolean awaitsIndexes(Client client) {
        SecondaryIndexes indexes = keyspace.indexes();
        if (indexes == null) {
            return false;
        }
        WaitList waiting = server.waitingForRoom();
        Wait<?> wait = waiting.add(client);
        return indexes.whenCaughtUp(waiting::release) || !wait.takeBack();
    }

    /** Returns about how many bytes the command adds to memory; 0 if it may run when memory is full. */
    private long neededBytes(CommandSpec spec) {
        long bytes = 0;
        if (spec.isDenyOom() || declaresNeedOfMemory(spec)) {
            bytes = ENTRY_BYTES;
            for (int i = 1; i < call.count(); i++) {
                bytes += call.length(i);
            }
            MemoryNeed need = registry.memoryNeed(spec);
            if (need != null) {
                long more = need.bytes(call);
                bytes = more == MemoryNeed.NOTHING ? 0 : bytes + more;
            }
        }
        return bytes;
    }

    /** Returns the partition of the first key of the call's command, or null if it has no key. */
    private @Nullable Partition partitionOf(CommandSpec spec, long hash) {
        if (registry.locking(spec) == Locking.KEY) {
            return keyspace.partitionOf(hash);
        }
        KeyPositions keys = call.keys(spec);
        return keys.count() == 0 ? null : keyspace.partitionOf(call.hash(keys.position(0)));
    }

    private boolean hasRoomFor(CommandSpec spec, long hash, long nowMs) {
        long bytes = neededBytes(spec);
        return keyspace.memory().hasRoomAtHand(bytes) || hasRoom(bytes, partitionOf(spec, hash), nowMs);
    }

    /**
     * A full journal prevents eviction, but is no reason for OOM: the write waits for the journal and is then admitted
     * again. The hold may begin or end during the attempt.
     */
    private boolean hasRoom(long bytes, @Nullable Partition own, long nowMs) {
        return keyspace.isHeld(Keyspace.Hold.JOURNAL)
                || makeRoomTimed(bytes, own, nowMs)
                || keyspace.isHeld(Keyspace.Hold.JOURNAL);
    }

    private boolean makeRoomTimed(long bytes, @Nullable Partition own, long nowMs) {
        if (!latencies.isOn() || !keyspace.memory().isShortOf(bytes)) {
            return makeRoom(bytes, own, nowMs);
        }
        long startNs = server.nanoTime();
        boolean room = makeRoom(bytes, own, nowMs);
        latencies.offer(LatencyMonitor.EVICTION_CYCLE, server.nanoTime() - startNs, nowMs);
        return room;
    }

    private boolean makeRoom(long bytes, @Nullable Partition own, long nowMs) {
        if (!keyspace.memory().isReservable(bytes)) {
            return keyspace.memory().makeRoom(bytes, own, nowMs, server.random());
        }
        reservedBytes = bytes;
        return keyspace.memory().reserveRoom(bytes, nowMs, server.random());
    }

    /** Releases the memory that was reserved for the command, which has run or never will. */
    void releaseRoom() {
        if (reservedBytes != 0) {
            keyspace.memory().releaseRoom(reservedBytes);
            reservedBytes = 0;
        }
    }
}
