package dev.torc.replication.primary;

import dev.torc.commands.call.ServerState;
import dev.torc.feed.CopyOrder;
import dev.torc.feed.Feed;
import dev.torc.feed.HashRange;
import dev.torc.journal.EpochTable;
import dev.torc.journal.Journal;
import dev.torc.journal.PositionGoneException;
import dev.torc.links.Buffer;
import dev.torc.links.FollowRequest;
import dev.torc.links.Heartbeat;
import dev.torc.links.MessageType;
import dev.torc.links.Outbox;
import dev.torc.links.Start;
import dev.torc.links.Start.Mode;
import dev.torc.retry.IdlePace;
import dev.torc.store.Keyspace;
import dev.torc.store.SharedUses;
import dev.torc.text.Plural;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;

/**
 * Sends a {@link Feed} to one replica, as whole frames, because the replica keeps them in its own journal.
 *
 * <p>While the replica keeps up, the event loop of its connection sends the changes ({@link LoopDelegation}), so a
 * write wakes no thread of this class. All that may take long is left to the sender's own thread: a full copy, large
 * frames, a replica that reads slowly. Workers read the keys of a large copy. When the ring in memory has gone on
 * without it, it reads the files. When they have gone too, the link ends and the replica copies anew.
 */
final class ReplicaSender implements AutoCloseable {
    /** Time between two heartbeats while there are changes. */
    private static final long BUSY_HEARTBEAT_NS = 100_000_000;

    /** Time between two log lines about a copy. */
    private static final long PROGRESS_NS = 5_000_000_000L;

    /** A smaller copy gains less from a replica's workers than its many short slices cost. */
    private static final long SPREAD_BYTES_MIN = 16 << 20;

    private static final long NOT_WANTED = -1;

    private final ConnectedReplica replica;
    private final ConnectedReplicas connectedReplicas;
    private final ServerState server;
    private final Keyspace keyspace;
    private final Outbox out;
    private final Buffer frames;
    private final Buffer body;
    private final SharedUses.Peer uses;
    private final LoopDelegation delegation;
    private final MessagePace pace = new MessagePace(System.nanoTime());
    private volatile boolean askToAcknowledge;

    /** The position that the replica is asked to sync once it has got it. The first heartbeat asks too. */
    private final AtomicLong diskWantedAt = new AtomicLong();

    private final Feed.Frames onFrame = (frame, length, _, _) -> frame(frame, length);
    private final Runnable wakeLoop;
    private final Journal journal;

    /** The epochs that the replica knows. */
    private final EpochTable epochs;

    private final long epoch;

    /** Identifies the history that a full copy belongs to, because this process may have copied another one since. */
    private final long copyOf;

    private volatile long nextHeartbeatNs;

    /** Whether the sender's thread may sleep past the heartbeat that follows a change. */
    private volatile boolean isResting;

    private long nextUsesNs = System.nanoTime();
    private long nextProgressNs;
    private long copiedKeys;

    /** The last commit position that was sent; the maximum while heartbeats announce no read leases. */
    private long sentCommit = Long.MAX_VALUE;

    private CopyOrder order = CopyOrder.ASCENDING;

    /** Creates a sender that must be run by the calling thread. */
    ReplicaSender(ConnectedReplica replica, ConnectedReplicas connectedReplicas, Journal journal, ServerState server) {
        this.replica = replica;
        this.connectedReplicas = connectedReplicas;
        this.server = server;
        this.keyspace = server.keyspace();
        this.journal = journal;
        this.epochs = journal.epochs();
        this.epoch = epochs.newest().number();
        this.copyOf = connectedReplicas.process() ^ epochs.newest().id();
        this.out = replica.out;
        this.delegation = new LoopDelegation(replica.client().connection());
        this.wakeLoop = delegation::wake;
        this.frames = new Buffer(keyspace.pages());
        this.body = new Buffer(keyspace.pages());
        this.uses = keyspace.sharedUses().newPeer();
    }

    SharedUses.Peer uses() {
        return uses;
    }

    /** Sends what is due soon. Any thread may call this. */
    void wake() {
        delegation.wake();
    }

    /** Asks the replica to report its position at once. Any thread may call this. */
    void askToAcknowledge() {
        askToAcknowledge = true;
        delegation.wake();
    }

    /** Asks the replica to report when its disk has everything before a position. Any thread may call this. */
    void askForDisk(long position) {
        diskWantedAt.accumulateAndGet(position, Math::max);
        delegation.wake();
    }

    /** Serves the replica until the link breaks. */
    void run() throws IOException, PositionGoneException {
        Start start = choose();
        try (Feed feed = new Feed(journal, start.position())) {
            if (start.mode() == Mode.CONTINUE) {
                connectedReplicas.hasAll(replica);
            }
            start.write(body);
            send(MessageType.START, body);
            out.flush();
            if (start.mode() != Mode.CONTINUE) {
                copy(feed, start.mode());
            }
            follow(feed);
        }
    }

    @Override
    public void close() {
        uses.close();
        frames.close();
        body.close();
    }

