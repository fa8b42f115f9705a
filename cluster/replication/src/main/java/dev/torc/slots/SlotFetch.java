package dev.torc.slots;

import dev.torc.commands.call.ServerState;
import dev.torc.commands.feature.shield.Shield;
import dev.torc.commands.feature.stats.SourceMarks;
import dev.torc.feed.RangeTarget;
import dev.torc.journal.Journal;
import dev.torc.links.Changes;
import dev.torc.links.Connector;
import dev.torc.links.FetchRequest;
import dev.torc.links.FetchRequest.Rest;
import dev.torc.links.HoldNumber;
import dev.torc.links.Inbox;
import dev.torc.links.LinkException;
import dev.torc.links.Login;
import dev.torc.links.MessageType;
import dev.torc.links.Start;
import dev.torc.persistence.LoopLog;
import dev.torc.replication.ClusterRole;
import dev.torc.retry.Backoff;
import dev.torc.server.TorcServer;
import dev.torc.store.Change;
import dev.torc.store.ChangeReplay;
import dev.torc.store.Compression;
import dev.torc.store.FormatLevel;
import dev.torc.store.Keyspace;
import dev.torc.store.SsdTier;
import dev.torc.store.hashing.Homes;
import dev.torc.store.hashing.Key;
import dev.torc.store.hashing.SlotSet;
import dev.torc.store.hashing.WholeDatabases;
import dev.torc.store.marks.MarkNotes;
import dev.torc.store.notes.Notes;
import dev.torc.store.notes.OpenTransaction.Part;
import dev.torc.store.notes.PassingNotes;
import dev.torc.text.Plural;
import java.io.IOException;
import java.io.OutputStream;
import java.net.Socket;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CancellationException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/**
 * Fetches the data of slots that move to this shard, and follows their changes, until it is stopped. After a broken
 * link it goes on where it was, if the source's journal still has what changed meanwhile; otherwise it begins again.
 *
 * <pre>
 *   connect ─▶ START ─▶ SLICE, CHANGES ... ─▶ COPIED ─▶ CHANGES ... ─▶ HOLD ─▶ confirmed
 *      ▲   if it begins again, what was there is deleted                           │
 *      └───────────────── the link breaks ◀────────────────────────────────────────┘
 * </pre>
 *
 * <p>What is confirmed may be this shard's already, though nobody here has heard so: it stays as it is, also when the
 * link breaks, until the source lets the fetch begin anew or it is stopped.
 *
 * <p>One thread, but for {@link #stop}.
 */
final class SlotFetch implements Runnable {

    private static final long PAUSE_MIN_MS = 20;
    private static final long PAUSE_MAX_MS = 1_000;

    /** Maximum pause between full copies, which are expensive for the source. */
    private static final long PAUSE_FULL_MS = 10_000;

    private static final long SAFE_WAIT_NS = 200_000;

    private final MovingSlots.Fetch what;
    private final ServerState server;
    private final Keyspace keyspace;
    private final LoopLog log;
    private final Connector connector;
    private final TorcServer torc;
    private final ClusterRole role;
    private final MovingSlots home;

    /** Whether only some keys of the slots come, and join slots that this shard has, because placement rules change. */
    private final boolean isOfRules;

    /** The source's notes about how far it has heard other regions. */
    private final Set<String> marks = new HashSet<>();

    private final SourcePatterns patterns = new SourcePatterns();
    private final FetchedDatabases databases;

    private volatile boolean stopped;
    private volatile @Nullable Thread thread;
    private volatile @Nullable Socket socket;
    private String problem = "";
    private boolean isFull;

    /** The number of the source's {@link Notes#COMPRESSION}. */
    private long sourceCompression;

    private @Nullable SlotWriter writer;
    private @Nullable RangeTarget target;

    /**
     * Position in the source's journal before which the target has applied all changes, or -1 if a message was applied
     * only in part.
     */
    private long madeUpTo = -1;

    private boolean held;
    private @Nullable Changes last;

    /** Position in this server's journal after the changes of {@link #last}. */
    private long lastAt;

