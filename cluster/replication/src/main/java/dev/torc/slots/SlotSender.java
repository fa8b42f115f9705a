package dev.torc.slots;

import dev.torc.commands.feature.formats.FormatLimit;
import dev.torc.journal.BeyondLevelException;
import dev.torc.journal.Downgrade;
import dev.torc.journal.Effects;
import dev.torc.journal.EpochTable;
import dev.torc.journal.Journal;
import dev.torc.journal.JournalReader;
import dev.torc.journal.PositionGoneException;
import dev.torc.links.Buffer;
import dev.torc.links.Changes;
import dev.torc.links.FetchRequest.Rest;
import dev.torc.links.MessageType;
import dev.torc.links.Outbox;
import dev.torc.links.Start;
import dev.torc.replication.copy.ObstacleSearch;
import dev.torc.replication.copy.RangeSource;
import dev.torc.store.FormatLevel;
import dev.torc.store.Keyspace;
import dev.torc.store.Partition;
import dev.torc.store.RangeWalk;
import dev.torc.store.SlotSet;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Sends the data of moving slots to their next primary: a copy, or the rest of an interrupted one, and then the
 * journal's effects on these slots. After the slots are frozen it sends the last changes and nothing more, because this
 * server's later deletions do not concern the target.
 *
 * <p>Not thread-safe, except for {@link #hold} and {@link #cut}.
 */
final class SlotSender {
    /** Number of bytes of records that are counted under one lock. */
    private static final long COUNTED = 64 << 10;

    /** Number of bytes of changes in one message. */
    private static final long MESSAGE = 256 << 10;

    /** How long changes gather. Each message costs both sides some system calls. */
    private static final long GATHER_NS = 1_000_000;

    /** How long to wait for an appender that has claimed a frame but not written it. */
    private static final long COMMIT_WAIT_NS = 20_000;

    /** Time between two reports of the journal's end to the target. */
    private static final long REPORT_NS = 20_000_000;

    /** A freeze of the slots. When the target has everything up to the position, it confirms the number. */
    private record Hold(long position, long number) {}

    private final Outgoing move;
    private final Keyspace keyspace;
    private final Journal journal;
    private final EpochTable epochs;
    private final SlotSet slots;
    private final Downgrade downgrade;
    private final Outbox out;
    private final Buffer changes;
    private final Buffer body;
    private final Effects effects = new Effects();
    private final Thread thread = Thread.currentThread();
    private final Consumer<String> steps;
    private volatile @Nullable Hold hold;

    /** Position of the slice in {@link #body}, or -1 if there is none. */
    private long sliceAt = -1;

    private long position;

    /** The last position that was sent to the target. */
    private long toldPosition;

    private long asOfNs;
    private long reportedNs;

    /** Creates a sender that must be run by the calling thread. */
    SlotSender(
            Outgoing move,
            Journal journal,
            Keyspace keyspace,
            int formatLevel,
            long timeoutNs,
            Consumer<String> steps) {
        this.downgrade = new Downgrade(formatLevel);
        this.move = move;
        this.steps = steps;
        this.keyspace = keyspace;
        this.journal = journal;
        this.epochs = journal.epochs();
        this.slots = move.request().slots();
        this.out = new Outbox(move.client().connection(), keyspace.pages(), timeoutNs);
        this.changes = new Buffer(keyspace.pages());
        this.body = new Buffer(keyspace.pages());
    }

    /** Ends the link soon. Any thread may call this. */
    void cut() {
        out.cut();
    }

    /** Notes that the slots do not change after a position. Any thread may call this. */
    void hold(long upTo, long number) {
        hold = new Hold(upTo, number);
        LockSupport.unpark(thread);
    }

    void run(ObstacleSearch obstacles) throws IOException, PositionGoneException {
        Rest rest = move.request().rest();
        // An older target copies anew, because the journal may have changes that it cannot hold, of keys that are gone.
        JournalReader resumed = rest == null || downgrade.isNeeded() ? null : readerAt(rest.position());
        List<long[]> ranges = resumed == null || rest == null ? ranges() : after(rest.hash());
        count(ranges);
        try (JournalReader reader = resumed == null ? journal.reader(journal.endPosition()) : resumed) {
            refuseWhatDoesNotFit(obstacles, ranges);
            position = reader.position();
            toldPosition = position;
            changes.extend(Changes.HEADER);
            Start.Mode mode = resumed == null ? Start.Mode.COPY : Start.Mode.RESUME;
            new Start(mode, 1, keyspace.hasher().seed(), position, move.totalKeys(), epochs).write(body);
            send(MessageType.START, body);
            out.flush();
            copy(ranges, reader);
            send(MessageType.COPIED, body);
            steps.accept("source-copied");
            move.copied();
            follow(reader);
            while (!out.isCut()) { // until the outcome of the move is known
                LockSupport.park(this);
            }
        } catch (UncheckedIOException e) {
            throw e.getCause();
        } finally {
            out.close();
            changes.close();
            body.close();
        }
    }

    private void refuseWhatDoesNotFit(ObstacleSearch obstacles, List<long[]> ranges) throws IOException {
        try {
            for (long[] range : ranges) {
                obstacles.requireNone(downgrade, range[0], range[1]);
            }
        } catch (BeyondLevelException e) {
            out.refuse(new FormatLimit(downgrade.level(), "a node of the next shard")
                    .refusal(e.what(), FormatLevel.STREAMS));
            throw e;
        }
    }

    private void send(MessageType type, Buffer what) throws IOException {
        if (!journal.epochs().newest().equals(epochs.newest())) {
            throw new IOException("another epoch has begun");
        }
        out.send(type, false, epochs.newest().number(), what.address(), what.length());
        what.clear();
    }

    /** Returns a reader, or null if the journal does not have the position. */
    private @Nullable JournalReader readerAt(long wanted) {
        try {
            return wanted < 0 || wanted > journal.endPosition() ? null : journal.reader(wanted);
        } catch (PositionGoneException e) {
            return null;
        }
    }

    /** Returns the lowest and highest hash of each run of slots. */
    private List<long[]> ranges() {
        List<long[]> ranges = new ArrayList<>();
        slots.forEachRange((first, last) -> ranges.add(new long[] {SlotSet.firstHash(first), SlotSet.lastHash(last)}));
        return ranges;
    }

    /** Returns the runs of {@link #ranges} without the hashes up to {@code hash}. */
    private List<long[]> after(long hash) {
        List<long[]> left = ranges();
        left.removeIf(range -> Long.compareUnsigned(range[1], hash) <= 0);
        for (long[] range : left) {
            if (Long.compareUnsigned(range[0], hash) <= 0) {
                range[0] = hash + 1;
            }
        }
        return left;
    }

    /** Counts the data to copy, to show progress. */
    private void count(List<long[]> ranges) {
        RangeWalk walk = new RangeWalk(keyspace);
        long[] found = new long[2];
        for (long[] range : ranges) {
            long end = range[1];
            long next = range[0];
            long done;
            do {
                Partition partition = keyspace.partitionOf(next);
                partition.lock();
                try {
                    done = walk.slice(next, end, COUNTED, (int) COUNTED, (db, hash, record) -> {
                        found[0]++;
                        found[1] += partition.memory().chunkBytes(record);
                    });
                } finally {
                    partition.unlock();
                }
                next = done + 1;
            } while (done != end);
        }
        move.total(found[0], found[1]);
    }

    // ---- the copy

    private void copy(List<long[]> ranges, JournalReader reader) throws IOException, PositionGoneException {
        for (long[] range : ranges) {
            long before = move.keys();
            try (RangeSource source = new RangeSource(keyspace, range[0], range[1])) {
                while (!source.isComplete()) {
                    sliceAt = source.next(body, journal::endPosition);
                    while (reader.position() < sliceAt) {
                        if (reader.poll(this::frame) == 0) {
                            LockSupport.parkNanos(this, COMMIT_WAIT_NS);
                        }
                    }
                    long bytes = move.bytes() + body.length();
                    sendSlice();
                    steps.accept("source-slice");
                    move.sent(before + source.keys(), bytes);
                }
            }
        }
    }

    private void sendSlice() throws IOException {
        if (sliceAt >= 0) {
            if (changes.length() > Changes.HEADER || position != toldPosition) {
                sendChanges(); // this also sends the slice's position, from which the copy may have to continue
            }
            sliceAt = -1;
            downgrade.effects(body.address() + RangeSource.HEADER, body.length() - RangeSource.HEADER);
            send(MessageType.SLICE, body);
        }
    }

    // ---- changes

    private void frame(long frame, long length, long at, long next) {
        try {
            if (at == sliceAt) {
                sendSlice();
            }
            effects.of(frame);
            while (effects.hasNext()) {
                long from = effects.address();
                boolean wanted = effects.concernsAllKeys() || slots.contains(effects.slot());
                effects.skip();
                if (wanted) {
                    changes.append(from, effects.address() - from);
                }
            }
            position = next;
            if (changes.length() >= MESSAGE) {
                sendChanges();
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void sendChanges() throws IOException {
        downgrade.effects(changes.address() + Changes.HEADER, changes.length() - Changes.HEADER);
        new Changes(position, asOfNs).write(changes);
        send(MessageType.CHANGES, changes);
        changes.extend(Changes.HEADER);
        toldPosition = position;
        reportedNs = System.nanoTime();
    }

    /** Sends changes until the target knows that the slots are frozen. */
    private void follow(JournalReader reader) throws IOException, PositionGoneException {
        Runnable waker = () -> LockSupport.unpark(thread);
        while (!out.isCut()) {
            long nowNs = System.nanoTime();
            long end = journal.endPosition();
            int read = reader.poll(this::frame);
            if (reader.position() >= end) {
                asOfNs = nowNs;
            }
            if (changes.length() > Changes.HEADER || nowNs - reportedNs >= REPORT_NS) {
                sendChanges();
            }
            Hold wanted = hold;
            if (wanted != null && reader.position() >= wanted.position) {
                body.appendLong(wanted.number);
                send(MessageType.HOLD, body);
                out.flush();
                steps.accept("source-told");
                return;
            }
            out.flush();
            if (wanted != null) {
                LockSupport.parkNanos(this, read > 0 ? 1 : COMMIT_WAIT_NS);
            } else if (read > 0) {
                LockSupport.parkNanos(this, GATHER_NS);
            } else if (reader.wakeWhenMore(waker)) {
                LockSupport.parkNanos(this, REPORT_NS);
            } else {
                LockSupport.parkNanos(this, COMMIT_WAIT_NS);
            }
        }
        throw new IOException("the connection was closed");
    }
}
