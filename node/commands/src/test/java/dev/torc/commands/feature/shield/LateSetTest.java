package dev.torc.commands.feature.shield;

import static dev.torc.commands.feature.shield.ShieldedServer.MISS;
import static dev.torc.commands.feature.shield.ShieldedServer.OK;
import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.commands.feature.shield.ActiveRule.Counter;
import dev.torc.commands.feature.shield.ShieldedServer.Connection;
import dev.torc.store.Change;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class LateSetTest {
    private final ShieldedServer server = new ShieldedServer("p:*");
    private final Connection loader = server.connect();
    private final Connection other = server.connect();
    private final Connection writer = server.connect();

    @AfterEach
    void close() {
        server.close();
    }

    private boolean has(String key) {
        return writer.send("exists " + key).equals(":1");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "del p:1",
                "unlink other p:1",
                "getdel p:1",
                "expire p:1 0",
                "set p:1 v pxat 1",
                "invalidate match p:*",
                "invalidate match *1",
                "invalidate match p:1",
                "invalidate all",
                "flushdb",
                "swapdb 1 0"
            })
    void valueThatWasLoadedBeforeADeleteIsNotKept(String delete) {
        assertThat(loader.send("get p:1")).isEqualTo(MISS);
        assertThat(writer.send(delete)).doesNotStartWith("-");

        assertThat(other.send("set p:1 old")).isEqualTo(OK);

        assertThat(loader.send("get p:1")).isEqualTo(MISS);
        assertThat(server.figure(Counter.DROPPED_SETS)).isOne();
        loader.send("set p:1 new");
        assertThat(other.send("get p:1")).isEqualTo("new");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "set p:1 v ex 60",
                "set p:1 v nx",
                "set p:1 v keepttl",
                "set p:1 v get",
                "set p:1 v tags 1 t",
                "setnx p:1 v",
                "setex p:1 60 v",
                "psetex p:1 60000 v",
                "getset p:1 v",
                "mset a v p:1 v",
                "msetnx a v p:1 v",
                "msetex 2 a v p:1 v ex 60"
            })
    void everyWayToStoreHearsTheUsualReply(String store) {
        String usual = writer.send(store.replace("p:1", "q:1").replace(" a ", " b "));
        loader.send("get p:1");
        writer.send("del p:1");

        assertThat(loader.send(store)).isEqualTo(usual);

        assertThat(has("p:1")).isFalse();
        assertThat(has("a")).isEqualTo(has("b"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"mget a p:1", "getex p:1 ex 60", "mfetch any p:1"})
    void everyWayToMissOpensALoad(String read) {
        loader.send(read);
        writer.send("del p:1");
        loader.send("set p:1 old");

        assertThat(has("p:1")).isFalse();
    }

    @Test
    void memcachedsClientsAreShieldedToo() {
        assertThat(loader.send("memcached_ro", "p:1", "get p:1")).isEqualTo("END");
        writer.send("memcached", "p:1", "delete p:1");
        assertThat(loader.send("memcached", "p:1", "add p:1 0 0 3", "old")).isEqualTo("STORED");
        assertThat(loader.send("memcached_ro", "p:1", "mg p:1 v")).isEqualTo("EN");
        writer.send("memcached", "p:1", "md p:1");
        assertThat(loader.send("memcached", "p:1", "ms p:1 3", "old")).isEqualTo("HD");

        assertThat(has("p:1")).isFalse();
    }

    @Test
    void otherKeysAndDatabasesAreLeftAlone() {
        loader.send("get q:1");
        loader.send("get p:1");
        writer.send("del q:1 p:2");
        writer.send("invalidate match q:*");
        writer.send("select 1");
        writer.send("del p:1");
        writer.send("flushdb");

        loader.send("mset q:1 old p:1 v");

        assertThat(loader.send("mget q:1 p:1")).isEqualTo("*2 old v");
    }

    @Test
    void setIsKeptIfNoLoadWasOpenAtTheDelete() {
        loader.send("get p:1");
        loader.send("set p:1 first");
        writer.send("del p:1");

        writer.send("set p:1 second");

        assertThat(writer.send("get p:1")).isEqualTo("second");
    }

    @Test
    void writersSetDoesNotMakeRoomForALateOne() {
        loader.send("get p:1");
        writer.send("set p:1 new");
        writer.send("del p:1");

        loader.send("set p:1 old");

        assertThat(has("p:1")).isFalse();
    }

    @Test
    void newLoadThatOvertakesAnOldOneDoesNotLetItIn() {
        other.pipelines(true);
        loader.send("get p:1");
        writer.send("del p:1");
        other.send("get p:1");
        other.send("set p:1 new");

        loader.send("set p:1 old");

        assertThat(has("p:1")).isFalse();
    }

    @Test
    void valueThatComesMoreOftenThanThereAreOldLoadsIsNew() {
        loader.pipelines(true);
        loader.send("get p:1"); // no SET follows
        writer.send("del p:1");

        loader.send("get p:1");
        loader.send("set p:1 new");
        assertThat(loader.send("get p:1")).isEqualTo(MISS);
        loader.send("set p:1 new");
        assertThat(loader.send("get p:1")).isEqualTo("new");

        loader.send("set p:1 old"); // it was only slow
        assertThat(has("p:1")).isFalse();
    }

    @Test
    void loadCountsForTheTimeOfItsRule() {
        server.rules("p:* within 100");
        loader.send("mget p:1 p:2");
        writer.send("del p:1 p:2");

        server.advance(100);
        loader.send("set p:1 v");
        server.advance(1);
        loader.send("set p:2 v");

        assertThat(loader.send("mget p:1 p:2")).isEqualTo("*2 nil v");
    }

    @ParameterizedTest
    @ValueSource(strings = {"del p:1", "invalidate match p:*", "flushall", "invalidate tag t"})
    void strictRuleStopsLoadsThatBeganWithoutAMiss(String delete) {
        server.rules("p:* within 100 strict");
        writer.send(delete);

        server.advance(100);
        loader.send("set p:1 old tags 1 t");
        assertThat(has("p:1")).isFalse();
        server.advance(2);
        loader.send("set p:1 new tags 1 t");
        assertThat(has("p:1")).isTrue();
    }

    @Test
    void tagThatWasInvalidatedDuringTheLoadEndsIt() {
        loader.send("mget p:1 p:2 p:3");
        writer.send("invalidate tag t");
        server.advance(1_500);
        server.commands.keyspace().invalidations().tidy(server.commands.nowMs());

        loader.send("set p:1 old tags 1 t");
        loader.send("set p:2 old");
        loader.send("tag p:2 t");
        loader.send("set p:3 v tags 1 u");

        assertThat(loader.send("mget p:1 p:2 p:3")).isEqualTo("*3 nil nil v");
        loader.send("set p:1 new tags 1 t");
        assertThat(has("p:1")).isTrue();
    }

    @Test
    void valueThatIsNotKeptReachesNoJournalAndNoRegion() {
        server.commands.run("config", "set", "region", "eu", "regions", "eu=1 us=2");
        loader.send("mget p:1 p:2");
        writer.send("del p:1 p:2");
        List<Change.Effect> journal = new ArrayList<>();
        server.commands.keyspace().sink(change -> journal.add(change.effect()));

        loader.send("setex p:1 60 old");
        loader.send("memcached", "p:2", "set p:2 0 0 3", "old");
        assertThat(journal).isEmpty();

        loader.send("setex p:1 60 new");
        assertThat(journal).containsExactly(Change.Effect.SET);
    }

    @Test
    void transactionsAndScriptsLeaveNoHalfValue() {
        loader.send("mget p:1 p:2");
        writer.send("del p:1 p:2");

        List.of("multi", "set p:1 head", "append p:1 tail", "exec").forEach(loader::send);
        String script = "redis.call('set', KEYS[1], 5) return redis.call('incr', KEYS[1])";
        assertThat(loader.send("eval", script, "1", "p:2")).isEqualTo(":1");

        assertThat(writer.send("exists p:1 p:2")).isEqualTo(":0");
    }

    @Test
    void floodOfMissesLetsNoOldValueIn() {
        server.rules("{p}:*");
        loader.send("mget {p}:1 {p}:2");
        writer.send("del {p}:1");
        server.advance(1);
        for (int i = 0; i < 20_000; i++) { // a hash tag brings all into one partition
            other.send("get", "{p}:x" + i);
        }
        assertThat(server.figure(Counter.FORGOTTEN_KEYS)).isGreaterThan(15_000);
        writer.send("del {p}:2");

        loader.send("mset {p}:1 old {p}:2 old {p}:3 v");

        assertThat(loader.send("mget {p}:1 {p}:2 {p}:3")).isEqualTo("*3 nil nil v");
    }

    @Test
    void withoutRulesNothingIsLeft() {
        loader.send("get p:1");
        writer.send("del p:1");
        server.rules("");

        loader.send("set p:1 old");

        assertThat(has("p:1")).isTrue();
        assertThat(server.commands.keyspace().partition(0).deleteListener()).isNull();
    }
}
