package dev.torc.commands.feature.shield;

import static dev.torc.commands.feature.shield.ShieldedServer.MISS;
import static dev.torc.commands.feature.shield.ShieldedServer.WAITS;

import dev.torc.commands.feature.shield.Behaviour.Action;
import dev.torc.commands.feature.shield.Behaviour.Connections;
import dev.torc.commands.feature.shield.Behaviour.Step;
import dev.torc.commands.feature.shield.ShieldedServer.Connection;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The readers, the writer and the database row of one key. */
final class SimulatedApplication {
    /** The key whose commands are printed, such as {@code p:0}. */
    private static final String TRACED = System.getProperty("torc.trace", "");

    private static final Set<String> READS = Set.of("get", "exists", "pttl");
    private static final Set<String> ABSENT = Set.of(MISS, ":0", ":-2");
    private static final int ACTIVE_MS = 8_000;

    /** When the application next does something. */
    int nextMs;

    final Ledger ledger;

    int loads;
    int staleReads;

    /** The longest time for which a value was served after the last commit that it lacks. */
    int stalestMs;

    /** How often GET missed a key that EXISTS had just found, or TTL reported a time that no client had set. */
    int contradictions;

    /** The longest time from a miss to a write of its program. */
    int longestLoadMs;

    private final ShieldedServer server;
    private final String key;
    private final Behaviour behaviour;
    private final SplittableRandom random;
    private final SplittableRandom ofWriter;
    private final Deque<Connection> pool = new ArrayDeque<>();
    private final List<Caller> callers;
    private final Connection ofOwnWriter;

    /** When each version was replaced by the next. */
    private final List<Integer> replacedMs = new ArrayList<>();

    private int commitMs;
    private int visibleVersion;
    private int nowMs;
    private @Nullable Caller lockHolder;

    /** When a program last sent a SET, and whether a reader has missed since. */
    private int loadedMs;

    private boolean isLoading;

    /** Whether a writer's delete has come that no load can have sent, and nothing has been stored since. */
    private boolean hasEvidentWriter;

    /** The forced rounds before the last miss that followed such a delete. */
    private int settledRounds;

    private final Set<Integer> expiriesMs = new HashSet<>();

    SimulatedApplication(ShieldedServer server, String key, Behaviour behaviour, long seed) {
        this.server = server;
        this.key = key;
        this.behaviour = behaviour;
        this.ledger = new Ledger(behaviour);
        this.random = new SplittableRandom(seed);
        this.ofWriter = random.split();
        this.ofOwnWriter = server.connect();
        this.callers = Stream.generate(Caller::new).limit(behaviour.readers()).toList();
        scheduleCommit();
    }

    private void scheduleCommit() {
        int meanMs = behaviour.changeEveryMs();
        commitMs = meanMs == 0 ? Integer.MAX_VALUE : afterPause(1 + (int) (meanMs * ofWriter.nextExponential()));
    }

    private int afterPause(int pauseMs) {
        int atMs = nowMs + pauseMs;
        return atMs % (ACTIVE_MS + behaviour.restMs()) < ACTIVE_MS ? atMs : atMs + behaviour.restMs();
    }

    int commits() {
        return replacedMs.size();
    }

    void step(int atMs) {
        nowMs = atMs;
        if (nowMs == commitMs) {
            scheduleCommit();
            replacedMs.add(nowMs);
            if (behaviour.writesThrough()) {
                send(ofOwnWriter, set(commits(), false));
                ledger.writerStored(nowMs);
            } else {
                send(ofOwnWriter, "del " + key);
                ledger.deleted(true);
                hasEvidentWriter = !isLoading && nowMs - loadedMs > KeyState.QUIET_MS + 2L * longestLoadMs;
            }
        }
        while (visibleVersion < commits() && replacedMs.get(visibleVersion) + behaviour.lagMs() <= nowMs) {
            visibleVersion++;
        }
        nextMs = commitMs;
        for (Caller caller : callers) {
            while (nowMs >= caller.wakeMs) {
                caller.step();
            }
            nextMs = Math.min(nextMs, caller.wakeMs);
        }
    }

    private String set(int version, boolean isUncovered) {
        return "set " + key + " " + version + "/" + (behaviour.hasTimestamps() ? nowMs : 0) + (isUncovered ? "!" : "")
                + " px " + newTtlMs();
    }

    private int newTtlMs() {
        expiriesMs.add(nowMs + behaviour.ttlMs());
        return behaviour.ttlMs();
    }

    private String send(Connection own, String request) {
        Connection connection = take(own);
        pool.push(connection);
        return observe(request, connection.send(request));
    }

    private String observe(String request, String reply) {
        if (READS.contains(request.split(" ", 2)[0]) && ABSENT.contains(reply)) {
            ledger.missed(nowMs);
            settledRounds = hasEvidentWriter ? ledger.forcedRounds : settledRounds;
            isLoading = true;
        }
        if (TRACED.equals(key)) {
            System.out.println(nowMs + " " + request + ": " + reply);
        }
        return reply;
    }

    private Connection take(Connection own) {
        Connection pooled = pool.poll();
        if (behaviour.connections() == Connections.DEDICATED) {
            return own;
        }
        Connection taken = pooled == null ? server.connect() : pooled;
        taken.pipelines(behaviour.connections() == Connections.MULTIPLEXED);
        return taken;
    }

