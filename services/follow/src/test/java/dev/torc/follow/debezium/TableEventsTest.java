package dev.torc.follow.debezium;

import static dev.torc.follow.debezium.Events.event;
import static dev.torc.follow.debezium.Events.json;
import static dev.torc.follow.debezium.Events.withSchema;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.follow.apply.ChangeBatch;
import dev.torc.follow.rules.Rule;
import dev.torc.follow.rules.RulesFile;
import dev.torc.peers.Large;
import java.io.IOException;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** What single events invalidate, and which time they tell. */
class TableEventsTest {
    private static final long START_MS = 1_000;
    private static final String SOURCE = Events.postgres("shop", "products", 77);
    private static final String ROW = "{'id':1,'category':10}";
    private static final String KEY = "{'id':1}";
    private static final String TABLE = "the table";

    private TableEvents table = table("products: {keys: 'p:{id}', tags: 'c:{category}'}");
    private long writtenMs = START_MS;

    TableEventsTest() throws IOException {}

    private static Rule rule(String text) throws IOException {
        return RulesFile.parse("rules.yml", text).getFirst();
    }

    private static TableEvents table(String rule) throws IOException {
        return new TableEvents(rule(rule), START_MS);
    }

    private static ChangeEvent parsed(String value) {
        return new ChangeEvent(json(KEY).getBytes(UTF_8), json(value).getBytes(UTF_8));
    }

    private List<String> names(String value) {
        return names(parsed(value));
    }

    private List<String> names(ChangeEvent event) {
        ChangeBatch batch = new ChangeBatch();
        table.add(event, writtenMs, batch);
        return Stream.of(
                        batch.keys().stream(),
                        batch.tags().stream(),
                        batch.tables().stream().map(_ -> TABLE))
                .flatMap(names -> names)
                .toList();
    }

    @Test
    void oldAndNewValuesAreInvalidatedWithOrWithoutASchema() {
        String update = event("u", ROW, "{'id':1,'category':20}", SOURCE);
        assertThat(names(update)).containsExactlyInAnyOrder("p:1", "c:10", "c:20");
        assertThat(names(withSchema(update, "id", ""))).containsExactlyInAnyOrder("p:1", "c:10", "c:20");
        assertThat(names(event("c", "null", "{'id':2,'category':null}", SOURCE)))
                .containsExactly("p:2");
        assertThat(names(event("d", ROW, "null", SOURCE))).containsExactly("p:1", "c:10");
        assertThat(names(
                        new ChangeEvent(null, event("t", "null", "null", SOURCE).getBytes(UTF_8))))
                .containsExactly(TABLE);
        assertThat(table.problem()).isNull();
    }

    @Test
    void valuesKeepTheirText() {
        assertThat(names(event("c", "null", "{'ID':12345678901234567890123,'Category':1.50}", SOURCE)))
                .containsExactly("p:12345678901234567890123", "c:1.50");
        assertThat(names(event("c", "null", "{'id':'*\\u00e4\\n','category':true}", SOURCE)))
                .containsExactly("p:*ä\n", "c:true");
        assertThat(names(event("u", ROW, "{'id':1,'category':'__debezium_unavailable_value'}", SOURCE)))
                .containsExactly("p:1", "c:10");
    }

    @Test
    void negativeNumbersOfMysqlMayBeUnsigned() throws IOException {
        table = table("products: {keys: 'p:{id}/{category}'}");
        String row = "{'id':-9223372036854775808,'category':-1}";
        assertThat(names(event("c", "null", row, Events.mariadb("shop", "products", 77))))
                .containsExactlyInAnyOrder(
                        "p:-9223372036854775808/-1",
                        "p:9223372036854775808/-1",
                        "p:-9223372036854775808/18446744073709551615",
                        "p:9223372036854775808/18446744073709551615");
        assertThat(names(event("c", "null", row, SOURCE))).containsExactly("p:-9223372036854775808/-1");
    }

