package dev.torc.commands.feature.shield;

import static dev.torc.commands.feature.shield.ShieldedServer.MISS;
import static dev.torc.commands.feature.shield.ShieldedServer.WAITS;
import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.commands.feature.shield.ShieldedServer.Connection;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The five invariants of the package's Javadoc, mostly with the commands that real libraries send. */
class InvariantsTest {
    private final ShieldedServer server = new ShieldedServer("p:* {p}:*");

    @AfterEach
    void close() {
        server.close();
    }

    /**
     * The first is cachified: two readers miss together, and their values contain timestamps. A load's own deletes use
     * up the key's initial credit of four rounds.
     */
    @ParameterizedTest
    @CsvSource({
        "B get p:1; 20; A set p:1 a# ex 600; B set p:1 b# ex 600, 2",
        "20; B set p:1 a#; A set p:1 b#, 3",
        "20; A set p:1 a#; A set p:1 b#; 300; A set p:1 c#, 3",
        "20; A del p:1; A set p:1 a#, 5",
        "20; A set p:1 a#; A del p:1; A set p:1 b#, 5",
        "20; A set p:1 a#; A del p:1; A get p:1; A set p:1 b#, 5",
        "20; A set p:1 a#; 900; A del p:1; A set p:1 b#, 5",
        "5000; A del p:1; 5000; A set p:1 a#, 5",
        "45000; A del p:1; A set p:1 a#, 5",
        "4#000; A del p:1; A get p:1; A set p:1 a#, 5",
        "A del p:1; 4#000; A get p:1; A del p:1; A set p:1 a#, 5",
        "20; A set p:1 a#; A set p:1 b#; R torc missed p:1; A set p:1 c#; A set p:1 d#, 3",
        "20; B del p:1; A set p:1 a#, 5"
    })
    void aLoadThatTheShieldCausedJustifiesNoOther(String load, int roundsMax) {
        int rounds = 0;
        for (int read = 0; read < 100; read++) {
            if (server.run("700; A get p:1").equals(MISS)) {
                server.run(load.replace("#", Integer.toString(rounds++)));
            }
        }
        assertThat(rounds).isBetween(1, roundsMax);
    }

    /** These loaders pass for a writer and a reader. Five quadruplings postpone a verification by half an hour. */
    @ParameterizedTest
    @CsvSource({
        "10, 500; A del p:1; A get p:1; A set p:1 v, 5",
        "10, 500; A del p:1; A get p:1; A set p:1 v#, 5",
        "10, 9000; B del p:1; B get p:1; A set p:1 v#, 5",
        "10, 500; A del p:1; A get p:1; A del p:1; A set p:1 v#, 69",
        "600, 500; A del p:1; A get p:1; A set p:1 v#, 37",
        "600, A get p:1; A del p:1; A mget p:1 p:1; A set p:1 v; 2500; A exists p:1; A set p:1 v, 37",
        "600, 9000; B del p:1; B get p:1; A set p:1 v#, 37",
        "600, 45000; B del p:1; B get p:1; A set p:1 v#, 37",
        "600, 500; A del p:1; A get p:1; A del p:1; A set p:1 v#, 69",
        "600, 45000; A del p:1; A get p:1; A del p:1; A set p:1 v#, 69"
    })
    void aChainOfForcedRoundsDiesOut(int lockSeconds, String load, int roundsMax) {
        int rounds = 0;
        for (int read = 0; read < 1_800; read++) {
            if (server.run("1000; A get p:1").equals(MISS)) {
                server.run("A set p:1 lock nx ex " + lockSeconds);
                server.run(load.replace("#", Integer.toString(rounds++)));
            }
        }
        assertThat(rounds).isBetween(1, roundsMax);
        assertThat(server.run("31000; B del p:1; A get p:1; A set p:1 old; 2001; A get p:1"))
                .as("after an independent change")
                .isEqualTo(MISS);
    }

    /** The same name in another database competes for the key's place in the shield's table. */
    @ParameterizedTest
    @ValueSource(ints = {500, 3_000})
    void aChainDiesOutWhileOtherKeysComeAndGo(int pauseMs) {
        server.run("N select 1");
        int rounds = 0;
        for (int read = 0; read < 150; read++) {
            if (server.run("35000; N get p:1; N set p:1 v px 1; 5000; A get p:1")
                    .equals(MISS)) {
                server.run("A set p:1 draft; " + pauseMs + "; A del p:1; A get p:1; A set p:1 v");
                rounds++;
            }
        }
        assertThat(rounds).isBetween(1, 37);
    }

