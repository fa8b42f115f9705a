package dev.torc.follow.debezium;

import static dev.torc.follow.debezium.Events.event;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.follow.apply.ChangeBatch;
import dev.torc.follow.apply.ChangedException;
import dev.torc.follow.rules.Rule;
import dev.torc.follow.rules.RulesFile;
import dev.torc.follow.schema.Ddl;
import java.io.IOException;
import java.util.List;
import java.util.Random;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.Uuid;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What statements, parents' rows and partitions' rows invalidate. A whole table stands as its name. */
class RoutesTest {
    private static final String RULES = """
            books: {tags: "author:{author}"}
            reviews: {keys: "review:{id}"}
            """;
    private static final String BOOKS = "CREATE TABLE `books` (\n  `id` int(11) NOT NULL,\n  `author` int(11),\n"
            + "  CONSTRAINT `by` FOREIGN KEY (`author`) REFERENCES `authors` (`id`) %s\n) ENGINE=InnoDB";

    private final List<Rule> rules = RulesFile.parse("rules.yml", RULES);
    private final SchemaTopic schemaTopic = new SchemaTopic("shop", rules);
    private Routes routes = routes("shop.authors", "shop.books", "shop.reviews", "shop.links");
    private long offset;

    RoutesTest() throws IOException {}

    private Routes routes(String... tables) {
        SortedMap<String, TopicLayout.Topic> topics = new TreeMap<>();
        Stream.of(tables).forEach(table -> topics.put("shop." + table, new TopicLayout.Topic(Uuid.ONE_UUID, 1)));
        List<TableEvents> events =
                rules.stream().map(rule -> new TableEvents(rule, 0)).toList();
        return new Routes(new TopicLayout("shop", topics), events, schemaTopic, true);
    }

    private List<String> names(String topic, String value, String... headers) throws ChangedException {
        ConsumerRecord<byte[], byte[]> record = new ConsumerRecord<>(topic, 0, offset++, null, value.getBytes(UTF_8));
        Stream.of(headers).forEach(header -> record.headers().add(header, new byte[0]));
        ChangeBatch batch = new ChangeBatch();
        routes.add(record, batch);
        try {
            routes.update();
        } catch (ChangedException _) {
            routes = routes("shop.authors", "shop.books", "shop.reviews", "shop.links");
        }
        return Stream.of(
                        batch.keys().stream(),
                        batch.tags().stream(),
                        batch.tables().stream().map(Rule::table))
                .flatMap(names -> names)
                .sorted()
                .toList();
    }

    private List<String> ddl(String sql) throws ChangedException {
        return names("shop", Events.statement("shop", sql));
    }

    private List<String> author(String op, String before, String after, String... headers) throws ChangedException {
        return names("shop.shop.authors", event(op, before, after, Events.mariadb("shop", "authors", 77)), headers);
    }

    private List<String> deleteAuthor() throws ChangedException {
        return author("d", "{'id':5}", "null");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '~', textBlock = """
            ALTER TABLE books DROP COLUMN y                                     | books
            /* job */ alter online table if exists `shop`.`Books` add x int     | books
            /*!40000 ALTER TABLE "books" DROP PARTITION a */                    | books
            SET STATEMENT max_statement_time=1 FOR ALTER TABLE books FORCE      | books
            ALTER TABLE books RENAME COLUMN a TO b                              | books
            ALTER TABLE books ADD INDEX i (a, b), DROP KEY j, ALGORITHM=INPLACE |
            ALTER TABLE books ADD INDEX i (a), DROP b                           | books
            ALTER IGNORE TABLE books ADD UNIQUE (a)                             | books
            ALTER TABLE logs EXCHANGE PARTITION a WITH TABLE books              | books
            ALTER TABLE logs ADD books int COMMENT 'see TABLE reviews'          |
            ALTER TABLE fresh RENAME TO books                                   | books
            RENAME TABLE books WAIT 1 TO old, fresh TO reviews                  | books reviews
            CREATE OR REPLACE TABLE books (id int)                              | books
            CREATE TABLE fresh LIKE books                                       |
            CREATE TABLE notes (book int REFERENCES books (id))                 |
            CREATE INDEX i ON books (a)                                         |
            DROP TABLE IF EXISTS `shop`.`books`, reviews                        | books reviews
            DROP TEMPORARY TABLE IF EXISTS books                                |
            TRUNCATE books                                                      | books
            DROP DATABASE IF EXISTS `shop`                                      | books reviews
            DROP DATABASE other                                                 |
            /* job */ UPDATE logs, shop.books SET books.a = logs.a * 2          | books
            """)
    void aStatementInvalidatesTheTablesThatItChanges(String sql, String tables) throws ChangedException {
        assertThat(String.join(" ", ddl(sql))).isEqualTo(tables == null ? "" : tables);
    }

