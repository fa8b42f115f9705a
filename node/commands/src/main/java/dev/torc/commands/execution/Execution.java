package dev.torc.commands.execution;

import dev.torc.commands.call.AllLocksNeededException;
import dev.torc.commands.call.Call;
import dev.torc.commands.call.CommandException;
import dev.torc.commands.call.CommandHandler;
import dev.torc.commands.call.CommandRegistry;
import dev.torc.commands.call.Locking;
import dev.torc.commands.call.ServerState;
import dev.torc.commands.call.TextTooLongException;
import dev.torc.commands.call.TurnWrites;
import dev.torc.commands.call.client.Client;
import dev.torc.commands.call.client.HostedClient;
import dev.torc.commands.call.environment.WriteLog;
import dev.torc.commands.call.spec.CommandSpec;
import dev.torc.commands.call.spec.KeyPositions;
import dev.torc.commands.call.spec.Trait;
import dev.torc.commands.call.spec.WriteKind;
import dev.torc.commands.feature.blocking.BlockedCommand;
import dev.torc.commands.feature.blocking.LockSet;
import dev.torc.commands.feature.blocking.WaitQueue;
import dev.torc.commands.feature.caching.OutdatedKeys;
import dev.torc.commands.feature.cluster.LeasedReads;
import dev.torc.commands.feature.crossshard.Reservations;
import dev.torc.commands.feature.events.KeyWatch;
import dev.torc.commands.feature.region.DeclaredChanges;
import dev.torc.commands.feature.region.LocalRegion;
import dev.torc.commands.feature.region.WriteStamps;
import dev.torc.commands.feature.shield.DroppedKeys;
import dev.torc.commands.feature.shield.OtherWrites;
import dev.torc.commands.feature.shield.Shield;
import dev.torc.commands.feature.shield.ShieldedDeletes;
import dev.torc.commands.feature.stats.CommandLogs;
import dev.torc.commands.feature.stats.CommandStats;
import dev.torc.commands.feature.stats.HotKeyTracking;
import dev.torc.commands.feature.stats.KeySampler;
import dev.torc.commands.feature.stats.LatencyMonitor;
import dev.torc.commands.feature.stats.Monitors;
import dev.torc.commands.feature.survey.EditSampler;
import dev.torc.heap.HeapExhaustedException;
import dev.torc.memory.CheckedMode;
import dev.torc.memory.MemoryExhaustedException;
import dev.torc.protocol.reply.ErrorKind;
import dev.torc.protocol.reply.Errors;
import dev.torc.protocol.reply.Reply;
import dev.torc.settings.SlotStatsSetting;
import dev.torc.store.KeyGuard;
import dev.torc.store.Keyspace;
import dev.torc.store.Partition;
import dev.torc.store.ReadAhead;
import dev.torc.store.Record;
import dev.torc.store.SsdTier;
import dev.torc.store.ValueOffloadedException;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Runs commands that {@link Admission} has allowed: takes the locks, calls the handler, counts. One per event loop.
 *
 * <p>Handlers never lock. The command's spec decides: the partition of its only key, those of all its keys in ascending
 * order, or all partitions if it cannot name its keys. So every command is atomic over what it touches.
 */
final class Execution {
    /** How many keys of a command are read ahead. More would push each other out of the processor's cache. */
    private static final int KEYS_READ_AHEAD_MAX = 512;

    private static final long LONG_NS = 100_000;

    private final ServerState server;
    private final Keyspace keyspace;
    private final CommandRegistry registry;
    private final Call call;
    private final Reply reply;
    private final CommandStats stats;
    private final KeySampler sampler;
    private final LatencyMonitor latencies;
    private final CommandLogs logs;
    private final HotKeyTracking hotKeys;
    private final SlotStatsSetting slotStats;
    private final Monitors monitors;
    private final WriteLog log;
    private final KeyWatch watch;
    private final LocalRegion regions;
    private final DeclaredChanges declared;
    private final OutdatedKeys outdated;
    private final LeasedReads leased;
    private final ForwardedReads forwarded;
    private final Shield shield;
    private final DroppedKeys dropped;
    private final Reservations reservations;
    private final OtherWrites otherWrites = new OtherWrites();

    private final TurnWrites written;
    private final EditSampler edits;
    private final LockSet locks;
    private final ReadAhead ahead;
    private final ReadyKeys ready;

    /** Whether the last command was timed by itself, so that its batch's time is not recorded for it. */
    private boolean timedAlone = true;

