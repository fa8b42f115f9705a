package dev.torc.commands.feature.region;

import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.commands.FakeProcess;
import dev.torc.commands.call.client.Client;
import dev.torc.store.TagHistory;
import dev.torc.store.hashing.SlotSet;
import java.nio.ByteBuffer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A change of a replicated key that cannot be merged or told as it is leaves no older value in any region. */
class LostChangesTest {
    private static final String NULL = "$-1\r\n";
    private static final String ONE = "$1\r\n1\r\n";
    private static final String TWO = "$1\r\n2\r\n";

    private final Region eu = new Region("eu", "region-replicate", "r:*");
    private final Region us = new Region("us", "region-replicate", "r:*");

    @AfterEach
    void close() {
        eu.close();
        us.close();
    }

    @ParameterizedTest
    @CsvSource({"hdel r:k a, true", "hdel r:k a, false", "hset r:k a 2, true", "hset r:k a 2, false"})
    void aLaterChangeOfAFieldCountsInAValueThatItsRegionHadNotHeardOf(String command, boolean isToldFirst) {
        us.run("del r:k");
        us.run("hset r:k a 1 b 1");
        String whole = us.event("r:k");
        eu.commands.advance(1);
        eu.run(command);
        String change = eu.event("r:k");

        us.merge("r:k", change);
        if (isToldFirst) {
            us.tell(eu, "r:k");
        }
        eu.merge("r:k", whole);

        for (Region region : new Region[] {eu, us}) {
            assertThat(region.run("hget r:k a")).isEqualTo(command.startsWith("hdel") ? NULL : TWO);
            assertThat(region.run("hget r:k b")).isEqualTo(ONE);
        }
    }

    @Test
    void anEarlierChangeOfAFieldEndsWithItsValue() {
        eu.run("hdel r:k a");
        us.commands.advance(1);
        us.run("del r:k");
        us.run("hset r:k a 1");

        eu.tell(us, "r:k");

        assertThat(us.run("hget r:k a")).isEqualTo(ONE);
    }

    @ParameterizedTest
    @CsvSource({
        "hset r:k a 1 told 1, hset r:k a 2, hset r:k b 2, hget r:k",
        "zadd r:k 1 a 1 told, zadd r:k 2 a, zadd r:k 2 b, zscore r:k"
    })
    void anElementThatIsLostBeforeItIsToldEndsTheOlderOneAndNoOther(
            String first, String lost, String next, String read) {
        eu.run(first);
        eu.tell(us, "r:k");
        eu.run(lost);
        eu.run("flushdb");
        eu.run(next);

        eu.tell(us, "r:k");

        assertThat(us.run(read + " a")).isEqualTo(NULL);
        assertThat(us.run(read + " told")).isEqualTo(ONE);
        assertThat(us.run(read + " b")).isEqualTo(TWO);
    }

    @Test
    void aMemberOfASetThatIsLostBeforeItIsToldArrives() {
        eu.run("sadd r:k a");
        eu.run("flushdb");
        eu.run("sadd r:k b");

        eu.tell(us, "r:k");

        assertThat(us.run("scard r:k")).isEqualTo(":2\r\n");
    }

    @Test
    void afterLostTagsOnlyTheTaggedValuesComeBackThatLiveAtTheirOrigin() {
        for (String write : new String[] {"r:{a}dead 1 tags 1 t", "r:{a}alive 1 tags 1 u", "r:{a}plain 1"}) {
            eu.run("set " + write);
        }
        eu.tellSlot(us, 15495);
        eu.run("invalidate tag t");

        us.run("region forget slots 15495 15495");
        assertThat(us.run("dbsize")).isEqualTo(":3\r\n");
        assertThat(us.run("region forget slots 15495 15495 tagged")).isEqualTo("+OK\r\n");
        assertThat(us.run("keys *")).contains("plain").doesNotContain("alive");
        eu.tellSlot(us, 15495);

        assertThat(us.run("get r:{a}dead")).isEqualTo(NULL);
        assertThat(us.run("get r:{a}alive")).isEqualTo(ONE);
    }

