package dev.torc.acceptance.differential;

import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.acceptance.sessions.SessionCluster;
import dev.torc.peers.Effort;
import dev.torc.peers.Large;
import dev.torc.peers.Nightly;
import dev.torc.peers.RespConnection;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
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

    private static WithLogin proxies(SessionCluster cluster) {
        return new WithLogin("the proxies", cluster.port(0), cluster.port(1));
    }

    private static Duel duel(ProcessServer oracle, SessionCluster cluster) throws IOException {
        try (RespConnection control = oracle.connect(60_000)) {
            control.expect("CONFIG", "SET", "requirepass", SessionCluster.ADMIN_PASSWORD);
        }
        return new Duel(new WithLogin(oracle.name(), oracle.port()), proxies(cluster), Differences.documented());
    }

    @Test
    void clientsGetTheSameRepliesAsInRedis(@TempDir Path home) throws IOException {
        try (ProcessServer redis = Oracle.REDIS.start();
                SessionCluster cluster = new SessionCluster(home, "maxmemory 0");
                Duel duel = duel(redis, cluster)) {
            assertThat(new RandomSequences(duel).failures(SEED, Effort.of(30, 500)))
                    .isEmpty();
            compareScripts(Oracle.REDIS, duel, cluster);
            BlockingSequencesTest.compare(duel, Effort.of(2, 20));
        }
    }

    @Nightly
    @Test
    void valkeysCommandsGetValkeysReplies(@TempDir Path home) throws IOException {
        try (ProcessServer valkey = Oracle.VALKEY.start();
                SessionCluster cluster = new SessionCluster(home, "maxmemory 0");
                Duel duel = duel(valkey, cluster)) {
            ValkeySequencesTest.compare(duel);
            compareScripts(Oracle.VALKEY, duel, cluster);
        }
    }

    @Nightly
    @Test
    void streamsGetRedissRepliesOnBothRoutes(@TempDir Path home) throws IOException {
        StreamSequencesTest streams = new StreamSequencesTest();
        try (SessionCluster cluster = new SessionCluster(home, "maxmemory 0")) {
            streams.connect(proxies(cluster));
            streams.generatedCommandsGetRedissReplies();
            cluster.failOver();
            streams.generatedCommandsGetRedissReplies();
            streams.eachServerRecognisesWhatTheOtherHasAddedWithIdmpauto();
        } finally {
            streams.stop();
        }
    }

    private static void compareScripts(Oracle oracle, Duel duel, SessionCluster cluster) throws IOException {
        List<String> failures = new ArrayList<>();
        int files = 0;
        for (String file : FILES) {
            List<Script> scripts = ScriptReader.read(file + ".script").stream()
                    .filter(script -> script.oracle() == oracle)
                    .toList();
            if (!scripts.isEmpty() && files++ % 3 == 0) {
                cluster.failOver();
            }
            for (Script script : scripts) {
                for (Script.Session session :
                        Effort.of(List.of(script.sessions().getLast()), script.sessions())) {
                    duel.run(SessionSteps.of(script), session)
                            .forEach(mismatch -> failures.add(script.source() + " in " + session + ": " + mismatch));
                }
            }
        }
        assertThat(failures).isEmpty();
    }
}