    private boolean tookLong;
    private @Nullable LockSet held;

    /** Error replies of commands that ran inside others: in transactions, in scripts, and for waiting clients. */
    private long nestedErrors;

    Execution(ServerState server, Call call, CommandStats stats, WriteLog log) {
        this.server = server;
        this.keyspace = server.keyspace();
        this.registry = server.commands();
        this.call = call;
        this.reply = call.reply();
        this.stats = stats;
        this.log = log;
        this.watch = KeyWatch.of(server);
        this.regions = LocalRegion.of(server);
        this.declared = new DeclaredChanges(call, stats::errorsSoFar);
        this.outdated = new OutdatedKeys(call);
        this.leased = LeasedReads.of(call);
        this.forwarded = new ForwardedReads(call);
        leased.forwardBy(forwarded::answer);
        this.shield = Shield.of(server); // puts the rules of the settings in force
        this.dropped = DroppedKeys.of(call);
        this.reservations = Reservations.of(server);
        this.written = TurnWrites.of(call);
        this.edits = EditSampler.of(call);
        this.sampler = stats.keys();
        this.latencies = LatencyMonitor.of(server);
        this.logs = CommandLogs.of(server);
        this.hotKeys = HotKeyTracking.of(server);
        this.slotStats = server.settings().cluster.slotStats;
        this.monitors = Monitors.of(server);
        this.locks = new LockSet(keyspace);
        this.ahead = new ReadAhead(keyspace);
        this.ready = new ReadyKeys(server, call, this, log);
    }

    ReadyKeys ready() {
        return ready;
    }

    /**
     * Lets other commands run under these locks, which are taken. Commands that lock as they go may take them again.
     */
    void hold(LockSet taken) {
        taken.keep(true);
        held = taken;
    }

    /** Ends {@link #hold}, before the locks are released. */
    void letGo(LockSet taken) {
        taken.keep(false);
        held = null;
    }

    /** Returns the locks of {@link #hold}, or null. */
    @Nullable LockSet held() {
        return held;
    }

    /** Begins another command. */
    void begin() {
        timedAlone = true;
        tookLong = false;
        if (CheckedMode.ON) {
            CheckedKeys.of(call).clear();
        }
    }

    /**
     * Runs the call's command under the locks that its spec asks for.
     *
     * @param hash the hash of its key; only used for {@link Locking#KEY}
     */
    void run(CommandSpec spec, CommandHandler handler, long hash, long nowMs) {
        run(spec, handler, registry.locking(spec, call), hash, nowMs);
    }

    /**
     * Runs the call's command while the caller holds all locks that it needs. Errors count for this command, not for
     * the caller's.
     *
     * @param hash the hash of its key; only used for {@link Locking#KEY}
     */
    void runLocked(CommandSpec spec, CommandHandler handler, long hash, long nowMs) {
        if (registry.locking(spec) == Locking.KEY) {
            call.placeKey(spec.firstKey(), hash);
        }
        long errorsBefore = errors();
        run(spec, handler, Locking.NONE, 0, nowMs);
        nestedErrors += errors() - errorsBefore;
    }

    /** Does what {@link #runLocked} does, for a command that {@link #runShort} could run. */
    void runShortLocked(CommandSpec spec, CommandHandler handler, long hash) {
        call.placeKey(spec.firstKey(), hash);
        long errorsBefore = errors();
        long mark = reply.mark();
        long shieldedBefore = shieldedDeletes(spec);
        call.locked(false);
        try {
            invoke(handler);
        } catch (RuntimeException e) {
            fail(spec, e, mark);
        }
        endShort(spec, mark, shieldedBefore, errorsBefore);
        nestedErrors += errors() - errorsBefore;
    }

    /** Notes that the last error belongs to a command inside the running one. */
    void errorWasNested() {
        nestedErrors++;
    }

    /** Lets the running command fail with the error of a command inside it. */
    void errorPassedOn() {
        nestedErrors--;
    }

    /** Runs the call's command on all shards. Each shard counts it, so only a failure is counted here. */
    void runOnAllShards() {
        try {
            AllShardsCommand.run(call);
        } catch (CommandException | TextTooLongException | HeapExhaustedException e) {
            reject(String.valueOf(e.getMessage()), call.spec());
        }
    }

    /**
     * Replies with an error in place of running a command.
     *
     * @param spec null if the command is unknown
     */
    void reject(String error, @Nullable CommandSpec spec) {
        reply.error(error);
        if (spec != null) {
            stats.countRejected(spec);
        }
    }

