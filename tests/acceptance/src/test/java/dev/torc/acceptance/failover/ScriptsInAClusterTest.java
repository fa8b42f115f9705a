package dev.torc.acceptance.failover;

import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.acceptance.clients.PatientJedis;
import dev.torc.peers.Nightly;
import dev.torc.peers.RespConnection;
import dev.torc.store.hashing.Slots;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import redis.clients.jedis.RedisClusterClient;

/** Scripts, functions and users in a cluster whose slots move and whose primaries die. */
@Nightly
class ScriptsInAClusterTest {
    private static final int ACCOUNTS = 40;
    private static final String TRANSFER =
            "redis.call('decrby', KEYS[1], ARGV[1]) redis.call('incrby', KEYS[2], ARGV[1]) return redis.call('incr', KEYS[3])";
    private static final String LIBRARY =
            "#!lua name=lib\nredis.register_function('twice', function(keys, args) return args[1] * 2 end)";

    private final Queue<Throwable> errors = new ConcurrentLinkedQueue<>();
    private volatile boolean running = true;

    private static String ask(int port, String... words) throws IOException {
        try (RespConnection connection = new RespConnection(TestCluster.HOST, port)) {
            return connection.call(words).toString();
        }
    }

    /** A node that has just started may not take writes yet. */
    private static void awaitAnswer(String answer, int port, String... words) {
        TestCluster.await(answer).until(() -> ask(port, words).contains(answer));
    }

    /** As its user, which no other connection is. */
    private static String askAsAnn(int port, String... words) throws IOException {
        try (RespConnection connection = new RespConnection(TestCluster.HOST, port)) {
            connection.expect("AUTH", "ann", "secret");
            return connection.call(words).toString();
        }
    }

    private static List<String> account(int i) {
        return List.of("{" + i + "}from", "{" + i + "}to", "{" + i + "}count");
    }

    /** Each script runs once and whole, on one of the two shards. */
    @Test
    void scriptsRunWholeWhileTheirSlotsMove(@TempDir Path home) throws Exception {
        try (GrowingCluster cluster = new GrowingCluster(home, 2, 1);
                RedisClusterClient redis = PatientJedis.cluster(cluster.port(0))) {
            for (int node = 0; node < 2; node++) {
                awaitAnswer("lib", cluster.port(node), "FUNCTION", "LOAD", "REPLACE", LIBRARY);
            }
            awaitAnswer("OK", cluster.port(1), "ACL", "SETUSER", "ann", "on", ">secret", "~{1}*", "+@all");
            assertRefusedBeforeAnythingRan(cluster);

            List<Thread> clients = new ArrayList<>();
            long[] done = new long[ACCOUNTS];
            for (int i = 0; i < 2; i++) {
                int first = i;
                clients.add(Thread.ofPlatform().start(() -> transfer(redis, first, done)));
            }
            cluster.addShard();
            cluster.awaitMove();
            cluster.awaitBalance();
            running = false;
            for (Thread client : clients) {
                client.join();
            }
            assertThat(errors).isEmpty();
            for (int i = 0; i < ACCOUNTS; i++) {
                assertThat(redis.mget(account(i).toArray(String[]::new)))
                        .containsExactly(
                                Long.toString(-done[i] * 3), Long.toString(done[i] * 3), Long.toString(done[i]));
            }
            int joined = cluster.port(2);
            assertThat(ask(joined, "FCALL", "twice", "0", "21")).contains("42");
            assertThat(askAsAnn(joined, "GET", "{2}from")).contains("NOPERM");
        }
    }

    private void transfer(RedisClusterClient redis, int first, long[] done) {
        try {
            for (int i = first; running; i = (i + 2) % ACCOUNTS) {
                done[i]++;
                assertThat(redis.eval(TRANSFER, account(i), List.of("3"))).isEqualTo(done[i]);
            }
        } catch (RuntimeException | Error e) {
            errors.add(e);
        }
    }

    private static void assertRefusedBeforeAnythingRan(GrowingCluster cluster) throws IOException {
        String write = "redis.call('set', KEYS[1], 'written') return redis.call('set', KEYS[#KEYS], 'written')";
        int slot = Slots.of("a".getBytes(StandardCharsets.US_ASCII));
        int moved = 0;
        for (int node = 0; node < 2; node++) {
            assertThat(ask(cluster.port(node), "EVAL", write, "2", "a", "b")).contains("CROSSSLOT");
            assertThat(ask(cluster.port(node), "EVAL", "return 'here'", "0")).contains("here");
            String reply = ask(cluster.port(node), "EVAL", "return redis.call('get', KEYS[1])", "1", "a");
            moved += reply.contains("MOVED " + slot) ? 1 : 0;
            assertThat(reply).doesNotContain("written");
        }
        assertThat(moved).isEqualTo(1);
    }

    @Test
    void usersAndFunctionsOutliveAPrimary(@TempDir Path home) throws Exception {
        try (TestCluster cluster = TestCluster.calm(home, 1, 1)) {
            List<Integer> ports = cluster.clientPorts();
            int primary = ask(ports.get(0), "ROLE").contains("master") ? 0 : 1;
            int replica = 1 - primary;
            awaitAnswer("lib", ports.get(primary), "FUNCTION", "LOAD", "REPLACE", LIBRARY);
            awaitAnswer("OK", ports.get(replica), "ACL", "SETUSER", "ann", "on", ">secret", "~a*", "+@all");
            assertThat(askAsAnn(ports.get(primary), "SET", "a", "1")).contains("OK");

            cluster.node(primary).kill();

            TestCluster.await("the replica takes writes")
                    .ignoreExceptions()
                    .until(() -> askAsAnn(ports.get(replica), "SET", "a", "2").contains("OK"));
            assertThat(askAsAnn(ports.get(replica), "SET", "b", "2")).contains("NOPERM");
            assertThat(ask(ports.get(replica), "FCALL", "twice", "0", "21")).contains("42");
        }
    }
}
