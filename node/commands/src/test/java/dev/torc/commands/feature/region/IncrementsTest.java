package dev.torc.commands.feature.region;

import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.commands.feature.region.state.Element;
import dev.torc.commands.feature.region.state.KeyState;
import dev.torc.commands.feature.region.state.StateFormat;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Increments of replicated keys add up, whatever they add to. */
class IncrementsTest {
    private static final long TWO_DAYS_MS = 2 * 86_400_000L;

    /** Commands for a number at the key k, with % for an amount. */
    record Way(String set, String add, String get) {}

    private final Region eu = new Region("eu", "region-replicate", "*");
    private final Region us = new Region("us", "region-replicate", "*");

    static List<Way> ways() {
        return List.of(
                new Way("set k %", "incrby k %", "get k"),
                new Way("set k %", "increx k byint %", "get k"),
                new Way("set k %", "incrbyfloat k %", "get k"),
                new Way("hset k f %", "hincrby k f %", "hget k f"),
                new Way("hset k f %", "hincrbyfloat k f %", "hget k f"),
                new Way("zadd k % m", "zincrby k % m", "zscore k m"),
                new Way("zadd k % m", "zadd k ch incr % m", "zscore k m"));
    }

    static List<Way> waysWithFractions() {
        return List.of(ways().get(2), ways().get(4), ways().get(5));
    }

    @AfterEach
    void close() {
        eu.close();
        us.close();
    }

    /** Runs a command, and returns the first number of its reply. */
    private static String run(Region region, String command, Object amount) {
        String reply = region.run(command.replace("%", amount.toString()));
        return reply.lines()
                .filter(line -> !line.startsWith("*") && !line.startsWith("$"))
                .findFirst()
                .orElse("nil")
                .replace(":", "");
    }

    private void exchange() {
        String fromUs = us.event("k");
        eu.tell(us, "k");
        if (!fromUs.isEmpty()) {
            eu.merge("k", fromUs);
        }
    }

    private void bothHave(Way way, String number) {
        assertThat(List.of(run(eu, way.get, ""), run(us, way.get, ""))).containsOnly(number);
    }

    private void advance(long ms) {
        for (Region region : List.of(eu, us)) {
            region.commands.advance(ms);
        }
    }

    private static void tidy(Region region) {
        while (LocalRegion.of(region.commands.server()).tidying().run(region.commands.nowMs())) {}
    }

    @ParameterizedTest
    @MethodSource("ways")
    void noIncrementIsLost(Way way) {
        for (int i = 0; i < 50; i++) {
            run(eu, way.add, 1);
            run(us, way.add, 3);
            if (i % 7 == 0) {
                exchange();
            }
        }
        exchange();
        exchange();
        bothHave(way, "200");
    }

    @ParameterizedTest
    @MethodSource("waysWithFractions")
    void fractionsAddUp(Way way) {
        run(eu, way.set, "10.5");
        exchange();
        run(eu, way.add, "0.25");
        run(us, way.add, "-0.125");
        exchange();
        bothHave(way, "10.625");
    }

    @ParameterizedTest
    @MethodSource("waysWithFractions")
    void theOtherRegionGetsTheRoundedReply(Way way) {
        for (int i = 0; i < 30; i++) {
            String reply = run(i % 3 == 0 ? us : eu, way.add, "0.1");
            exchange();
            bothHave(way, reply);
        }
    }

    @ParameterizedTest
    @MethodSource("ways")
    void aNewValueEndsTheCount(Way way) {
        run(eu, way.add, 5);
        run(us, way.add, 5);
        exchange();
        run(us, way.add, 5);
        advance(1);
        run(eu, way.set, 100);
        run(eu, way.add, 1);
        exchange();
        bothHave(way, "101");
    }

    @ParameterizedTest
    @MethodSource("ways")
    void anEvictedNumberRepliesWhatItStores(Way way) {
        run(eu, way.add, 5);
        exchange();
        run(us, way.add, 1);
        us.run("flushall");

        assertThat(run(us, way.add, 1)).isEqualTo("7");
        exchange();
        bothHave(way, "7");
    }

    @ParameterizedTest
    @MethodSource("ways")
    void anIncrementThatIsEvictedBeforeItIsToldCounts(Way way) {
        run(eu, way.add, 5);
        exchange();
        run(us, way.add, 1);
        us.run("flushall");
        exchange();

        assertThat(run(eu, way.get, "")).isEqualTo("6");
    }

    @Test
    void anEvictedIntegerGoesOnWithItsTimeToLive() {
        eu.run("set k 41 ex 100");
        exchange();
        us.run("flushall");

        assertThat(us.run("incr k")).isEqualTo(":42\r\n");
        assertThat(us.run("ttl k")).isEqualTo(":100\r\n");
    }

    @Test
    void anIncrementOfAnEvictedTextReplacesIt() {
        eu.run("set k text");
        exchange();
        us.run("flushall");

        assertThat(us.run("incr k")).isEqualTo(":1\r\n");
        exchange();
        bothHave(ways().getFirst(), "1");
    }

    @ParameterizedTest
    @MethodSource("ways")
    void nothingBuildsOnAnInvalidatedNumber(Way way) {
        run(eu, way.add, 5);
        eu.run("tag k t");
        run(eu, way.add, 1);
        exchange();
        us.run("invalidate tag t");

        assertThat(run(us, way.add, 1)).isEqualTo("1");
        exchange();
        bothHave(way, "1");
    }

    @ParameterizedTest
    @MethodSource("ways")
    void aCountOutlivesTheStampsOfOtherElements(Way way) {
        run(eu, way.set, 10);
        exchange();
        advance(TWO_DAYS_MS);
        tidy(eu);
        run(eu, way.add, 1);
        run(us, way.add, 2);
        exchange();
        advance(TWO_DAYS_MS);
        tidy(us);
        run(eu, way.add, 4);
        run(us, way.add, 8);
        exchange();
        bothHave(way, "25");
    }

    @Test
    void aFieldCountsUntilItExpiresAndThenAnew() {
        Way way = ways().get(3);
        run(eu, way.add, 1);
        run(us, way.add, 2);
        advance(1);
        eu.run("hpexpire k 500 fields 1 f");
        exchange();
        bothHave(way, "3");

        advance(600);
        bothHave(way, "nil");
        run(eu, way.add, 10);
        run(us, way.add, 20);
        exchange();
        bothHave(way, "30");
    }

    @Test
    void aMemberThatIsCalledLikeTheOptionIsSet() {
        eu.run("zadd k 1 incr 2 m");
        us.run("zadd k 1 incr 2 m");
        exchange();
        bothHave(ways().get(5), "2");
    }

    /** A region of an older version keeps a field's total under the stamp of its last increment. */
    @Test
    void aTotalThatAnOlderRegionTellsBackTakesNothingAway() {
        eu.run("hincrby k f 5");
        KeyState told = StateFormat.read(eu.event("k").getBytes(StandardCharsets.ISO_8859_1));
        Element field = told.elements().get("f");
        Element total = new Element(field.newest(), true, field.score(), field.value());
        byte[] back = StateFormat.write(told.changed(told.type(), Map.of("f", total)), false);
        eu.run("hincrby k f 1");

        eu.merge("k", new String(back, StandardCharsets.ISO_8859_1));

        assertThat(run(eu, "hget k f", "")).isEqualTo("6");
    }
}