    /** Ends a waiting command with an error. Returns false if the client gets none, because its proxy will retry. */
    boolean refuse(BlockedCommand command, String error) {
        if (command.client.hosted() instanceof HostedClient hosted
                && ErrorKind.of(error).isHiddenByProxy()) {
            hosted.strand();
            return false;
        }
        reply.error(error);
        stats.wentOn(command.spec, true, 0);
        return true;
    }

    private void run(CommandSpec spec, CommandHandler handler, Locking locking, long hash, long nowMs) {
        boolean tracked = hotKeys.isOn() || slotStats.countsCommands();
        boolean timed = tracked || isTimedAlone(spec);
        long startNs = timed ? server.nanoTime() : 0;
        long errorsBefore = errors();
        long mark = reply.mark();
        long shieldedBefore = shieldedDeletes(spec);
        call.locked(locking != Locking.NONE);
        try {
            if (call.requestBytes() > Record.KEY_MAX && namesTooLongKey(spec)) {
                reply.error(Errors.KEY_TOO_LONG);
            } else {
                lockAndRun(spec, handler, locking, hash);
                doRest(spec, handler, locking, hash);
            }
        } catch (RuntimeException e) {
            fail(spec, e, mark);
        }
        if (call.client().hasTriedToWrite() && !call.client().inExec()) {
            refuseFetch(mark);
        }
        if (!end(spec, mark, shieldedBefore)) {
            return;
        }
        if (tracked && !call.isWaiting()) {
            addCost(server.nanoTime() - startNs, mark);
        }
        boolean failed = errors() != errorsBefore;
        if (call.isResumed()) {
            timedAlone = true;
            if (!call.isWaiting()) {
                stats.wentOn(spec, failed, timed ? server.nanoTime() - startNs : 0);
            }
            return;
        }
        if (monitors.any() && !registry.isScript(spec)) {
            monitors.feed(call, nowMs);
        }
        if (timed) {
            long elapsedNs = server.nanoTime() - startNs;
            tookLong = elapsedNs > LONG_NS;
            long searchNs = call.takeSearchNs();
            stats.ran(spec, failed, elapsedNs + searchNs);
            tellIfSlow(elapsedNs, searchNs);
            logs.offerRequest(call);
        } else {
            stats.ranInBatch(spec, failed);
        }
        timedAlone = timed;
    }

    /** Whether the command since {@link #begin} ran long enough to have built a large value, or outlasted a check. */
    boolean tookLong() {
        return tookLong;
    }

    /** Replaces the whole reply, because the script may have caught its error, or run inside a transaction. */
    private void refuseFetch(long mark) {
        call.client().triedToWrite(false);
        reply.truncate(mark);
        reply.error(Errors.READ_ONLY);
    }

    /** Whether no feature needs the time of each command, or has to see it. */
    boolean isUnwatched() {
        return !hotKeys.isOn()
                && !slotStats.countsCommands()
                && !latencies.isOn()
                && !logs.needEveryCommand()
                && !monitors.any();
    }

    /** Runs a small request of a {@linkplain CommandRegistry#isShort short} command while {@link #isUnwatched}. */
    void runShort(CommandSpec spec, long hash) {
        CommandHandler handler = Objects.requireNonNull(registry.handler(spec));
        long errorsBefore = errors();
        long mark = reply.mark();
        long shieldedBefore = shieldedDeletes(spec);
        call.locked(true);
        try {
            runOnKey(spec, handler, hash);
            doRest(spec, handler, Locking.KEY, hash);
        } catch (RuntimeException e) {
            fail(spec, e, mark);
        }
        endShort(spec, mark, shieldedBefore, errorsBefore);
    }

    private void endShort(CommandSpec spec, long mark, long shieldedBefore, long errorsBefore) {
        if (end(spec, mark, shieldedBefore)) {
            stats.ranInBatch(spec, errors() != errorsBefore);
            timedAlone = false;
        }
    }

    private void doRest(CommandSpec spec, CommandHandler handler, Locking locking, long hash) {
        if (call.hasRest()) {
            call.doRest(() -> runAgain(spec, handler, locking, hash));
        }
    }

