package dev.torc.replication.primary;

import dev.torc.commands.feature.formats.FormatLimit;
import dev.torc.journal.BeyondLevelException;
import dev.torc.journal.Downgrade;
import dev.torc.journal.EpochTable;
import dev.torc.journal.Journal;
import dev.torc.journal.JournalReader;
import dev.torc.journal.PositionGoneException;
import dev.torc.links.Buffer;
import dev.torc.links.FollowRequest;
import dev.torc.links.Heartbeat;
import dev.torc.links.MessageType;
import dev.torc.links.Outbox;
import dev.torc.links.Start;
import dev.torc.links.Start.Mode;
import dev.torc.replication.copy.RangeSource;
import dev.torc.store.FormatLevel;
import dev.torc.store.Keyspace;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.concurrent.locks.LockSupport;

/**
 * Sends the journal to one replica, and a full copy before it where that is needed.
 *
 * <p>While the replica keeps up, the event loop of its connection sends the changes ({@link LoopShift}), so a write
 * wakes no thread of this class. All that may take long is left to the sender's own thread: a full copy, large frames,
 * a replica that reads slowly. When the ring in memory has gone on without it, it reads the files. When they have gone
 * too, the link ends and the replica copies anew.
 */
final class Sender {
    /** Number of bytes of frames in one message. */
    private static final long MESSAGE = 256 << 10;

    /** How long to wait for an appender that has claimed a frame but not written it. */
    private static final long COMMIT_WAIT_NS = 20_000;

    /** Time between two heartbeats while there are changes. */
    private static final long BUSY_HEARTBEAT_NS = 100_000_000;

    private final Follower follower;
    private final Followers followers;
    private final Keyspace keyspace;
    private final Outbox out;
    private final Buffer frames;
    private final Buffer body;
    private final Downgrade downgrade;
    private final LoopShift shift;
    private final MessagePace pace = new MessagePace(System.nanoTime());
    private volatile boolean askToAcknowledge;
    private final Journal journal;

    /** The epochs that the replica knows. */
    private final EpochTable epochs;

    private final long epoch;

    /** Identifies the history that a full copy belongs to, because this process may have copied another one since. */
    private final long copyOf;

    private volatile long nextHeartbeatNs;

    /** Position of the slice in {@link #body}, or -1 if there is none. */
    private long sliceAt = -1;

    /** Creates a sender that must be run by the calling thread. */
    Sender(Follower follower, Followers followers, Journal journal, Keyspace keyspace, long timeoutNs) {
        this.follower = follower;
        this.followers = followers;
        this.keyspace = keyspace;
        this.journal = journal;
        this.downgrade = new Downgrade(follower.formatLevel());
        this.epochs = journal.epochs();
        this.epoch = epochs.newest().number();
        this.copyOf = followers.process() ^ epochs.newest().id();
        this.out = new Outbox(follower.client().connection(), keyspace.pages(), timeoutNs);
        this.shift = new LoopShift(follower.client().connection());
        this.frames = new Buffer(keyspace.pages());
        this.body = new Buffer(keyspace.pages());
    }

    /** Ends the link soon. Any thread may call this. */
    void cut() {
        out.cut();
    }

    /** Asks the replica to report its position at once. Any thread may call this. */
    void askToAcknowledge() {
        askToAcknowledge = true;
        shift.wake();
    }

    long sentBytes() {
        return out.sent();
    }

    /** Serves the replica until the link breaks. */
    void run() throws IOException, PositionGoneException {
        try {
            Start start = chooseOrRefuse();
            followers.admit(follower);
            try (JournalReader reader = journal.reader(start.position())) {
                if (start.mode() == Mode.CONTINUE) {
                    followers.hasAll(follower);
                }
                start.write(body);
                send(MessageType.START, body);
                out.flush();
                if (start.mode() != Mode.CONTINUE) {
                    copy(reader, start.mode());
                }
                follow(reader);
            }
        } catch (UncheckedIOException e) {
            throw e.getCause();
        } finally {
            out.close();
            frames.close();
            body.close();
        }
    }

    private void send(MessageType type, Buffer what) throws IOException {
        out.send(type, followers.wantAcknowledgements(), epoch, what.address(), what.length());
        what.clear();
    }

