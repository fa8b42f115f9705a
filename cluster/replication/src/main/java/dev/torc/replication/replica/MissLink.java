package dev.torc.replication.replica;

import dev.torc.commands.call.ServerState;
import dev.torc.commands.call.environment.ReplicaMiss;
import dev.torc.commands.call.environment.Replication.Primary;
import dev.torc.links.Connector;
import dev.torc.links.Login;
import dev.torc.protocol.client.Redirect;
import dev.torc.protocol.client.RespClient;
import java.io.IOException;
import java.net.Socket;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Tells a replica's misses of shielded keys to its primary, until the primary has confirmed them. It has a connection
 * and a thread of its own from the first miss on. Misses that have gathered are sent together. Thread-safe.
 */
public final class MissLink implements AutoCloseable {
    /** Memory for the misses that are not confirmed. */
    private static final int BYTES_MAX = 8 << 20;

    private static final int BYTES_OF_MISS = 200;
    private static final int TOGETHER_MAX = 1_000;
    private static final int REPLY_MS = 5_000;
    private static final int PAUSE_MS = 20;
    private static final int PAUSE_MAX_MS = 500;
    private static final long WARNING_PAUSE_MS = 60_000;
    private static final int REPLY_MAX = 4 << 10;

    private record Address(String host, int port) {}

    /** The misses of one client's turn. */
    private static final class Turn {
        /** Complete when the turn's replies may go. */
        final CompletableFuture<Boolean> released = new CompletableFuture<>();

        /** Only the link's thread changes it. */
        int unconfirmed;
    }

    /** @param owner the node that MOVED has named, or null for this replica's primary */
    private record Report(
            ReplicaMiss miss, Turn turn, @Nullable Address owner) {}

    private final ServerState server;
    private final Connector connector;
    private final Supplier<@Nullable Primary> primary;
    private final BlockingQueue<Report> waiting = new LinkedBlockingQueue<>();
    private final Semaphore room = new Semaphore(BYTES_MAX);
    private final AtomicLong nextWarningMs = new AtomicLong(Long.MIN_VALUE);
    private final Thread thread = Thread.ofVirtual().name("torc-misses").unstarted(this::run);
    private boolean isStarted;

    /** Whether replies have waited in vain since the last answer. Then no more of them wait. */
    private volatile boolean isSilent;

    private @Nullable Address connected;
    private @Nullable Socket socket;
    private @Nullable RespClient client;

    /** @param primary returns the primary that this server follows, or null if it leads */
    public MissLink(ServerState server, Connector connector, Supplier<@Nullable Primary> primary) {
        this.server = server;
        this.connector = connector;
        this.primary = primary;
    }

    /** Returns what is complete when the primary has counted the misses, or when their patience is over. */
    public CompletableFuture<?> tell(List<ReplicaMiss> misses) {
        start();
        Turn turn = new Turn();
        List<Report> reports = new ArrayList<>();
        long patienceMs = 0;
        for (ReplicaMiss miss : misses) {
            if (room.tryAcquire(bytesOf(miss))) {
                reports.add(new Report(miss, turn, null));
                patienceMs = Math.max(patienceMs, miss.patienceMs());
            } else {
                warn("too many misses wait for it");
            }
        }
        turn.unconfirmed = reports.size();
        if (isSilent || patienceMs == 0) {
            turn.released.complete(false);
        }
        CompletableFuture<?> released = turn.released.isDone()
                ? turn.released
                : turn.released
                        .completeOnTimeout(false, patienceMs, TimeUnit.MILLISECONDS)
                        .thenAccept(isConfirmed -> isSilent = !isConfirmed);
        waiting.addAll(reports);
        return released;
    }

    private synchronized void start() {
        if (!isStarted) {
            isStarted = true;
            thread.start();
        }
    }

    private static int bytesOf(ReplicaMiss miss) {
        return BYTES_OF_MISS + miss.key().length();
    }

    private void warn(String why) {
        long nowMs = server.bootTimeMs();
        long nextMs = nextWarningMs.get();
        if (nowMs >= nextMs && nextWarningMs.compareAndSet(nextMs, nowMs + WARNING_PAUSE_MS)) {
            server.log()
                    .warn("Cannot report misses of shielded keys to the primary, so stale values may remain: {}", why);
        }
    }

    // ---- the thread

    private void run() {
        List<Report> together = new ArrayList<>();
        try {
            int pauseMs = 0;
            while (true) {
                together.add(waiting.take());
                waiting.drainTo(together, TOGETHER_MAX - 1);
                boolean hasMoved = send(together);
                together.clear();
                Thread.sleep(hasMoved ? 0 : pauseMs);
                pauseMs = hasMoved ? 0 : Math.clamp(2L * pauseMs, PAUSE_MS, isSilent ? PAUSE_MAX_MS : PAUSE_MS);
            }
        } catch (InterruptedException _) {
            disconnect();
        }
    }