    /** Replaces what a command has replied since a mark by an error, or postpones it until a value is in memory. */
    private void fail(CommandSpec spec, RuntimeException problem, long mark) {
        call.values().abortCommand();
        reply.truncate(mark);
        switch (problem) {
            case MemoryExhaustedException _ -> reply.error(Errors.MEMORY_EXHAUSTED);
            case HeapExhaustedException _ -> reply.error(HeapExhaustedException.REPLY);
            case TextTooLongException _ -> reply.error(Errors.ARGUMENTS_TOO_LONG);
            case ValueOffloadedException offloaded -> {
                SsdTier tier = Objects.requireNonNull(keyspace.ssd());
                SsdPrefetch.await(server, tier, call.client(), List.of(offloaded.place()));
            }
            default -> {
                reply.error("ERR internal error");
                server.log().error("command " + spec + " failed", problem);
            }
        }
    }

    /** Returns how many shielded keys this thread has deleted, or -1 if the command can delete none. */
    private long shieldedDeletes(CommandSpec spec) {
        return registry.mayWrite(spec) && shield.isOn() ? ShieldedDeletes.count() : -1;
    }

    /**
     * Counts a command whose handler has run, and notes what its reply has to wait for.
     *
     * @param shieldedBefore {@link #shieldedDeletes} before it ran
     * @return false if it is postponed, and comes again
     */
    private boolean end(CommandSpec spec, long mark, long shieldedBefore) {
        Client client = call.client();
        if (client.postponed()) {
            reply.truncate(mark);
            return false;
        }
        if (!call.isWaiting()) {
            client.traffic().countCommand();
            logs.offerReply(call, mark);
        }
        if (registry.mayWrite(spec)) {
            edits.wrote(spec);
            client.lastWrite(log.endPosition());
            boolean hasDeletedShielded = shieldedBefore >= 0 && ShieldedDeletes.count() != shieldedBefore;
            written.add(hasDeletedShielded ? WriteKind.INVALIDATION : spec.writeKind());
            if (call.isConditional()) {
                written.excludeFills();
            }
            if (spec.writeKind() != WriteKind.NONE && !call.isWaiting()) {
                tellWhatWasWritten(spec);
            }
        }
        if (log.guardsReads()) {
            tellWhatWasSeen(spec);
        }
        return true;
    }

    /** Whether one of the call's keys is longer than a record's header can say. */
    private boolean namesTooLongKey(CommandSpec spec) {
        KeyPositions keys = call.keys(spec);
        for (int i = 0; i < keys.count(); i++) {
            if (call.length(keys.position(i)) > Record.KEY_MAX) {
                return true;
            }
        }
        return false;
    }

    /** Tells HOTKEYS and CLUSTER SLOT-STATS what the call's command has cost. */
    private void addCost(long ns, long replyMark) {
        if (hotKeys.isOn()) {
            hotKeys.add(sampler, call, ns, replyMark);
        }
        if (slotStats.countsCommands() && server.cluster() != null) {
            stats.slots().add(call, ns, replyMark);
        }
    }

    private void lockAndRun(CommandSpec spec, CommandHandler handler, Locking locking, long hash) {
        switch (locking) {
            case NONE -> {
                if (spec.has(Trait.INVALIDATES) && held == null && reservations.arePossible()) {
                    reservations.runWithoutAny(call, () -> invoke(handler));
                } else {
                    invoke(handler);
                }
            }
            case KEY -> runOnKey(spec, handler, hash);
            case KEYS -> {
                try {
                    runOnKeys(spec, handler);
                } catch (AllLocksNeededException _) {
                    lockAndRun(spec, handler, Locking.ALL, hash);
                }
            }
            case FIRST -> {
                locks.clear();
                locks.add(0); // the lowest hash
                runUnderLocks(spec, handler, false);
            }
            case ALL -> {
                locks.addAll();
                runUnderLocks(spec, handler, registry.mayWrite(spec) || spec.isReadonly());
            }
        }
    }

    /**
     * Lets a command store what it has built without locks. If a pause has begun meanwhile, it is postponed instead.
     */
    private void runAgain(CommandSpec spec, CommandHandler handler, Locking locking, long hash) {
        if (!server.pause().holds(call.client(), spec, true, call.nowMs())) {
            lockAndRun(spec, handler, locking, hash);
        }
    }

    /** Notes what the reply of a blocked command waits for, after another client's command has run it. */
    void wasServed(CommandSpec spec, long position) {
        written.add(spec.writeKind());
        if (spec.writeKind() != WriteKind.NONE) {
            log.wroteUpTo(position);
        }
    }

