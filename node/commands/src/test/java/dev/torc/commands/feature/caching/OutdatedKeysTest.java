package dev.torc.commands.feature.caching;

import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.commands.CommandFixture;
import dev.torc.commands.FakeProcess;
import dev.torc.store.Keyspace;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** INVALIDATE MATCH holds from its reply on, before its walk has begun. */
class OutdatedKeysTest {
    private final CommandFixture commands = new CommandFixture();

    @BeforeEach
    void invalidate() {
        commands.server().process(new FakeProcess());
        run("mset page:1 7 page:2 7 user:1 7");
        run("invalidate match page:*");
    }

    @AfterEach
    void close() {
        commands.close();
    }

    private String run(String words) {
        return commands.run(words.split(" ")).replace("\r\n", " ").strip();
    }

    private void walk() {
        while (PatternInvalidations.of(commands.server()).run(commands.nowMs())) {}
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "get page:1 | $-1",
                "mget page:1 user:1 page:2 | *3 $-1 $1 7 $-1",
                "incr page:1 | :1",
                "setnx page:1 v | :1",
                "copy page:1 other | :0",
                "eval return(redis.call('exists',KEYS[1])) 1 page:1 | :0",
                "eval return(redis.call('exists','page:1')) 0 | :0"
            })
    void noCommandFindsTheOldValue(String command, String reply) {
        assertThat(run(command)).isEqualTo(reply);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "keys * | *1 $6 user:1",
                "scan 0 count 100000 | *2 $1 0 *1 $6 user:1",
                "randomkey | $6 user:1",
            })
    void noWalkShowsTheOldKeys(String command, String reply) {
        run("debug populate 3000 page");
        run("invalidate match page:*");

        assertThat(run(command)).isEqualTo(reply);
    }

    @Test
    void walksShowLaterValues() {
        run("set page:2 new");

        assertThat(run("keys page:*")).isEqualTo("*1 $6 page:2");
    }

    @Test
    void thePatternsOfSortFindOnlyLaterValues() {
        run("rpush ids 1 2");
        run("set page:2 new");

        assertThat(run("sort ids get page:* get user:*")).isEqualTo("*4 $-1 $1 7 $3 new $-1");
    }

    @Test
    void norDoesATransaction() {
        run("multi");
        run("get page:1");

        assertThat(run("exec")).isEqualTo("*1 $-1");
    }

    @Test
    void laterValuesOutliveTheWalk() {
        run("incr page:1");
        run("incr page:1");
        run("set page:3 new");

        walk();

        assertThat(run("mget page:1 page:2 page:3")).isEqualTo("*3 $1 2 $-1 $3 new");
    }

    @ParameterizedTest
    @CsvSource({"page:*", "p*"})
    void theNextPatternEndsThem(String pattern) {
        run("set page:1 new");

        run("invalidate match " + pattern);

        assertThat(run("get page:1")).isEqualTo("$-1");
    }

    @Test
    void otherDatabasesKeepTheirKeys() {
        run("select 1");
        run("set page:1 v");

        assertThat(run("get page:1")).isEqualTo("$1 v");
    }

    @Test
    void aKeyCanBeCopiedOrMovedInFromAnotherDatabase() {
        run("select 1");
        run("mset x new page:2 moved");

        assertThat(run("copy x page:1 db 0")).isEqualTo(":1");
        assertThat(run("move page:2 0")).isEqualTo(":1");

        walk();
        run("select 0");
        assertThat(run("mget page:1 page:2")).isEqualTo("*2 $3 new $5 moved");
    }

    @Test
    void aPatternFollowsItsKeysToAnotherDatabase() {
        run("select 1");
        run("set page:3 valid");

        run("swapdb 0 1");

        walk();
        assertThat(run("keys *")).isEqualTo("*1 $6 user:1");
        run("select 0");
        assertThat(run("get page:3")).isEqualTo("$5 valid");
    }

    @Test
    void laterValuesFollowTooAndStay() {
        run("set page:2 new");

        run("swapdb 0 1");

        walk();
        run("select 1");
        assertThat(run("mget page:1 page:2")).isEqualTo("*2 $-1 $3 new");
    }

    @Test
    void aLoadThatBeginsAfterwardsIsStored() {
        String token = run("fetch page:1").replaceAll(".* ", "");

        walk();

        assertThat(run("set page:1 new lease " + token)).isEqualTo("+OK");
    }

    @Test
    void aReadMissesWhileWritesArePaused() {
        run("client pause 10000 write");
        assertThat(run("get user:1")).isEqualTo("$1 7");
        var reader = commands.newClient();

        assertThat(commands.run(reader, "get", "page:1")).isEqualTo("$-1\r\n");

        assertThat(reader.postponed()).isFalse();
        assertThat(run("dbsize")).isEqualTo(":3");
    }

    @Test
    void aPauseThatBeginsWithinASliceStopsTheWalkUntilItsEnd() {
        PatternInvalidations.of(commands.server()).deletion((partition, db, key, _, _) -> {
            commands.keyspace().hold(Keyspace.Hold.PAUSE, true);
            return partition.delete(db, key);
        });

        walk();
        assertThat(run("dbsize")).isEqualTo(":2");

        run("client unpause");
        walk();
        assertThat(run("dbsize")).isEqualTo(":1");
    }

    @Test
    void whileTheJournalIsFullAReadMissesAndAWriteIsRefused() {
        commands.keyspace().hold(Keyspace.Hold.JOURNAL, true);

        assertThat(run("get page:1")).isEqualTo("$-1");
        assertThat(run("incr page:1")).startsWith("-STALE");
        assertThat(run("get page:3")).isEqualTo("$-1");
    }
}