    @ParameterizedTest
    @ValueSource(strings = {"set r:{a} v", "set r:{a} 1", "incr r:{a}", "hset r:{a} f v", "sadd r:{a} m"})
    void anOwnValueThatWasForgottenWithItsTagsComesBack(String write) {
        us.run(write);
        us.run("tag r:{a} t");
        us.tell(eu, "r:{a}");
        us.run("region forget slots 15495 15495 tagged");

        eu.tellSlot(us, 15495);

        assertThat(us.run("exists r:{a}")).isEqualTo(":1\r\n");
        assertThat(us.run("region digest 15495 15495")).isEqualTo(eu.run("region digest 15495 15495"));
    }

    /** Tells us that a region has forgotten all its invalidations so far, and has no tagged value. */
    private void retainNothing(String origin) {
        us.commands.server().process(new FakeProcess());
        String floor = Long.toString(TagHistory.numberAt(us.commands.nowMs() + 1));
        ByteBuffer bounds = ByteBuffer.allocate(16).putLong(Long.MIN_VALUE).putLong(Long.MAX_VALUE);
        us.commands.run("region", "retain", floor, "15495", "0", NativeText.latin1(bounds.array()), origin);
    }

    @ParameterizedTest
    @CsvSource({"ap, 0", "eu, 1"})
    void aListAlsoEndsAnOldValueThatComesLateFromAThirdRegion(String origin, int left) {
        eu.run("set r:{a}old v tags 1 t");
        eu.run("set r:{a}plain v");
        eu.commands.advance(10);
        eu.run("set r:{a}new v tags 1 t");
        retainNothing(origin);

        eu.tellSlot(us, 15495);

        assertThat(us.run("exists r:{a}old")).isEqualTo(":" + left + "\r\n");
        assertThat(us.run("exists r:{a}plain r:{a}new")).isEqualTo(":2\r\n");
    }

    @Test
    void anOwnValueInDoubtEndsInTheRegionsThatHaveGotItMeanwhile() {
        us.run("set r:{a} v tags 1 t");
        us.tell(eu, "r:{a}");

        retainNothing("ap");
        us.tellSlot(eu, 15495);

        assertThat(us.run("get r:{a}") + eu.run("get r:{a}")).isEqualTo(NULL + NULL);
    }

    @Test
    void aCursorOfAnotherProcessSkipsNoKeysOfASlot() {
        eu.run("set r:{a} v");

        assertThat(eu.run("region events 15495 " + SlotSet.lastHash(0))).contains("r:{a}");
    }

    @Test
    void anOwnValueThatIsForgottenBeforeItIsToldEndsTheOlderOne() {
        eu.run("set r:{a} 1");
        eu.tell(us, "r:{a}");
        us.run("set r:{a} 2 tags 1 t");
        us.run("region forget slots 15495 15495 tagged");

        us.tell(eu, "r:{a}");

        assertThat(eu.run("get r:{a}")).isEqualTo(NULL);
    }

    @ParameterizedTest
    @ValueSource(strings = {"changed r:{a}", "outdated r:{a}", "state r:{a}", "events 15495 0"})
    void aValueLeavesItsRegionOnlyWhenReplicasHaveIt(String question) {
        Client relay = eu.commands.newClient();
        eu.run("set r:{a} 1");

        assertThat(eu.commands.run(relay, ("region " + question).split(" "))).startsWith("*");

        assertThat(eu.commands.endTurn(relay)).isTrue();
    }

    @Test
    void swappedKeysAreWrittenAndDeleted() {
        us.run("mset r:{a}replaced 1 r:{a}gone 1");
        us.tell(eu, "r:{a}replaced");
        us.tell(eu, "r:{a}gone");
        eu.run("select 1");
        eu.run("set r:{a}replaced 0");
        eu.run("hset r:{a}new f 1");

        assertThat(eu.run("swapdb 1 0")).isEqualTo("+OK\r\n");
        eu.run("select 0");
        eu.tellSlot(us, 15495);

        assertThat(us.run("get r:{a}replaced")).isEqualTo("$1\r\n0\r\n");
        assertThat(us.run("get r:{a}gone")).isEqualTo(NULL);
        assertThat(us.run("hget r:{a}new f")).isEqualTo(ONE);
    }

    @Test
    void aRegionSwapsNoKeysThatAnotherOneWrites() {
        eu.commands.run("config", "set", "region-homes", "r:lock* us");

        assertThat(eu.run("swapdb 0 1")).startsWith("-HOME us");
        assertThat(eu.run("swapdb 1 2")).isEqualTo("+OK\r\n");
    }
}