    /** A write without effect counts too, because it relies on the change that made it so. */
    private void tellWhatWasWritten(CommandSpec spec) {
        if (registry.locking(spec) == Locking.KEY) {
            log.wrote(call.key().hash());
            return;
        }
        KeyPositions keys = call.keys(spec);
        if (keys.count() == 0) {
            log.wroteAfterAll();
        }
        for (int i = 0; i < keys.count(); i++) {
            log.wrote(call.hash(keys.position(i)));
        }
    }

    private void tellWhatWasSeen(CommandSpec spec) {
        if (call.hasSearched() || log.hasReadLeases() && mayShowAnyKey(spec)) {
            log.sawAll();
        }
        KeyPositions keys = call.keys(spec);
        for (int i = 0; i < keys.count(); i++) {
            log.saw(call.hash(keys.position(i)));
        }
        if (spec.isReadonly() && log.hasReadLeases() && log.hasSeenUnsafe()) {
            leased.countWaitAtPrimary();
        }
    }

    private boolean mayShowAnyKey(CommandSpec spec) {
        return (spec.isReadonly() || spec.isWrite())
                && (spec.mayTouchUnnamedKeys()
                        || spec.has(Trait.CHECKS_KEYS)
                        || call.keys(spec).count() == 0);
    }

    /** Returns the number of error replies so far, without {@link #nestedErrors}. */
    private long errors() {
        return stats.errorsSoFar() - nestedErrors;
    }

    /** @param searchNs the time on other threads. It has held up no other client, so LATENCY leaves it out */
    private void tellIfSlow(long elapsedNs, long searchNs) {
        logs.offerTime(call, elapsedNs + searchNs);
        boolean fast = call.spec().isFast();
        latencies.offer(fast ? LatencyMonitor.FAST_COMMAND : LatencyMonitor.COMMAND, elapsedNs, call.nowMs());
    }

    /** Records the time of a batch with one command, unless the command was timed by itself. */
    void ranAlone(long elapsedNs) {
        if (!timedAlone) {
            timedAlone = true;
            tellIfSlow(elapsedNs, 0);
        }
    }

    /**
     * Whether to time a command by itself. Reading the clock costs a fifth of a GET, so commands of constant time share
     * the batch's time, unless a log of commands or LATENCY needs each one.
     */
    private boolean isTimedAlone(CommandSpec spec) {
        return !registry.takesConstantTime(spec)
                || call.requestBytes() >= KeySampler.LARGE_REQUEST
                || latencies.isOn()
                || logs.needEveryCommand();
    }

    private void runOnKey(CommandSpec spec, CommandHandler handler, long hash) {
        int i = spec.firstKey();
        Partition partition = keyspace.partitionOf(hash);
        call.placeKey(i, hash);
        partition.lock();
        try {
            if (call.client().isKilled() || isReserved(false)) {
                return;
            }
            if (!spec.isWrite()
                    || !regions.needsStamps(call)
                            && (partition.listener() == null || !WaitQueue.isAwaited(partition, call.db(), hash))) {
                invoke(handler);
                if (sampler.isDue(1)) {
                    look(i, hash);
                } else if (spec.isWrite() && call.requestBytes() >= KeySampler.LARGE_REQUEST) {
                    noteSize(i, hash);
                }
                return;
            }
        } finally {
            partition.unlock();
        }
        locks.clear();
        locks.add(hash);
        runUnderLocks(spec, handler, false);
    }

    /**
     * Returns true if a cross-shard transaction reserves the call's keys, which are locked. The command is then
     * postponed or refused. {@link KeyWaits} checks a blocked command, which cannot be postponed.
     */
    private boolean isReserved(boolean usesAnyKey) {
        if (usesAnyKey) {
            return reservations.holdUpForAll(call);
        }
        return reservations.any() && !call.isResumed() && reservations.holdUp(call, reservations.holderOfKeys(call));
    }

    /** Samples the key in argument {@code i}, whose partition is locked. */
    private void look(int i, long hash) {
        if (call.client().noTouch()) {
            sampler.skip();
        } else {
            call.placeKey(i, hash);
            int slot = call.keyspace().homes().of(call.db(), call.key());
            sampler.used(call.db(), hash, slot, call.address(i), call.length(i));
        }
        noteSize(i, hash);
    }