    /** Each delete follows a verification as punctually as a loader's would. The value need not even change. */
    @ParameterizedTest
    @CsvSource({
        "p:*, 3000, v, 4000",
        "p:*, 3000, v#, 4000",
        "p:*, 5000, v#, 4000",
        "p:*, 20000, v#, 4000",
        "p:* within 2000, 5000, v, 2000"
    })
    void aWriterWithAFixedPeriodPostponesFewVerifications(String rule, int periodMs, String value, int lifeMsMax) {
        server.rules(rule);
        server.run("T client no-touch on");
        int postponed = 0;
        for (int change = 0; change < 100; change++) {
            String store = "A set p:1 " + value.replace("#", Integer.toString(change));
            int lifeMs = Integer.parseInt(server.run("B del p:1; A get p:1; " + store + "; T pttl p:1")
                    .substring(1));
            assertThat(lifeMs).as("change %d", change).isBetween(1, lifeMsMax);
            postponed += lifeMs > ContractTest.WINDOW_MS ? 1 : 0;
            for (int ms = 0; ms < periodMs; ms += 500) {
                if (server.run("500; A get p:1").equals(MISS)) {
                    server.run(store);
                }
            }
        }
        assertThat(postponed).isLessThanOrEqualTo(5);
    }

    /** Every ten seconds, a request reads the key, changes its row and reads it again, as a loader might. */
    @Test
    void aWriterThatIsTheOnlyReaderIsVerifiedWithinFourOfItsPeriods() {
        server.run("T client no-touch on");
        for (int change = 0; change < 100; change++) {
            if (server.run("9500; A get p:1").equals(MISS)) {
                server.run("A set p:1 v" + change);
            }
            String lifeMs = server.run("500; A del p:1; A get p:1; A set p:1 old" + change + "; T pttl p:1");
            assertThat(Integer.parseInt(lifeMs.substring(1))).isBetween(1, 40_000);
        }
    }

    /** Spring's {@code @CachePut} shares the loader's connection, so either SET may be the stale one. */
    @ParameterizedTest
    @CsvSource({"old, new", "new, old"})
    void aWriteAtTheEndOfALoadCostsOneVerification(String first, String second) {
        server.run("A get p:1; 1500; A set p:1 " + first + "; 1; A set p:1 " + second);
        assertThat(server.run("2001; A get p:1")).isEqualTo(MISS);
        assertThat(server.run("1500; A set p:1 new; 60000; A get p:1")).isEqualTo("new");
    }

    /** Each commit becomes visible 400 ms after its delete, and even the first delete closely follows a load. */
    @ParameterizedTest
    @ValueSource(ints = {2_100, 2_200, 2_300, 2_400, 2_500})
    void aPeriodicWritersLastChangeIsVerified(int periodMs) {
        for (int changes = 1; changes <= 9; changes++) {
            String key = "p:" + changes;
            int row = 0;
            int loaded = 0;
            int loadedMs = -1;
            for (int ms = 0; ms < changes * periodMs + 1_000; ms += 50) {
                if (ms < changes * periodMs && ms % periodMs == 300) {
                    server.run("B del " + key);
                }
                row += row < changes && ms % periodMs == 700 ? 1 : 0;
                if (ms == loadedMs) {
                    server.run("A set " + key + " " + loaded);
                } else if (ms > loadedMs && server.run("A get " + key).equals(MISS)) {
                    loaded = row;
                    loadedMs = ms + 200;
                }
                server.run("50");
            }
            assertThat(server.run("A get " + key)).isEqualTo(Integer.toString(changes));
        }
    }

    @Test
    void aLateCrowdOfMultiKeyReadersWaitsForTheVerification() {
        server.run("B del p:1; A get p:1; 200; A mset p:1 old p:0 v; 5000; A mget p:0 p:1 p:2");
        List<Connection> crowd = Stream.generate(server::connect).limit(20).toList();
        crowd.forEach(reader -> assertThat(reader.send("mget p:0 p:1 p:2")).isEqualTo(WAITS));
        server.run("200; A set p:1 new");
        assertThat(crowd).extracting(Connection::reply).containsOnly("*3 v new nil");
    }