    // ---- how to begin

    private Start chooseOrRefuse() throws IOException {
        try {
            return choose();
        } catch (BeyondLevelException e) {
            out.refuse(
                    new FormatLimit(downgrade.level(), "replica " + follower).refusal(e.what(), FormatLevel.STREAMS));
            throw e;
        }
    }

    private Start choose() throws IOException {
        FollowRequest request = follower.request();
        long keys = 0;
        for (int db = 0; db < keyspace.databases(); db++) {
            keys += keyspace.size(db);
        }
        long end = journal.endPosition();
        if (request.copy().process() == copyOf && canSendFrom(request.position())) {
            followers.obstacles().requireNone(downgrade, 0, -1);
            followers.log().info("Replica {} goes on with its copy", follower);
            return start(Mode.RESUME, request.position(), keys);
        }
        long common = EpochTable.commonPosition(epochs, end, request.epochs(), request.position());
        if (common != EpochTable.GONE && canSendFrom(common)) {
            followers.countContinued();
            followers.log().info("Replica {} goes on from position {}", follower, common);
            return start(Mode.CONTINUE, common, keys);
        }
        followers.obstacles().requireNone(downgrade, 0, -1);
        followers.countCopy(!request.epochs().entries().isEmpty());
        long delayNs = followers.copyDelayNs(follower);
        if (delayNs > 0) {
            followers
                    .log()
                    .warn(
                            "Replica {} wants one full copy after the other: it waits {} ms",
                            follower,
                            delayNs / 1_000_000);
            long until = System.nanoTime() + delayNs;
            while (System.nanoTime() - until < 0 && !out.isCut()) {
                LockSupport.parkNanos(this, until - System.nanoTime());
            }
        }
        followers.log().info("Replica {} copies everything, {} keys", follower, keys);
        return start(Mode.COPY, journal.endPosition(), keys);
    }

    private Start start(Mode mode, long position, long keys) {
        return new Start(mode, copyOf, keyspace.hasher().seed(), position, keys, epochs);
    }

    /** Returns whether the journal has all changes from a position on, and the replica can hold them. */
    private boolean canSendFrom(long position) throws IOException {
        try (JournalReader reader = journal.reader(position)) {
            boolean[] fits = {true};
            long end = downgrade.isNeeded() ? journal.endPosition() : position;
            while (fits[0] && reader.position() < end) {
                if (reader.poll((frame, length, at, next) -> fits[0] &= downgrade.obstacleIn(frame) == null) == 0) {
                    LockSupport.parkNanos(this, COMMIT_WAIT_NS);
                }
            }
            return fits[0];
        } catch (PositionGoneException e) {
            return false;
        }
    }

    // ---- a full copy

    private void copy(JournalReader reader, Mode mode) throws IOException, PositionGoneException {
        long startNs = System.nanoTime();
        long first = 0;
        if (mode == Mode.RESUME) {
            long last = follower.request().copy().lastHash();
            if (last == -1) {
                sendCopied();
                return;
            }
            first = last + 1;
        }
        CopyProgress progress = new CopyProgress(followers.log(), follower.toString());
        try (RangeSource source = new RangeSource(keyspace, first, -1)) {
            while (!source.isComplete()) {
                sliceAt = source.next(body, journal::endPosition);
                while (reader.position() < sliceAt) {
                    if (reader.poll(this::frame) == 0) {
                        LockSupport.parkNanos(this, COMMIT_WAIT_NS);
                    }
                }
                sendSlice();
                progress.reached(source.keys());
            }
            sendFrames();
            sendCopied();
            followers
                    .log()
                    .info(
                            "Replica {} has everything: {} keys in {} ms",
                            follower,
                            source.keys(),
                            (System.nanoTime() - startNs) / 1_000_000);
        }
    }

    private void sendCopied() throws IOException {
        followers.hasAll(follower);
        send(MessageType.COPIED, body);
        out.flush();
    }

    private void sendSlice() throws IOException {
        if (sliceAt >= 0) {
            sendFrames();
            sliceAt = -1;
            downgrade.effects(body.address() + RangeSource.HEADER, body.length() - RangeSource.HEADER);
            send(MessageType.SLICE, body);
        }
    }

