package dev.torc.acceptance.failover;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.torc.acceptance.UpProcess;
import dev.torc.app.cluster.MachineProblems;
import dev.torc.peers.FreePort;
import dev.torc.peers.Large;
import dev.torc.peers.Nightly;
import dev.torc.peers.RedisServer;
import dev.torc.peers.RespConnection;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.ZooKeeper;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Large
@Timeout(600)
class UpApplicationsTest {
    @TempDir
    private static Path home;

    @AutoClose
    private static UpProcess up;

    @BeforeAll
    static void start() throws IOException {
        up = new UpProcess(FreePort.forUpWithSentinel(), home);
    }

    @Test
    void jobQueuesRunInOrdinaryDatabases() throws Exception {
        try (JobQueue celery = JobQueue.celery(home, up.database(0));
                JobQueue sidekiq = JobQueue.sidekiq(home, up.database(1))) {
            for (JobQueue queue : List.of(celery, sidekiq)) {
                queue.awaitJobs();
                queue.finish();
            }
        }
    }

    @Test
    void aSeparateProxyServesJobQueuesToo(@TempDir Path other) throws Exception {
        try (UpProcess machine = new UpProcess(other, "--proxy=sessions false");
                JobQueue celery = JobQueue.celery(other, machine.database(0));
                RespConnection client = new RespConnection(TestCluster.HOST, machine.port, 60_000)) {
            celery.awaitJobs();
            celery.finish();
            client.expect("AUTH", UpProcess.PASSWORD);
            assertThat(client.call("INFO", "server").text()).contains("torc_role:proxy");
            assertKeysOfAnySlotsWorkTogether(machine, other);
        }
    }

    @Nightly
    @Test
    void springSessionsIndexedRepositoryWorks() {
        try (SpringSessions spring = new SpringSessions(up.port, 2, UpProcess.PASSWORD)) {
            spring.logOut("ann", spring.logIn("ann", Duration.ofMinutes(30)));
        }
    }

    @Test
    void theNodeServesTheApplicationPort() throws IOException {
        try (RespConnection client = new RespConnection(TestCluster.HOST, up.port, 60_000)) {
            client.expect("AUTH", UpProcess.PASSWORD);
            assertThat(client.call("INFO", "server").text())
                    .contains("redis_mode:standalone")
                    .doesNotContain("torc_role:proxy");
            assertThat(client.call("INFO", "commandstats").text())
                    .as("links from another process")
                    .doesNotContain("torc|host");
        }
    }

    @Test
    void keysOfAnySlotsWorkTogetherAsOnOneRedis() throws IOException {
        assertKeysOfAnySlotsWorkTogether(up, home);
    }

    private static void assertKeysOfAnySlotsWorkTogether(UpProcess machine, Path directory) throws IOException {
        List<List<String>> commands = Stream.of("""
                SELECT 5; WATCH a b; WATCH c; MULTI; SET a 1; MSETNX b 2 c 3; PUBLISH news 1; DBSIZE; EXEC; RENAME c w_b;
                RPUSH list a b; SORT list BY w_* GET *; BRPOP none list 1; EVAL return(redis.call('MGET','a','b')) 0;
                EVAL return(redis.call('DEL',KEYS[1],KEYS[2])) 2 b w_b; MOVE a 6; SELECT 6; COPY a copy DB 5; KEYS *;
                MULTI; FLUSHDB; SET d 1; EXEC; EVAL return(redis.call('KEYS','*')) 0""".split(";", -1))
                .map(command -> List.of(command.strip().split(" ")))
                .toList();
        try (RedisServer redis = RedisServer.start(directory);
                RespConnection oracle = new RespConnection(TestCluster.HOST, redis.port(), 60_000);
                RespConnection torc = new RespConnection(TestCluster.HOST, machine.port, 60_000)) {
            torc.expect("AUTH", UpProcess.PASSWORD);
            assertThat(torc.callAll(commands)).isEqualTo(oracle.callAll(commands));
        }
    }

    @Test
    void theApplicationsPasswordOpensNoInternalPort() throws Exception {
        try (RespConnection node = new RespConnection(TestCluster.HOST, up.port + 1, 60_000)) {
            assertThat(node.call("AUTH", UpProcess.PASSWORD).text()).startsWith("WRONGPASS");
        }
        ZooKeeper stranger = new ZooKeeper(TestCluster.HOST + ":" + (up.port + 3), 30_000, _ -> {});
        try {
            assertThatThrownBy(() -> stranger.getChildren("/", false))
                    .isInstanceOf(KeeperException.SessionClosedRequireAuthException.class);
        } finally {
            stranger.close();
        }
    }

    @Test
    void loadBalancersFindThePrimary() throws IOException {
        URI page = URI.create("http://" + TestCluster.HOST + ":" + up.adminPort + "/health/primary");
        assertThat(page.toURL().openStream()).hasContent("primary");
    }

    @Nightly
    @Test
    void aMachineWhoseSentinelPortIsTakenStartsAndReportsIt(@TempDir Path other) throws IOException {
        try (UpProcess _ = new UpProcess(other, "--proxy=sentinel-port " + up.port)) {
            TestCluster.await("the problem is reported")
                    .untilAsserted(() -> assertThat(MachineProblems.read(other.resolve("the data/run/problems")))
                            .anyMatch(problem -> problem.contains("Port " + up.port + " is unavailable")));
        }
    }

    @Test
    void sentinelClientsFindThePrimary() throws IOException {
        try (RespConnection sentinel = new RespConnection(TestCluster.HOST, up.port + 20_000, 60_000)) {
            assertThat(sentinel.call("INFO").text()).contains("mymaster,status=ok,address=127.0.0.1:" + up.port);
        }
    }
}
