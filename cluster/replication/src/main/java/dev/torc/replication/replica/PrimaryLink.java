package dev.torc.replication.replica;

import dev.torc.commands.call.ServerState;
import dev.torc.commands.call.environment.Replication.Link;
import dev.torc.commands.call.environment.Replication.Primary;
import dev.torc.journal.BadFrameException;
import dev.torc.journal.PositionGoneException;
import dev.torc.links.CommitPosition;
import dev.torc.links.Connector;
import dev.torc.links.FollowRequest;
import dev.torc.links.Heartbeat;
import dev.torc.links.Inbox;
import dev.torc.links.LinkException;
import dev.torc.links.Login;
import dev.torc.links.MessageType;
import dev.torc.links.MetadataVersion;
import dev.torc.links.Start;
import dev.torc.persistence.ReplicationJournal;
import dev.torc.protocol.client.ErrorReplyException;
import dev.torc.protocol.client.FormatQuestion;
import dev.torc.protocol.client.RespClient;
import dev.torc.retry.Backoff;
import dev.torc.settings.ReplicationSettings;
import dev.torc.store.Compression;
import dev.torc.store.FormatLevel;
import dev.torc.store.SharedUses;
import dev.torc.transport.thread.Joining;
import java.io.EOFException;
import java.io.IOException;
import java.io.OutputStream;
import java.net.ConnectException;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.net.UnknownHostException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/**
 * A replica's link to its primary. It connects, agrees with the primary on a position to continue from, copies all data
 * if necessary, and then applies the primary's changes. {@link ReplicaData} is the data that it has so far.
 *
 * <table>
 * <caption>States</caption>
 * <tr><th>from</th><th>when</th><th>to</th></tr>
 * <tr><td>waiting</td><td>the pause after the last attempt is over</td><td>connecting</td></tr>
 * <tr><td>connecting</td><td>the connection is open</td><td>asking</td></tr>
 * <tr><td>asking</td><td>the primary's journal has all missing changes</td><td>following</td></tr>
 * <tr><td>asking</td><td>it has not, so a full copy begins or continues</td><td>copying</td></tr>
 * <tr><td>copying</td><td>the copy is complete</td><td>following</td></tr>
 * <tr><td>any</td><td>the link breaks</td><td>waiting; the pause grows with each failure</td></tr>
 * <tr><td>any</td><td>the data exceeds the {@link ReplicaCapacity}</td><td>waiting</td></tr>
 * <tr><td>any</td><td>{@link #stop}</td><td>stopped, for good</td></tr>
 * </table>
 *
 * <p><b>Threads.</b> The link has a thread of its own. Any thread may read its figures and stop it.
 */
public final class PrimaryLink {
    private static final int ANSWER_MAX = 8_192;

    private enum State {
        WAITING(Link.CONNECT),
        CONNECTING(Link.CONNECTING),
        ASKING(Link.CONNECTING),
        COPYING(Link.SYNC),
        FOLLOWING(Link.CONNECTED),
        STOPPED(Link.CONNECT);

        /** The state that INFO shows. */
        final Link shown;

        State(Link shown) {
            this.shown = shown;
        }
    }

    private static final long PAUSE_MIN_MS = 50;
    private static final long PAUSE_MAX_MS = 2_000;
    private static final long COMPRESSION_WAIT_NS = 1_000_000;

    private final Target primary;
    private final String process;
    private final ServerState server;
    private final ReplicationSettings settings;
    private final Connector connector;
    private final Runnable onApplied;
    private final ReplicationJournal log;
    private final ReplicaData data;
    private final LeaseTracker leases;
    private final SharedUses.Peer uses;
    private final Thread thread;

    /** Changed only by {@link #enter} and {@link #stop}, under this object's monitor. */
    private volatile State state = State.WAITING;

    private final PrimaryProcess primarysProcess = new PrimaryProcess();
    private final ReplicationLag lag = new ReplicationLag();
    private final ReplicaWatermarks watermarks = new ReplicaWatermarks();
    private final PromisesNotToLead promises;
    private final ReplicaCapacity capacity;
    private volatile String problem = "";

    /**
     * Whether the link's thread waits for the primary. While it applies changes, silence is not the primary's fault.
     */
    private volatile boolean isReading;