    private void send(MessageType type, Buffer what) throws IOException {
        out.send(type, connectedReplicas.wantAcknowledgements(), false, epoch, what.address(), what.length());
        what.clear();
    }

    // ---- how to begin

    private Start choose() throws IOException, PositionGoneException {
        FollowRequest request = replica.request();
        long keys = keyspace.size();
        long end = journal.endIfOpen();
        CopyOrder begun = request.copy().process() == nameOf(CopyOrder.SPREAD) ? CopyOrder.SPREAD : CopyOrder.ASCENDING;
        if (request.copy().process() == nameOf(begun) && Feed.canBeginAt(journal, request.position())) {
            order = begun;
            server.log().info("Replica {} is resuming its full sync", replica);
            return start(Mode.RESUME, request.position(), keys);
        }
        long common = EpochTable.commonPosition(epochs, end, request.epochs(), request.position());
        if (common != EpochTable.GONE && Feed.canBeginAt(journal, common)) {
            connectedReplicas.countContinued();
            server.log().info("Replica {} is resuming from position {}", replica, common);
            return start(Mode.CONTINUE, common, keys);
        }
        connectedReplicas.countCopy(!request.epochs().entries().isEmpty());
        long delayNs = connectedReplicas.copyDelayNs(replica);
        if (delayNs > 0) {
            server.log()
                    .warn("Replica {} keeps requesting full syncs; delaying it by {} ms", replica, delayNs / 1_000_000);
            out.pause(delayNs);
        }
        server.log().info("Replica {} is starting a full sync, {}", replica, Plural.of(keys, "key"));
        if (keyspace.memory().plainBytesNow() < SPREAD_BYTES_MIN) {
            return start(Mode.COPY, journal.endIfOpen(), keys);
        }
        order = CopyOrder.SPREAD;
        return start(Mode.SPREAD_COPY, journal.endIfOpen(), keys);
    }

    /** Returns the number by which a replica asks for the rest of a copy. It tells the order in which that began. */
    private long nameOf(CopyOrder copy) {
        return copy == CopyOrder.SPREAD ? ~copyOf : copyOf;
    }

    private Start start(Mode mode, long position, long keys) {
        return new Start(mode, nameOf(order), keyspace.hasher().seed(), position, keys, epochs);
    }

    // ---- a full copy

    private void copy(Feed feed, Mode mode) throws IOException, PositionGoneException {
        List<HashRange> ranges =
                mode == Mode.RESUME ? order.after(replica.request().copy().lastHashes()) : order.ranges();
        long startNs = System.nanoTime();
        nextProgressNs = startNs + PROGRESS_NS;
        try (ExecutorService workers = newWorkers()) {
            feed.copyInStripes(keyspace, order, ranges, workers, onFrame, this::sendSlice);
        }
        connectedReplicas.hasAll(replica);
        send(MessageType.COPIED, body);
        out.flush();
        long tookMs = (System.nanoTime() - startNs) / 1_000_000;
        server.log()
                .info("Replica {} finished its full sync: {} in {} ms", replica, Plural.of(copiedKeys, "key"), tookMs);
    }

    /** Returns the workers that read a copy. They start with their first task, so a copy of one stripe has none. */
    private ExecutorService newWorkers() {
        int cores = Math.min(server.process().eventLoops(), Runtime.getRuntime().availableProcessors());
        return Executors.newFixedThreadPool(
                Math.clamp(cores, 1, order.stripes()),
                Thread.ofPlatform()
                        .name("torc-copy-" + replica + "-", 1)
                        .daemon()
                        .factory());
    }

    private void sendSlice(long slice, long length, long keys) throws IOException {
        sendFrames();
        out.send(MessageType.SLICE, connectedReplicas.wantAcknowledgements(), false, epoch, slice, length);
        copiedKeys = keys;
        if (System.nanoTime() - nextProgressNs >= 0) {
            nextProgressNs = System.nanoTime() + PROGRESS_NS;
            server.log().info("Replica {} is syncing: {} so far", replica, Plural.of(keys, "key"));
        }
    }

    // ---- frames

    private void frame(long frame, long length) throws IOException {
        long bytes = length + 7 & -8;
        if (bytes > Feed.MESSAGE) {
            sendFrames();
            sendFrames(frame, bytes);
        } else {
            frames.append(frame, bytes);
            if (frames.length() >= Feed.MESSAGE) {
                sendFrames();
            }
        }
    }

    private void sendFrames() throws IOException {
        if (frames.length() > 0) {
            sendFrames(frames.address(), frames.length());
            frames.clear();
        }
    }

    private void sendFrames(long address, long length) throws IOException {
        Feed.requireEpoch(journal, epochs);
        out.send(MessageType.FRAMES, connectedReplicas.wantAcknowledgements(), false, epoch, address, length);
    }

    private void follow(Feed feed) throws IOException, PositionGoneException {
        while (true) {
            out.requireOpen();
            int read = feed.read(onFrame);
            sendWhatIsDue(feed, read > 0, System.nanoTime());
            if (feed.bytesBehind() < Feed.MESSAGE) {
                leaveToLoop(feed);
            } else if (read == 0) {
                LockSupport.parkNanos(this, Feed.COMMIT_WAIT_NS);
            }
        }
    }