    @Test
    void uuidsOfSqlServerCountInBothCases() {
        String row = "{'id':'6F9619FF-8B86-D011-B42D-00C04FC964FF','category':'ABC'}";
        assertThat(names(event("c", "null", row, SOURCE.replace("postgresql", "sqlserver"))))
                .containsExactly(
                        "p:6F9619FF-8B86-D011-B42D-00C04FC964FF", "p:6f9619ff-8b86-d011-b42d-00c04fc964ff", "c:ABC");
    }

    @Test
    void theKeyStandsInForOldValues() throws IOException {
        table = table("products: {keys: 'p:{id}'}");
        assertThat(names(event("u", "null", ROW, SOURCE))).containsExactly("p:1");
        byte[] key = withSchema("{'id':0}", "id", "").getBytes(UTF_8);
        assertThat(names(new ChangeEvent(key, event("d", "null", "null", SOURCE).getBytes(UTF_8))))
                .containsExactly("p:0");
        assertThat(table.problem()).isNull();
    }

    @Test
    void recordsWithoutARowDoNothingAndTellNoTime() {
        for (ChangeEvent event : List.of(
                new ChangeEvent(null, null),
                parsed("{'schema':null,'payload':null}"),
                parsed("{'ts_ms':5}"),
                parsed("{'status':'END','id':'5:6','ts_ms':5,'event_count':1,'data_collections':[]}"),
                parsed(Events.message(SOURCE.replace("'txId':77", "'txId':null"))))) {
            assertThat(names(event)).isEmpty();
            assertThat(event.timeMs()).isZero();
        }
        assertThat(parsed(Events.message(SOURCE)).timeMs()).isEqualTo(77);
    }

    @Test
    void anUnusableEventInvalidatesTheTableAndSaysWhatToChange() {
        String insert = event("c", "null", ROW, SOURCE);
        Map.of(
                        "\0\0\0\0\1avro",
                        "JsonConverter",
                        ROW,
                        "ExtractNewRecordState",
                        event("c", "null", KEY, SOURCE),
                        "the column category",
                        event("c", "null", "{'id':{'scale':0,'value':'AQ=='},'category':1}", SOURCE),
                        "decimal.handling.mode",
                        withSchema(insert.replace("10", "'Cg=='"), "category", "org.apache.kafka.connect.data.Decimal"),
                        "decimal.handling.mode",
                        withSchema(insert, "category", "io.debezium.time.MicroTimestamp"),
                        "as a count")
                .forEach((value, advice) -> {
                    assertThat(names(value)).containsExactly(TABLE);
                    assertThat(table.problem()).contains("products", advice);
                    names(insert);
                    assertThat(table.problem()).isNull();
                });
        writtenMs = START_MS - 1;
        assertThat(names(ROW)).containsExactly(TABLE);
        assertThat(table.problem()).isNull();
    }

    @Test
    void bytesInBase64NameNoKey() {
        writtenMs = START_MS + 1;
        String insert = event("c", "null", "{'id':1,'category':'Cg=='}", SOURCE);
        String schema = "{'fields':[{'field':'after','fields':[{'field':'category','type':'bytes'}]}]}";
        assertThat(names("{'schema':" + schema + ",'payload':" + insert + "}")).containsExactly(TABLE);
        assertThat(table.problem()).contains("binary.handling.mode");
    }

    @Test
    void onlyALaterUpdateShowsThatOldValuesComeAgain() {
        writtenMs = START_MS + 1;
        assertThat(names(event("u", "null", ROW, SOURCE))).contains(TABLE);
        names(event("c", "null", ROW, SOURCE));
        writtenMs = START_MS;
        names(event("u", ROW, ROW, SOURCE));
        assertThat(table.problem()).contains("REPLICA IDENTITY FULL");
        writtenMs = START_MS + 1;
        names(event("u", ROW, ROW, SOURCE));
        assertThat(table.problem()).isNull();
    }

