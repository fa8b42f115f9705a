package dev.torc.commands.feature.search;

import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.commands.CommandFixture;
import dev.torc.commands.FakeConnection;
import dev.torc.commands.FakeProcess;
import dev.torc.commands.call.client.Client;
import dev.torc.commands.feature.events.KeyWatch;
import dev.torc.peers.Large;
import dev.torc.search.index.Scope;
import dev.torc.search.schema.Deadline;
import dev.torc.settings.KeyspaceEventsSetting;
import dev.torc.store.notes.IndexDefinition;
import dev.torc.store.notes.Notes;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

@Timeout(value = 1, unit = TimeUnit.MINUTES, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class IndexCommandsTest {
    private static final String CREATE = "FT.CREATE idx PREFIX 1 doc: SCHEMA n NUMERIC";

    @AutoClose
    private final CommandFixture commands = new CommandFixture();

    IndexCommandsTest() {
        commands.server().process(new FakeProcess());
    }

    /** Returns the reply with a blank for each line break. */
    private String run(Client by, String command) {
        return commands.runToEnd(by, command.split(" ", -1))
                .replace("\r\n", " ")
                .strip();
    }

    private String run(String command) {
        return run(commands.client(), command);
    }

    private Client user(String... rules) {
        assertThat(commands.run(
                        Stream.concat(Stream.of("ACL", "SETUSER", "ann", "on", "nopass", "+@all"), Stream.of(rules))
                                .toArray(String[]::new)))
                .startsWith("+OK");
        Client client = commands.newClient();
        assertThat(run(client, "AUTH ann x")).isEqualTo("+OK");
        return client;
    }

    private void note(String text) {
        commands.keyspace().lockAll();
        commands.keyspace().note(0, text, 1);
        commands.keyspace().unlockAll();
    }

    @Test
    void anIndexIsCreatedOnceAndDropped() {
        run("HSET doc:1 n 1");
        assertThat(run(CREATE)).isEqualTo("+OK");
        assertThat(run(CREATE)).isEqualTo("-Index already exists");
        assertThat(run("FT._LIST")).isEqualTo("*1 +idx");
        assertThat(run("FT._LIST DEFINITIONS")).startsWith("*1 *7 $3 idx $6 PREFIX $1 1 $4 doc: ");

        assertThat(run("FT.DROPINDEX idx KEEP")).startsWith("-Unknown argument");
        assertThat(run("FT.DROPINDEX idx ")).as("as redis-py sends it").isEqualTo("+OK");

        assertThat(run("EXISTS doc:1")).isEqualTo(":1");
        assertThat(commands.keyspace().notes().all()).isEmpty();
        assertThat(List.of(run("FT.DROPINDEX idx"), run("FT.DROPINDEX idx DD"), run("FT.INFO idx")))
                .containsOnly("-Unknown index name 'idx': no such index");
    }

    @Test
    void aRefusedDefinitionLeavesNothing() {
        assertThat(run("FT.CREATE idx SCHEMA n NOSUCH")).startsWith("-");
        run("SELECT 1");
        assertThat(run(CREATE)).isEqualTo("-Cannot create index on db != 0");
        run("SELECT 0");

        assertThat(run("FT._LIST")).isEqualTo("*0");
        assertThat(StoredIndexes.of(commands.server()).searchIfUsed()).isNull();
    }

    @Test
    @Large
    void definitionsHaveBounds() {
        String words = (" " + "w".repeat(1_000)).repeat(200);
        assertThat(run("FT.CREATE large STOPWORDS 200" + words + " SCHEMA t TEXT"))
                .startsWith("-ERR no room");
        for (int i = 0; i < StoredIndexes.COUNT_MAX; i++) {
            note(Notes.INDEX + new IndexDefinition(List.of("i" + i, "SCHEMA", "n", "NUMERIC")).text());
        }
        assertThat(run(CREATE)).startsWith("-ERR no room").contains("at most 1000 indexes");
    }

    @Test
    void infoHasTheSchemaAsLibrariesReadIt() {
        run("HSET doc:1 n 1");
        run("FT.CREATE idx PREFIX 1 doc: STOPWORDS 1 der SCHEMA n AS m NUMERIC SORTABLE t TEXT NOSTEM c TAG SEPARATOR ;"
                + " CASESENSITIVE v VECTOR HNSW 6 TYPE FLOAT32 DIM 3 DISTANCE_METRIC COSINE");
        run("HSET doc:2 n 2");

        assertThat(run("FT.INFO idx"))
                .startsWith("*60 +index_name +idx +index_options *0"
                        + " +index_definition *6 +key_type +HASH +prefixes *1 +doc: +default_score $1 1 +attributes *4")
                .contains(
                        " +identifier +n +attribute +m +type +NUMERIC +SORTABLE",
                        "*9 +identifier +t +attribute +t +type +TEXT +WEIGHT $1 1 +NOSTEM *",
                        "*9 +identifier +c +attribute +c +type +TAG +SEPARATOR +; +CASESENSITIVE *",
                        "+VECTOR +algorithm +HNSW +data_type +FLOAT32 +dim :3 +distance_metric +COSINE +M :16"
                                + " +ef_construction :200 +num_docs :2 ",
                        "+indexing :0 +percent_indexed $1 1 +gc_stats *0 +cursor_stats *0 +stopwords_list *1 +der");
        run("HELLO 3");
        assertThat(run("FT.INFO idx"))
                .startsWith("%30 +index_name +idx")
                .contains("%5 +identifier +t +attribute +t +type +TEXT +WEIGHT ,1 +flags *1 +NOSTEM");
        assertThat(run("INFO search")).contains("search_number_of_indexes:1 ", "search_documents:2 ");
    }

    @Test
    void infoNamesAFailedKeyOnlyToThoseWhoMayReadIt() {
        run(CREATE);
        run("HSET doc:secret n many");

        assertThat(run("FT.INFO idx")).contains("+indexing failures :1", "+last indexing error key +doc:secret");
        assertThat(run(user("~doc:own*"), "FT.INFO idx"))
                .contains("+indexing failures :1")
                .doesNotContain("secret", "many");
    }

    @Test
    void infoFailsIfItsIndexWasDroppedMeanwhile() {
        run(CREATE);
        Client ann = commands.newClient();
        assertThat(commands.run(ann, "FT.INFO", "idx")).isEmpty();
        run("FT.DROPINDEX idx");
        ann.resumed();

        assertThat(run(ann, "FT.INFO idx")).contains("no such index");
    }

    @Test
    void ddDeletesTheDocumentsInSlicesAndAnnouncesThem() {
        run(CREATE);
        for (int i = 0; i < 1_000; i++) {
            run("HSET doc:" + i + " n " + i);
        }
        List.of("HSET other n 1", "SET doc:text 1", "JSON.SET doc:json $ {}", "HSET doc:wrong n many")
                .forEach(this::run);
        Client listener = commands.newClient();
        run(listener, "SUBSCRIBE __keyevent@0__:del");
        KeyWatch.of(commands.server()).publishEvents(KeyspaceEventsSetting.GENERIC | KeyspaceEventsSetting.KEYEVENT);

        assertThat(commands.run("FT.DROPINDEX", "idx", "DD")).isEmpty();
        assertThat(commands.keyspace().size(0)).isBetween(800L, 999L);
        commands.client().resumed();
        assertThat(run("FT.DROPINDEX idx DD")).isEqualTo("+OK");

        assertThat(run("EXISTS other doc:text doc:json doc:wrong")).isEqualTo(":4");
        assertThat(run("DBSIZE")).isEqualTo(":4");
        assertThat(run("FT._LIST")).isEqualTo("*0");
        assertThat(((FakeConnection) listener.connection()).pushed().lines().filter(line -> line.startsWith("doc:")))
                .hasSize(1_000);
    }

    @Test
    void aUserCreatesAndDropsOnlyIndexesOfItsOwnPrefixes() {
        run(CREATE);
        Client ann = user("~own:*", "%R~doc:*");
        run(ann, "FT.CREATE own PREFIX 1 own: SCHEMA n NUMERIC");

        assertThat(run(ann, "FT.CREATE other PREFIX 2 own: doc: SCHEMA n NUMERIC"))
                .startsWith("-NOPERM");
        assertThat(run(ann, "FT.CREATE all SCHEMA n NUMERIC")).startsWith("-NOPERM");
        assertThat(run(ann, "FT.DROPINDEX idx")).startsWith("-NOPERM");
        assertThat(run(ann, "FT.DROPINDEX own")).isEqualTo("+OK");
    }

    @Test
    void ddLeavesWhatTheUserMayNotWrite() {
        run(CREATE);
        List.of("own", "read", "selected", "elsewhere").forEach(name -> run("HSET doc:" + name + " n 1"));
        Client ann = user("~doc:", "~doc:own", "%R~doc:read", "(%W~doc:selected)", "(~doc:elsewhere db=1)");

        run(ann, "MULTI");
        run(ann, "FT.DROPINDEX idx DD");
        assertThat(run(ann, "EXEC")).isEqualTo("*1 +OK");

        assertThat(run("EXISTS doc:read doc:elsewhere")).isEqualTo(":2");
        assertThat(run("DBSIZE")).isEqualTo(":2");
    }

    @Test
    void aUserFindsWhatAnySetOfItsRightsReadsInDatabaseZero() {
        SearchState search = SearchState.of(commands.server());
        Client ann = user("~own*", "%W~written*", "(%R~selected*)", "(~* db=1)");

        Scope scope = search.scope(search.user(ann), Deadline.never());

        assertThat(Stream.of("own1", "written1", "selected1", "other").filter(scope.keys()))
                .containsExactly("own1", "selected1");
        assertThat(search.user(commands.client())).isNull();
    }

    @ParameterizedTest
    @CsvSource({"-1, 500", "20, 20", "0, 60000", "999999999999999, 60000"})
    void aSearchHasATimeLimit(long wantedMs, long limitMs) {
        assertThat(SearchState.of(commands.server()).deadline(wantedMs).leftNs())
                .isEqualTo(TimeUnit.MILLISECONDS.toNanos(limitMs));
    }

    @ParameterizedTest
    @CsvSource({"0, FLUSHDB, *0", "1, FLUSHALL ASYNC, *0", "1, FLUSHDB, *1 +idx", "0, FLUSHALL NOSUCH, *1 +idx"})
    void indexesGoWithDatabaseZero(int db, String flush, String left) {
        run(CREATE);
        run("SELECT " + db);
        run(flush);

        assertThat(run("FT._LIST")).isEqualTo(left);
    }

    @ParameterizedTest
    @ValueSource(strings = {"5:newer 6:SCHEMA 1:f 6:SPARSE ", "newer"})
    void aDefinitionThatCannotBeReadIsKeptUntilItIsDropped(String text) {
        note(Notes.INDEX + text);
        run(CREATE);

        assertThat(run("FT._LIST")).isEqualTo("*2 +idx +newer");
        assertThat(run("FT.INFO newer")).startsWith("-ERR this server cannot read the definition");
        assertThat(run("FT.DROPINDEX newer DD")).startsWith("-ERR this server cannot read the definition");
        assertThat(run("FT.DROPINDEX newer")).isEqualTo("+OK");
        assertThat(commands.keyspace().notes().all()).hasSize(1);
    }

    @Test
    void aDefinitionKeepsAnyBytes() {
        IndexDefinition definition = new IndexDefinition(List.of("a b", "", "1:\n\377 "));

        assertThat(definition.text()).isEqualTo("3:a b 0: 5:1:\n\377  ");
        assertThat(IndexDefinition.of(definition.text())).isEqualTo(definition);
        assertThat(Stream.of("", "3:ab ", "1:a", "-1: ", "01:a ", "99999999999:a ")
                        .map(IndexDefinition::of))
                .containsOnlyNulls();
    }
}