    SlotFetch(MovingSlots.Fetch what, TorcServer torc, ClusterRole role, Connector connector, MovingSlots home) {
        this.what = what;
        this.torc = torc;
        this.role = role;
        this.server = torc.state();
        this.keyspace = server.keyspace();
        this.databases = new FetchedDatabases(keyspace);
        this.log = torc.persistence().newLoopLog();
        this.connector = connector;
        this.home = home;
        this.isOfRules = Homes.of(WholeDatabases.NONE, what.rules()).isChanging();
    }

    MovingSlots.Fetch what() {
        return what;
    }

    /** Ends the fetch. Partitions that are locked afterwards are not changed any more. */
    void stop() {
        stopped = true;
        Connector.close(socket);
        LockSupport.unpark(thread);
    }

    private SlotSet writable() {
        return stopped ? SlotSet.NONE : what.slots();
    }

    @Override
    public void run() {
        thread = Thread.currentThread();
        Backoff backoff = new Backoff(PAUSE_MIN_MS, PAUSE_MAX_MS);
        try (SlotWriter mine = new SlotWriter(keyspace, log, this::writable)) {
            writer = mine;
            while (!stopped) {
                long startNs = server.nanoTime();
                try {
                    fetch();
                } catch (CancellationException | IOException e) {
                    fail(String.valueOf(e.getMessage()));
                } catch (RuntimeException | Error e) {
                    server.log().error("Fetching slots {} failed", what.slots(), e);
                }
                boolean wasThere = server.nanoTime() - startNs > TimeUnit.MILLISECONDS.toNanos(PAUSE_MAX_MS);
                long pauseMs = wasThere ? backoff.reset() : backoff.increase();
                if (!stopped) {
                    LockSupport.parkNanos(this, TimeUnit.MILLISECONDS.toNanos(isFull ? PAUSE_FULL_MS : pauseMs));
                }
                isFull = false;
            }
        }
    }

    private void fail(String why) {
        if (!stopped && !held && !why.equals(problem)) { // log the same reason only once
            problem = why;
            server.log().warn("Cannot fetch slots {} from {}:{} yet: {}", what.slots(), what.host(), what.port(), why);
        }
    }

    // ---- the link

    private void fetch() throws IOException {
        long targetEpoch = role.epoch();
        if (targetEpoch == 0 || !role.leads(targetEpoch)) {
            return; // the source commits a move only to the epoch that the topology has
        }
        try (Socket open = connector.connect(what.host(), what.port())) {
            socket = open;
            if (stopped) {
                return;
            }
            FetchRequest request = new FetchRequest(
                    what.move(),
                    what.slots(),
                    what.sourceEpoch(),
                    targetEpoch,
                    what.maxRate(),
                    rest(),
                    FormatLevel.CURRENT,
                    what.rules());
            OutputStream out = open.getOutputStream();
            try (Inbox messages = Login.link(open, server, "FETCH", request.arguments())) {
                while (!stopped) {
                    receive(messages, out);
                }
            }
        } finally {
            socket = null;
        }
    }

    /** Returns the usable part of an interrupted copy, or null if there is none. */
    private @Nullable Rest rest() {
        RangeTarget there = target;
        return there == null || !there.isResumable() || madeUpTo < 0 || databases.haveLostKeys()
                ? null
                : new Rest(there.lastHashes().getFirst(), madeUpTo);
    }

    private void receive(Inbox messages, OutputStream out) throws IOException {
        MessageType type = messages.next();
        if (messages.epoch() != what.sourceEpoch()) {
            throw new LinkException("epoch " + messages.epoch() + " (expected: " + what.sourceEpoch() + ")");
        }
        long body = messages.body();
        long length = messages.length();
        switch (type) {
            case START -> begin(Start.read(body, length));
            case SLICE -> {
                makeRoom(length);
                long slicedAt = madeUpTo;
                madeUpTo = -1;
                target().slice(body, length, server.wallMs());
                madeUpTo = slicedAt;
                home.reached("target-slice");
            }
            case CHANGES -> {
                Changes changes = Changes.read(body, length);
                if (length > Changes.HEADER) {
                    makeRoom(length);
                    madeUpTo = -1;
                    target().changes(body + Changes.HEADER, length - Changes.HEADER, server.wallMs());
                }
                madeUpTo = changes.position();
                report(changes, out);
            }
            case COPIED -> {
                server.log().info("Copied slots {}: {}", what.slots(), Plural.of(target().keys(), "key"));
                home.reached("target-copied");
            }
            case HOLD -> confirm(HoldNumber.read(body, length), out);
            case FRAMES, HEARTBEAT, COMMIT, USES -> throw new LinkException(type + " (expected: what moves slots)");
        }
    }

