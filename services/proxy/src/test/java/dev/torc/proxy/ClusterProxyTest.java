package dev.torc.proxy;

import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.peers.Large;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A cluster behind the proxy looks like one server. */
@Large
@Timeout(60)
class ClusterProxyTest {
    private static RedisCluster cluster;
    private static ProxyServer proxy;
    private TestClient client;

    @BeforeAll
    static void start(@TempDir Path directory) {
        cluster = new RedisCluster(directory);
        proxy = TestProxy.to(cluster.ports());
    }

    @AfterAll
    static void stop() {
        proxy.close();
        cluster.close();
    }

    @BeforeEach
    void connect() {
        client = new TestClient(proxy.port());
        assertThat(client.say("FLUSHALL")).isEqualTo("+OK ");
    }

    @AfterEach
    void disconnect() {
        client.close();
    }

    @Test
    void keepsTheOrderOfRepliesFromSeveralNodes() {
        int keys = 2_000;
        for (int i = 0; i < keys; i++) {
            client.queue("SET", "key:" + i, "value:" + i);
            client.queue("GET", "key:" + i);
        }
        for (int i = 0; i < keys; i++) {
            assertThat(client.reply()).isEqualTo("+OK ");
            assertThat(client.reply()).endsWith(" value:" + i + " ");
        }
        assertThat(client.say("DBSIZE")).isEqualTo(":2000 ");
        assertThat(IntStream.range(0, 3).mapToObj(i -> cluster.node(i).text("DBSIZE")))
                .doesNotContain("0");
    }

    @Test
    void splitsCommandsByNodeAndMergesReplies() {
        assertThat(client.say("MSET a 1 b 2 c 3 d 4")).isEqualTo("+OK ");
        assertThat(client.say("MGET d nothing a b a c")).isEqualTo("*6 $1 4 $-1 $1 1 $1 2 $1 1 $1 3 ");
        assertThat(client.say("EXISTS a b nothing c a")).isEqualTo(":4 ");
        assertThat(client.say("TOUCH a b")).isEqualTo(":2 ");
        assertThat(client.say("UNLINK a d")).isEqualTo(":2 ");
        assertThat(client.say("DEL a b c d")).isEqualTo(":2 ");
        assertThat(client.say("RANDOMKEY")).isEqualTo("$-1 ");
        assertThat(client.say("SET a x")).isEqualTo("+OK ");
        assertThat(client.say("RANDOMKEY")).isEqualTo("$1 a ");
        assertThat(client.say("KEYS *")).isEqualTo("*1 $1 a ");
    }

    @Test
    void aRequestToDebugReachesNoSharedLink() {
        assertThat(client.say("SCRIPT DEBUG YES")).startsWith("-ERR 'script debug' is not served by the proxy");
        assertThat(client.say("EVAL return(1) 0")).contains("This script has not run");
    }

    @Test
    void anErrorOfOnePartIsTheWholeReply() {
        assertThat(client.say("MSET a")).startsWith("-ERR wrong number of arguments for 'mset' command");
        client.say("SCRIPT LOAD return");
        assertThat(client.ask("SCRIPT", "LOAD", "this is no script")).startsWith("-ERR Error compiling script");
        String sha = client.ask("SCRIPT", "LOAD", "return KEYS[1]").split(" ", -1)[1];
        for (String key : List.of("a", "b", "c", "d")) {
            assertThat(client.ask("EVALSHA", sha, "1", key)).isEqualTo("$1 " + key + " ");
        }
        assertThat(client.ask("SCRIPT", "EXISTS", sha, "0".repeat(40))).isEqualTo("*2 :1 :0 ");
    }

    @Test
    void scansTheKeysOfAllShardsOnce() {
        List<String> expected = new ArrayList<>();
        for (int i = 0; i < 1_000; i++) {
            client.queue("SET", "key" + i, "");
            expected.add("key" + i);
        }
        expected.forEach(_ -> client.reply());
        List<String> found = new ArrayList<>();
        String cursor = "0";
        do {
            String[] reply = client.ask("SCAN", cursor, "COUNT", "50").split(" ", -1);
            assertThat(reply[0]).isEqualTo("*2");
            cursor = reply[2];
            for (int i = 5; i < reply.length; i += 2) {
                found.add(reply[i]);
            }
        } while (!cursor.equals("0"));
        Collections.sort(expected);
        assertThat(found.stream().distinct().sorted()).isEqualTo(expected);
    }

    @Test
    void refusesCommandsThatNeedSeveralSlotsAtOnce() {
        assertThat(client.say("RENAME a b"))
                .startsWith("-CROSSSLOT Keys in request don't hash to the same slot (expected: ");
        assertThat(client.say("MSETNX a 1 b 2")).startsWith("-CROSSSLOT");
        assertThat(client.say("MSETNX {a}1 1 {a}2 2")).isEqualTo(":1 ");
        assertThat(client.say("SHUTDOWN")).startsWith("-ERR 'shutdown' is not served by the proxy");
        assertThat(client.say("CONFIG SET maxmemory 1gb")).contains("torc cluster config set");
        assertThat(client.say("TORC FEED")).startsWith("-ERR 'torc feed' is not served by the proxy");
    }