    /** Why {@link #giveUpIfSilentFor} has closed the connection, or null. */
    private volatile @Nullable String silence;

    /** The received bytes that {@link #giveUpIfSilentFor} saw last, and since when. */
    private long seenBytes = -1;

    private long seenBytesNs;
    private volatile @Nullable Socket socket;
    private volatile @Nullable Inbox inbox;

    /** Guarded by this object's monitor. */
    private @Nullable OutputStream out;

    /** Whether the primary of this connection has asked for the disk. */
    private volatile boolean reportsDisk;

    /** Whether the primary of this connection sends watermarks. Only those of a cluster do. */
    private volatile boolean reportsClock;

    /** The primary's time in the last heartbeat upon which this server has promised not to lead. */
    private volatile long promisedNs = Heartbeat.Reads.NO_TIME;

    /** The position that the primary wants on this server's disk, and the one that it was told last. */
    private volatile long diskWanted = -1;

    private volatile long diskReported = -1;

    /**
     * The position that replies may wait for with {@code appendfsync always}, and the synced one that was told last.
     */
    private volatile long syncWanted = -1;

    private volatile long syncReported = -1;

    private volatile long heardNs;

    /** When the link broke, or -1 if it works or has never worked. */
    private volatile long brokenNs = -1;

    private volatile long bytesBefore;

    private long epoch;

    /** Whether a message has asked for an acknowledgement, which waits for the messages behind it. */
    private boolean owesAcknowledgement;

    /** Whether the next request asks the other server, which is still a replica, to become the primary. */
    private boolean asksToLead;

    /**
     * @param process name of this run of the server
     * @param isPartial whether the keyspace has an unfinished copy that another link began
     * @param onApplied run by the link's thread after it has applied changes
     */
    public PrimaryLink(
            Target primary,
            String process,
            boolean isPartial,
            ServerState server,
            ReplicationJournal log,
            Connector connector,
            PromisesNotToLead promises,
            ReplicaCapacity capacity,
            Runnable onApplied) {
        this.primary = primary;
        this.process = process;
        this.epoch = primary.leastEpoch();
        this.asksToLead = primary.takeOver();
        this.server = server;
        this.settings = server.settings().replication;
        this.connector = connector;
        this.promises = promises;
        this.capacity = capacity;
        this.onApplied = onApplied;
        this.log = log;
        this.leases = new LeaseTracker(server);
        this.uses = server.keyspace().sharedUses().newPeer();
        this.data = new ReplicaData(server, log, leases, isPartial, this::isStopped);
        this.heardNs = server.nanoTime();
        this.thread =
                Thread.ofPlatform().name("torc-primary-" + primary).daemon().unstarted(this::run);
    }

    public void start() {
        thread.start();
    }

    /** Ends the link. After this call, it applies no more changes. */
    public void stop() {
        State before;
        synchronized (this) {
            before = state;
            state = State.STOPPED;
        }
        if (before == State.STOPPED) {
            return;
        }
        if (before == State.CONNECTING) { // this may take seconds; the thread ends by itself afterwards
            data.endBulk();
            return;
        }
        Connector.close(socket);
        LockSupport.unpark(thread);
        Joining.await(thread);
    }

    /**
     * Ends the connection if no byte has come since a call at least so long ago. The link then dials again. Bytes
     * count, not messages, because a large value may take longer. One thread calls this regularly.
     */
    public void giveUpIfSilentFor(long ns, String limit) {
        long bytes = receivedBytes();
        if (bytes != seenBytes || !isReading) {
            seenBytes = bytes;
            seenBytesNs = server.nanoTime();
        }
        Socket open = socket;
        if (state == State.FOLLOWING && open != null && server.nanoTime() - seenBytesNs >= ns) {
            silence = "it has been silent for " + limit;
            Connector.close(open);
        }
    }

    /** Changes the state. Returns false if the link was stopped. */
    private synchronized boolean enter(State next) {
        if (state == State.STOPPED) {
            return false;
        }
        state = next;
        return true;
    }

    private boolean isStopped() {
        return state == State.STOPPED;
    }

    // ---- figures, for any thread

    public Link state() {
        return state.shown;
    }

