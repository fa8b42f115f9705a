package dev.torc.acceptance.differential;

import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.acceptance.sessions.SessionCluster;
import dev.torc.peers.Effort;
import dev.torc.peers.Large;
import dev.torc.peers.RespConnection;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Compares Redis with the proxies of one shard. Clients alternate between two machines, which keep changing roles. */
@Large
class SessionScriptsTest {
    private static final long SEED = Long.getLong("torc.seed", 1);

    /** The files about connections. The others only run commands on keys, as the random sequences do. */
    private static final List<String> FILES = Effort.of(
            List.of(
                    "connection",
                    "info",
                    "functions",
                    "client",
                    "protocol",
                    "scan",
                    "transactions",
                    "pubsub",
                    "newer-events",
                    "tracking",
                    "blocking"),
            ScriptsTest.FILES);

    /**
     * Finds the steps that {@code docs/differences.md} lists for sessions, or that assume a server without replicas.
     */
    private static final Pattern DIFFERENT = Pattern.compile(
            "(?i)'wait'|> (INFO commandstats|DEBUG RELOAD|REPLICAOF|SLAVEOF|FAILOVER|WAIT|ROLE|ACL|SLOWLOG LEN|CONFIG REWRITE|CONFIG GET \\*|AUTH default secret"
                    + "|CONFIG SET (requirepass|proto-max-bulk-len|min-replicas|maxmemory (1|1000k)\\b))");

    /** These also count the cluster's own commands. The rest of their script can be compared. */
    private static final String WITH_COMMANDSTATS = "> INFO (all|everything)";

    /** A server with the admin password, whose ports take turns. */
    private record WithLogin(String name, List<Integer> ports, AtomicInteger turn) implements ServerUnderTest {
        WithLogin(String name, Integer... ports) {
            this(name, List.of(ports), new AtomicInteger());
        }

        @Override
        public String host() {
            return SessionCluster.HOST;
        }

        @Override
        public int port() {
            return ports.get(turn.getAndIncrement() % ports.size());
        }

        @Override
        public RespConnection connect(int timeoutMs) throws IOException {
            RespConnection connection = ServerUnderTest.super.connect(timeoutMs);
            connection.expect("AUTH", SessionCluster.ADMIN_PASSWORD);
            return connection;
        }

        @Override
        public void close() {}
    }

    @Test
    void clientsGetTheSameRepliesAsInRedis(@TempDir Path home) throws IOException {
        try (ProcessServer redis = Oracle.REDIS.start();
                SessionCluster cluster = new SessionCluster(home, "maxmemory 0")) {
            try (RespConnection control = redis.connect(60_000)) {
                control.expect("CONFIG", "SET", "requirepass", SessionCluster.ADMIN_PASSWORD);
            }
            try (Duel duel = new Duel(
                    new WithLogin("Redis", redis.port()),
                    new WithLogin("the proxies", cluster.port(0), cluster.port(1)),
                    Differences.documented())) {
                List<String> failures = new ArrayList<>(new RandomSequences(duel).failures(SEED, Effort.of(30, 500)));
                for (int i = 0; i < FILES.size(); i++) {
                    if (i % 3 == 0) {
                        cluster.failOver();
                    }
                    ScriptReader.read(FILES.get(i) + ".script").forEach(script -> run(script, duel, failures));
                }
                assertThat(failures).isEmpty();
                BlockingSequencesTest.compare(duel, Effort.of(2, 20));
            }
        }
    }

    private static void run(Script script, Duel duel, List<String> failures) {
        if (script.oracle() == Oracle.REDIS
                && script.steps().stream().map(Step::toString).noneMatch(DIFFERENT.asPredicate())) {
            // MONITOR shows no logins, so all clients connect before it.
            Stream<Step> logins = script.steps().toString().contains("MONITOR")
                    ? script.steps().stream()
                            .map(Step::client)
                            .distinct()
                            .map(name -> new Step.Call(name, Step.Match.EXACT, List.of("PING")))
                    : Stream.empty();
            List<Step> steps = Stream.concat(
                            logins,
                            script.steps().stream()
                                    .filter(step -> !step.toString().matches(WITH_COMMANDSTATS))
                                    .flatMap(SessionScriptsTest::withLogin))
                    .toList();
            for (Script.Session session : Effort.of(List.of(script.sessions().getLast()), script.sessions())) {
                duel.run(steps, session)
                        .forEach(mismatch -> failures.add(script.source() + " in " + session + ": " + mismatch));
            }
        }
    }

    private static Stream<Step> withLogin(Step step) {
        Step login = new Step.Call(step.client(), Step.Match.EXACT, List.of("AUTH", SessionCluster.ADMIN_PASSWORD));
        return step.toString().matches("(?i)[a-z]?> RESET") ? Stream.of(step, login) : Stream.of(step);
    }
}