    @Test
    void aMultiKeyReaderWaitsOnlyOnce() {
        server.run("B del p:1 p:2; A mget p:1 p:2; 200; A mset p:1 v p:2 v; 5000; A mget p:1 p:2");
        Connection reader = server.connect();
        assertThat(reader.send("mget p:1 p:2")).isEqualTo(WAITS);
        server.run("A set p:1 new");
        assertThat(reader.reply()).isEqualTo("*2 new nil");
    }

    @Test
    void multiKeyReadersStopWaitingForARowThatIsGone() {
        server.run("B del p:1; A get p:1; 20; A mset p:0 v p:1 v; 5000; A get p:1");
        Connection reader = server.connect();
        assertThat(reader.send("mget p:0 p:1")).isEqualTo(WAITS);
        server.advance(100);
        assertThat(reader.reply()).isEqualTo("*2 v nil");
        assertThat(server.connect().send("mget p:0 p:1")).isEqualTo("*2 v nil");
    }

    @ParameterizedTest
    @CsvSource({"c, c", "b, nil"})
    void aWriteThatNoLoadCanHaveSentEndsTheDoubt(String written, String kept) {
        server.run("A get p:1; A set p:1 v; B set p:1 a; 1500; B set p:1 b; 1000; B set p:1 " + written);
        assertThat(server.run("5000; A get p:1")).isEqualTo(kept);
    }

    @ParameterizedTest
    @CsvSource({
        "A memcached p:1 mg_p:1_N30_t, HD t30 W",
        "A set p:1 v ex 600; A memcached p:1 md_p:1_I; A memcached p:1 mg_p:1_t, HD t600 X W",
        "A set p:1 v ex 600; A memcached p:1 md_p:1_I_T60; A memcached p:1 mg_p:1_t, HD t60 X W"
    })
    void entriesThatAskForALoadKeepTheirTtl(String steps, String reply) {
        assertThat(server.run("B del p:1; " + steps)).isEqualTo(reply);
        assertThat(server.run("A memcached p:1 ms_p:1_1_T600 v; 2001; A exists p:1"))
                .isEqualTo(":0");
    }

    @Test
    void aForgottenKeyIsStillVerifiedOnlyOnce() {
        String stampede = "A get {p}:1; B get {p}:1; B set {p}:1 a; A set {p}:1 b; 3000";
        server.run(stampede);
        for (int i = 0; i < 20_000; i++) {
            server.commands.run("get", "{p}:x" + i);
        }
        assertThat(server.run(stampede + "; C get {p}:1")).isEqualTo("b");
    }

    /** All keys share a partition, and are more than it has summaries for. */
    @ParameterizedTest
    @ValueSource(strings = {"A exists K; 5; B exists K; 5; A set K v", "A get K; B get K; B set K a; A set K b"})
    void aLongTailOfKeysIsNotVerifiedOverAndOver(String load) {
        int keys = 50_000;
        int rounds = 0;
        for (int pass = 0; pass < 3; pass++) {
            for (int i = 0; i < keys; i++) {
                if (server.run("A object encoding {p}:" + i).equals(MISS)) {
                    server.run(load.replace("K", "{p}:" + i));
                    rounds++;
                }
            }
            server.run("3000");
        }
        assertThat(rounds).isBetween(keys + 1, 2 * keys);
        assertThat(server.figure(ActiveRule.Counter.FORGOTTEN_KEYS)).isPositive();
    }

    @Test
    void aLongTailOfKeysDoesNotCostAnInheritedKeyItsVerification() {
        for (int i = 0; i < 50_000; i++) {
            server.run("A get K; B get K; B set K a; A set K b".replace("K", "{p}:" + i));
        }
        for (int i = 0; i < 20_000; i++) {
            server.commands.run("get", "{p}:x" + i); // displaces summaries that no load has been charged for
        }
        Shield.of(server.commands.server()).takeovers().addAll();
        assertThat(server.run("100; A get {p}:moved; 20; A set {p}:moved old; 3000; A get {p}:moved"))
                .isEqualTo(MISS);
    }