    /** Returns the link as INFO shows it, under the address of the primary that this server is to follow. */
    public Primary shownAs(Target wanted) {
        Link link = state();
        long broken = brokenNs;
        return new Primary(
                wanted.host(),
                wanted.port(),
                link,
                link == Link.CONNECTED ? secondsSince(heardNs) : -1,
                broken == -1 ? -1 : secondsSince(broken),
                lag.bytes(),
                link == Link.CONNECTED && lag.isCaughtUp(applied()) ? 0 : lag.millis(server.wallMs()),
                data.shownCopy(),
                problem);
    }

    private long secondsSince(long ns) {
        return TimeUnit.NANOSECONDS.toSeconds(Math.max(0, server.nanoTime() - ns));
    }

    /** Returns whether a full copy is unfinished, so that some data is missing. */
    public boolean isCopying() {
        return data.isPartial();
    }

    /** Returns the position before which all of the primary's changes are applied. */
    public long applied() {
        return data.applied();
    }

    /** Returns the monotonic time of the last message. */
    public long heardNs() {
        return heardNs;
    }

    /** Returns the newest watermark whose position this server has reached, or null. */
    public ReplicaWatermarks.@Nullable Watermark watermark() {
        return watermarks.newest();
    }

    /** Returns whether the primary's process has ended. */
    public boolean isGone() {
        return primarysProcess.hasEnded();
    }

    /** Returns the number of changes that only this server had. They were saved to files. */
    public long divergedWrites() {
        return data.divergedWrites();
    }

    public long receivedBytes() {
        Inbox open = inbox;
        return bytesBefore + (open == null ? 0 : open.received());
    }

    // ---- the thread

    private void run() {
        try {
            followUntilStopped();
        } finally {
            data.endBulk();
        }
    }

    private void followUntilStopped() {
        Backoff backoff = new Backoff(PAUSE_MIN_MS, PAUSE_MAX_MS);
        while (!isStopped()) {
            long startNs = server.nanoTime();
            silence = null;
            try {
                follow();
            } catch (BadFrameException | LinkException e) {
                fail("it sent an unexpected message: " + e.getMessage());
            } catch (SocketTimeoutException e) {
                fail(
                        state == State.CONNECTING
                                ? "the connection attempt timed out"
                                : "it has been silent for " + settings.timeout.longValue() + " s (repl-timeout)");
            } catch (ConnectException e) {
                primarysProcess.connectFailed(e);
                fail(String.valueOf(e.getMessage()));
            } catch (UnknownHostException e) {
                fail("the host name does not resolve");
            } catch (IOException | PositionGoneException e) {
                primarysProcess.linkBroke(e);
                fail(Objects.requireNonNullElse(silence, String.valueOf(e.getMessage())));
            } catch (RuntimeException | Error e) {
                data.fail();
                server.log().error("Following primary {} failed", primary, e);
                fail(e.toString());
            }
            boolean wasThere = server.nanoTime() - startNs > TimeUnit.SECONDS.toNanos(10);
            long pauseMs = wasThere ? backoff.reset() : backoff.increase();
            // An attempt that has waited for the network was pause enough.
            if (!isStopped() && server.nanoTime() - startNs < TimeUnit.MILLISECONDS.toNanos(pauseMs)) {
                long jitter = Math.floorMod(server.random().getAsLong(), pauseMs / 2 + 1);
                LockSupport.parkNanos(this, TimeUnit.MILLISECONDS.toNanos(pauseMs / 2 + jitter));
            }
        }
    }

    private void fail(String why) {
        State before = state;
        if (!enter(State.WAITING)) {
            return;
        }
        if (!why.equals(problem)) { // log the same reason only once
            server.log().warn("No link to primary {}: {}", primary, why);
        }
        problem = why;
        if (before == State.FOLLOWING || before == State.COPYING) {
            brokenNs = server.nanoTime();
        }
    }

