package dev.torc.commands.feature.search;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.commands.CommandFixture;
import dev.torc.commands.FakeConnection;
import dev.torc.commands.FakeProcess;
import dev.torc.commands.call.client.Client;
import dev.torc.commands.call.environment.WriteLog;
import dev.torc.peers.Large;
import dev.torc.search.request.ResultBudget;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

class SearchCommandsTest {
    private static final String KEYS = "FT.SEARCH h * NOCONTENT";

    @AutoClose
    private final CommandFixture commands = new CommandFixture();

    private final ResultBudget budget = SearchCommands.budget(commands.server());
    private final Client client = commands.client();

    SearchCommandsTest() {
        commands.server().process(new FakeProcess());
        run("FT.CREATE h PREFIX 1 h: SCHEMA n NUMERIC c TAG t TEXT SORTABLE g GEO"
                + " v VECTOR FLAT 6 TYPE FLOAT32 DIM 1 DISTANCE_METRIC L2");
        run("HSET h:1 n 10 c red t Pear~tree g 10,50 v <4>");
        run("HSET h:2 n 9.50 c red t apple~trees v <1> other x");
        run("HSET h:3 n 10 c blue t the~tree~apple v <2>");
        run("HSET h:4 t zoo");
    }

    @AfterEach
    void holdsNoMemory() {
        assertThat(budget.usedBytes()).isZero();
    }

    /** Splits a command at its blanks. A tilde is a blank within a word, and {@code <4>} is a vector of one number. */
    private static String[] words(String command) {
        return Arrays.stream(command.split(" "))
                .map(word -> word.matches("<.*>") ? vector(word.replaceAll("[<>]", "")) : word.replace('~', ' '))
                .toArray(String[]::new);
    }

    private static String vector(String number) {
        ByteBuffer bytes = ByteBuffer.allocate(Float.BYTES).order(ByteOrder.LITTLE_ENDIAN);
        return new String(bytes.putFloat(Float.parseFloat(number)).array(), ISO_8859_1);
    }

    /** Returns a reply on one line, without the lengths of its strings. */
    private static String brief(String reply) {
        return reply.replaceAll("\\$\\d+\r\n", "").replace("\r\n", " ").strip();
    }

    private String run(Client by, String command) {
        return brief(commands.runToEnd(by, words(command)));
    }

    private String run(String command) {
        return run(client, command);
    }

    private void expect(String command, String reply) {
        assertThat(run(command)).as(command).isEqualTo(reply);
    }

    /** Begins a search, and waits until its worker has resumed the client. */
    private void findWithoutReply(Client by, String command) {
        begin(by, command);
        awaitResumed(by);
    }

    private void begin(Client by, String command) {
        assertThat(commands.run(by, words(command))).isEmpty();
        assertThat(by.postponed()).isTrue();
    }

    private static void awaitResumed(Client by) {
        while (!((FakeConnection) by.connection()).takeResumed()) {
            LockSupport.parkNanos(20_000);
        }
        by.resumed();
    }

    /** Lets all searches wait until the result is completed. */
    private CompletableFuture<Void> occupyWorkers() {
        CompletableFuture<Void> free = new CompletableFuture<>();
        SearchState search = SearchState.of(commands.server());
        for (int i = 0; search.waitingSearches() == 0; i++) {
            search.workers("user" + i).execute(free::join);
        }
        return free;
    }

    @Test
    void pagesWithoutSortByGoByKey() {
        expect(KEYS, "*5 :4 h:1 h:2 h:3 h:4");
        expect(KEYS + " LIMIT 1 2", "*3 :4 h:2 h:3");
        expect(KEYS + " LIMIT 9 2", "*1 :4");
        expect("FT.SEARCH h * LIMIT 0 0", "*1 :4");
        expect("FT.SEARCH h zoo", "*3 :1 h:4 *2 t zoo");
        expect("FT.SEARCH h zoo RETURN 0 WITHSCORES", "*3 :1 h:4 1");
    }

    @Test
    void sortsMissingValuesLastAndTiesByKey() {
        expect(KEYS + " SORTBY n", "*5 :4 h:2 h:1 h:3 h:4");
        expect(KEYS + " SORTBY n DESC WITHCOUNT", "*5 :4 h:3 h:1 h:2 h:4");
        expect(KEYS + " LIMIT 0 1 SORTBY n DESC", "*2 :4 h:3");
        expect(KEYS + " SORTBY n WITHSORTKEYS", "*9 :4 h:2 #9.5 h:1 #10 h:3 #10 h:4 $-1");
        expect(KEYS + " SORTBY t LIMIT 0 2 WITHSORTKEYS", "*5 :4 h:2 $apple trees h:1 $pear tree");
        expect(KEYS + " SORTBY other", "-Property `other` not loaded nor in schema");
    }

