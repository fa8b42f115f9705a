package dev.torc.commands.feature.region;

import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.commands.FakeProcess;
import dev.torc.commands.feature.caching.PatternInvalidations;
import dev.torc.memory.Guards;
import dev.torc.memory.NativeBuffer;
import dev.torc.peers.Large;
import dev.torc.store.Extension;
import dev.torc.store.hashing.Slots;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ReplicateModeTest {
    private static final String NULL = "$-1\r\n";

    private final Region eu = new Region("eu", "region-replicate", "*", "region-homes", "eu:* eu");
    private final Region us = new Region("us", "region-replicate", "*", "region-homes", "eu:* eu");

    @AfterEach
    void check() {
        eu.close();
        us.close();
    }

    /** Tells each region what the other has, as relays do. */
    private void exchange(String... keys) {
        for (String key : keys) {
            eu.tell(us, key);
            us.tell(eu, key);
        }
    }

    @Test
    void droppingAnIndexDeletesItsEntriesEverywhereButNotThoseOfAnotherHome() {
        eu.run("hset eu:doc n 1");
        eu.run("hset doc n 2");
        exchange("eu:doc", "doc");
        us.commands.server().process(new FakeProcess());
        us.run("ft.create idx schema n numeric");
        us.commands.advance(10);

        assertThat(us.commands.runToEnd(us.commands.client(), "ft.dropindex", "idx", "dd"))
                .isEqualTo("+OK\r\n");
        exchange("eu:doc", "doc");

        assertThat(Stream.of(eu, us).map(region -> region.run("keys *"))).containsOnly("*1\r\n$6\r\neu:doc\r\n");
    }

    @Test
    void aChangeThatADeleteHasOvertakenStillEndsAnEarlierWriteOfItsField() {
        us.run("del h");
        String deleted = us.event("h");
        us.run("hset h f earlier");
        eu.commands.advance(10);
        eu.run("hset h f later");

        eu.merge("h", deleted);
        assertThat(eu.run("exists h")).isEqualTo(":0\r\n");
        us.tell(eu, "h");
        eu.tell(us, "h");

        assertThat(eu.run("hget h f")).isEqualTo(NULL);
        assertThat(us.run("hget h f")).isEqualTo(NULL);
    }

    @Test
    void theLastFieldOfATaggedHashStaysRemovedWhenAnEarlierValueArrives() {
        eu.run("hset h f v");
        eu.run("tag h t");
        us.commands.advance(10);
        us.run("hset h f v");
        us.run("tag h t");
        eu.commands.advance(20);
        eu.run("hdel h f");

        us.tell(eu, "h");
        eu.tell(us, "h");

        assertThat(us.run("exists h")).isEqualTo(":0\r\n");
    }

    @Test
    void theStateOfAKeyIsToldEvenIfAnotherRegionHasWrittenIt() {
        eu.run("set k v");
        eu.tell(us, "k");

        assertThat(us.run("region state k")).isEqualTo(eu.run("region changed k"));
        assertThat(us.run("region state other")).isEqualTo("*1\r\n" + NULL);
    }

    @Test
    void aValueFromAnotherRegionEndsALease() {
        String token = eu.run("fetch r:k").lines().toList().getLast();
        us.run("set r:k new");

        us.tell(eu, "r:k");

        assertThat(eu.run("set r:k old lease " + token)).isEqualTo("$-1\r\n");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            set k value                       | get k
            set k 5 ex 100                    | ttl k
            append k abc                      | get k
            zadd k 1.5 a 2 b                  | zrange k 0 -1 withscores
            hset k f 1                        | hgetall k
            sadd k 7                          | smembers k
            incrbyfloat k 0.5                 | get k
            pfadd k a b c                     | pfcount k
            setbit k 100 1                    | get k
            """)
    void anotherRegionGetsTheValue(String write, String read) {
        eu.run(write.strip());
        assertThat(eu.tell(us, "k")).isEqualTo("1");
        assertThat(us.run(read.strip())).isEqualTo(eu.run(read.strip())).isNotEqualTo(NULL);
        assertThat(eu.tell(us, "k")).as("again").isEqualTo("0");
        assertThat(us.event("k"))
                .as("the other region has nothing of its own to tell")
                .isEmpty();
    }

    @Test
    void entryApplyIsAWriteLikeAnyOther() {
        eu.run("zadd source 1 a 2 b");
        String reply = eu.run("entry get source");
        String effect = reply.substring(reply.indexOf('\n', reply.indexOf('$')) + 1, reply.length() - 2);
        assertThat(eu.commands.run("entry", "apply", "k", effect)).isEqualTo("+OK\r\n");
        exchange("k");
        assertThat(us.run("zrange k 0 -1")).isEqualTo(eu.run("zrange source 0 -1"));
        assertThat(us.commands.run("entry", "apply", "eu:k", effect))
                .startsWith("-")
                .isEqualTo(us.run("set eu:k v"));
    }

    /** Memory that the garbage collector has freed goes to the next buffers of its size. Nothing may write to them. */
    @Test
    void tellingATaggedKeyWritesToNoMemoryThatWasCollected() {
        List<Region> regions = Stream.generate(() -> new Region("eu", "region-replicate", "*"))
                .limit(20)
                .toList();
        for (Region region : regions) {
            region.run("set k v");
            region.run("tag k blue");
            region.event("k");
        }
        List<NativeBuffer> others = new ArrayList<>();
        for (int round = 0; round < 5; round++) {
            System.gc();
            for (int i = 0; i < 2_000; i++) {
                others.add(NativeBuffer.confined(Extension.BYTES_MAX + 1 - 2 * Guards.BYTES));
            }
        }

        for (Region region : regions) {
            us.merge("k", region.event("k"));
            region.close();
        }

        others.forEach(NativeBuffer::close); // verifies the guard words
        us.run("invalidate tag blue");
        assertThat(us.run("get k")).isEqualTo(NULL);
    }

    @Test
    void listsAndStreamsAreWrittenInOneRegion() {
        assertThat(us.run("rpush k a")).startsWith("-HOME lists and streams of several regions cannot be merged");
        assertThat(us.run("lpush eu:l a")).startsWith("-HOME eu is the only region that may write 'eu:l' (this is us)");
        assertThat(us.run("set eu:lock 1 nx")).startsWith("-HOME eu ");
        assertThat(us.run("copy eu:l mine")).as("reads are allowed").isEqualTo(":0\r\n");
        eu.run("rpush eu:l a b c");
        eu.run("xadd eu:x 1-1 f v");
        eu.run("lpop eu:l");
        exchange("eu:l", "eu:x");
        assertThat(us.run("lrange eu:l 0 -1")).isEqualTo("*2\r\n$1\r\nb\r\n$1\r\nc\r\n");
        assertThat(us.run("xrange eu:x - +")).isEqualTo(eu.run("xrange eu:x - +"));
        eu.run("del eu:l");
        exchange("eu:l");
        assertThat(us.run("exists eu:l")).isEqualTo(":0\r\n");
    }

    @ParameterizedTest
    @CsvSource({"rpush eu:from a", "xadd eu:from 1-1 f v"})
    void aPayloadBringsNoListOrStreamToAKeyWithoutAHome(String write) {
        eu.run(write);
        String entry = eu.run("entry get eu:from");
        String effect = entry.substring(entry.indexOf('\n', entry.indexOf('$')) + 1, entry.length() - 2);
        String dump = eu.run("dump eu:from");
        String payload = dump.substring(dump.indexOf('\n') + 1, dump.length() - 2);
        assertThat(eu.commands.run("entry", "apply", "k", effect)).startsWith("-HOME lists and streams");
        assertThat(eu.commands.run("restore", "k", "0", payload)).startsWith("-HOME lists and streams");
        assertThat(eu.commands.run("entry", "apply", "eu:a", effect)).isEqualTo("+OK\r\n");
        assertThat(eu.commands.run("restore", "eu:b", "0", payload)).isEqualTo("+OK\r\n");
    }

    @Test
    void theLastWriteWinsInAllRegions() {
        eu.run("set k eu");
        us.commands.advance(1);
        us.run("set k us");
        exchange("k");
        assertThat(eu.run("get k")).isEqualTo("$2\r\nus\r\n");
        assertThat(us.run("get k")).isEqualTo("$2\r\nus\r\n");
        eu.run("set k later");
        exchange("k");
        assertThat(us.run("get k")).as("though this clock is behind").isEqualTo("$5\r\nlater\r\n");
    }

    @Test
    void aLateEventDoesNotBringADeletedKeyBack() {
        eu.run("set k v");
        String late = eu.event("k");
        eu.tell(us, "k");
        us.run("del k");
        exchange("k");
        assertThat(eu.run("exists k")).isEqualTo(":0\r\n");
        assertThat(eu.merge("k", late)).isEqualTo("0");
        assertThat(us.merge("k", late)).isEqualTo("0");
        assertThat(us.run("dbsize")).isEqualTo(":0\r\n");
        assertThat(us.run("keys *")).isEqualTo("*0\r\n");
    }

    @Test
    void countersAddUp() {
        eu.run("set k 10");
        exchange("k");
        eu.run("incrby k 5");
        us.run("incr k");
        us.run("decrby k 2");
        exchange("k");
        exchange("k");
        assertThat(eu.run("get k")).isEqualTo("$2\r\n14\r\n");
        assertThat(us.run("get k")).isEqualTo("$2\r\n14\r\n");
        eu.run("decr k");
        exchange("k");
        assertThat(us.run("incr k")).isEqualTo(":14\r\n");
        eu.run("set k 0");
        exchange("k");
        exchange("k");
        assertThat(us.run("get k")).as("a SET begins anew").isEqualTo("$1\r\n0\r\n");
    }

    @Test
    void aRateLimitCountsInAllRegionsUntilItExpires() {
        eu.run("incr k");
        eu.run("expire k 10");
        us.run("incr k");
        us.run("expire k 10");
        exchange("k");
        exchange("k");
        assertThat(eu.run("get k")).isEqualTo("$1\r\n2\r\n");
        assertThat(us.run("get k")).isEqualTo("$1\r\n2\r\n");
        eu.commands.advance(11_000);
        us.commands.advance(11_000);
        assertThat(eu.run("incr k")).isEqualTo(":1\r\n");
        exchange("k");
        assertThat(us.run("get k")).isEqualTo("$1\r\n1\r\n");
    }

    @Test
    void membersOfAllRegionsComeTogether() {
        eu.run("sadd s a b c");
        exchange("s");
        eu.run("sadd s eu");
        eu.run("srem s a");
        us.run("sadd s us");
        us.run("srem s b");
        exchange("s");
        exchange("s");
        for (Region region : new Region[] {eu, us}) {
            assertThat(region.run("scard s")).isEqualTo(":3\r\n");
            assertThat(region.run("smismember s c eu us")).isEqualTo("*3\r\n:1\r\n:1\r\n:1\r\n");
        }
    }

    @Test
    void fieldsAndScoresOfAllRegionsComeTogether() {
        eu.run("hset h a 1 b 1");
        eu.run("zadd z 1 a 1 b");
        exchange("h", "z");
        us.commands.advance(5);
        eu.run("hset h a eu");
        eu.run("zadd z 7 a");
        us.run("hincrby h b 1");
        us.run("zincrby z 1 b");
        exchange("h", "z");
        exchange("h", "z");
        for (Region region : new Region[] {eu, us}) {
            assertThat(region.run("hmget h a b")).isEqualTo("*2\r\n$2\r\neu\r\n$1\r\n2\r\n");
            assertThat(region.run("zscore z a")).isEqualTo("$1\r\n7\r\n");
            assertThat(region.run("zscore z b")).isEqualTo("$1\r\n2\r\n");
        }
    }

    @Test
    void aSetThatLosesItsLastMemberMayGrowAgain() {
        eu.run("sadd s a");
        exchange("s");
        eu.run("srem s a");
        us.run("sadd s b");
        exchange("s");
        exchange("s");
        assertThat(eu.run("smembers s")).isEqualTo("*1\r\n$1\r\nb\r\n");
        assertThat(us.run("smembers s")).isEqualTo("*1\r\n$1\r\nb\r\n");
    }

    @Test
    void expiringFieldsReachOtherRegions() {
        eu.run("hset h a 1 b 1");
        exchange("h");
        eu.run("hexpire h 10 fields 1 a");
        exchange("h");
        assertThat(us.run("httl h fields 2 a b")).isEqualTo("*2\r\n:10\r\n:-1\r\n");
    }

    @Test
    void expiryTimesAreToldButExpiryIsNot() {
        eu.run("set k v");
        exchange("k");
        eu.run("expire k 100");
        exchange("k");
        assertThat(us.run("ttl k")).isEqualTo(":100\r\n");
        us.run("persist k");
        exchange("k");
        assertThat(eu.run("ttl k")).isEqualTo(":-1\r\n");
        eu.run("set k short px 10");
        eu.commands.advance(20);
        us.commands.advance(20);
        exchange("k");
        assertThat(us.run("get k")).as("the value that expired was newer").isEqualTo(NULL);
    }

    @ParameterizedTest
    @ValueSource(strings = {"rename a b", "copy a b replace", "getdel a", "getset a x", "smove a b m"})
    void commandsOnTwoKeysAreToldForEach(String command) {
        boolean isSet = command.startsWith("smove");
        eu.run(isSet ? "sadd a m n" : "set a v");
        eu.run(isSet ? "sadd b n" : "set b old");
        exchange("a", "b");
        eu.run(command);
        exchange("a", "b");
        String digest = "debug digest-value a b";
        assertThat(us.run(digest)).isEqualTo(eu.run(digest));
    }

    @Test
    void transactionsAreWritesToo() {
        eu.run("multi");
        eu.run("set a 1");
        eu.run("incr a");
        eu.run("exec");
        exchange("a", "b");
        assertThat(us.run("mget a b")).isEqualTo("*2\r\n$1\r\n2\r\n" + NULL);
    }

    @Test
    void tagsComeWithTheValue() {
        eu.run("set k v tags 1 t");
        exchange("k");
        us.run("invalidate tag t");
        assertThat(us.run("get k")).isEqualTo(NULL);
    }

    @Test
    void onlyKeysOfThePatternsAreReplicated() {
        for (Region region : new Region[] {eu, us}) {
            region.commands.run("config", "set", "region-replicate", "session:* user:*");
        }
        eu.run("set session:1 v");
        eu.run("set other v");
        us.run("set other old");
        exchange("session:1");
        eu.tell(us, "other");
        assertThat(us.run("mget session:1 other")).isEqualTo("*2\r\n$1\r\nv\r\n" + NULL);
        us.commands.run("config", "set", "region-replicate", "");
        assertThat(eu.tell(us, "session:1")).contains("the same region-replicate in both");
    }

    @Test
    void stampsFromTheFutureAreRefused() {
        eu.commands.advance(61_000);
        eu.run("set k v");
        assertThat(eu.tell(us, "k")).contains("61000 ms in the future").contains("check the clocks");
        us.commands.advance(5_000);
        assertThat(eu.tell(us, "k")).isEqualTo("1");
    }

    @Test
    void regionsThatMissedEventsFindAndMendTheDifference() {
        for (int i = 0; i < 300; i++) {
            eu.run("set {s}eu:" + i + " v" + i);
            us.run("sadd {s}us:" + i + " m" + i);
        }
        eu.run("set {s}gone v");
        us.merge("{s}gone", eu.event("{s}gone"));
        us.run("del {s}gone");
        int slot = Slots.of("s".getBytes(StandardCharsets.US_ASCII));
        String digest = "region digest " + slot + " " + slot;
        assertThat(eu.run(digest)).isNotEqualTo(us.run(digest));
        assertThat(eu.tellSlot(us, slot)).isGreaterThan(300);
        us.tellSlot(eu, slot);
        assertThat(eu.run(digest)).isEqualTo(us.run(digest)).hasSize(4 + 5 + 16 + 2);
        assertThat(eu.run("dbsize")).isEqualTo(us.run("dbsize")).isEqualTo(":600\r\n");
        assertThat(eu.run("region events 16384 0")).contains("0 to 16383");
        assertThat(eu.run("region events 1 -5")).contains("cursor");
    }

    @Test
    void theFirstSlotHasADigestToo() {
        eu.run("set {06S}key v"); // the tag is of slot 0
        assertThat(eu.run("region digest 0 0")).isNotEqualTo(us.run("region digest 0 0"));
    }

    @Test
    void invalidatedPatternsAreDeletedInAllRegions() {
        eu.run("set page:1 v");
        String late = eu.event("page:1");
        exchange("page:1");
        eu.run("invalidate match page:*");
        PatternInvalidations patterns = PatternInvalidations.of(eu.commands.server());
        while (patterns.run(eu.commands.nowMs())) {}
        exchange("page:1");
        assertThat(us.run("exists page:1")).isEqualTo(":0\r\n");
        assertThat(us.merge("page:1", late)).isEqualTo("0");
    }

    @Test
    void aFlushIsLocalAndRepeatedEventsDoNotUndoIt() {
        eu.run("set k v");
        String event = eu.event("k");
        exchange("k");
        us.run("flushall");
        assertThat(us.merge("k", event)).isEqualTo("0");
        assertThat(us.run("exists k")).isEqualTo(":0\r\n");
        assertThat(us.event("k")).isEmpty();
        eu.run("append k w");
        exchange("k");
        assertThat(us.run("get k")).isEqualTo("$2\r\nvw\r\n");
    }

    @Test
    void aCounterThatWasEvictedGoesOnWithWhatOthersKnow() {
        eu.run("incrby k 5");
        exchange("k");
        us.run("incr k");
        exchange("k");
        us.run("flushall");
        assertThat(us.run("incr k")).isEqualTo(":7\r\n");
        assertThat(us.run("get k")).isEqualTo("$1\r\n7\r\n");
        exchange("k");
        assertThat(eu.run("get k")).isEqualTo("$1\r\n7\r\n");
    }

    @ParameterizedTest
    @ValueSource(strings = {"del k", "set k new"})
    void aSlowLoadDoesNotReplaceAChangeThatIsOnItsWay(String change) {
        String token = us.run("fetch k").lines().toList().getLast();
        eu.commands.advance(10);
        eu.run(change);
        String value = eu.run("get k");
        us.commands.advance(20);
        assertThat(us.run("set k old lease " + token)).isEqualTo("+OK\r\n");

        us.tell(eu, "k");
        eu.tell(us, "k");

        assertThat(eu.run("get k")).isEqualTo(value);
        assertThat(us.run("get k")).isEqualTo(value);
    }

    @Large
    @Test
    void ofLargeSetsOnlyLateChangesAreSent() {
        for (int i = 0; i < 60_000; i += 10) {
            StringBuilder members = new StringBuilder("sadd s");
            for (int j = i; j < i + 10; j++) {
                members.append(" a-member-that-is-not-short:").append(j);
            }
            eu.run(members.toString());
        }
        exchange("s");
        assertThat(us.run("scard s")).as("all are new").isEqualTo(":60000\r\n");
        for (Region region : new Region[] {eu, us}) {
            region.commands.advance(86_500_000);
            while (LocalRegion.of(region.commands.server()).tidying().run(region.commands.nowMs())) {}
        }
        eu.run("sadd s new");
        eu.run("srem s a-member-that-is-not-short:7");
        assertThat(eu.event("s")).hasSizeLessThan(200);
        exchange("s");
        assertThat(us.run("scard s")).isEqualTo(":60000\r\n");
        assertThat(us.run("smismember s new a-member-that-is-not-short:7")).isEqualTo("*2\r\n:1\r\n:0\r\n");
        us.run("flushall");
        eu.run("sadd s newer");
        exchange("s");
        assertThat(us.run("exists s")).as("a part is no set").isEqualTo(":0\r\n");
        eu.tellSlot(us, Slots.of("s".getBytes(StandardCharsets.US_ASCII)));
        assertThat(us.run("scard s")).isEqualTo(":60001\r\n");
    }

    @Test
    void valuesThatAreTooLargeAreForgottenElsewhere() {
        eu.run("set k v");
        exchange("k");
        eu.run("setrange k 20000000 x");
        exchange("k");
        assertThat(us.run("exists k")).isEqualTo(":0\r\n");
        assertThat(eu.run("region info")).contains("values-too-large\r\n:1\r\n");
    }
}