    @Test
    void blanksInADeleteAreBelievedOnlyWhenUpdatesHaveOldValues() {
        String delete = event("d", "{'id':1,'category':0}", "null", SOURCE);
        assertThat(names(delete)).contains(TABLE);
        String withDefault = withSchema(event("d", ROW, "null", SOURCE), "category", "','default':10,'doc':'");
        assertThat(names(withDefault)).contains(TABLE);
        assertThat(names(delete.replace("postgresql", "mysql"))).containsExactly("p:1", "c:0");
        names(event("u", ROW, ROW, SOURCE));
        assertThat(names(delete)).containsExactly("p:1", "c:0");
        assertThat(names(delete.replace("products", "products_2")))
                .as("another partition")
                .contains(TABLE);
    }

    @Test
    void aSnapshotInvalidatesTheTableOnceAndTellsNoTime() {
        List<Boolean> wholeTable = Stream.of("incremental", "true", "true", "first", "true", "last", "last")
                .map(place -> parsed(event("r", "null", ROW, SOURCE.replace("false", place))))
                .peek(event -> assertThat(event.timeMs()).isZero())
                .map(this::names)
                .peek(names -> assertThat(names).contains("p:1", "c:10"))
                .map(names -> names.contains(TABLE))
                .toList();
        assertThat(wholeTable).containsExactly(false, true, false, true, false, false, true);
    }

    @Test
    void aHugeTransactionInvalidatesTheTableInsteadOfRows() {
        ChangeEvent insert = parsed(event("c", "null", ROW, SOURCE));
        ChangeBatch batch = new ChangeBatch();
        for (int row = 1; row < ChangeBatch.HUGE_ROWS; row++) {
            table.add(insert, writtenMs, batch);
        }
        assertThat(batch.tables()).isEmpty();
        assertThat(names(insert)).containsExactly(TABLE);
        assertThat(names(insert)).isEmpty();
        table.beginAgain();
        assertThat(names(insert)).containsExactly("p:1", "c:10");
    }

    @Test
    void topicsOfAllDatabasesFindTheirRules() throws IOException {
        TopicLayout layout = new TopicLayout("eu.shop", new TreeMap<>());
        Rule plain = rule("products: {keys: 'p:{id}'}");
        assertThat(List.of("eu.shop.public.products", "eu.shop.SCOTT.PRODUCTS", "eu.shop.db.dbo.products"))
                .allMatch(topic -> layout.isOf(topic, plain));
        assertThat(layout.isOf("eu.shop.public.old_products", plain)).isFalse();
        Rule qualified = rule("dbo.price$list: {keys: 'p:{id}'}");
        assertThat(layout.isOf("eu.shop.db.dbo.price_list", qualified)).isTrue();
        assertThat(layout.isOf("eu.shop.db.other.price_list", qualified)).isFalse();
        assertThat(layout.isOf("eu.shop.message", rule("message: {keys: 'm:{id}'}")))
                .isFalse();
    }

    /** The row stands twice in the event, and the damage is in one place. So one copy names the key, or none counts. */
    @Large
    @Test
    void aDamagedUpdateStillEndsItsKeyAndNeverThrows() {
        long seed = Long.getLong("torc.seed", 47);
        Random random = new Random(seed);
        String update = event("u", ROW, ROW, SOURCE);
        byte[] signs = "{}[]\":,\\-.0e".getBytes(UTF_8);
        for (int run = 0; run < 20_000; run++) {
            byte[] value = (run % 2 == 0 ? update : withSchema(update, "id", "x")).getBytes(UTF_8);
            int at = random.nextInt(value.length);
            switch (random.nextInt(4)) {
                case 0 -> value = Arrays.copyOf(value, at);
                case 1 -> value[at] = signs[random.nextInt(signs.length)];
                case 2 -> value[at] = (byte) random.nextInt();
                default -> Arrays.fill(value, at, value.length, signs[random.nextInt(signs.length)]);
            }
            byte[] key = new byte[random.nextInt(6)];
            random.nextBytes(key);
            ChangeEvent event = new ChangeEvent(key, value);
            if (event.kind() != ChangeEvent.Kind.MESSAGE) {
                assertThat(names(event))
                        .as("seed %d: %s", seed, new String(value, UTF_8))
                        .containsAnyOf("p:1", TABLE);
            }
            assertThat(event.timeMs()).isNotNegative();
        }
        assertThat(names("[".repeat(100_000))).containsExactly(TABLE);
    }
}