    private RangeTarget target() throws LinkException {
        RangeTarget there = target;
        if (there == null || held) {
            throw new LinkException("data " + (held ? "of slots that stand still" : "without a start"));
        }
        return there;
    }

    private void begin(Start start) throws IOException {
        SlotWriter to = Objects.requireNonNull(writer);
        if (held) {
            held = false;
            home.release(this);
        }
        last = null;
        madeUpTo = start.position();
        if (start.mode() == Start.Mode.RESUME && target != null) {
            server.log()
                    .info(
                            "Resuming the copy of slots {} from {}:{}, {} left",
                            what.slots(),
                            what.host(),
                            what.port(),
                            Plural.of(start.keys(), "key is", "keys are"));
            problem = "";
            return;
        }
        target = null; // the last copy cannot go on, even if one of the next steps fails
        databases.reset();
        marks.clear();
        patterns.clear();
        noteMarks(); // a replica that lags may have only a part of the copy when the slots become this shard's
        long deleted = to.delete(what.slots(), (_, _, _) -> true);
        server.log()
                .info(
                        "Copying slots {}, {}, from {}:{}{}",
                        what.slots(),
                        Plural.of(start.keys(), "key"),
                        what.host(),
                        what.port(),
                        deleted == 0
                                ? ""
                                : "; "
                                        + Plural.of(
                                                deleted,
                                                "key of an earlier attempt is gone",
                                                "keys of an earlier attempt are gone"));
        problem = "";
        home.reached("target-begun");
        target = new RangeTarget(keyspace, start.seed(), this::make);
    }

    private void make(Change change, long nowMs) {
        SlotWriter to = Objects.requireNonNull(writer);
        switch (change.effect()) {
            // Other slots on this server do not come from the source.
            case FLUSH -> {
                awaitOwnFlush();
                to.delete(what.slots(), (db, _, _) -> db == change.db());
                databases.flushedAtSource(keyspace.inner(change.db()));
            }
            case SWAP -> throw new IllegalStateException("databases change places in no cluster");
            case NOTE -> note(change);
            // What clients have written here since has a higher number: all shards learn it before the reply.
            case INVALIDATE -> ChangeReplay.apply(keyspace, change, new Key(), nowMs);
            default -> {
                databases.willChange(keyspace.inner(change.db()));
                to.make(change, nowMs);
            }
        }
    }

    /**
     * Waits for this shard's part of a transaction that flushes all shards. If it ran later, it would delete the keys
     * that the source's part has written behind the flush, and the copy would have to restart.
     */
    private void awaitOwnFlush() {
        if (keyspace.transactions().reserving(what.slots().first()) instanceof Part part) {
            while (!stopped && keyspace.transactions().find(part.id()) != null) {
                LockSupport.parkNanos(this, SAFE_WAIT_NS);
            }
        }
    }

    private void note(Change change) {
        String text = MarkNotes.text(change);
        if (text.startsWith(PassingNotes.WORD)) {
            if (Shield.of(server).outdatedLoads().adopt(change.db(), text)) {
                Notes.Note passing = new Notes.Note(change.db(), text, 0);
                Objects.requireNonNull(writer).note(what.slots(), () -> keyspace.pass(passing));
            }
        } else if (text.equals(Notes.COMPRESSION)) {
            sourceCompression = change.number();
        } else if (!MarkNotes.isOne(change)) {
            patterns.follow(change);
            SharedNotes.take(server, change);
        } else if (change.number() == 0) {
            marks.remove(text);
        } else {
            marks.add(text);
        }
    }

    /** Notes here how far the slots' data has heard other regions. The source may be behind this shard. */
    private void noteMarks() {
        if (isOfRules) {
            return;
        }
        SlotSet slots = what.slots();
        SlotSet kept = home.kept();
        SourceMarks own = SourceMarks.of(server);
        Objects.requireNonNull(writer)
                .note(slots, () -> own.arrive(slots, MarkNotes.read(marks).of(slots), kept));
    }