    /** The writer only updates what is cached, and the reader's database replica lags. */
    @ParameterizedTest
    @CsvSource({
        "set p:1 new xx; 100, get",
        "set p:1 new xx; 100, exists",
        "exists p:1; 0, get",
        "exists p:1; 1000, get",
        "ttl p:1; 100, get",
        "set p:1 new xx; 1600; B set p:1 newer xx; 600, get",
        "exists p:1; 1600; B exists p:1; 1600; B exists p:1; 600, get"
    })
    void anUpdateThatMeetsAnExpiredGuessIsVerifiedOnce(String write, String read) {
        loadWhileOthersWait(1, "old");
        String race = "4000; B " + write + "; A " + read + " p:1; 20; A set p:1 old ex 600; 2100; A get p:1";
        assertThat(server.run(race)).isEqualTo(MISS);
        assertThat(server.run("B " + write + "; 20; A set p:1 new ex 600; 60000; A get p:1"))
                .isEqualTo("new");
    }

    @ParameterizedTest
    @CsvSource({"B exists p:1; 10; A get p:1, nil", "A ttl p:1; A get p:1, v", "A exists p:1, v"})
    void aProbeIsAWritersUnlessItBeganTheLastLoad(String read, String afterWindow) {
        String load = read + "; 20; A set p:1 v ex 600; 3000";
        assertThat(server.run("B del p:1; " + load + "; " + load + "; A get p:1"))
                .isEqualTo(afterWindow);
    }

    @Test
    void aReaderThatPipelinesGetAndTtlIsVerifiedOnce() {
        String load = "A get p:1; A pttl p:1; 20; A set p:1 v ex 600; 3000";
        assertThat(server.run("B del p:1; " + load + "; " + load + "; A get p:1"))
                .isEqualTo("v");
    }

    /** Few of the earlier keys are guesses, or they are gone. */
    @ParameterizedTest
    @CsvSource({"B del K; A get K; A set K v, 3000", "A get K; B get K; B set K a; A set K b, A flushall; 3000"})
    void keysThatNeverReturnCostNewKeysNoProtection(String load, String afterwards) {
        for (int i = 0; i < 80_000; i++) {
            server.run(load.replace("K", "{p}:" + i));
        }
        server.run(afterwards);
        for (int i = 0; i < 20; i++) {
            assertThat(isWaitedFor("{p}:new" + i)).isTrue();
            assertThat(server.run("3000; A object encoding {p}:new" + i)).isEqualTo(MISS);
        }
    }

    @Test
    void nobodyWaitsForALoadThatCannotBeVerified() {
        int waits = 0;
        for (int i = 0; i < 80_000; i++) {
            String key = "{p}:" + i;
            if (i < 79_000) {
                server.run("A get K; B get K; B set K a; A set K b".replace("K", key));
            } else if (isWaitedFor(key)) {
                waits++;
                assertThat(server.run("3000; A object encoding " + key)).isEqualTo(MISS);
            }
        }
        assertThat(waits).isBetween(100, 900);
    }

    private boolean isWaitedFor(String key) {
        server.run("A get " + key);
        boolean waits = server.connect().send("get " + key).equals(WAITS);
        server.run("20; A set " + key + " v" + (waits ? "" : "; B set " + key + " v"));
        return waits;
    }

    @ParameterizedTest
    @CsvSource({"get, nil", "exists, v"})
    void aForgottenKeyStillKnowsHowItsReadersBegin(String read, String afterWindow) {
        server.run("B del {p}:1; A " + read + " {p}:1; 20; A set {p}:1 v ex 600; 3000");
        for (int i = 0; i < 20_000; i++) {
            server.commands.run("get", "{p}:x" + i);
        }
        server.run("3000; B exists {p}:1; A " + read + " {p}:1; 20; A set {p}:1 v ex 600");
        assertThat(server.run("3000; A get {p}:1")).isEqualTo(afterWindow);
    }

    @Test
    void anUpdateOfAKeyThatIsMissingAnywayCausesNoVerification() {
        assertThat(server.run("B set p:1 new xx; 100; A get p:1; 20; A set p:1 v ex 600; 60000; A get p:1"))
                .isEqualTo("v");
    }

    @ParameterizedTest
    @CsvSource({
        "client no-touch on, A exists p:1; 20; B exists p:1; 20; W set p:1 v",
        "client no-touch on, W get p:1; W get p:1; 20; W set p:1 first; W set p:1 v",
        "client capa proxy-reads-exact, A exists p:1; 20; B exists p:1; 20; W set p:1 v",
        "client capa proxy-reads-exact, W exists p:1; 20; W exists p:1; 20; A set p:1 v"
    })
    void aWarmerWithNoTouchCausesNoGuess(String mode, String steps) {
        assertThat(server.run("W " + mode + "; " + steps + "; 60000; A get p:1"))
                .isEqualTo("v");
    }