    @Test
    void returnsFieldsInAndBeyondTheSchema() {
        expect("FT.SEARCH h @n:[9~9.9] RETURN 6 n other AS o none @c", "*3 :1 h:2 *4 n 9.5 o x");
        assertThat(run("FT.SEARCH h @n:[9~9.9] SORTBY n"))
                .containsOnlyOnce(" n ")
                .contains(" n 9.50");

        run("FT.CREATE j ON JSON PREFIX 1 j: SCHEMA $.a AS a NUMERIC $.s AS s TAG");
        run("JSON.SET j:1 $ {\"a\":2,\"s\":\"x\"}");
        expect("FT.SEARCH j * SORTBY a", "*3 :1 j:1 *4 a 2 $ {\"a\":2,\"s\":\"x\"}");
        expect("FT.SEARCH j * RETURN 5 s $.a AS b @s", "*3 :1 j:1 *4 s x b 2");
        expect("FT.SEARCH j * RETURN 2 s a SORTBY a WITHSORTKEYS DIALECT 3", "*4 :1 j:1 #2 *4 s [\"x\"] a [2]");
    }

    @Test
    void aParameterHasTheEscapesOfAWord() {
        run("HSET h:5 t ann\\-lee");
        expect("FT.SEARCH h @t:($p) NOCONTENT PARAMS 2 p ann\\-lee DIALECT 2", "*2 :1 h:5");
    }

    @Test
    void dialect3SortsByTheFirstValueAndGroupsByAll() {
        run("FT.CREATE j ON JSON PREFIX 1 j: SCHEMA $.a AS a NUMERIC $.a[*] AS each NUMERIC");
        run("JSON.SET j:1 $ {\"a\":[10,1],\"b\":10}");
        run("JSON.SET j:2 $ {\"a\":[9],\"b\":9}");
        run("JSON.SET j:3 $ {\"a\":[11,2],\"b\":11}");
        expect("FT.SEARCH j * NOCONTENT SORTBY a LIMIT 0 1 DIALECT 3", "*2 :3 j:2");
        assertThat(run("FT.AGGREGATE j * LOAD 3 $.b AS b SORTBY 1 @b DIALECT 3"))
                .containsSubsequence("[9]", "[10]", "[11]");
        assertThat(run("FT.AGGREGATE j * GROUPBY 1 @each REDUCE COUNT 0 AS n SORTBY 2 @each DESC DIALECT 3"))
                .containsSubsequence("each [11,2] n 1", "each [10,1] n 1", "each [9] n 1");
    }

    @Test
    void optionsNarrowTheQuery() {
        expect(KEYS + " INKEYS 3 h:4 h:2 none", "*3 :2 h:2 h:4");
        expect(KEYS + " FILTER n (9.5 +inf FILTER n -inf 10", "*3 :2 h:1 h:3");
        expect(KEYS + " GEOFILTER g 10 50.001 1 km", "*2 :1 h:1");
        expect("FT.SEARCH h trees NOCONTENT", "*4 :3 h:1 h:2 h:3");
        expect("FT.SEARCH h trees NOCONTENT VERBATIM", "*2 :1 h:2");
        expect("FT.SEARCH h trees NOCONTENT INFIELDS 1 none", "*1 :0");
        expect("FT.SEARCH h apple~tree NOCONTENT SLOP 0 INORDER LANGUAGE english", "*2 :1 h:2");
        expect("FT.SEARCH h the~zoo NOCONTENT NOSTOPWORDS", "*1 :0");
    }