    /** Returns whether any report has been answered for good. The others wait again. */
    private boolean send(List<Report> reports) {
        Primary followed = primary.get();
        if (followed == null) {
            reports.forEach(this::end); // as the new primary, this server reckons with loads that it has not counted
            return true;
        }
        Address usual = new Address(followed.host(), followed.port());
        boolean any = false;
        for (Map.Entry<Address, List<Report>> part : reports.stream()
                .collect(Collectors.groupingBy(report -> Objects.requireNonNullElse(report.owner, usual)))
                .entrySet()) {
            any |= send(part.getKey(), part.getValue());
        }
        return any;
    }

    private boolean send(Address to, List<Report> reports) {
        List<Boolean> areLate =
                reports.stream().map(report -> report.turn.released.isDone()).toList();
        List<String> answers;
        try {
            answers = exchange(to, reports, areLate);
        } catch (IOException | RuntimeException _) {
            disconnect(); // the link for data logs why a primary cannot be reached
            reports.forEach(report -> again(report, null));
            return false;
        }
        boolean any = false;
        for (int i = 0; i < reports.size(); i++) {
            any |= take(reports.get(i), answers.get(i), areLate.get(i), to);
        }
        return any;
    }

    /** Returns whether the answer is final. */
    private boolean take(Report report, String answer, boolean wasLate, Address from) {
        if (answer.matches(":\\d{1,9}")) {
            long loadMs = Long.parseLong(answer.substring(1));
            isSilent = false;
            if (!wasLate && report.turn.released.isDone()) {
                again(report, report.owner); // its load may have begun before it was counted
                return true;
            }
            report.miss.onLoadTime().accept(loadMs);
        } else if (Redirect.parse(answer.substring(1)) instanceof Redirect moved && !moved.isAsk()) {
            again(report, new Address(moved.hostOr(from.host), moved.port()));
            return false;
        } else if (answer.startsWith("-ERR") || answer.startsWith("-NOPERM") || answer.startsWith("-NOAUTH")) {
            warn(answer.substring(1)); // an older version, or a user without the right
        } else {
            again(report, null);
            return false;
        }
        end(report);
        return true;
    }

    private void again(Report report, @Nullable Address owner) {
        waiting.add(new Report(report.miss, report.turn, owner));
    }

    private void end(Report report) {
        room.release(bytesOf(report.miss));
        isSilent = false;
        if (--report.turn.unconfirmed == 0) {
            report.turn.released.complete(true);
        }
    }

    // ---- the connection

    private List<String> exchange(Address to, List<Report> reports, List<Boolean> areLate) throws IOException {
        RespClient open = connect(to);
        for (int i = 0; i < reports.size(); i++) {
            ReplicaMiss miss = reports.get(i).miss;
            if (selects(reports, i)) {
                open.send("SELECT", Integer.toString(miss.db()));
            }
            open.sendEncoded(command(miss, areLate.get(i)));
        }
        List<String> answers = new ArrayList<>();
        String selected = "+OK";
        for (int i = 0; i < reports.size(); i++) {
            selected = selects(reports, i) ? open.line() : selected;
            String answer = open.line();
            answers.add(selected.startsWith("+") ? answer : selected);
        }
        return answers;
    }

    private static boolean selects(List<Report> reports, int i) {
        return i == 0 || reports.get(i).miss.db() != reports.get(i - 1).miss.db();
    }

    private byte[] command(ReplicaMiss miss, boolean isLate) {
        List<String> words = new ArrayList<>(List.of("TORC", "MISSED", miss.key()));
        if (isLate) {
            long ageMs = Math.max(0, server.bootTimeMs() - miss.atMs());
            words.addAll(List.of("LATE", Long.toString(ageMs)));
        } else if (miss.isEarly()) {
            words.add("EARLY");
        }
        return Login.command(words);
    }

    private RespClient connect(Address to) throws IOException {
        if (client != null && to.equals(connected)) {
            return client;
        }
        disconnect();
        if (to.host.isEmpty()) {
            throw new IOException("this server has no primary now");
        }
        Socket open = connector.connect(to.host, to.port);
        socket = open;
        connected = to;
        open.setTcpNoDelay(true);
        open.setSoTimeout(REPLY_MS);
        client = Login.client(open, server, REPLY_MAX);
        return client;
    }

    private void disconnect() {
        Connector.close(socket);
        socket = null;
        client = null;
    }

    @Override
    public synchronized void close() {
        isStarted = true;
        thread.interrupt();
    }
}