    private void follow() throws IOException, PositionGoneException {
        if (!enter(State.CONNECTING)) {
            return;
        }
        try (Socket open = connector.connectForCopies(primary.host(), primary.port())) {
            socket = open;
            if (!enter(State.ASKING)) {
                return;
            }
            primarysProcess.connected();
            requireSupportedPrimary(open);
            if (capacity.isStopped()) {
                resumeIfDataFits(open);
            }
            try (Inbox messages = Login.link(open, server, "FOLLOW", request().arguments());
                    LaneThreads workers = new LaneThreads(server.process().eventLoops(), primary);
                    CatchUp catchUp = new CatchUp(server.keyspace(), workers, leases);
                    leases;
                    uses) {
                inbox = messages;
                acknowledgeTo(open.getOutputStream());
                receiveAll(messages, workers, catchUp);
            } finally {
                bytesBefore = receivedBytes();
                inbox = null;
                acknowledgeTo(null);
            }
        } finally {
            socket = null;
        }
    }

    private void stopIfOutOfRoom() throws IOException {
        while (capacity.isExceededBy(server.keyspace().memory().usedBytes()) && !isStopped()) {
            if (server.keyspace().compression() instanceof Compression compression && compression.hasBacklog()) {
                compression.hurry();
                LockSupport.parkNanos(this, COMPRESSION_WAIT_NS);
            } else {
                capacity.stop(server.nanoTime());
                data.abandonCopy();
                throw new IOException(capacity.problem());
            }
        }
    }

    private void resumeIfDataFits(Socket open) throws IOException {
        if (!capacity.tryToResume(Login.info(open, server, "memory").number("used_memory"), server.nanoTime())) {
            throw new IOException(capacity.problem());
        }
        data.requireFullSync(); // the journal would replay the growth before the deletions
    }

    private void requireSupportedPrimary(Socket open) throws IOException {
        open.setSoTimeout(Math.clamp(TimeUnit.SECONDS.toMillis(settings.timeout.longValue()), 0, Integer.MAX_VALUE));
        try {
            FormatQuestion.requireSupported(
                    new RespClient(open.getInputStream(), open.getOutputStream(), open, ANSWER_MAX), "it");
        } catch (ErrorReplyException e) {
            throw new IOException("it refuses: " + e.text(), e);
        } catch (EOFException e) {
            throw new IOException("it closed the connection", e);
        }
    }

    private FollowRequest request() {
        return new FollowRequest(
                process,
                settings.announceIp.value(),
                announcedPort(),
                settings.priority.intValue(),
                data.position(),
                data.epochs(),
                data.restOfCopy(),
                asksToLead,
                FormatLevel.CURRENT);
    }

    private int announcedPort() {
        int announced = settings.announcePort.intValue();
        if (announced != 0) {
            return announced;
        }
        boolean encrypted = server.settings().linksUseTlsPort();
        return encrypted
                ? server.settings().tls.port.intValue()
                : server.process().port();
    }

    private MessageType next(Inbox messages, CatchUp catchUp) throws IOException {
        isReading = true;
        try {
            return messages.next();
        } catch (IOException e) {
            data.finishFrames(catchUp); // they may be the last that a dead primary has sent
            throw e;
        } finally {
            isReading = false;
        }
    }

    private void receiveAll(Inbox messages, LaneThreads workers, CatchUp catchUp)
            throws IOException, PositionGoneException {
        try {
            while (!isStopped()) {
                receive(messages, workers, catchUp);
                stopIfOutOfRoom();
            }
        } finally {
            data.settleCopy(); // its failure outweighs that of the link, because the copy cannot go on then
        }
    }

    private void receive(Inbox messages, LaneThreads workers, CatchUp catchUp)
            throws IOException, PositionGoneException {
        MessageType type = next(messages, catchUp);
        if (messages.epoch() < epoch) {
            throw new LinkException("epoch " + messages.epoch() + " (expected: at least " + epoch
                    + "; it is not the primary any more)");
        }
        if (type != MessageType.FRAMES) {
            data.finishFrames(catchUp);
        }
        switch (type) {
            case START -> begin(Start.read(messages.body(), messages.length()));
            case FRAMES -> data.frames(messages, catchUp);
            case SLICE -> data.slice(messages, workers);
            case COPIED -> {
                messages.endReadingAhead();
                data.copied(primary.toString(), workers);
                capacity.fullSyncSucceeded();
                follows();
                acknowledge();
            }
            case HEARTBEAT -> heartbeat(Heartbeat.read(messages.body(), messages.length()));
            case COMMIT -> leases.commit(CommitPosition.read(messages.body(), messages.length()));
            case USES -> exchangeUses(messages);
            case CHANGES, HOLD -> throw new LinkException(type + " (expected: what a primary sends to its replica)");
        }
        boolean waitsForSync = messages.asksToAcknowledge() && syncsAlways();
        if (messages.asksForDisk() || waitsForSync) {
            data.finishFrames(catchUp);
        }
        heardNs = server.nanoTime();
        if (!data.isPartial()) {
            watermarks.applied(applied());
            leases.reached(watermarks.newest());
        }
        onApplied.run();
        if (messages.asksForDisk()) {
            reportsDisk = true;
            diskWanted = applied();
            log.syncEarly(diskWanted);
        }
        if (waitsForSync) {
            syncWanted = applied();
        }
        owesAcknowledgement |= messages.asksToAcknowledge();
        if (messages.asksForDisk() || owesAcknowledgement && !messages.hasMore()) {
            owesAcknowledgement = false;
            acknowledge();
        }
    }