    @Test
    void distancesAreShownAndSorted() {
        String zero = " PARAMS 2 q <0> DIALECT 2";
        expect("FT.SEARCH h *=>[KNN~2~@v~$q] RETURN 1 __v_score" + zero, "*5 :2 h:2 *2 __v_score 1 h:3 *2 __v_score 4");
        expect("FT.SEARCH h *=>[KNN~10000~@v~$q] NOCONTENT LIMIT 1 1" + zero, "*2 :3 h:3");
        expect("FT.SEARCH h *=>[KNN~2~@v~$q~AS~d] NOCONTENT SORTBY d DESC LIMIT 0 1" + zero, "*2 :2 h:3");
        expect("FT.SEARCH h *=>[KNN~2~@v~$q] LIMIT 0 0" + zero, "*1 :2");
        expect("FT.SEARCH h *=>[KNN~0~@v~$q]" + zero, "*1 :0");
        expect("FT.SEARCH h *=>[KNN~1~@v~$q] NOCONTENT INKEYS 2 h:1 h:3" + zero, "*2 :1 h:3");
        String range = " h @v:[VECTOR_RANGE~5~$q]=>{$yield_distance_as:d} ";
        expect("FT.SEARCH" + range + "RETURN 1 d SORTBY d DESC" + zero, "*5 :2 h:3 *2 d 4 h:2 *2 d 1");
        expect("FT.AGGREGATE" + range + "GROUPBY 0 REDUCE AVG 1 d AS a" + zero, "*2 :1 *2 a 2.5");
        expect("FT.AGGREGATE h *=>[KNN~2~@v~$q] GROUPBY 0 REDUCE SUM 1 @n AS s" + zero, "*2 :1 *2 s 19.5");
    }

    @Test
    void aggregatesLoadWhatTheirStepsName() {
        expect("FT.AGGREGATE h @c:{red}", "*3 :1 *0 *0");
        expect("FT.AGGREGATE h * LOAD 4 @__key @n AS m LIMIT 2 5", "*3 :3 *4 __key h:3 m 10 *2 __key h:4");
        expect("FT.AGGREGATE h zoo LOAD *", "*2 :1 *2 t zoo");
        expect("FT.AGGREGATE h * LIMIT 0 0", "*1 :4");
        expect("FT.AGGREGATE h * SORTBY 3 @n DESC @c MAX 2", "*3 :4 *4 n 10 c blue *4 n 10 c red");
        expect("FT.AGGREGATE h * LIMIT 0 1 SORTBY 1 @n", "*2 :4 *2 n 9.5");
        expect(
                "FT.AGGREGATE h * GROUPBY 1 @c REDUCE COUNT 0",
                "*4 :3 *4 c blue __generated_aliascount 1 *4 c red __generated_aliascount 2"
                        + " *4 c $-1 __generated_aliascount 1");
        expect(
                "FT.AGGREGATE h * GROUPBY 1 @c REDUCE COUNT 0 AS k GROUPBY 1 @k REDUCE TOLIST 1 @c AS l"
                        + " SORTBY 2 @k DESC LIMIT 0 1",
                "*2 :2 *4 k 2 l *1 red");
        expect("FT.AGGREGATE h * SORTBY 2 @t DESC GROUPBY 0 REDUCE FIRST_VALUE 1 @t AS f", "*2 :1 *2 f zoo");
    }

    @Test
    void reducersSkipMissingValues() {
        String[][] cases = {
            {"COUNT 0", "4", "1"},
            {"COUNT_DISTINCT 1 @n", "2", "0"},
            {"COUNT_DISTINCTISH 1 @c", "2", "0"},
            {"SUM 1 @n", "29.5", "nan"},
            {"AVG 1 @n", "9.83333333333", "nan"},
            {"MIN 1 @n", "9.5", "inf"},
            {"MAX 1 @n", "10", "-inf"},
            {"STDDEV 1 @n", "0.288675134595", "0"},
            {"QUANTILE 2 @n 0.3", "9.5", "nan"},
            {"TOLIST 1 @n", "*2 9.5 10", "*0"},
            {"FIRST_VALUE 1 @c", "red", "$-1"},
            {"FIRST_VALUE 3 @c BY @c", "blue", "$-1"},
            {"FIRST_VALUE 4 @c BY @n DESC", "red", "$-1"},
        };
        for (String[] each : cases) {
            expect("FT.AGGREGATE h * GROUPBY 0 REDUCE " + each[0] + " AS r", "*2 :1 *2 r " + each[1]);
            expect("FT.AGGREGATE h zoo GROUPBY 0 REDUCE " + each[0] + " AS r", "*2 :1 *2 r " + each[2]);
        }
    }