    @Test
    void runsTransactionsOfOneSlot() {
        assertThat(client.say("MULTI")).isEqualTo("+OK ");
        assertThat(client.say("SET {t}a 1")).isEqualTo("+QUEUED ");
        assertThat(client.say("INCR {t}a")).isEqualTo("+QUEUED ");
        assertThat(client.say("EXEC")).isEqualTo("*2 +OK :2 ");
        client.say("MULTI");
        assertThat(client.say("GET {t}a")).isEqualTo("+QUEUED ");
        assertThat(client.say("GET b")).isEqualTo("+QUEUED ");
        assertThat(client.say("EXEC")).startsWith("-CROSSSLOT").contains("split-multi");
        assertThat(client.say("EXEC")).isEqualTo("-ERR EXEC without MULTI ");
    }

    @Test
    void aRefusedDiscardKeepsKeysWatched() {
        try (TestClient other = new TestClient(proxy.port())) {
            client.say("WATCH w");
            assertThat(client.say("DISCARD")).isEqualTo("-ERR DISCARD without MULTI ");
            other.say("SET w 1");
            client.say("MULTI");
            client.say("SET w 2");
            assertThat(client.say("EXEC")).isEqualTo("*-1 ");
        }
    }

    @Test
    void noticesChangesOfWatchedKeys() {
        try (TestClient other = new TestClient(proxy.port())) {
            assertThat(client.say("WATCH w")).isEqualTo("+OK ");
            other.say("SET w 1");
            client.say("MULTI");
            client.say("SET w 2");
            assertThat(client.say("EXEC")).isEqualTo("*-1 ");
            client.say("WATCH w");
            client.say("MULTI");
            client.say("SET w 2");
            assertThat(client.say("EXEC")).isEqualTo("*1 +OK ");
            assertThat(client.say("GET w")).isEqualTo("$1 2 ");
        }
    }

    @Test
    void aBlockedClientDoesNotHoldUpOthers() {
        try (TestClient other = new TestClient(proxy.port())) {
            client.queue("BLPOP", "list", "0");
            client.queue("ECHO", "next");
            client.flush();
            assertThat(other.say("SET x 1")).isEqualTo("+OK ");
            assertThat(other.say("GET x")).isEqualTo("$1 1 ");
            assertThat(other.say("RPUSH list element")).isEqualTo(":1 ");
            assertThat(client.reply()).isEqualTo("*2 $4 list $7 element ");
            assertThat(client.reply()).isEqualTo("$4 next ");
        }
    }

    @Test
    void passesMessagesOn() {
        try (TestClient publisher = new TestClient(proxy.port())) {
            assertThat(client.say("SUBSCRIBE news")).isEqualTo("*3 $9 subscribe $4 news :1 ");
            assertThat(client.say("PSUBSCRIBE n*")).isEqualTo("*3 $10 psubscribe $2 n* :2 ");
            publisher.say("PUBLISH news hello");
            assertThat(client.reply()).isEqualTo("*3 $7 message $4 news $5 hello ");
            assertThat(client.reply()).isEqualTo("*4 $8 pmessage $2 n* $4 news $5 hello ");
            assertThat(client.say("GET a")).startsWith("-ERR Can't execute 'get'");
            client.say("UNSUBSCRIBE news");
            assertThat(client.say("PUNSUBSCRIBE")).isEqualTo("*3 $12 punsubscribe $2 n* :0 ");
            assertThat(client.say("GET a")).isEqualTo("$-1 ");
        }
    }

    /** The proxy assigns subscribers to nodes in turn, so the two clients are at different nodes. */
    @Test
    void countsSubscribersOfAllNodes() {
        try (TestClient first = new TestClient(proxy.port());
                TestClient second = new TestClient(proxy.port())) {
            first.say("SUBSCRIBE counted");
            second.say("SUBSCRIBE counted");
            second.say("PSUBSCRIBE counted*");
            assertThat(client.say("PUBSUB NUMSUB none counted")).isEqualTo("*4 $4 none :0 $7 counted :2 ");
            assertThat(client.say("PUBSUB NUMSUB")).isEqualTo("*0 ");
            assertThat(client.say("PUBSUB CHANNELS count*")).isEqualTo("*1 $7 counted ");
            assertThat(client.say("PUBSUB NUMPAT")).isEqualTo(":1 ");
        }
    }

    @Test
    void followsASlotThatMoves() {
        long slot = cluster.slot("moving");
        int from = cluster.owner(slot);
        int to = (from + 1) % 3;
        client.say("SET moving 1");
        cluster.node(to).command("CLUSTER", "SETSLOT", Long.toString(slot), "IMPORTING", cluster.id(from));
        cluster.node(from).command("CLUSTER", "SETSLOT", Long.toString(slot), "MIGRATING", cluster.id(to));
        assertThat(client.say("SET {moving}new 1"))
                .as("a key that is not there any more is asked for at the new node")
                .isEqualTo("+OK ");
        cluster.node(from)
                .command(
                        "MIGRATE",
                        "127.0.0.1",
                        Integer.toString(cluster.node(to).port()),
                        "moving",
                        "0",
                        "5000");
        assertThat(client.say("INCR moving")).isEqualTo(":2 ");
        for (int i : new int[] {to, from, (to + 1) % 3}) {
            cluster.node(i).command("CLUSTER", "SETSLOT", Long.toString(slot), "NODE", cluster.id(to));
        }
        for (int i = 0; i < 100; i++) {
            client.queue("INCR", "moving");
        }
        for (int i = 0; i < 100; i++) {
            assertThat(client.reply()).isEqualTo(":" + (i + 3) + " ");
        }
        assertThat(client.say("EXISTS {moving}new")).isEqualTo(":1 ");
    }
}