    /** Lets the event loop send for as long as it can. This thread only reminds it of heartbeats. */
    private void leaveToLoop(Feed feed) throws IOException, PositionGoneException {
        out.drain();
        delegation.begin(() -> stepOnLoop(feed));
        IdlePace reminders = new IdlePace();
        try {
            while (delegation.isOn() && !out.isCut()) {
                delegation.wake();
                if (keyspace.sharedUses().areNeeded()) {
                    reminders.reset();
                }
                long pauseNs = TimeUnit.MILLISECONDS.toNanos(reminders.nextPauseMs(journal.endPosition()));
                isResting = pauseNs > BUSY_HEARTBEAT_NS;
                long leftNs = nextHeartbeatNs - System.nanoTime();
                LockSupport.parkNanos(this, leftNs > 0 ? Math.min(leftNs, pauseNs) : BUSY_HEARTBEAT_NS);
            }
        } finally {
            delegation.end();
        }
    }

    private long stepOnLoop(Feed feed) throws IOException, PositionGoneException {
        int read = out.isCut() || out.isFull() ? Feed.NOT_AT_HAND : feed.readAtHand(onFrame);
        if (read == Feed.NOT_AT_HAND) {
            return LoopDelegation.HAND_BACK;
        }
        long nowNs = System.nanoTime();
        sendWhatIsDue(feed, read > 0, nowNs);
        if (read == 0) {
            return feed.wakeWhenMore(wakeLoop) ? LoopDelegation.UNTIL_WOKEN : Feed.COMMIT_WAIT_NS;
        }
        if (journal.endPosition() - feed.position() >= Feed.MESSAGE) {
            return LoopDelegation.HAND_BACK;
        }
        return connectedReplicas.wantAcknowledgements() ? 0 : pace.pauseAfterMessageNs(nowNs);
    }

    /** Sends the frames that were read, and a heartbeat if it is time for one. */
    private void sendWhatIsDue(Feed feed, boolean busy, long nowNs) throws IOException {
        sendFrames();
        sendUses(nowNs);
        boolean forDisk = takeDiskWish(feed.position());
        boolean asked = askToAcknowledge || forDisk;
        if (asked || nowNs - nextHeartbeatNs >= 0 || busy && nextHeartbeatNs - nowNs > BUSY_HEARTBEAT_NS) {
            askToAcknowledge = false;
            heartbeat(feed.position(), asked, forDisk, nowNs, busy);
        }
        long committed = Math.min(feed.position(), connectedReplicas.committed());
        if (committed > sentCommit) {
            sentCommit = committed;
            body.appendLong(committed);
            sendUnacknowledged(MessageType.COMMIT);
        }
        out.flush();
    }

    /** Even an empty message is sent, because it asks for the replica's keys. An idle primary needs them too. */
    private void sendUses(long nowNs) throws IOException {
        if (nowNs - nextUsesNs < 0) {
            return;
        }
        nextUsesNs = nowNs + BUSY_HEARTBEAT_NS / 2;
        if (keyspace.sharedUses().areNeeded()) {
            byte[] keys = uses.take();
            body.append(keys, 0, keys.length);
            sendUnacknowledged(MessageType.USES);
        }
    }

    private void sendUnacknowledged(MessageType type) throws IOException {
        out.send(type, false, false, epoch, body.address(), body.length());
        body.clear();
    }

    /** Whether to ask for the replica's disk now. */
    private boolean takeDiskWish(long sent) {
        long wanted = diskWantedAt.get();
        if (wanted == NOT_WANTED || wanted > sent) {
            return false;
        }
        diskWantedAt.compareAndSet(wanted, NOT_WANTED);
        return true;
    }

    private void heartbeat(long position, boolean asked, boolean forDisk, long nowNs, boolean busy) throws IOException {
        Heartbeat.Reads reads =
                connectedReplicas.readsFor(replica); // first: the journal's end must be newer than its time
        long end = journal.endPosition();
        new Heartbeat(end, journal.bytesAt(end) - journal.bytesAt(position), server.wallMs(), nowNs, reads).write(body);
        if (reads == null || reads.leaseNs() == Heartbeat.Reads.NO_LEASES) {
            sentCommit = Long.MAX_VALUE;
        } else if (sentCommit == Long.MAX_VALUE) {
            sentCommit = -1;
        }
        boolean acknowledge = asked || busy || connectedReplicas.wantAcknowledgements();
        out.send(MessageType.HEARTBEAT, acknowledge, forDisk, epoch, body.address(), body.length());
        body.clear();
        long pingSeconds = server.settings().replication.pingPeriod.longValue();
        nextHeartbeatNs = nowNs + (busy ? BUSY_HEARTBEAT_NS : TimeUnit.SECONDS.toNanos(pingSeconds));
        if (busy && isResting) {
            out.wake();
        }
    }
}