    private void exchangeUses(Inbox message) throws IOException {
        uses.receive(message.body(), message.length(), server.wallMs());
        String keys = new String(uses.take(), StandardCharsets.ISO_8859_1);
        report("USED", keys);
    }

    private synchronized void report(String option, String value) throws IOException {
        if (out != null && !value.isEmpty()) {
            out.write(Login.command(List.of("REPLCONF", option, value)));
        }
    }

    private boolean syncsAlways() {
        return server.settings().persistence.appendOnly.isOn()
                && server.settings().persistence.appendFsync.choice().equals("always");
    }

    private void heartbeat(Heartbeat beat) throws IOException {
        long nowNs = server.nanoTime();
        lag.heartbeat(beat, applied(), !data.isPartial());
        leases.heartbeat(beat, applied(), nowNs);
        watermarks.heartbeat(beat, MetadataVersion.of(server), nowNs);
        Heartbeat.Reads reads = beat.reads();
        reportsClock = reads != null;
        if (reads != null && reads.asksForPromise() && promises.give(nowNs)) {
            promisedNs = beat.sentNs();
        }
        report("SERVED", leases.takeStats(nowNs));
    }

    private void begin(Start start) throws IOException, PositionGoneException {
        watermarks.linkBegins();
        epoch = Math.max(primary.leastEpoch(), start.epochs().newest().number());
        asksToLead = false;
        data.begin(start, primary.toString());
        if (start.mode() == Start.Mode.CONTINUE) {
            follows();
        } else {
            enter(State.COPYING);
        }
        problem = "";
        acknowledge();
    }

    private void follows() {
        Objects.requireNonNull(inbox).readWithoutTimeout(); // giveUpIfSilentFor enforces repl-timeout

        brokenNs = -1;
        enter(State.FOLLOWING);
    }

    private synchronized void acknowledgeTo(@Nullable OutputStream to) {
        out = to;
        reportsDisk = false;
        reportsClock = false;
        promisedNs = Heartbeat.Reads.NO_TIME;
        diskWanted = -1;
        diskReported = -1;
        syncWanted = -1;
        syncReported = -1;
    }

    /** Whether the primary waits for this server's disk, and an acknowledgement would tell it more. Any thread. */
    public boolean hasNewsOfDisk() {
        return diskReported < diskWanted && data.durable() > diskReported
                || syncReported < syncWanted && data.synced() > syncReported;
    }

    /** Tells the primary which positions this server has applied and synced. Any thread may call this. */
    public synchronized void acknowledge() {
        OutputStream to = out;
        if (to == null) {
            return;
        }
        long synced = data.synced();
        syncReported = synced;
        List<String> words = new ArrayList<>(List.of(
                "REPLCONF",
                "ACK",
                Long.toString(synced < 0 ? -1 : applied()),
                "FACK",
                Long.toString(synced),
                "ECHO",
                Long.toString(lag.echoNs())));
        if (reportsDisk) {
            diskReported = data.durable();
            words.addAll(List.of("DISK", Long.toString(diskReported)));
        }
        if (reportsClock) {
            words.addAll(List.of("CLOCK", Long.toString(server.nanoTime()), "PROMISE", Long.toString(promisedNs)));
        }
        try {
            to.write(Login.command(words));
        } catch (IOException e) {
            Connector.close(socket); // the link's thread then logs the reason
        }
    }
}