    @Test
    void wrongAndUnsupportedArgumentsAreNamed() {
        String[][] cases = {
            {"FT.SEARCH none *", "no such index"},
            {KEYS + " what", "Unknown argument `what` at position 2"},
            {KEYS + " LIMIT 1 0", "must be 0 when"},
            {KEYS + " LIMIT -1 5", "Bad arguments for LIMIT"},
            {KEYS + " RETURN 2 a AS", "must be accompanied with NAME"},
            {KEYS + " PARAMS 1 a", "PARAM VALUE pairs"},
            {KEYS + " DIALECT 5", "Bad arguments for DIALECT"},
            {KEYS + " FILTER none 1 2", "Unknown Field 'none'"},
            {KEYS + " VERBATIM".repeat(20_000), "too many arguments"},
            {KEYS + " SCORER BM25", "does not support SCORER"},
            {KEYS + " HIGHLIGHT", "does not support HIGHLIGHT"},
            {"FT.AGGREGATE h * APPLY 1 AS a", "does not support APPLY"},
            {"FT.AGGREGATE h * FILTER 1", "does not support FILTER"},
            {"FT.AGGREGATE h * WITHCURSOR", "does not support WITHCURSOR"},
            {"FT.AGGREGATE h * GROUPBY 0 REDUCE RANDOM_SAMPLE 2 @n 1", "does not support the reducer RANDOM_SAMPLE"},
            {"FT.AGGREGATE h * GROUPBY 0 REDUCE COUNT 1 @n", "Bad arguments for COUNT"},
            {"FT.AGGREGATE h * GROUPBY 1 c", "Did you mean `@c`"},
            {"FT.AGGREGATE h * GROUPBY 1 @c SORTBY 1 @n", "Property `n` not loaded"},
            {"FT.AGGREGATE h * GROUPBY 1 @c LOAD 1 @n", "LOAD cannot be applied"},
            {"FT.AGGREGATE h * GROUPBY 1 @c REDUCE COUNT 0 AS c", "more than once"},
            {"FT.AGGREGATE h *" + " GROUPBY 1 @c".repeat(17), "too many steps"},
        };
        for (String[] each : cases) {
            assertThat(run(each[0])).startsWith("-").contains(each[1]);
        }
    }

    @Test
    void resp3HasMaps() {
        client.protocol(3);
        expect(
                "FT.SEARCH h zoo WITHSCORES WITHSORTKEYS",
                "%5 +attributes *0 +format +STRING +results *1 %5 +id h:4 +score ,1 +sortkey _"
                        + " +extra_attributes %1 t zoo +values *0 +total_results :1 +warning *0");
        expect(
                "FT.AGGREGATE h zoo GROUPBY 1 @c",
                "%5 +attributes *0 +format +STRING +results *1 %2 +extra_attributes %1 c _ +values *0"
                        + " +total_results :1 +warning *0");
    }

    @Test
    void totalsCountOnlyLiveEntriesThatTheUserMayRead() {
        commands.run("ACL", "SETUSER", "ann", "on", "nopass", "+@all", "~h:[123]");
        run("AUTH ann x");
        run("PEXPIRE h:1 5");
        commands.advance(10);
        expect(KEYS + " LIMIT 0 1", "*2 :2 h:2");
        expect(KEYS + " LIMIT 0 0 INKEYS 2 h:3 h:4", "*1 :1");
        expect("FT.AGGREGATE h * GROUPBY 0 REDUCE COUNT 0 AS k", "*2 :1 *2 k 2");
    }

    @Test
    void aLongReplyEqualsTheOneInATransaction() {
        for (int i = 5; i < 105; i++) {
            run("HSET h:" + i + " other " + "x".repeat(4_000));
        }
        String search = "FT.SEARCH h * LIMIT 0 10000 RETURN 1 other";
        String reply = run(search);
        assertThat(reply).startsWith("*209 :104 ").hasSizeGreaterThan(400_000);
        run("MULTI");
        run(search);
        expect("EXEC", "*1 " + reply);
    }

    @Large
    @Test
    void aHugeEntryIsNotCopiedToTheHeap() {
        commands.run("HSET", "h:4", "other", "x".repeat((16 << 20) + 1));
        assertThat(run("FT.SEARCH h zoo")).startsWith("-ERR an entry is too large");
        assertThat(run("FT.SEARCH h zoo RETURN 1 other")).startsWith("-ERR an entry is too large");
        expect("FT.SEARCH h zoo RETURN 1 t", "*3 :1 h:4 *2 t zoo");
    }

    @Test
    void aSearchIsCountedOnceWithAllItsTime() {
        run("CONFIG SET slowlog-log-slower-than 5000");
        Client monitor = commands.newClient();
        run(monitor, "MONITOR");
        commands.keyspace().lockAll(); // keeps the worker from ending
        try {
            assertThat(commands.run(words(KEYS))).isEmpty();
            commands.advance(7);
        } finally {
            commands.keyspace().unlockAll();
        }
        client.resumed();
        expect(KEYS, "*5 :4 h:1 h:2 h:3 h:4");
        assertThat(((FakeConnection) monitor.connection()).pushed()).containsOnlyOnce("FT.SEARCH");
        assertThat(run("INFO commandstats")).contains("cmdstat_ft.search:calls=1,usec=7000,");
        assertThat(run("SLOWLOG GET")).startsWith("*1 ").contains(":7000 *4 FT.SEARCH");
    }