    @Test
    void aWarmerWithNoTouchIsStillVerifiedAfterADelete() {
        assertThat(server.run("W client no-touch on; B del p:1; W set p:1 old; 3000; A get p:1"))
                .isEqualTo(MISS);
    }

    @Test
    void aDeleteDuringTheVerificationStillCounts() {
        server.run("A get p:1; A del p:1; A set p:1 v; A get p:1; A set p:1 v; 3000");
        assertThat(server.run("A get p:1; A del p:1; A set p:1 old; 3000; A get p:1"))
                .isEqualTo(MISS);
    }

    /** A writer whose period is just over the window meets every verification. */
    @ParameterizedTest
    @ValueSource(strings = {"10; B del p:1; 10; A set p:1 old", "20; A set p:1 v; B del p:1"})
    void aWriterInStepWithTheVerificationsIsTrusted(String verification) {
        server.run("B del p:1; A get p:1; 20; A set p:1 v");
        for (int i = 0; i < 18; i++) {
            assertThat(server.run("2100; A get p:1")).as("change %d", i).isEqualTo(MISS);
            if (server.run(verification + "; A get p:1").equals(MISS)) {
                server.run("20; A set p:1 old");
            }
        }
    }

    /** The limit is the trust of 16 invalidations, and a credit of four. */
    @Test
    void misplacedTrustRunsOut() {
        server.run("B del p:1; A get p:1; 20; A set p:1 v");
        aLoadThatTheShieldCausedJustifiesNoOther("20; A del p:1; A set p:1 a#", 20);
    }

    /** The writer may use the loader's connection of a pool, or do nothing because it finds no value. */
    @ParameterizedTest
    @ValueSource(
            strings = {
                "B set p:1 new; 20; A set p:1 old",
                "A set p:1 new; 20; B set p:1 old; 2001",
                "B keys p:*; 20; A set p:1 old; 2001",
                "B scan 0; 20; A set p:1 old; 2001",
                "5; B exists p:1; 20; A set p:1 old; 2001",
                "B set p:1 new xx; 20; A set p:1 old; 2001",
                "B memcached p:1 replace_p:1_0_0_1 n; 20; A set p:1 old; 2001"
            })
    void aVerificationDoesNotUndoAWritersSet(String race) {
        loadWhileOthersWait(1, "v");
        assertThat(server.run("5000; A get p:1; " + race + "; C get p:1")).isEqualTo(MISS);
    }

    /** bentocache reads twice per load. Slow loads of other keys make its reload look like the overtaken one's twin. */
    @ParameterizedTest
    @ValueSource(strings = {"A get p:1; 150; A get p:1", "A get p:1; A get p:1; A get p:1; A get p:1"})
    void oneDeleteCostsOneDrop(String misses) {
        server.run("A get p:0; 500; A set p:0 v; " + misses + "; 20; B del p:1; 30; A set p:1 old");
        assertThat(server.run("A get p:1; 50; A set p:1 new; A get p:1")).isEqualTo("new");
    }

    @Test
    void fastReloadsAreNotMistakenForTheTwinsOfASlowLoad() {
        server.run("A get p:1; A get p:1; 30; B del p:1; 1000; A set p:1 old");
        assertThat(server.run("A get p:1; 50; A set p:1 new; A get p:1")).isEqualTo("new");
    }