    private void noteSize(int i, long hash) {
        call.placeKey(i, hash);
        Partition partition = keyspace.partitionOf(hash);
        long record = partition.find(call.db(), call.key(), call.nowMs(), Partition.Access.OBSERVE);
        if (record != 0) {
            sampler.seen(
                    call.db(),
                    hash,
                    call.address(i),
                    call.length(i),
                    partition.memory().plainBytes(record));
        }
    }

    private void runOnKeys(CommandSpec spec, CommandHandler handler) {
        KeyPositions keys = call.keys(spec);
        locks.clear();
        for (int i = 0; i < keys.count(); i++) {
            long hash = call.hash(keys.position(i));
            locks.add(hash);
            if (i < KEYS_READ_AHEAD_MAX && keys.count() > 1) { // a single key has nothing to overlap with
                ahead.add(call.db(), hash);
            }
        }
        ahead.run();
        runUnderLocks(spec, handler, false);
    }

    private void lookAtOneOf(KeyPositions keys) {
        int i = keys.position(sampler.choose(keys.count()));
        look(i, call.hash(i));
    }

    /** Runs a command under {@link #locks}. */
    private void runUnderLocks(CommandSpec spec, CommandHandler handler, boolean usesAnyKey) {
        boolean writes = registry.mayWrite(spec);
        if (writes) {
            ready.lock(locks);
        } else {
            locks.lock();
        }
        boolean script = registry.isScript(spec);
        if (script) {
            hold(locks);
        }
        try {
            if (call.client().isKilled() || isReserved(usesAnyKey)) {
                return;
            }
            if (writes) {
                runAsGroup(handler);
            } else {
                invoke(handler);
            }
            boolean large = spec.isWrite() && call.requestBytes() >= KeySampler.LARGE_REQUEST;
            KeyPositions keys = call.keys(spec);
            if (keys.count() > 0 && (sampler.isDue(keys.count()) || large)) {
                do {
                    lookAtOneOf(keys);
                } while (sampler.isDue(0));
            }
        } finally {
            if (script) {
                letGo(locks);
            }
            locks.unlock();
            ready.deliver();
        }
    }

    /** Runs a handler under its locks, and announces its changes if somebody observes keys. */
    ForwardedReads forwarded() {
        return forwarded;
    }

    private void invoke(CommandHandler handler) {
        if (CheckedMode.ON) {
            KeyGuard outer = KeyGuard.replace(CheckedKeys.of(call));
            try {
                invokeObserved(handler);
            } finally {
                KeyGuard.replace(outer);
            }
        } else {
            invokeObserved(handler);
        }
        call.values().endCommand();
    }

    private void invokeObserved(CommandHandler plain) {
        if (call.client().readOnly() && !leased.mayRun()) {
            return;
        }
        CommandHandler handler =
                shield.isOn() && call.spec().isWrite() ? otherWrites.around(call.spec(), plain) : plain;

        if (outdated.areNone() && !regions.isOn() && !watch.isOn()) {
            call.run(handler);
        } else if (outdated.clearAway()) {
            invokeWithFeatures(handler);
        }
    }

    private void invokeWithFeatures(CommandHandler handler) {
        if (regions.isOn() && call.spec().isWrite()) {
            CommandHandler declaring =
                    declared.around(watch.isOn() ? observed -> watch.run(observed, handler) : handler);
            if (regions.needsStamps(call)) {
                WriteStamps.run(call, stamped -> stamped.run(declaring));
            } else {
                call.run(declaring);
            }
        } else if (watch.isOn()) {
            watch.run(call, handler);
        } else {
            call.run(handler);
        }
    }

    /**
     * Runs a handler so that its changes are one group in the journal, together with those of waiting commands that it
     * lets run.
     */
    private void runAsGroup(CommandHandler handler) {
        log.beginGroup();
        try {
            invoke(handler);
        } finally {
            try {
                if (!call.hasRest()) { // a command with work left has changed nothing, and still needs the call
                    serve(locks);
                }
            } finally {
                log.endGroup();
            }
        }
    }

    /** Ends the changes under these locks, and runs the commands of clients that wait for their keys. */
    void serve(LockSet under) {
        dropped.removeAll();
        long errorsBefore = errors();
        ready.serve(under);
        nestedErrors += errors() - errorsBefore;
    }

    /** Returns the partitions of all keys among the call's arguments. */
    LockSet locksOfKeys() {
        KeyPositions keys = call.keys();
        LockSet set = new LockSet(keyspace);
        for (int i = 0; i < keys.count(); i++) {
            set.add(call.hash(keys.position(i)));
        }
        return set;
    }
}