    @Test
    void aReplyWaitsForAllChangesWhereReadsAreGuarded() {
        AtomicInteger waits = new AtomicInteger();
        commands.log(new WriteLog() {
            @Override
            public boolean hasRoomFor(long bytes) {
                return true;
            }

            @Override
            public boolean isComplete() {
                return false;
            }

            @Override
            public void beginGroup() {}

            @Override
            public void endGroup() {}

            @Override
            public boolean guardsReads() {
                return true;
            }

            @Override
            public void sawAll() {
                waits.incrementAndGet();
            }
        });
        run(KEYS);
        run("HGET h:1 n");
        assertThat(waits).hasValue(1);
    }

    @Test
    void theEventLoopParsesNoQuery() {
        for (String malformed : List.of("FT.SEARCH h (", "FT.AGGREGATE h (")) {
            Client other = commands.newClient();
            findWithoutReply(other, malformed);
            assertThat(commands.run(other, words(malformed))).contains("Syntax error");
        }
    }

    @Test
    void argumentsCountWhileTheyWaitForAWorker() {
        Client other = commands.newClient();
        CompletableFuture<Void> free = occupyWorkers();
        try {
            begin(other, "FT.SEARCH h " + "a".repeat(100_000));
            assertThat(budget.usedBytes()).isGreaterThan(100_000);
            commands.disconnect(other);
            assertThat(budget.usedBytes()).isZero();
        } finally {
            free.complete(null);
        }
    }

    @Test
    void theWaitForAWorkerCountsTowardsTheTimeLimit() {
        for (int i = 5; i < 1_000; i++) {
            run("HSET h:" + i + " n 1");
        }
        String search = KEYS + " LIMIT 0 1 TIMEOUT 20000";
        expect(search, "*2 :999 h:1");

        Client other = commands.newClient();
        CompletableFuture<Void> free = occupyWorkers();
        try {
            begin(other, search);
            commands.advance(20_001);
        } finally {
            free.complete(null);
        }
        awaitResumed(other);
        assertThat(run(other, search)).startsWith("-Timeout limit was reached: 20000 ms");
    }

    @Test
    void aClientThatLeavesFreesItsResult() {
        Client other = commands.newClient();
        findWithoutReply(other, KEYS);
        assertThat(budget.usedBytes()).isPositive();
        commands.disconnect(other);
    }

    @Test
    void theResultOfARefusedCommandAnswersNoOther() {
        run("ACL SETUSER ann on nopass +@all allkeys");
        Client ann = commands.newClient();
        run(ann, "AUTH ann x");
        findWithoutReply(ann, KEYS);
        run("ACL SETUSER ann -ft.search");
        assertThat(run(ann, KEYS)).startsWith("-NOPERM");
        assertThat(budget.usedBytes()).isZero();

        run("ACL SETUSER ann +ft.search");
        assertThat(run(ann, "FT.SEARCH h zoo NOCONTENT")).isEqualTo("*2 :1 h:4");
    }

    @Test
    void aPauseHoldsAResultBack() {
        Client other = commands.newClient();
        findWithoutReply(other, KEYS);
        run("CLIENT PAUSE 100 ALL");
        assertThat(commands.run(other, words(KEYS))).isEmpty();
        commands.advance(200);
        other.resumed();
        assertThat(brief(commands.run(other, words(KEYS)))).isEqualTo("*5 :4 h:1 h:2 h:3 h:4");
    }

    @Test
    void onlyReturnedEntriesCountAsUsed() {
        run("CONFIG SET maxmemory-policy allkeys-lru");
        run("TOUCH h:1 h:2");
        commands.advance(600_000);
        run("CLIENT NO-TOUCH ON");
        run(KEYS);
        assertThat(run("OBJECT IDLETIME h:1")).isNotEqualTo(":0");
        run("CLIENT NO-TOUCH OFF");
        run(KEYS + " LIMIT 0 1");
        expect("OBJECT IDLETIME h:1", ":0");
        assertThat(run("OBJECT IDLETIME h:2")).isNotEqualTo(":0");
    }
}