    // ---- frames

    private void frame(long frame, long length, long position, long next) {
        try {
            if (position == sliceAt) {
                sendSlice();
            }
            long bytes = length + 7 & -8;
            if (bytes > MESSAGE && !downgrade.isNeeded()) {
                sendFrames();
                checkEpoch();
                out.send(MessageType.FRAMES, followers.wantAcknowledgements(), epoch, frame, bytes);
            } else {
                frames.append(frame, bytes);
                downgrade.frame(frames.address() + frames.length() - bytes);
                if (frames.length() >= MESSAGE) {
                    sendFrames();
                }
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void sendFrames() throws IOException {
        if (frames.length() > 0) {
            checkEpoch();
            send(MessageType.FRAMES, frames);
        }
    }

    /**
     * Ends the link if another epoch has begun. The replica must not take frames of the new epoch for those of the old
     * one.
     */
    private void checkEpoch() throws IOException {
        if (!journal.epochs().newest().equals(epochs.newest())) {
            throw new IOException("another epoch has begun");
        }
    }

    private void follow(JournalReader reader) throws IOException, PositionGoneException {
        while (!out.isCut()) {
            int read = reader.poll(this::frame);
            sendWhatIsDue(reader, read > 0, System.nanoTime());
            if (journal.bytesAt(journal.endPosition()) - journal.bytesAt(reader.position()) < MESSAGE) {
                leaveToLoop(reader);
            } else if (read == 0) {
                LockSupport.parkNanos(this, COMMIT_WAIT_NS);
            }
        }
        throw new IOException("the connection was closed");
    }

    /** Lets the event loop send for as long as it can. This thread only reminds it of heartbeats. */
    private void leaveToLoop(JournalReader reader) throws IOException, PositionGoneException {
        out.drain();
        shift.begin(() -> stepOnLoop(reader));
        try {
            while (shift.isOn() && !out.isCut()) {
                shift.wake();
                long leftNs = nextHeartbeatNs - System.nanoTime();
                LockSupport.parkNanos(this, leftNs > 0 ? Math.min(leftNs, BUSY_HEARTBEAT_NS) : BUSY_HEARTBEAT_NS);
            }
        } finally {
            shift.end();
        }
    }

    private long stepOnLoop(JournalReader reader) throws IOException, PositionGoneException {
        int read = out.isCut() || out.isFull() ? JournalReader.NOT_AT_HAND : reader.pollAtHand(this::frame);
        if (read == JournalReader.NOT_AT_HAND) {
            return LoopShift.HAND_BACK;
        }
        long nowNs = System.nanoTime();
        sendWhatIsDue(reader, read > 0, nowNs);
        if (read == 0) {
            return reader.wakeWhenMore(shift::wake) ? LoopShift.UNTIL_WOKEN : COMMIT_WAIT_NS;
        }
        if (journal.endPosition() - reader.position() >= MESSAGE) {
            return LoopShift.HAND_BACK;
        }
        return followers.wantAcknowledgements() ? 0 : pace.pauseAfterMessageNs(nowNs);
    }

    /** Sends the frames that were read, and a heartbeat if it is time for one. */
    private void sendWhatIsDue(JournalReader reader, boolean busy, long nowNs) throws IOException {
        sendFrames();
        boolean asked = askToAcknowledge;
        if (asked || nowNs - nextHeartbeatNs >= 0 || busy && nextHeartbeatNs - nowNs > BUSY_HEARTBEAT_NS) {
            askToAcknowledge = false;
            heartbeat(reader.position(), asked, nowNs, busy);
        }
        out.flush();
    }

    private void heartbeat(long position, boolean asked, long nowNs, boolean busy) throws IOException {
        long end = journal.endPosition();
        new Heartbeat(end, journal.bytesAt(end) - journal.bytesAt(position), followers.wallMs(), nowNs).write(body);
        out.send(
                MessageType.HEARTBEAT, asked || followers.wantAcknowledgements(), epoch, body.address(), body.length());
        body.clear();
        nextHeartbeatNs = nowNs + (busy ? BUSY_HEARTBEAT_NS : followers.pingPeriodNs());
    }
}