    /**
     * Lowers this shard's marks to the source's, because they speak of the arriving keys too. No mark is raised while
     * slots are frozen for a change of rules.
     */
    private void lowerMarks() {
        SourceMarks own = SourceMarks.of(server);
        Objects.requireNonNull(writer)
                .note(what.slots(), () -> own.lowerTo(MarkNotes.read(marks).of(what.slots())));
    }

    private void takeOverPatterns() throws IOException {
        boolean[] haveRoom = {true};
        if (!patterns.isEmpty()) {
            Objects.requireNonNull(writer)
                    .note(what.slots(), () -> haveRoom[0] = patterns.takeOver(server, what.slots()));
        }
        if (!haveRoom[0]) {
            throw new IOException("this server has no room for the slots' patterns of INVALIDATE MATCH");
        }
    }

    private void makeRoom(long bytes) throws IOException {
        keyspace.compressionStarter().startIfFull(bytes);
        if (keyspace.compressionStarter().prepareIf(sourceCompression != 0) instanceof Compression compression) {
            compression.expectImport(sourceCompression, bytes);
        }
        while (keyspace.compression() instanceof Compression compression
                && compression.delaysImport(bytes)
                && !stopped) {
            compression.hurry();
            LockSupport.parkNanos(this, 1_000_000);
        }
        SsdTier ssd = keyspace.ssd();
        if (ssd != null) {
            ssd.awaitRoom(); // a busy SSD would refuse values, and they would be evicted
        }
        if (keyspace.memory().maxmemory() != 0
                && !keyspace.memory().makeRoom(bytes, server.wallMs(), server.random())) {
            isFull = true;
            throw new IOException("this server has no room for more data (maxmemory)");
        }
    }

    // ---- what the source hears

    /** Tells the source the position up to which everything is safe here. The next message contains the rest. */
    private void report(Changes now, OutputStream out) throws IOException {
        Changes before = last;
        if (before == null || isReplicated(lastAt)) {
            if (before != null) {
                say(before, 0, out);
            }
            last = now;
            lastAt = Objects.requireNonNull(writer).endPosition();
        }
    }

    /** Returns whether the replicas have this server's journal up to a position. If not, they are asked. */
    private boolean isReplicated(long position) {
        boolean isReplicated = role.isReplicated(position);
        if (!isReplicated) {
            role.askReplicas();
        }
        return isReplicated;
    }

    /**
     * Returns whether the replicas, and this server's disk if it has one, have the journal up to a position. Then a
     * replica that becomes primary lacks nothing that was confirmed. If not, a sync is requested.
     */
    private boolean isSafe(long position) {
        Journal journal = torc.replicationJournal().journal();
        if (journal == null) {
            return false;
        }
        boolean synced = journal.syncedPosition() >= position;
        if (!synced) {
            journal.syncSoon(position);
        }
        return synced && isReplicated(position);
    }

    private static void say(Changes reached, long hold, OutputStream out) throws IOException {
        out.write(Login.command(List.of("TORC", "FETCHED", Long.toString(reached.asOfNs()), Long.toString(hold))));
    }

    private void confirm(long number, OutputStream out) throws IOException {
        Changes reached = last;
        if (reached == null || held) {
            throw new LinkException("a hold (expected: changes first, and one hold)");
        }
        noteMarks();
        if (!isOfRules) {
            takeOverPatterns();
        }
        Shield.of(server).takeovers().add(isOfRules ? home.kept() : what.slots());
        held = true;
        home.hold(this);
        torc.awaitLoops(); // then all commands that saw the slots unfrozen have ended
        home.reached("target-held");
        if (databases.haveLostKeys()) {
            held = false;
            home.release(this);
            throw new IOException("this server was emptied meanwhile, so the copy restarts");
        }
        if (isOfRules && (patterns.hasUnfinished() || keyspace.notes().hasPatterns())) {
            held = false; // a pattern spares keys by home slot, so it cannot follow keys that change theirs
            home.release(this);
            throw new IOException("INVALIDATE MATCH has not finished");
        }
        if (isOfRules) {
            lowerMarks();
        }
        long position = Objects.requireNonNull(writer).endPosition();
        while (!isSafe(position)) {
            if (stopped) {
                return;
            }
            LockSupport.parkNanos(this, SAFE_WAIT_NS);
        }
        home.reached("target-safe");
        say(reached, number, out);
        home.reached("target-confirmed");
    }
}
