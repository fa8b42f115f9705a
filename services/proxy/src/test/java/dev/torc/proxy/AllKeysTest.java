package dev.torc.proxy;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.proxy.ScriptedCluster.Peer;
import java.util.List;
import org.junit.jupiter.api.Test;

/**
 * Flushes and KEYS miss no slot that migrates while they run. Key b is in the first half of the slots, a in the other.
 */
class AllKeysTest {
    private final ScriptedCluster cluster = new ScriptedCluster();
    private final Peer client = cluster.client();

    private static String keys(String... names) {
        return new String(TestClient.encoded(names), ISO_8859_1);
    }

    @Test
    void aFlushRunsOnceIfNothingHasMoved() {
        client.say("FLUSHALL");
        cluster.asked("FLUSHALL").send("+OK\r\n");

        assertThat(client.replies()).isEqualTo("+OK ");
        assertThat(cluster.allAsked(".*")).isEmpty();
    }

    @Test
    void aFlushFollowsMigratedSlotsBeforeTheNextCommand() {
        client.say("FLUSHDB");
        client.say("SET a 1");
        Peer source = cluster.asked("FLUSHDB");
        cluster.place(1, 2);
        source.send("+OK\r\n");

        List<Peer> shards = cluster.allAsked("FLUSHDB");
        assertThat(shards).extracting(Peer::port).containsExactlyInAnyOrder(1, 2);
        assertThat(client.replies()).isEmpty();
        shards.forEach(shard -> shard.send("+OK\r\n"));
        cluster.asked("SET a 1").send("+OK\r\n");
        assertThat(client.replies()).isEqualTo("+OK +OK ");
    }

    @Test
    void aTransactionThatASplitHasOvertakenIsRepeatedOnAllShards() {
        List.of("MULTI", "FLUSHDB", "EXEC", "SET a 1").forEach(client::say);
        Peer source = cluster.asked("MULTI, FLUSHDB, EXEC");
        cluster.place(1, 2);
        source.send("+OK\r\n+QUEUED\r\n-TRYAGAIN planned for a single shard\r\n");
        cluster.pass(100);

        assertThat(client.replies()).isEqualTo("+OK +QUEUED ");
        assertThat(cluster.allAsked("TORC TICKET .*")).hasSize(1);
    }

    @Test
    void memcachedsFlushFollowsThemToo() {
        Peer memcached = cluster.memcachedClient().send("flush_all\r\n");
        Peer source = cluster.asked("FLUSHDB ASYNC");
        cluster.place(1, 2);
        source.send("+OK\r\n");

        List<Peer> shards = cluster.allAsked("FLUSHDB ASYNC");
        assertThat(shards).hasSize(2);
        shards.forEach(shard -> shard.send("+OK\r\n"));
        assertThat(memcached.replies()).isEqualTo("OK ");
    }

    @Test
    void keysListsEachKeyOnce() {
        client.say("KEYS *");
        Peer source = cluster.asked("KEYS .");
        cluster.place(1, 2);
        source.send(keys("b", "{a}seen"));

        // Key b has migrated during the second round, so neither shard lists it.
        cluster.allAsked("KEYS .").forEach(shard -> shard.send(shard.port() == 1 ? keys() : keys("a", "{a}seen")));
        assertThat(client.replies()).isEqualTo("*3 $1 b $1 a $7 {a}seen ");
    }

    @Test
    void anErrorOfEitherRoundOfKeysIsTheReply() {
        client.say("KEYS *");
        Peer source = cluster.asked("KEYS .");
        cluster.place(1, 2);
        source.send(keys("b"));
        cluster.allAsked("KEYS .").forEach(shard -> shard.send("-NOPERM no\r\n"));
        assertThat(client.replies()).isEqualTo("-NOPERM no ");

        client.say("KEYS *");
        List<Peer> shards = cluster.allAsked("KEYS .");
        cluster.place(1);
        shards.forEach(shard -> shard.send("-NOPERM no\r\n"));
        assertThat(client.replies()).isEqualTo("-NOPERM no ");
    }
}
