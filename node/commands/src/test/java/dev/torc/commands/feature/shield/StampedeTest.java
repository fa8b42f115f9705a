package dev.torc.commands.feature.shield;

import static dev.torc.commands.feature.shield.ShieldedServer.MISS;
import static dev.torc.commands.feature.shield.ShieldedServer.OK;
import static dev.torc.commands.feature.shield.ShieldedServer.WAITS;
import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.commands.feature.shield.ActiveRule.Counter;
import dev.torc.commands.feature.shield.ShieldedServer.Connection;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class StampedeTest {
    private final ShieldedServer server = new ShieldedServer("p:*");
    private final Connection loader = server.connect();
    private final Connection reader = server.connect();

    @AfterEach
    void close() {
        server.close();
    }

    private List<Connection> crowd() {
        return Stream.generate(server::connect).limit(20).toList();
    }

    // ---- missing keys

    @Test
    void readersWaitForTheFirstOnesLoad() {
        List<Connection> crowd = crowd();
        assertThat(loader.send("get p:1")).isEqualTo(MISS);
        crowd.forEach(each -> assertThat(each.send("get p:1")).isEqualTo(WAITS));

        server.advance(50);
        reader.send("set p:1 v");

        assertThat(crowd).extracting(Connection::reply).containsOnly("v");
        assertThat(server.figure(Counter.SAVED_LOADS)).isEqualTo(20);
        assertThat(server.commands.run("info", "stats")).contains("keyspace_misses:1\r", "keyspace_hits:20\r");
    }

    @Test
    void afterAnOutdatedLoadOneOfThemLoadsAgain() {
        List<Connection> crowd = crowd();
        loader.send("get p:1");
        crowd.forEach(each -> each.send("get p:1"));
        reader.send("del p:1");

        loader.send("set p:1 old");
        assertThat(crowd).extracting(Connection::reply).containsOnlyOnce(MISS).containsOnly(MISS, WAITS);
        loader.send("set p:1 new");

        assertThat(crowd).extracting(Connection::reply).containsOnlyOnce(MISS).containsOnly(MISS, "new");
    }

    /** A new rule's readers give up after 220 ms. The first SET then comes soon after their misses. */
    @ParameterizedTest
    @ValueSource(ints = {221, 250, 300, 700})
    void oneTimedOutWaitTeachesHowLongLoadsTake(int loadMs) {
        List<Connection> crowd = crowd();
        loader.send("get p:0");
        crowd.forEach(each -> each.send("get p:0"));
        server.advance(loadMs);
        assertThat(crowd).extracting(Connection::reply).containsOnly(MISS);
        loader.send("set p:0 v");
        server.advance(220);
        crowd.forEach(each -> each.send("set p:0 v"));

        for (int i = 1; i <= 10; i++) {
            String key = "p:" + i;
            loader.send("get", key);
            crowd.forEach(each -> each.send("get", key));
            server.advance(loadMs);
            loader.send("set", key, "v");
            assertThat(crowd).as(key).extracting(Connection::reply).containsOnly("v");
        }
    }

    @Test
    void theFirstLoaderDoesNotWaitForItself() {
        loader.send("get p:1");

        assertThat(loader.send("get p:1")).isEqualTo(MISS);
        assertThat(reader.send("get p:1")).isEqualTo(WAITS);
    }

    private void loadAfterOneRead() {
        loader.send("get p:first");
        server.advance(5);
        loader.send("set p:first v");
    }

    @Test
    void requestBehindAWaitingOneEndsAllWaitsOfItsConnection() {
        loadAfterOneRead();
        loader.send("get p:1");
        assertThat(loader.send("get p:1")).isEqualTo(WAITS);

        loader.interrupt();

        assertThat(loader.reply()).isEqualTo(MISS);
        assertThat(loader.send("get p:1")).isEqualTo(MISS);
        assertThat(reader.send("get p:1")).isEqualTo(WAITS);
    }

    @Test
    void nothingWaitsThatCouldHoldUpAnotherLoad() {
        loader.send("get p:1");

        assertThat(reader.send("mget p:1 p:2")).isEqualTo("*2 nil nil");
        assertThat(reader.send("eval", "return redis.call('get', KEYS[1])", "1", "p:1"))
                .isEqualTo(MISS);
        reader.send("multi");
        reader.send("get p:1");
        assertThat(reader.send("exec")).isEqualTo("*1 nil");
        reader.pipelines(true);
        assertThat(reader.send("get p:1")).isEqualTo(MISS);
        reader.pipelines(false);
        assertThat(reader.send("mget p:1")).isEqualTo(WAITS);
    }

    private Connection proxy(ProxyReads reads) {
        Connection link = server.connect();
        assertThat(link.send("client capa " + reads.capability())).isEqualTo("+OK");
        return link;
    }

    @Test
    void proxyIsToldToAskAgainAndOpensNoLoadByThat() {
        Connection first = proxy(ProxyReads.FIRST);
        Connection again = proxy(ProxyReads.AGAIN);
        assertThat(first.send("get p:1")).isEqualTo(MISS);

        assertThat(first.send("get p:1")).isEqualTo("-SHIELDWAIT 13 440");
        assertThat(again.send("mget p:1")).isEqualTo("-SHIELDWAIT 13 440");
        first.send("set p:1 v");

        assertThat(again.send("get p:1")).isEqualTo("v");
        assertThat(server.figure(Counter.LOADS)).isEqualTo(1);
        assertThat(server.figure(Counter.SAVED_LOADS)).isEqualTo(1);
        assertThat(server.commands.run("info", "stats")).contains("keyspace_misses:1\r");
    }

    /** Django reads each value back after its SET, and then does not load. */
    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void nobodyBehindAProxyWaitsForAClientThatReadsItsDroppedValueBack(boolean hasWaitingReader) {
        Connection first = proxy(ProxyReads.FIRST);
        first.send("get p:1");
        if (hasWaitingReader) {
            assertThat(first.send("get p:1")).startsWith("-SHIELDWAIT");
        }
        loader.send("del p:1");
        server.advance(20);
        first.send("set p:1 old nx");

        assertThat(first.send("get p:1")).startsWith(hasWaitingReader ? "-SHIELDWAIT" : MISS);
        assertThat(proxy(hasWaitingReader ? ProxyReads.AGAIN : ProxyReads.FIRST).send("get p:1"))
                .isEqualTo(MISS);
    }

    @Test
    void everyMissThatAProxyGetsOpensALoad() {
        loader.send("get p:1");
        Connection first = proxy(ProxyReads.FIRST);

        assertThat(first.send("mget p:1 other")).isEqualTo("*2 nil nil");
        assertThat(first.send("eval", "return redis.call('get', KEYS[1])", "1", "p:1"))
                .isEqualTo(MISS);
        assertThat(proxy(ProxyReads.EXACT).send("get p:1")).isEqualTo(MISS);
        loader.send("set p:1 v");
        assertThat(proxy(ProxyReads.MISSED).send("get p:1")).isEqualTo(MISS);

        assertThat(server.figure(Counter.LOADS)).isEqualTo(5);
    }

    @Test
    void waitInVainAtAProxyEndsTheWaitsForThatKey() {
        Connection first = proxy(ProxyReads.FIRST);
        first.send("get p:1");

        assertThat(proxy(ProxyReads.LAST).send("get p:1")).isEqualTo(MISS);

        assertThat(first.send("get p:1")).isEqualTo(MISS);
        assertThat(server.figure(Counter.VAIN_WAITS)).isEqualTo(1);
    }

    @Test
    void rowThatDoesNotExistIsWaitedForOnce() {
        loader.send("get p:1");
        assertThat(reader.send("get p:1")).isEqualTo(WAITS);
        server.advance(250);
        assertThat(reader.reply()).isEqualTo(MISS);

        for (int i = 0; i < 500; i++) {
            assertThat(reader.send("get p:1")).isEqualTo(MISS);
            server.advance(10);
        }
        assertThat(server.figure(Counter.VAIN_WAITS)).isOne();
    }

    @Test
    void ruleWhoseWaitsAreInVainStopsThemUntilACrowdWouldHaveGained() {
        loadAfterOneRead();
        for (int i = 0; i < 1_000; i++) { // a client that asks again under a lock of its own
            loader.send("get p:" + i);
            loader.send("get p:" + i);
            while (loader.waits()) {
                server.advance(1);
            }
            server.advance(5);
            loader.send("set p:" + i + " v");
        }
        assertThat(server.figure(Counter.VAIN_WAITS)).isBetween(1L, 20L);

        List<Connection> crowd = crowd();
        for (String key : List.of("p:a", "p:b")) {
            crowd.forEach(each -> each.send("get", key));
            loader.send("set", key, "v");
            server.advance(1);
        }
        assertThat(crowd).extracting(Connection::reply).containsOnlyOnce(MISS);
    }

    // ---- keys that are about to expire

    /** Reads a key each millisecond until it misses. Returns the time that it had left. */
    private long readUntilMiss(String key) {
        while (!reader.send("get", key).equals(MISS)) {
            server.advance(1);
        }
        Connection tool = server.connect();
        tool.send("client no-touch on");
        return Long.parseLong(tool.send("pttl", key).substring(1));
    }

    @Test
    void oneReaderRefreshesAHotKeyWhileTheOthersKeepItsValue() {
        loader.send("get p:1");
        server.advance(20);
        loader.send("set p:1 v px 5000");

        assertThat(readUntilMiss("p:1")).isBetween(40L, 200L);

        server.advance(20);
        assertThat(loader.send("get p:1")).isEqualTo("v");
        assertThat(reader.send("set p:1 w px 5000 nx")).isEqualTo(OK);
        assertThat(reader.send("set p:1 x px 5000 nx")).isEqualTo(MISS);
        assertThat(loader.send("get p:1")).isEqualTo("w");
    }

    @Test
    void anotherReaderIsChosenIfNoSetFollows() {
        loader.send("set p:1 v px 5000");

        long first = readUntilMiss("p:1");
        long second = readUntilMiss("p:1");

        assertThat(second).isPositive().isLessThan(first / 2);
    }

    @Test
    void shortLivedValueKeepsMostOfItsLife() {
        loader.send("set p:1 v px 100");

        assertThat(readUntilMiss("p:1")).isBetween(1L, 30L);
    }

    @Test
    void keyThatIsSeldomReadJustExpires() {
        loader.send("set p:1 v px 1000");
        server.advance(990);

        assertThat(reader.send("get p:1")).isEqualTo("v");
    }

    @Test
    void deleteDuringARefreshEndsIt() {
        loader.send("set p:1 v px 1000");
        readUntilMiss("p:1");
        loader.send("del p:1");
        reader.send("set p:1 old");
        loader.send("set p:2 v px 1000 tags 1 t");
        readUntilMiss("p:2");
        loader.send("invalidate tag t");
        reader.send("set p:2 old");

        assertThat(loader.send("exists p:1 p:2")).isEqualTo(":0");
    }

    @Test
    void clientsThatBuildOnWhatTheyReadGetNoEarlyMiss() {
        loader.send("set p:1 v px 1000");
        loader.send("get p:1");
        server.advance(900);
        Connection watcher = server.connect();
        watcher.send("watch p:1");
        Connection tool = server.connect();
        tool.send("client no-touch on");
        Connection viewer = server.connect();
        viewer.send("acl setuser viewer on nopass ~* +@read");
        assertThat(viewer.send("auth viewer any")).isEqualTo(OK);

        assertThat(viewer.send("get p:1")).isEqualTo("v");
        assertThat(watcher.send("get p:1")).isEqualTo("v");
        assertThat(tool.send("get p:1")).isEqualTo("v");
        assertThat(reader.send("eval", "return redis.call('get', KEYS[1])", "1", "p:1"))
                .isEqualTo("v");
        assertThat(reader.send("memcached", "p:1", "gets p:1")).startsWith("VALUE");
        assertThat(tool.send("exists p:1")).isEqualTo(":1");
        assertThat(reader.send("get p:1")).isEqualTo(MISS);
    }

    @Test
    void readersThatNeverLoadAreSoonLeftAlone() {
        for (int i = 0; i < 100; i++) {
            loader.send("set p:1 v px 100");
            for (int ms = 0; ms < 99; ms++) {
                reader.send("get p:1");
                server.advance(1);
            }
            server.commands.advance(3_000);
        }
        assertThat(server.figure(Counter.EARLY_REFRESHES)).isBetween(1L, 32L);
    }
}
