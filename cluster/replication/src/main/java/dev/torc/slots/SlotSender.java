package dev.torc.slots;

import dev.torc.feed.Feed;
import dev.torc.feed.HashRange;
import dev.torc.feed.RangeSource;
import dev.torc.journal.EpochTable;
import dev.torc.journal.Journal;
import dev.torc.journal.PositionGoneException;
import dev.torc.links.Buffer;
import dev.torc.links.Changes;
import dev.torc.links.CopyRate;
import dev.torc.links.FetchRequest.Rest;
import dev.torc.links.MessageType;
import dev.torc.links.Outbox;
import dev.torc.links.Start;
import dev.torc.store.Keyspace;
import dev.torc.store.RangeWalk;
import dev.torc.store.hashing.Homes;
import dev.torc.store.hashing.KeySelection;
import dev.torc.store.hashing.SlotSet;
import dev.torc.store.notes.Notes;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;

/**
 * Sends the data of moving slots to their next primary: a copy, or the rest of an interrupted one, and then the
 * journal's effects on these slots. After the slots are frozen it sends the last changes and nothing more, because this
 * server's later deletions do not concern the target.
 *
 * <p>Not thread-safe.
 */
final class SlotSender implements AutoCloseable {
    /** How long changes gather. Each message costs both sides some system calls. */
    private static final long GATHER_NS = 1_000_000;

    /** Time between two reports of the journal's end to the target. */
    private static final long REPORT_NS = 20_000_000;

    private final OutgoingMove move;
    private final Keyspace keyspace;
    private final Journal journal;
    private final EpochTable epochs;
    private final KeySelection moving;
    private final Outbox out;
    private final Buffer changes;
    private final Buffer body;
    private final Consumer<String> steps;

    private long position;

    /** The last position that was sent to the target. */
    private long toldPosition;

    private long asOfNs;
    private long reportedNs;

    SlotSender(OutgoingMove move, Journal journal, Keyspace keyspace, Consumer<String> steps) {
        this.move = move;
        this.steps = steps;
        this.keyspace = keyspace;
        this.journal = journal;
        this.epochs = journal.epochs();
        Homes homes = Homes.of(keyspace.homes().pinned(), move.request.rules());
        this.moving = homes.isChanging() ? homes.selectSwitched() : homes.select(move.request.slots());
        this.out = move.out;
        this.changes = new Buffer(keyspace.pages());
        this.body = new Buffer(keyspace.pages());
    }

    void run() throws IOException, PositionGoneException {
        Rest rest = move.request.rest();
        boolean resumes = rest != null && Feed.canBeginAt(journal, rest.position());
        SlotSet walked = moving.hashSlots();
        List<HashRange> ranges = rest != null && resumes ? HashRange.after(rest.hash(), walked) : HashRange.of(walked);
        long keys = count(ranges);
        try (Feed feed = new Feed(journal, rest != null && resumes ? rest.position() : journal.endIfOpen())) {
            position = feed.position();
            toldPosition = position;
            changes.extend(Changes.HEADER);
            Start.Mode mode = resumes ? Start.Mode.RESUME : Start.Mode.COPY;
            new Start(mode, 1, keyspace.hasher().seed(), position, keys, epochs).write(body);
            send(MessageType.START, body);
            out.flush();
            copy(ranges, feed);
            send(MessageType.COPIED, body);
            steps.accept("source-copied");
            move.isCopied = true;
            follow(feed);
            while (!out.isCut()) { // until the outcome of the move is known
                LockSupport.park(this);
            }
        }
    }

    @Override
    public void close() {
        changes.close();
        body.close();
    }

    private void send(MessageType type, Buffer what) throws IOException {
        Feed.requireEpoch(journal, epochs);
        out.send(type, false, false, epochs.newest().number(), what.address(), what.length());
        what.clear();
    }

    /** Measures the data to copy, to show progress. Returns the number of keys. */
    private long count(List<HashRange> ranges) {
        long[] found = new long[2];
        RangeWalk.Visitor counter = (_, hash, record) -> {
            found[0]++;
            found[1] += keyspace.partitionOf(hash).memory().plainBytes(record);
        };
        HashRange.visit(keyspace, ranges, () -> true, counter.within(moving));
        move.totalBytes = found[1];
        return found[0];
    }

    // ---- the copy

    private void copy(List<HashRange> ranges, Feed feed) throws IOException, PositionGoneException {
        CopyRate rate = new CopyRate(move.request.maxRate());
        feed.copy(keyspace, moving, ranges, changesOf(feed), (slice, keys) -> {
            if (changes.length() > Changes.HEADER || position != toldPosition) {
                sendChanges(); // this also sends the slice's position, from which the copy may have to continue
            }
            long bytes = slice.length();
            send(MessageType.SLICE, slice);
            steps.accept("source-slice");
            move.sentKeys = keys;
            long before = move.sentBytes;
            move.sentBytes = before + bytes;
            rate.sent(bytes, out, this::sendChanges);
        });
    }

    // ---- changes

    private Feed.Frames changesOf(Feed feed) {
        return (frame, _, _, next) -> {
            feed.select(frame, moving, _ -> true, changes);
            position = next;
            if (changes.length() >= Feed.MESSAGE) {
                sendChanges();
            }
        };
    }

    private void sendChanges() throws IOException {
        new Changes(position, asOfNs).write(changes);
        send(MessageType.CHANGES, changes);
        changes.extend(Changes.HEADER);
        toldPosition = position;
        reportedNs = System.nanoTime();
    }

    /** Sends the keys that unfinished patterns spare, behind the changes that were made up to that moment. */
    private void sendSparedKeys(Feed feed, Feed.Frames frames) throws IOException, PositionGoneException {
        List<Notes.Note> spared;
        long end;
        keyspace.partition(0).lock(); // patterns come and end with all partitions locked
        try {
            spared = keyspace.notes().spared().notes();
            end = journal.endPosition();
        } finally {
            keyspace.partition(0).unlock();
        }
        if (!spared.isEmpty()) {
            feed.readUpTo(end, frames);
            spared.forEach(note -> RangeSource.write(changes, note));
            sendChanges();
        }
    }

    /** Sends changes until the target knows that the slots are frozen. */
    private void follow(Feed feed) throws IOException, PositionGoneException {
        Feed.Frames frames = changesOf(feed);
        while (true) {
            out.requireOpen();
            long nowNs = System.nanoTime();
            long end = journal.endPosition();
            int read = feed.read(frames);
            if (feed.position() >= end) {
                asOfNs = nowNs;
            }
            if (changes.length() > Changes.HEADER || nowNs - reportedNs >= REPORT_NS) {
                sendChanges();
            }
            OutgoingMove.Hold wanted = move.hold;
            if (wanted != null && feed.position() >= wanted.position()) {
                sendSparedKeys(feed, frames);
                body.appendLong(wanted.number());
                send(MessageType.HOLD, body);
                out.flush();
                steps.accept("source-told");
                return;
            }
            out.flush();
            if (wanted != null) {
                LockSupport.parkNanos(this, read > 0 ? 1 : Feed.COMMIT_WAIT_NS);
            } else if (read > 0) {
                LockSupport.parkNanos(this, GATHER_NS);
            } else {
                feed.await(REPORT_NS);
            }
        }
    }
}
