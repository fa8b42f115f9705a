package dev.torc.commands.feature.shield;

import static dev.torc.commands.feature.shield.ShieldedServer.MISS;
import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.commands.feature.shield.ActiveRule.Counter;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Stale values that counting cannot see, or that are too expensive to drop. */
class ProvisionalValuesTest {
    private static final long DAY_MS = 86_400_000;

    private final ShieldedServer server = new ShieldedServer("p:*");

    @BeforeEach
    void letAToolSeeDeadlines() {
        run("T client no-touch on");
    }

    @AfterEach
    void close() {
        server.close();
    }

    private String run(String steps) {
        return server.run(steps);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "set p:1 v",
                "set p:1 v nx ex 60",
                "setex p:1 60 v",
                "mset p:1 v",
                "msetex 1 p:1 v ex 60",
                "getset p:1 v",
                "memcached p:1 set_p:1_0_0_1 v",
                "json.set p:1 $ 1",
                "json.mset p:1 $ 1",
                "json.merge p:1 $ 1",
                "append p:1 v",
                "setrange p:1 0 v",
                "incrby p:1 5",
                "set x v; A rename x p:1",
                "set x v; A copy x p:1",
                "eval return_redis.call('set','p:1','v') 0",
                "multi; A set p:1 v; A expire p:1 60; A exec",
                "set p:1 v; A persist p:1",
                "set p:1 v; A getex p:1 ex 60",
                "set p:1 v; A memcached p:1 touch_p:1_60"
            })
    void aValueStoredAfterAChangeExpiresWithTheWindow(String store) {
        assertThat(run("B del p:1; 500; A get p:1; A " + store + "; T pttl p:1"))
                .isEqualTo(":1500");
        assertThat(run("1501; A get p:1")).isEqualTo(MISS);
        assertThat(run("A " + store + "; 10000; C exists p:1")).isEqualTo(":1");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "B invalidate match p:*; 500; A set p:1 v",
                "B flushdb; 500; A get p:1; A set p:1 v",
                "A exists p:1; B del p:1; 500; A set p:1 v",
                "B invalidate tag t; 500; A get p:1; A set p:1 v tags 1 t",
                "B invalidate tag t; 500; A get p:1; A set p:1 v; A tag p:1 t; A persist p:1",
                "A get p:1; A set p:1 new; A set p:1 old; 500",
                "A exists p:1; B set p:1 new; A set p:1 old; 500"
            })
    void everyKindOfChangeOpensTheWindow(String steps) {
        assertThat(run(steps + "; T pttl p:1")).isEqualTo(":1500");
        server.rules("p:* within 2000");
        assertThat(run("60000; " + steps.replace("p:1", "p:2") + "; T pttl p:2"))
                .isEqualTo(":1500");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "A set p:1 a; A set p:1 b",
                "B flushall; A set p:1 v",
                "A get p:1; A set p:1 v",
                "A get p:1; B get p:1; A set p:1 v; B set p:1 v",
                "B invalidate match p:2*; B del p:2; A get p:1; A set p:1 v",
                "B select 1; B del p:1; B flushdb; A get p:1; A set p:1 v",
                "B invalidate tag u; A get p:1; A set p:1 v tags 1 t"
            })
    void otherValuesAreFinal(String steps) {
        assertThat(run(steps + "; T pttl p:1")).isEqualTo(":-1");
    }

    @ParameterizedTest
    @ValueSource(strings = {"p:*", "p:* within 2000", "p:* strict"})
    void aLoadDoesNotUndoAWritersSet(String rule) {
        server.rules(rule);
        assertThat(run("A get p:1; B set p:1 new; A set p:1 old; C get p:1")).isEqualTo(MISS);
        assertThat(run("A get p:2; B del p:2; B set p:2 new; C get p:2; A set p:2 old nx; C set p:2 new nx; D get p:2"))
                .isIn(MISS, "new");
    }

    @Test
    void aLoneClientThatReadsTwiceLoadsOncePerDelete() {
        int loads = 0;
        for (int read = 0; read < 200; read++) {
            if (run((read % 20 == 19 ? "A del p:1; " : "") + "1; A get p:1").equals(MISS)) {
                run("A get p:1; A set p:1 v" + loads++);
            }
        }
        assertThat(loads).isEqualTo(11);
    }

    @Test
    void oneSlowLoadIsCountedAndLeavesTheWindowAlone() {
        assertThat(run("A get p:1; B del p:1; 2500; A set p:1 old; C get p:1")).isEqualTo(MISS);
        assertThat(run("C shield list")).contains("slow-loads :1 ").endsWith("adaptive :1 window-ms :2000");
    }

    @Test
    void aLoadThatOutlastsAFixedWindowIsCountedAndProvisional() {
        server.rules("p:* within 100");
        assertThat(run("A get p:1; B del p:1; 150; A set p:1 old; T pttl p:1")).isEqualTo(":100");
        assertThat(warnings()).singleElement().asString().contains("outlast its window");
    }

    @Test
    void aStrictRuleHoldsOnlyItsOwnChangedKeysOff() {
        server.rules("p:* q:* within 2000 report:* within 60000 strict");
        run("B invalidate match report:1*; B select 1; B flushdb; A mset p:1 v q:1 v report:1 v report:2 v");
        assertThat(run("A mget p:1 q:1 report:1 report:2")).isEqualTo("*4 v v nil v");
    }

    @Test
    void aWallClockThatWasAheadDoesNotStopAStrictRule() {
        server.rules("p:* strict");
        server.commands.stepWallClock(DAY_MS);
        run("B invalidate tag other");
        server.commands.stepWallClock(-DAY_MS);

        assertThat(run("5000; B invalidate tag t; 1900; A set p:1 v tags 1 t; T pttl p:1"))
                .isEqualTo(":-2");
        assertThat(run("200; A set p:1 v tags 1 t; T pttl p:1")).isEqualTo(":-1");
    }

    @Test
    void aWallClockThatJumpsAheadDoesNotCloseTheWindow() {
        server.rules("p:* strict");
        run("B invalidate tag t");
        server.commands.stepWallClock(DAY_MS);
        assertThat(run("A set p:1 v tags 1 t; A get p:1")).isEqualTo(MISS);
    }

    @Test
    void manyDeletesOfOtherKeysLeaveValuesFinal() {
        IntStream.range(0, 20_000).forEach(i -> server.commands.run("del", "p:deleted" + i));
        IntStream.range(0, 1_000).forEach(i -> server.commands.run("set", "p:" + i, "v"));
        assertThat(server.figure(Counter.PROVISIONAL_SETS)).isZero();
    }

    @Test
    void aChangeThatIsDisplacedStillCounts() {
        RecentChanges changes = new RecentChanges(1 << 16);
        LongStream.rangeClosed(1, 100).forEach(i -> changes.add(0, i, i));
        assertThat(LongStream.rangeClosed(1, 100)).allMatch(i -> changes.lastMs(0, i) >= i);
    }

    @ParameterizedTest
    @CsvSource({"exists, :0", "ttl, :-2", "type, +none"})
    void anEarlyMissAgreesWithOtherQuestionsInEitherOrder(String question, String missing) {
        run("A set p:1 v px 1000; A set p:2 v px 1000; A mget p:1 p:2; 900");

        assertThat(run("A " + question + " p:1; B get p:1")).isEqualTo("v");
        assertThat(run("A get p:2")).isEqualTo(MISS);
        assertThat(run("B " + question + " p:2")).isEqualTo(missing);
    }

    @Test
    void aProxyThatCachesAHotKeyDoesNotPreventItsRefresh() {
        run("P client capa proxy-reads-first; P hello 3; P client tracking on; A set p:1 v px 1000; A get p:1; 900");
        assertThat(run("P pttl p:1; A get p:1")).isEqualTo(MISS);
        assertThat(run("P pttl p:1")).isEqualTo(":100");
    }

    @Test
    void collectionsAreReportedAndLeftAlone() {
        assertThat(run("A hgetall p:1; B del p:1; A hset p:1 f v; A expire p:1 60; A hset q:1 f v; A ttl p:1"))
                .isEqualTo(":60");
        assertThat(warnings()).singleElement().asString().contains("unprotected writes: 1)");
    }

    @Test
    void aRuleThatCostsMoreThanItSavesSaysSo() {
        server.rules("p:* strict");
        run("B del p:1" + "; A get p:1; A set p:1 v".repeat(100));
        assertThat(warnings()).singleElement().asString().contains("costs more loads than it saves");
    }

    @Test
    void anExplicitDefaultWindowIsStoredAsSuch() {
        assertThat(run("A shield add p:* within 2000; A shield list")).contains("stored within :2000", "adaptive :0");
    }

    private List<String> warnings() {
        return Shield.of(server.commands.server()).rules().getFirst().dueWarnings(DAY_MS);
    }
}