    @Test
    void aSetThatAFailoverDelaysBeyondTheWindowIsVerified() {
        server.run("A get p:1; B del p:1; 5000; A get p:2; B del p:2");
        server.rules(""); // keeps only the notes, like a replica
        server.rules("p:*");
        Shield.of(server.commands.server()).takeovers().addAll();
        assertThat(server.run("100; A mset p:1 old p:3 v; 2000; A mget p:1 p:3"))
                .isEqualTo("*2 nil v");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "A get p:1; B get p:1; 1000; A set p:1 a; B set p:1 v",
                "A get p:0; 1000; A set p:0 v; B del p:1; B set p:1 v"
            })
    void oneReaderVerifiesAnyValueWhileTheOthersHit(String store) {
        server.run(store);
        assertThat(Stream.generate(() -> server.run("10; A get p:1")).limit(201).anyMatch(MISS::equals))
                .isTrue();
        assertThat(Stream.generate(() -> server.run("10; B get p:1")).limit(100))
                .containsOnly("v");
    }

    /** A verification might read a lagging database replica. */
    @ParameterizedTest
    @CsvSource({"A, A, last", "A, B, last", "B, A, nil"})
    void aGuessLeavesAWriteAfterAFinishedLoadAlone(String first, String second, String kept) {
        server.run("A get p:1; 50; " + first + " set p:1 first; 300; " + second + " set p:1 last");
        assertThat(server.run("5000; C get p:1")).isEqualTo(kept);
    }

    /** Each of the two keys has a credit of four rounds. */
    @Test
    void keysThatOneLoadReplacesDoNotPayForEachOther() {
        int loads = 0;
        for (int read = 0; read < 1_000; read++) {
            if (server.run("100; A get p:1").equals(MISS)
                    || server.run("A get p:2").equals(MISS)) {
                server.run("50; A del p:1 p:2; A mset p:1 head p:2 body");
                loads++;
            }
        }
        assertThat(loads).isBetween(1, 9);
    }

    @ParameterizedTest
    @ValueSource(ints = {200, 1_000})
    void aCrowdThatComesAfterTheLoadKeepsHittingDuringItsVerification(int loadMs) {
        server.run("B del p:1; A get p:1; " + loadMs + "; A set p:1 v");
        assertThat(server.run((2_001 - loadMs) + "; A get p:1")).isEqualTo(MISS);
        assertThat(server.run(loadMs + "; B get p:1")).isEqualTo("v");
        assertThat(server.run(loadMs + "; B strlen p:1")).as("if no SET comes").isEqualTo(":0");
    }

    @Test
    void aBurstOfOutliersAmongManyLoadsDoesNotWidenTheWindow() {
        IntStream.range(0, 8).forEach(i -> server.run("A get p:slow" + i));
        IntStream.range(0, 1_000).forEach(i -> server.run("B get p:" + i + "; 10; B set p:" + i + " v"));
        IntStream.range(0, 8).forEach(i -> server.run("A set p:slow" + i + " v"));
        assertThat(server.run("A shield list")).endsWith("window-ms :2000");
    }

    /** async-cache-dedupe refreshes a value whose TTL is low. */
    @ParameterizedTest
    @CsvSource({
        "set p:1 v ex 600; A ttl p:1, :600",
        "set p:1 v; A ttl p:1, :-1",
        "set p:1 v ex 600 fresh 60000; A ttl p:1, :600",
        "set p:1 v ex 600; A getex p:1 persist; A ttl p:1, :-1",
        "set p:1 v; A persist p:1, :0",
        "set p:1 v ex 600 fresh 500; A pttl p:1, :600000",
        "set p:1 v ex 31536000 fresh 1; 1000; A ttl p:1, :31535999",
        "set p:1 v ex 600 fresh 500; A set p:1 w keepttl; A ttl p:1, :600",
        "set p:1 v fresh 500; A ttl p:1, :-1",
        "set p:1 v fresh 500; A expire p:1 60; A copy p:1 p:2; A ttl p:2, :60",
        "set p:1 v ex 600 fresh 500; 1000; A memcached p:1 ms_p:1_1_MA v; A memcached p:1 mg_p:1_t, HD t599",
        "memcached p:1 mg_p:1_N600; A memcached p:1 ms_p:1_1_MA v; A ttl p:1, :600",
        "set p:1 v; P client capa proxy-reads-exact proxy-reads-watched; P client tracking on; P ttl p:1, :-1",
        "set p:1 v; A expire p:1 60 nx; A ttl p:1, :60",
        "set p:1 v ex 600; A expire p:1 60 gt, :0",
        "set p:1 v ex 600; A persist p:1; A ttl p:1, :-1",
        "set p:1 v ex 600; A pexpire p:1 50; A pttl p:1, :50",
        "set p:1 v ex 600; A set p:1 w keepttl; A ttl p:1, :600",
        "set p:1 v ex 600; A msetex 1 p:1 w keepttl; A ttl p:1, :600",
        "set p:1 1 ex 600; A incr p:1; A append p:1 0; A tag p:1 t; A ttl p:1, :600",
        "set p:1 v ex 600; A copy p:1 p:2; A ttl p:2, :600",
        "json.set p:1 $ 1 ex 600; A json.set p:1 $ 2; A ttl p:1, :600",
        "memcached p:1 set_p:1_7_600_1 v; A memcached p:1 mg_p:1_t_f, HD t600 f7"
    })
    void clientsSeeTheTtlThatTheySet(String steps, String reply) {
        assertThat(server.run("B del p:1; A get p:1; A " + steps)).isEqualTo(reply);
        assertThat(server.run("2001; A exists p:1")).isEqualTo(":0");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "ttl p:1",
                "persist p:1",
                "expire p:1 60",
                "pexpire p:1 900",
                "tag p:1 t",
                "append p:1 w",
                "set p:1 w keepttl"
            })
    void aProvisionalValueIsFreshForAsLongAsItsClientSaid(String command) {
        server.run("B del p:1; A get p:1; A set p:1 v ex 600 fresh 500; A " + command);
        assertThat(server.run("500; A memcached p:1 mg_p:1")).isEqualTo("HD");
        String freshReply = server.run("A fetch p:1");
        assertThat(server.run("1; A fetch p:1")).isNotEqualTo(freshReply);
        assertThat(server.run("A memcached p:1 mg_p:1")).contains("X");
    }

    @ParameterizedTest
    @ValueSource(strings = {"no-touch on", "capa proxy-reads-exact"})
    void aToolThatCopiesKeysSeesTheDeadline(String option) {
        assertThat(server.run("B del p:1; A set p:1 v; T client " + option + "; T pttl p:1"))
                .isEqualTo(":2000");
    }

    @ParameterizedTest
    @CsvSource({"p:*, 40000000, :2", "p:* within 200000, 600, :200"})
    void aFreshTimeThatDoesNotFitIntoTheMarkIsKept(String rule, int ttlSeconds, String ttl) {
        server.rules(rule);
        assertThat(server.run("B del p:1; A set p:1 v fresh 500 ex " + ttlSeconds + "; A ttl p:1"))
                .isEqualTo(ttl);
        assertThat(server.run("500; A memcached p:1 mg_p:1")).isEqualTo("HD");
        assertThat(server.run("1; A memcached p:1 mg_p:1")).contains("X");
    }

    @Test
    void aDistantFreshTimeIsNoMark() {
        assertThat(server.run("A set q:1 v fresh " + (5L << 60) + "; A memcached q:1 mg_q:1"))
                .isEqualTo("HD");
    }

    @ParameterizedTest
    @ValueSource(strings = {"A set # v", "A memcached # set_#_7_0_1 v"})
    void aDumpHasNoMark(String store) {
        String steps = "B del #; " + store + "; A dump #";
        assertThat(server.run(steps.replace("#", "p:1"))).isEqualTo(server.run(steps.replace("#", "q:1")));
        assertThat(server.run("2001; A exists p:1")).isEqualTo(":0");
    }

    @ParameterizedTest
    @ValueSource(strings = {"del p:1", "invalidate match p:*", "invalidate tag t", "flushdb"})
    void everyIndependentInvalidationPaysForAVerification(String invalidation) {
        for (int i = 0; i < 20; i++) {
            assertThat(server.run(
                            "B " + invalidation + "; 100; A get p:1; 20; A set p:1 old tags 1 t; 5000; A strlen p:1"))
                    .isEqualTo(":0");
        }
    }

    @Test
    void anInvalidationOfOtherKeysCostsNothing() {
        assertThat(server.run("A get p:1; B invalidate match p:2*; 20; A set p:1 v; 5000; A get p:1"))
                .isEqualTo("v");
    }

    @Test
    void anOvertakenLoadThatOutlastsTheVerificationIsVerifiedToo() {
        server.run("A get p:1; B del p:1; 2500; C get p:1; 20; C set p:1 new; 2500; C get p:1; 20; C set p:1 new");
        assertThat(server.run("3000; A set p:1 old; 2001; C get p:1")).isEqualTo(MISS);
    }

    /** MediaWiki invalidates with a tombstone, which keeps out the values of a lagging database replica. */
    @ParameterizedTest
    @ValueSource(
            strings = {
                "A set p:1 v ex 600; B set p:1 purged ex 11",
                "B set p:1 v ex 600; A set p:1 purged ex 11",
                "A set p:1 v ex 600; B set p:1 purged; B expire p:1 11",
                "A set p:1 v ex 600; C set p:1 w ex 600; B set p:1 purged ex 11"
            })
    void aGuessLeavesATombstoneAlone(String steps) {
        server.run("A get p:1; 20; " + steps);
        for (int ms = 0; ms < 10_000; ms += 50) {
            assertThat(server.run("50; A set p:1 old nx ex 600; A get p:1")).isEqualTo("purged");
        }
    }

    private void loadWhileOthersWait(int readers, String value) {
        assertThat(server.run("A get p:1")).isEqualTo(MISS);
        List<Connection> crowd = Stream.generate(server::connect).limit(readers).toList();
        crowd.forEach(reader -> assertThat(reader.send("get p:1")).isEqualTo(WAITS));
        server.run("20; A set p:1 " + value + " ex 600");
        assertThat(crowd).extracting(Connection::reply).containsOnly(value);
    }

    /** cacheops deletes only keys that it has stored, so a change during the first load sends no DEL. */
    @Test
    void aLoadThatOthersWaitedForIsVerifiedOnce() {
        loadWhileOthersWait(1, "old");
        server.run("2001");
        loadWhileOthersWait(1, "new");
        assertThat(server.run("60000; A get p:1")).isEqualTo("new");
    }

    /** Beaker's loader asks EXISTS twice. Its writer asks too, on any connection, and then finds nothing to delete. */
    @ParameterizedTest
    @ValueSource(strings = {"A", "B"})
    void aLoadDuringWhichAClientLookedForItsKeyIsVerifiedOnce(String writer) {
        String load = "A exists p:1; A exists p:1; 20; " + writer + " exists p:1; 20; A set p:1 v ex 600";
        assertThat(server.run(load + "; 2001; A exists p:1")).isEqualTo(":0");
        assertThat(server.run(load + "; 60000; A exists p:1")).isEqualTo(":1");
    }

    /** Beaker alone, a warmer that checks twice, Laravel's {@code add}, and readers that pipeline GET and TTL. */
    @ParameterizedTest
    @ValueSource(
            strings = {
                "A exists p:1; 2; A exists p:1; 40",
                "B exists p:1; 5000; A exists p:1; 2; A exists p:1; 40",
                "A exists p:1; 100; A exists p:1; 1",
                "A get p:1; 40; A exists p:1",
                "A get p:1; A ttl p:1; 20; B get p:1; B ttl p:1; 20; B set p:1 v ex 600",
                "A get p:1; 20; B scan 0; 20"
            })
    void otherLooksAtAMissingKeyCauseNoVerification(String steps) {
        assertThat(server.run(steps + "; A set p:1 v ex 600; 60000; A get p:1")).isEqualTo("v");
    }

    @Test
    void savedLoadsPayForAnEarlyReloadAfterAChange() {
        server.run("B del p:1");
        loadWhileOthersWait(10, "old");
        assertThat(server.run("10; A get p:1")).isEqualTo(MISS);
        assertThat(server.run("B get p:1")).isEqualTo("old");
        assertThat(server.run("20; A set p:1 new; 1000; A get p:1")).isEqualTo("new");
    }

    @Test
    void aFewOutliersDoNotWidenTheWindow() {
        for (int i = 2; i < 6; i++) {
            server.run("A get p:" + i + "; 25000; A set p:" + i + " v");
        }
        assertThat(server.run("B del p:1; A get p:1; A set p:1 old; 2001; A get p:1"))
                .isEqualTo(MISS);
    }

    @Test
    void theWindowGrowsWithSlowLoadsAndShrinksWithTime() {
        for (int i = 0; i < 8; i++) {
            server.run("A get p:" + i + "; 2500; A set p:" + i + " v");
        }
        assertThat(server.run("A shield list")).contains("window-ms :5000");
        assertThat(server.run("60000; B del p:1; A get p:1; A set p:1 old; 2001; A get p:1"))
                .isEqualTo(MISS);
    }

    @Test
    void aSlowLoadThatBeganInTheWindowIsVerified() {
        assertThat(server.run("B del p:1; A get p:1; 5000; A set p:1 old; 2001; A get p:1"))
                .isEqualTo(MISS);
        assertThat(server.run("5000; A set p:1 new; 60000; A get p:1")).isEqualTo("new");
    }

    @ParameterizedTest
    @ValueSource(strings = {"json.set", "json.merge"})
    void aLateDocumentDoesNotReplaceANewOne(String store) {
        server.rules("p:* within 2000");
        server.run("A json.get p:1; B del p:1" + "; C json.get p:1; C json.set p:1 $ {\"v\":2}".repeat(2));
        assertThat(server.run("C json.get p:1 .v")).isEqualTo("2");
        assertThat(server.run("A " + store + " p:1 $ {\"v\":1}; C json.get p:1"))
                .isEqualTo(MISS);
    }
}
