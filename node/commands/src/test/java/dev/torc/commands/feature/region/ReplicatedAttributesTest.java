package dev.torc.commands.feature.region;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** An event has a form of its own, so each attribute of an entry needs a case here. */
class ReplicatedAttributesTest {
    private final Region eu = new Region("eu", "region-replicate", "*", "region-homes", "eu:* eu");
    private final Region us = new Region("us", "region-replicate", "*", "region-homes", "eu:* eu");

    @AfterEach
    void close() {
        eu.close();
        us.close();
    }

    /** Runs commands in eu, and tells us after each. */
    private void write(String commands) {
        for (String command : commands.split("; ")) {
            assertThat(eu.run(command)).as(command).doesNotStartWith("-");
            eu.tell(us, "eu:k");
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            hset eu:k a 1 b 2; hpexpire eu:k 5000 fields 1 a                               | hpttl eu:k fields 2 a b
            hset eu:k a 1 b 2; hpexpire eu:k 5000 fields 2 a b; hpersist eu:k fields 1 a   | hpttl eu:k fields 2 a b
            xadd eu:k 1-1 f v; xgroup create eu:k g 0; xreadgroup group g c streams eu:k > | xinfo stream eu:k full
            xgroup create eu:k g 0 mkstream                                                | xinfo groups eu:k
            xadd eu:k 7-1 f v; xdel eu:k 7-1                                               | xinfo stream eu:k
            rpush eu:k a; pexpire eu:k 5000; rpush eu:k b                                  | pttl eu:k
            """)
    void anotherRegionGetsWhatBelongsToAValue(String commands, String read) {
        write(commands);
        assertThat(us.run(read)).isEqualTo(eu.run(read)).doesNotStartWith("-");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            set k old       | del k      | ping              | get k
            set k old       | del k      | pexpire k 5000    | get k
            sadd k old      | del k      | sadd k new        | smembers k
            sadd k old more | srem k old | sadd k new        | sort_ro k alpha
            hset k f old    | hset k f v | hset k other name | hget k f
            """)
    void aTagBringsNothingBackThatAnotherRegionHasEnded(String old, String ending, String unaware, String read) {
        eu.run(old);
        eu.tell(us, "k");
        eu.commands.advance(10);
        eu.run(ending);
        us.commands.advance(20);
        us.run(unaware);
        assertThat(us.run("tag k t")).isEqualTo(":1\r\n");

        for (int i = 0; i < 2; i++) {
            us.tell(eu, "k");
            eu.tell(us, "k");
        }

        assertThat(us.run(read)).doesNotContain("old").isEqualTo(eu.run(read));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            hset k f 7    | hset k f 8 | hget k f
            zadd k 7 m    | zadd k 8 m | zscore k m
            hincrby k f 7 | hset k f 8 | hget k f
            """)
    void anEvictedElementIsNotReplacedByAnOlderOne(String older, String newer, String read) {
        us.run(older);
        String late = us.event("k");
        eu.commands.advance(10);
        eu.run(newer);
        eu.run("flushall");

        eu.merge("k", late);

        assertThat(eu.run(read)).isEqualTo("$-1\r\n");
    }

    @Test
    void aRemovalEndsACountThatBeganBeforeItInANewValue() {
        us.run("del k");
        us.run("hincrby k f 7");
        eu.commands.advance(10);
        eu.run("hdel k f");
        us.commands.advance(20);
        us.run("hincrby k f 1");

        for (int i = 0; i < 2; i++) {
            us.tell(eu, "k");
            eu.tell(us, "k");
        }

        assertThat(eu.run("hget k f") + us.run("hget k f")).isEqualTo("$-1\r\n$-1\r\n");
    }

    @Test
    void aValueGetsStaleInAllRegions() {
        write("set eu:k v fresh 1000");
        assertThat(us.run("fetch eu:k")).endsWith("v\r\n$-1\r\n");
        us.commands.advance(1_001);
        assertThat(us.run("fetch eu:k")).as("with a lease").contains("v\r\n").doesNotContain("$-1");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "incr eu:k",
                "append eu:k a",
                "rpush eu:k a",
                "xadd eu:k * f v",
                "sadd eu:k NEW",
                "zadd eu:k 1 NEW",
                "hset eu:k NEW v"
            })
    void tagsStayWithAValueThatChangesOrComesBack(String change) {
        for (boolean isLostMeanwhile : new boolean[] {false, true}) {
            write("del eu:k; " + change + "; tag eu:k t" + isLostMeanwhile);
            if (isLostMeanwhile) {
                us.run("flushall");
            }
            write(change.replace("NEW", "other"));
            assertThat(us.run("exists eu:k")).isEqualTo(":1\r\n");
            us.run("invalidate tag t" + isLostMeanwhile);
            assertThat(us.run("exists eu:k")).as("lost: " + isLostMeanwhile).isEqualTo(":0\r\n");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"set eu:k v", "rpush eu:k a", "sadd eu:k a", "hset eu:k f v", "xadd eu:k * f v"})
    void aValueThatIsTaggedAndInvalidatedBeforeItIsToldEndsInAllRegions(String creation) {
        write(creation);
        eu.run("tag eu:k t");
        write("invalidate tag t");
        assertThat(us.run("exists eu:k")).isEqualTo(":0\r\n");
    }

    @ParameterizedTest
    @ValueSource(strings = {"hset eu:k a 1", "hset eu:k a 1 b 2"})
    void aFieldThatExpiresBeforeItsTimeIsToldEndsInAllRegions(String creation) {
        write(creation);
        eu.run("hpexpire eu:k 10 fields 1 a");
        eu.commands.advance(11);
        us.commands.advance(11);
        eu.run("hgetall eu:k");
        eu.tell(us, "eu:k");
        assertThat(us.run("hexists eu:k a")).isEqualTo(":0\r\n");
        assertThat(us.run("hgetall eu:k")).isEqualTo(eu.run("hgetall eu:k"));
    }

    @Test
    void anInvalidatedCounterBeginsAnewInAllRegions() {
        eu.run("set k 100 tags 1 t");
        eu.run("incr k");
        eu.tell(us, "k");
        eu.run("invalidate tag t");
        us.run("invalidate tag t");
        eu.tell(us, "k");
        assertThat(us.run("exists k")).isEqualTo(":0\r\n");
        eu.run("incr k");
        us.run("incrby k 2");
        assertThat(us.run("get k")).isEqualTo("$1\r\n2\r\n");
        eu.tell(us, "k");
        us.tell(eu, "k");
        assertThat(eu.run("get k")).isEqualTo(us.run("get k")).isEqualTo("$1\r\n3\r\n");
    }
}
