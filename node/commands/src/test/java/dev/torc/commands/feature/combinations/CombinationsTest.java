package dev.torc.commands.feature.combinations;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.management.ThreadMXBean;
import dev.torc.commands.CommandFixture;
import dev.torc.commands.FakeProcess;
import dev.torc.commands.call.AdmissionCheck;
import dev.torc.commands.call.environment.ClusterView;
import dev.torc.commands.feature.cluster.FixedCluster;
import dev.torc.store.Keyspace;
import dev.torc.store.hashing.Slots;
import dev.torc.store.notes.Notes;
import java.lang.management.ManagementFactory;
import java.util.List;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class CombinationsTest {
    @AutoClose
    private final CommandFixture node = onlyShard();

    private static CommandFixture onlyShard() {
        CommandFixture commands = new CommandFixture();
        commands.server().process(new FakeProcess());
        ClusterView.Node myself = new ClusterView.Node("1".repeat(40), "10.0.0.1", "", 7001, 0, "", false);
        List<ClusterView.Shard> shards = List.of(new ClusterView.Shard("a", 1, myself, List.of(), true));
        commands.server()
                .cluster(new FixedCluster(new ClusterView(1, myself, shards, List.of(), new short[Slots.COUNT])));
        commands.run("CONFIG", "SET", "cluster-multi-slot-commands", "yes");
        return commands;
    }

    private void run(String lines) {
        Stream.of(lines.split("; ", -1)).forEach(line -> node.run(line.split(" ", -1)));
    }

    private static List<Combination> list(CommandFixture at) {
        return Combinations.of(at.server()).list();
    }

    private static List<String> seen(CommandFixture at) {
        return list(at).stream().map(each -> each.need() + " " + each.keys()).toList();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            BRPOP queue:high queue:low 1                                 | ONE_SHARD [queue:high, queue:low]
            RENAME session:17 session:18                                 | ONE_SHARD [session:*]
            MULTI; SMOVE a b x; EXEC                                     | ONE_SHARD [a, b]
            RENAME test1 test2                                           | ONE_SHARD [test1, test2]
            XREAD STREAMS a b 0 0                                        | ONE_SHARD [a, b]
            EVAL return 2 a b                                            | ONE_SHARD [a, b]
            EVAL redis.call('GET','job:17') 1 jobs                       | ONE_SHARD [job:*, jobs]
            MULTI; EVAL redis.call('MGET','b') 1 a; EVAL return 1 c; EXEC | ONE_SHARD [a, b]
            EVAL redis.call('KEYS','tag:*') 1 a                          | DATABASE [all keys]
            SORT ids BY weight_*                                         | DATABASE [all keys]
            EVAL redis.call('KEYS','*x') 1 a                             | DATABASE [all keys]
            EVAL redis.call('DBSIZE') 1 a                                | DATABASE [all keys]
            EVAL redis.call('INVALIDATE','MATCH','a*') 1 a               | DATABASE [all keys]
            MULTI; EVAL redis.call('INVALIDATE','TAG','t') 1 a; EXEC     | ONLY_SHARD [all keys]
            EVAL redis.call('FLUSHALL') 1 a                              | ONLY_SHARD [all keys]
            EVAL redis.call('GET','a') 0                                 | ONE_SHARD [(scripts without KEYS), a]
            RENAME lock:17 chan:{lock:17}                                | ONE_SLOT ['chan:{lock:'*, lock:*]; HASH_TAG ['chan:{lock:'*]
            RENAME 17:a 9f3a07c1                                         | ONE_SHARD [names that begin with an identifier]
            RENAME E621E1F8-C36C-495A-93FC-0C247A3E6E5F done             | ONE_SHARD [names that begin with an identifier, done]
            EVAL redis.call('SPUBLISH','news',1) 1 a                     | ONLY_SHARD [all keys]
            """)
    void recordsWhatNeedsOneShard(String commands, String expected) {
        run(commands);
        assertThat(seen(node)).containsExactly(expected.split("; ", -1));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "MSET a 1 b 2; MGET a b; EXISTS a b; DEL a b; KEYS *; SSUBSCRIBE a b",
                "WATCH a b; MULTI; SET a 1; SET b 2; EXEC",
                "MULTI; RENAME a b; DISCARD",
                "RPOPLPUSH a a; SORT a; BLPOP a 1",
                "EVAL redis.call('DEL',KEYS[1])redis.call('GET',KEYS[1]) 1 a",
                "EVAL redis.call('PUBLISH','news',1)redis.call('TIME') 0"
            })
    void ignoresWhatWorksAcrossShards(String commands) {
        run(commands);
        assertThat(seen(node)).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            MOVE job:17 2                         | 0 [job:*]; 2 [job:*]
            MULTI; COPY a a REPLACE DB 2; EXEC    | 0 [a]; 2 [a]
            EVAL redis.call('MOVE','a',2) 1 a     | 0 [a]; 2 [a]
            MOVE {jobs}x 2                        | 0 [jobs, '{jobs}x']; 2 [jobs, '{jobs}x']
            MOVE a 0; MOVE a 99; COPY b b DB 0; COPY b b DB x; COPY c c DB 1 | 0 [c]; 1 [c]
            """)
    void recordsKeysThatChangeTheirDatabaseInBoth(String commands, String expected) {
        node.server().settings().load("cluster-databases 3", _ -> "", _ -> true);
        run(commands);
        assertThat(list(node))
                .allMatch(each -> each.need() == Combination.Need.NO_RULE)
                .map(each -> each.db() + " " + each.keys())
                .containsExactly(expected.split("; ", -1));
    }

    @Test
    void aCopyToAnotherSlotAndDatabaseGetsNoUselessRule() {
        node.server().settings().load("cluster-databases 3", _ -> "", _ -> true);
        run("COPY a b DB 2");
        assertThat(seen(node)).containsExactly("ONLY_SHARD [all keys]");
    }

    @Test
    void forgettingOneObstacleKeepsThoseOfOtherCommandsAndClients() {
        String flush = "EVAL redis.call('FLUSHALL') 1 a";
        run("CLIENT SETNAME by-hand; " + flush + "; " + flush + "; EVAL redis.call('SPUBLISH','news',1) 1 a");
        run("CLIENT SETNAME nightly; " + flush);
        Combinations.of(node.server()).sync();

        node.run("TORC", "COMBINATIONS", "FORGET", list(node).getFirst().id());

        assertThat(list(node))
                .map(each -> each.origin().replaceFirst("addr=\\S+ ", ""))
                .containsExactly("SPUBLISH in EVAL from name=by-hand", "FLUSHALL in EVAL from name=nightly");
    }

    @Test
    void obstaclesBeyondTheLimitShareOneEntry() {
        for (int i = 0; i < 3 * CombinationTable.MAX_CULPRITS; i++) {
            run("CLIENT SETNAME worker" + i + "; EVAL redis.call('KEYS','*') 1 a");
        }
        assertThat(list(node)).hasSize(CombinationTable.MAX_CULPRITS + 1);
        assertThat(list(node).getLast().origin()).isEqualTo("another command from one of several clients");
    }

    @Test
    void aNameThatLooksLikeAnOptionIsEscaped() {
        run("RENAME --force @file");
        assertThat(list(node).getFirst().remedy()).endsWith(" --key '\\x2d-force' --key '\\x40file'");
    }

    @Test
    void namesWithoutAPrefixHideNoOtherCombination() {
        run("RENAME nightly:tmp nightly:report; RENAME V1StGXR8_Z5jdHi6B-myT done; RENAME a b");
        assertThat(seen(node)).contains("ONE_SHARD [names without a prefix, done]");
        CombinationTable table = Combinations.of(node.server()).table();
        run("RENAME p7Qw3ErT9yU2iO5aS8dF1 done");
        assertThat(Combinations.of(node.server()).table()).isSameAs(table);
        node.run("TORC", "COMBINATIONS", "FORGET", list(node).get(1).id());
        assertThat(seen(node)).contains("ONE_SHARD [nightly:report, nightly:tmp]", "ONE_SHARD [a, b]");
    }

    @Test
    void everyByteOfANameSurvivesItsQuotedForm() {
        String name =
                "\\x41'" + IntStream.range(0, 256).mapToObj(Character::toString).collect(Collectors.joining());
        String quoted = NamePattern.quote(name);
        assertThat(quoted).matches("'[ -&(-~]*'");
        assertThat(NamePattern.unescape(quoted.substring(1, quoted.length() - 1)))
                .isEqualTo(name);
    }

    @Test
    void aChannelIsNoKeyOfAFrequentTransaction() {
        for (int i = 0; i < FrequentTransactions.REPEATS; i++) {
            run("MULTI; INCR beats; PUBLISH news x; SET alive 1; EXEC");
        }
        assertThat(seen(node)).containsExactly("SPEED [alive, beats]");
    }

    @Test
    void aFlushKeepsTheRecord() {
        run("RENAME a b");
        Combinations.of(node.server()).sync();
        run("FLUSHDB; FLUSHALL");
        assertThat(seen(node)).containsExactly("ONE_SHARD [a, b]");
    }

    @Test
    void keepsNamesThatDifferByAControlSuffix() {
        node.run("BRPOP", "tasks", "tasks\6\0263", "1");
        assertThat(list(node).getFirst().remedy())
                .isEqualTo("torc cluster placement add --key tasks --key 'tasks\\x06\\x163'");
    }

    @Test
    void anInvalidationThatHasNotRunCountsBecauseSeveralShardsWouldRefuseTheWriteBeforeIt() {
        String script = "redis.call('DEL', KEYS[1]) if ARGV[1] then redis.call('INVALIDATE', 'ALL') end";
        node.run("EVAL", script.replace("'ALL'", "'TAG', ARGV[1]"), "1", "a");
        assertThat(seen(node)).isEmpty();
        node.run("EVAL", script, "1", "a");
        assertThat(seen(node)).containsExactly("ONLY_SHARD [all keys]");
        assertThat(list(node).getFirst().origin()).startsWith("INVALIDATE ALL in EVAL from addr=");
    }

    @Test
    void namesTheClientAndTheScript() {
        run("CLIENT SETNAME mailer");
        String sha = node.run("SCRIPT", "LOAD", "redis.call('GET','b')").split("\r\n", -1)[1];
        run("EVALSHA " + sha + " 1 a");
        assertThat(list(node).getFirst().origin())
                .startsWith("GET in EVALSHA " + sha + " from addr=")
                .endsWith(" name=mailer");
    }

    @Test
    void onlyFrequentTransactionsOnTheSameKeysCount() {
        for (int i = 0; i < 2 * FrequentTransactions.REPEATS; i++) {
            run("MULTI; SET page:" + i + " x; SET other x; EXEC");
            run("MULTI; INCR beats; SET alive 1; EXEC");
            node.advance(FrequentTransactions.WINDOW_MS / 10);
        }
        assertThat(seen(node)).isEmpty();
        for (int i = 0; i < FrequentTransactions.REPEATS; i++) {
            run("MULTI; HSET pending " + i + " x; ZADD pending_index 1 " + i + "; EXEC");
        }
        assertThat(seen(node)).containsExactly("SPEED [pending, pending_index]");
    }

    @Test
    void identifiersTakeOneEntry() {
        for (int i = 0; i < 1_000; i++) {
            run("RENAME tmp:" + new UUID(31L * i << 20, i) + " page:" + i);
            run("SMOVE user:" + CombinationTableTest.word(i) + ":cart orders x");
        }
        assertThat(seen(node)).containsExactly("ONE_SHARD [page:*, tmp:*]", "ONE_SHARD [orders, user:*]");
    }

    @Test
    void aKnownCombinationAllocatesNothing() {
        ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
        try (CommandFixture.Prepared command = node.prepare("SINTERCARD", "2", "a:1", "b")) {
            command.run();
            CombinationTable table = Combinations.of(node.server()).table();
            AdmissionCheck check = CombinationChecks.ofCommands(node.call());
            long least = Long.MAX_VALUE;
            for (int round = 0; round < 5; round++) {
                long before = threads.getCurrentThreadAllocatedBytes();
                for (int i = 0; i < 1_000; i++) {
                    check.check(node.call(), 0, AdmissionCheck.Context.COMMAND);
                }
                least = Math.min(least, threads.getCurrentThreadAllocatedBytes() - before);
            }
            assertThat(least).isLessThan(1_000);
            assertThat(table.combinations()).hasSize(1);
            assertThat(Combinations.of(node.server()).table()).isSameAs(table);
        }
    }

    @Test
    void aPromotedReplicaHasItsPrimarysCombinationsAndItsOwn() {
        run("RENAME a b");
        Combinations.of(node.server()).sync();
        run("RENAME c d");
        Combinations.of(node.server()).sync();
        List<Notes.Note> stored = node.keyspace().notes().all();
        assertThat(stored).hasSize(1);
        try (CommandFixture replica = onlyShard()) {
            Keyspace keyspace = replica.keyspace();
            replica.run("SUNION", "e", "f");
            keyspace.hold(Keyspace.Hold.REPLICA, true);
            keyspace.runAllLocked(() -> keyspace.note(0, stored.getFirst().text(), 1));
            Combinations.of(replica.server()).sync();
            assertThat(keyspace.notes().all()).isEqualTo(stored);

            keyspace.hold(Keyspace.Hold.REPLICA, false);
            Combinations.of(replica.server()).sync();
            assertThat(seen(replica)).containsExactly("ONE_SHARD [a, b]", "ONE_SHARD [c, d]", "ONE_SHARD [e, f]");
            assertThat(keyspace.notes().all())
                    .singleElement()
                    .satisfies(note -> assertThat(note.text()).contains("key a", "key f"));
        }
    }

    @Test
    void aForgottenCombinationReturnsWithItsNextUse() {
        run("EVAL redis.call('DBSIZE') 0; RENAME a b");
        Combinations.of(node.server()).sync();
        assertThat(node.run(
                        "TORC", "COMBINATIONS", "FORGET", list(node).getFirst().id()))
                .isEqualTo(":1\r\n");
        Combinations.of(node.server()).sync();
        assertThat(seen(node)).containsExactly("ONE_SHARD [a, b]");
        assertThat(node.keyspace().notes().all().toString()).doesNotContain("DBSIZE");
        run("EVAL redis.call('DBSIZE') 0");
        assertThat(seen(node)).contains("DATABASE [all keys]");
    }

    @Test
    void refusalsAreSummedBoundedAndExpire() {
        for (int i = 0; i <= Refusals.MAX_KEPT; i++) {
            node.run("TORC", "COMBINATIONS", "REPORT", "0", "2", "RENAME", "addr=x", "key a" + i, "prefix b:");
        }
        node.run("TORC", "COMBINATIONS", "REPORT", "0", "3", "RENAME", "addr=y", "key a5", "prefix b:");
        assertThat(node.run("TORC", "COMBINATIONS", "REPORT", "0", "3", "RENAME", "addr=y", "a"))
                .startsWith("-ERR syntax");
        assertThat(node.run("TORC", "COMBINATIONS", "REFUSED"))
                .startsWith("*" + Refusals.MAX_KEPT)
                .contains("addr=y", "count\r\n:5");
        node.advance(Refusals.KEPT_NS / 1_000_000 + 1);
        assertThat(node.run("TORC", "COMBINATIONS", "REFUSED")).isEqualTo("*0\r\n");
    }
}