    private final class Caller {
        private final Connection own =
                behaviour.connections() == Connections.DEDICATED ? server.connect() : ofOwnWriter;
        private @Nullable Connection reading;

        /** The position in the program, or -1 for the first read. */
        private int next = -1;

        private int wakeMs = random.nextInt(2 * behaviour.pauseMs());
        private int missedMs;
        private int versionAtRead;
        private int loadedVersion;
        private int round;

        void step() {
            if (next < 0) {
                read();
            } else if (next == behaviour.program().size()) {
                finish();
            } else {
                Step step = behaviour.program().get(next);
                wakeMs = nowMs + step.thenPauseMs();
                int roundBefore = ledger.round();
                if (run(step.action())) {
                    next++;
                }
                // The program's SET ends an unforced round that its own miss began, which would hide the next forced
                // one.
                round = ledger.round() == roundBefore || ledger.isForced() ? round : ledger.round();
            }
        }

        private void read() {
            if (reading == null
                    && behaviour.asksExistsFirst()
                    && send(own, "exists " + key).equals(":0")) {
                beginProgram();
                return;
            }
            String reply = get();
            if (reply.equals(MISS)) {
                contradictions += behaviour.asksExistsFirst() ? 1 : 0;
                beginProgram();
            } else if (!reply.equals(WAITS)) {
                if (behaviour.refreshesLowTtl() && ttlMs() < behaviour.ttlMs() / 10) {
                    beginProgram();
                } else {
                    finish();
                }
            }
        }

        private void beginProgram() {
            next = 0;
            missedMs = nowMs;
            round = ledger.round();
        }

        /** Returns whether the program continues with the next step. */
        private boolean run(Action action) {
            switch (action) {
                case LOCK -> {
                    lockHolder = lockHolder == null ? this : lockHolder;
                    wakeMs = lockHolder == this ? nowMs : nowMs + 1;
                    return lockHolder == this;
                }
                case RECHECK -> {
                    String reply = get();
                    if (!reply.equals(MISS) && !reply.equals(WAITS)) {
                        finish();
                    }
                    return reply.equals(MISS);
                }
                case QUERY -> query();
                case GET -> {
                    return !get().equals(WAITS);
                }
                case EXISTS -> send(own, "exists " + key);
                case TTL -> ttlMs();
                case SET, SET_NX -> store(action == Action.SET_NX ? " nx" : "");
                case EXPIRE -> {
                    if (send(own, "pexpire " + key + " " + newTtlMs()).equals(":1")) {
                        ledger.renewed(nowMs);
                    }
                    longestLoadMs = Math.max(longestLoadMs, nowMs - missedMs);
                }
                case DEL -> {
                    send(own, "del " + key);
                    ledger.deleted(false);
                }
            }
            return true;
        }

        /** Sends a GET, or checks whether the one that waits has its reply. */
        private String get() {
            Connection connection = reading;
            if (connection == null) {
                versionAtRead = visibleVersion;
                connection = take(own);
                connection.send("get", key);
            } else {
                connection.turn(1);
            }
            reading = connection.waits() ? connection : null;
            if (connection.waits()) {
                ledger.waited();
                wakeMs = nowMs + 1;
                return WAITS;
            }
            String reply = observe("get", connection.reply());
            pool.push(connection);
            if (!reply.equals(MISS) && Integer.parseInt(reply.substring(0, reply.indexOf('/'))) < versionAtRead) {
                staleReads++;
                stalestMs = Math.max(stalestMs, reply.endsWith("!") ? 0 : nowMs - replacedMs.get(versionAtRead - 1));
            }
            return reply;
        }

        private int ttlMs() {
            int ms = Integer.parseInt(send(own, "pttl " + key).substring(1));
            contradictions += ms == -2 || expiriesMs.contains(nowMs + ms) ? 0 : 1;
            return ms;
        }

        private void query() {
            loads++;
            loadedVersion = visibleVersion;
            int ms = random.nextInt(behaviour.loadMs() * 3 / 4, behaviour.loadMs() * 5 / 4 + 1);
            wakeMs += random.nextInt(100) < behaviour.slowPercent() ? 15 * ms : ms;
            if (random.nextInt(100) < behaviour.abandonedPercent()) {
                next = behaviour.program().size() - 1;
            }
        }

        /** Returns whether this load is one of the exceptions that {@link ContractTest} lists. */
        private boolean isUncovered() {
            return behaviour.writesThrough()
                            && ledger.forcedRounds > 0
                            && (ledger.isForced() || behaviour.deletesWhileLoading())
                    || behaviour.deletesWhileLoading() && ledger.forcedRounds - settledRounds >= 2
                    || nowMs - missedMs > ContractTest.WINDOW_MS && (behaviour.writesThrough() || loadedMs >= missedMs);
        }

        private void store(String options) {
            String reply = send(own, set(loadedVersion, isUncovered() && loadedVersion < commits()) + options);
            ledger.loaderStored(round, !reply.equals(MISS), nowMs);
            hasEvidentWriter = false;
            loadedMs = nowMs;
            isLoading = false;
            longestLoadMs = Math.max(longestLoadMs, nowMs - missedMs);
        }

        private void finish() {
            lockHolder = lockHolder == this ? null : lockHolder;
            next = -1;
            wakeMs = afterPause(1 + random.nextInt(2 * behaviour.pauseMs()));
        }
    }
}