    @Test
    void anotherDatabasesSchemaChangeInvalidatesTheTableThatItsEventNames() throws ChangedException {
        assertThat(
                        names(
                                "shop",
                                Events.json(
                                        "{'source':{'connector':'sqlserver','name':'shop','db':'sales',"
                                                + "'schema':'dbo','table':'Books'},'databaseName':'sales','ddl':null,'tableChanges':[]}")))
                .containsExactly("books");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            ON DELETE CASCADE                      | author:5 reviews |
            ON DELETE SET NULL                     | author:5         |
            ON DELETE RESTRICT ON UPDATE CASCADE   |                  | books
            ON UPDATE NO ACTION ON DELETE CASCADE  | author:5 reviews |
            MATCH SIMPLE ON UPDATE SET NULL        |                  | books
            """)
    void aParentsChangeGoesAsFarAsTheActionsLead(String actions, String ofDelete, String ofUpdate)
            throws ChangedException {
        ddl(BOOKS.formatted(actions));
        ddl("CREATE TABLE reviews (id int, book int REFERENCES books (id) ON DELETE CASCADE ON UPDATE CASCADE)");
        assertThat(String.join(" ", deleteAuthor())).isEqualTo(ofDelete == null ? "" : ofDelete);
        for (List<String> names :
                List.of(author("u", "{'id':5}", "{'id':6}"), author("d", "{'id':5}", "null", "__debezium.newkey"))) {
            assertThat(String.join(" ", names)).isEqualTo(ofUpdate == null ? "" : ofUpdate);
        }
        assertThat(author("u", "{'id':5,'name':'a'}", "{'id':5,'name':'b'}")).isEmpty();
        assertThat(author("c", "null", "{'id':5}")).isEmpty();
    }

    @Test
    void aParentWhoseValueIsNotSureInvalidatesTheChildsTable() throws ChangedException {
        ddl(BOOKS.formatted("ON DELETE CASCADE"));
        assertThat(author("d", "{'id':'Abc'}", "null")).containsExactly("books");
        assertThat(author("d", "{'other':5}", "null")).containsExactly("books");
        assertThat(names("shop.shop.authors", "avro")).containsExactly("books");
    }

    @Test
    void aCascadeLeadsThroughTablesWithoutRulesAndEndsInCircles() throws ChangedException {
        ddl("CREATE TABLE reviews (id int, link int REFERENCES links (id) ON DELETE CASCADE)");
        assertThat(ddl("ALTER TABLE links ADD (a int REFERENCES authors (id) ON DELETE CASCADE,"
                        + " up int REFERENCES links (id) ON DELETE CASCADE)"))
                .containsExactly("reviews");
        assertThat(deleteAuthor()).containsExactly("reviews");
    }

    @Test
    void foreignKeysFollowMigrations() throws ChangedException {
        ddl(BOOKS.formatted("ON DELETE CASCADE").replace("`books`", "fresh").replace("`authors`", "writers"));
        assertThat(deleteAuthor()).isEmpty();
        ddl("RENAME TABLE fresh TO books, writers TO authors");
        assertThat(deleteAuthor()).containsExactly("author:5");
        ddl("ALTER TABLE authors CHANGE id number int");
        assertThat(author("d", "{'id':1,'number':5}", "null")).containsExactly("author:5");
        assertThat(ddl("ALTER TABLE books DROP FOREIGN KEY `by`")).containsExactly("books");
        assertThat(deleteAuthor()).isEmpty();
    }

    @Test
    void theWatermarkOfMysqlWaitsForTheDefinitionsOfTablesAndParents() throws ChangedException {
        assertThat(routes.problem()).isNull();
        ddl(BOOKS.formatted("ON DELETE CASCADE"));
        ddl("CREATE TABLE reviews (id int)");
        deleteAuthor();
        assertThat(routes.problem()).contains("shop.authors", "retention.ms=-1");
        ddl("CREATE TABLE authors (id int)");
        ddl("DROP TABLE reviews");
        assertThat(routes.problem()).isNull();
        ddl("RENAME TABLE unknown TO reviews");
        assertThat(routes.problem()).contains("shop.reviews");
    }

    @Test
    void tablesOfPostgresThatAreNamedLikePartitionsCountForTheirTable() throws ChangedException {
        List<String> partitions =
                List.of("reviews_2026_01", "reviews_p7", "reviews_y2026m01", "reviews_part_3", "reviews_default");
        List<String> all = Stream.concat(partitions.stream(), Stream.of("reviews_eu", "reviews_v2", "previews_1"))
                .toList();
        routes = routes(all.stream().map(table -> "public." + table).toArray(String[]::new));
        for (String table : all) {
            String source = Events.postgres("shop", table, 77);
            assertThat(names("shop.public." + table, event("c", "null", "{'id':1}", source)))
                    .isEqualTo(partitions.contains(table) ? List.of("review:1") : List.of());
            assertThat(names("shop.public." + table, event("c", "null", "{'other':1}", source)))
                    .isEmpty();
        }
        assertThat(routes.marked()).hasSameSizeAs(partitions);
    }

    @Test
    void noTextMakesTheParserFail() throws ChangedException {
        long seed = Long.getLong("torc.seed", 66);
        Random random = new Random(seed);
        String[] words =
                (BOOKS + " ON DELETE UPDATE SET CASCADE RENAME TO DROP CHANGE , . ' ` /* */ # \\").split(" +", -1);
        for (int run = 0; run < 2_000; run++) {
            StringBuilder sql = new StringBuilder(
                    List.of("ALTER", "CREATE", "RENAME", "DROP").get(run % 4) + " TABLE ");
            random.ints(random.nextInt(30), 0, words.length)
                    .forEach(i -> sql.append(words[i]).append(' '));
            assertThat(new Ddl(sql.toString(), "shop").steps())
                    .as("seed %d: %s", seed, sql)
                    .allMatch(step -> step.table().contains("."));
        }
        assertThat(ddl("ALTER TABLE books COMMENT '" + "a\\'".repeat(50_000) + "' /*" + "*".repeat(50_000) + "/"))
                .containsExactly("books");
    }
}
