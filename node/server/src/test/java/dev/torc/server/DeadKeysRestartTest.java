package dev.torc.server;

import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.peers.Large;
import dev.torc.peers.Nightly;
import java.io.IOException;
import java.util.Random;
import org.junit.jupiter.api.Test;

/** Keys die while a snapshot is written, or memory is built anew. The next start has the same data all the same. */
@Large
class DeadKeysRestartTest extends PersistenceFixture {
    /** Begins a snapshot, and keeps it near its beginning until {@link #finish}. */
    private static void begin(TestClient client, String command) throws IOException {
        client.ask("debug populate 2000");
        client.ask("config set rdb-key-save-delay 10000000");
        assertThat(client.ask(command)).contains("started");
        awaitWalk(client);
    }

    private static void finish(TestClient client) throws IOException {
        client.ask("config set rdb-key-save-delay 0");
        awaitInfo(client, "aof_rewrite_in_progress", "0");
        awaitInfo(client, "rdb_bgsave_in_progress", "0");
    }

    @Test
    void keysThatAreInvalidatedDuringARewriteStayGone() throws IOException {
        try (RunningServer server = start(JOURNAL);
                TestClient client = server.connect()) {
            client.ask("rpush {d}list a b c");
            client.ask("hset {d}hash a 1");
            client.ask("tag {d}list t");
            client.ask("tag {d}hash t");
            begin(client, "bgrewriteaof");
            client.ask("rpush {d}list d");
            client.ask("hset {d}hash b 2");
            client.ask("invalidate tag t");
            finish(client);
        }
        try (RunningServer server = start(JOURNAL);
                TestClient client = server.connect()) {
            assertThat(client.ask("exists {d}list {d}hash")).isEqualTo(":0");
        }
    }

    @Test
    void aDumpHasExactlyTheKeysThatLivedAtItsMoment() throws IOException {
        try (RunningServer server = start(SNAPSHOT);
                TestClient client = server.connect()) {
            client.ask("set {d}dead 1 tags 1 t");
            client.ask("invalidate tag t");
            client.ask("set {d}living 1 tags 1 t");
            begin(client, "bgsave");
            client.ask("invalidate tag t");
            finish(client);
        }
        try (RunningServer server = start(SNAPSHOT);
                TestClient client = server.connect()) {
            assertThat(client.ask("exists {d}dead")).isEqualTo(":0");
            assertThat(client.ask("exists {d}living")).isEqualTo(":1");
        }
    }

    @Test
    void whatIsWrittenAfterAReloadFitsTheFilesAtOnce() throws IOException {
        String full = "eval \"return cjson.encode({redis.call('xrange','s','-','+'),redis.call('xinfo','groups','s'),"
                + "redis.call('xpending','s','a'),redis.call('xpending','s','z'),#redis.call('xinfo','stream','s','full')})\" 0";
        String read =
                "eval \"return #redis.call('xreadgroup','group',ARGV[1],ARGV[2],'count',1,'streams','s','>')\" 0 ";
        String before;
        try (RunningServer server = start(JOURNAL, SNAPSHOT);
                TestClient client = server.connect()) {
            client.ask("xadd s 1 f v");
            client.ask("xadd s 2 f v");
            client.ask("xgroup create s z 0");
            client.ask("xgroup create s a 0");
            client.ask(read + "z zoe");
            client.ask(read + "a bob");
            assertThat(client.ask("debug reload")).isEqualTo("+OK");
            assertThat(client.info("aof_rewrite_in_progress")).isEqualTo("0");
            client.ask(read + "z zoe");
            client.ask(read + "a bob");
            before = client.ask(full);
        }
        try (RunningServer server = start(JOURNAL, SNAPSHOT);
                TestClient client = server.connect()) {
            assertThat(client.ask(full)).isEqualTo(before).contains("zoe", "bob");
        }
    }

    @Test
    void theFilesFollowAReloadOfAnOlderDump() throws IOException {
        try (RunningServer server = start(JOURNAL, SNAPSHOT);
                TestClient client = server.connect()) {
            client.ask("rpush list a b c");
            client.ask("tag list t");
            client.ask("save");
            client.ask("invalidate tag t");
            assertThat(client.ask("debug reload nosave")).isEqualTo("+OK");
            assertThat(client.ask("rpush list d")).isEqualTo(":4");
        }
        try (RunningServer server = start(JOURNAL, SNAPSHOT);
                TestClient client = server.connect()) {
            assertThat(client.ask("llen list")).isEqualTo(":4");
        }
    }

    @Test
    void aReloadThatFailsKeepsTheJournalsData() throws IOException {
        try (RunningServer server = start(JOURNAL, SNAPSHOT);
                TestClient client = server.connect()) {
            client.ask("rpush list a b c");
            assertThat(client.ask("debug reload nosave")).startsWith("-ERR");
            assertThat(client.ask("rpush list d")).isEqualTo(":4");
        }
        try (RunningServer server = start(JOURNAL, SNAPSHOT);
                TestClient client = server.connect()) {
            assertThat(client.ask("llen list")).isEqualTo(":4");
        }
    }

    @Test
    void randomLivesAreTheSameAfterARestart() throws IOException {
        playRandomLives(Long.getLong("torc.seed", 0) + 1);
    }

    @Nightly
    @Test
    void moreRandomLivesAreTheSameAfterARestart() throws IOException {
        playRandomLives(Long.getLong("torc.seed", 0) + 2);
    }

    private void playRandomLives(long seed) throws IOException {
        Random random = new Random(seed);
        RandomLives lives = new RandomLives(random, 2);
        String before = "";
        for (int start = 0; start <= Integer.getInteger("torc.restarts", 3); start++) {
            try (RunningServer server = start(JOURNAL, SNAPSHOT);
                    TestClient client = server.connect()) {
                lives.assertHas(client, before, seed);
                lives.write(client, 600);
                begin(client, "bgrewriteaof");
                lives.write(client, 600);
                finish(client);
                if (random.nextBoolean()) {
                    assertThat(client.ask(random.nextBoolean() ? "debug reload" : "debug loadaof"))
                            .isEqualTo("+OK");
                }
                lives.write(client, 300);
                lives.settle(client);
                before = lives.everything(client);
                assertThat(before).isNotEmpty();
            }
        }
    }
}
