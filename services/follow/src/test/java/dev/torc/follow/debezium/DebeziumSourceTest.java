package dev.torc.follow.debezium;

import static dev.torc.follow.debezium.Connector.until;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.torc.follow.TestCache;
import dev.torc.follow.apply.DatabaseFollower;
import dev.torc.follow.apply.FollowStatus;
import dev.torc.follow.rules.Rule;
import dev.torc.follow.rules.RulesFile;
import dev.torc.peers.FreePort;
import dev.torc.peers.Large;
import dev.torc.relay.KafkaAccess;
import dev.torc.relay.LocalBroker;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewPartitions;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A follower between a real broker and a real server. */
@Large
class DebeziumSourceTest {
    private static final Path JARS = Path.of("../../tests/kafka/target/broker");
    private static final String RULES = """
            products: {keys: "product:{id}", tags: "category:{category}"}
            public.users: {keys: "user:{id}"}
            """;

    private static LocalBroker broker;
    private static Admin admin;

    private final List<DatabaseFollower> followers = new ArrayList<>();
    private final Properties given = new Properties();
    private Connector connector;
    private Producer<byte[], byte[]> producer;
    private TestCache cache;
    private FollowStatus status;
    private boolean isMariadb;
    private boolean assumesNoCascades;

    @BeforeAll
    static void startBroker(@TempDir Path directory) throws IOException {
        broker = LocalBroker.start(
                JARS,
                FreePort.find(),
                FreePort.find(),
                directory,
                "transaction.state.log.num.partitions=1",
                "authorizer.class.name=org.apache.kafka.metadata.authorizer.StandardAuthorizer",
                "allow.everyone.if.no.acl.found=true");
        admin = Admin.create(Map.of("bootstrap.servers", broker.address()));
    }

    @AfterAll
    static void stopBroker() {
        admin.close();
        broker.kill();
    }

    @BeforeEach
    void connect() throws Exception {
        given.putAll(Map.of("request.timeout.ms", "60000", "default.api.timeout.ms", "60000"));
        given.putAll(Map.of("session.timeout.ms", "30000", "heartbeat.interval.ms", "200"));
        cache = new TestCache();
        connector = new Connector(admin, broker.address());
        producer = connector.producer(Map.of());
        connector.create("beats", 1);
    }

    @AfterEach
    void stop() {
        stopFollowers();
        producer.close();
        cache.close();
    }

    private void stopFollowers() {
        followers.forEach(DatabaseFollower::close);
        until(() -> followers.stream().noneMatch(DatabaseFollower::isAlive));
        followers.clear();
    }

    private DebeziumSource source(String address, String prefix, List<Rule> rules) {
        status = new FollowStatus(connector.prefix);
        KafkaAccess kafka = new KafkaAccess(address, given);
        return new DebeziumSource(
                new DebeziumSource.Options(kafka, prefix, connector.prefix, Duration.ofMillis(20), assumesNoCascades),
                rules,
                status);
    }

    private void follow() throws Exception {
        startFollower();
        catchUp();
    }

    private void startFollower() throws IOException {
        List<Rule> rules = RulesFile.parse("rules.yml", RULES);
        DebeziumSource source = source(broker.address(), connector.prefix, rules);
        followers.add(DatabaseFollower.start(source, rules, cache.cluster(), status));
    }

    private void send(String table, int partition, String value) throws Exception {
        producer.send(connector.record(table, partition, value)).get();
    }

    private String productChange(int id) {
        return connector.update(
                "products", "{'id':" + id + ",'category':" + id + "0}", "{'id':" + id + ",'category':0}");
    }

    /** Sends a heartbeat, and returns a time that the watermark reaches only through it or later events. */
    private long beat() throws Exception {
        long beforeMs = System.currentTimeMillis();
        until(() -> System.currentTimeMillis() > beforeMs);
        String beat = connector.update("beats", "null", "{'id':1}");
        send("beats", 0, isMariadb ? beat.replace("postgresql", "mariadb") : beat);
        return beforeMs + 1;
    }

    private long heardMs() {
        return cache.marks(status.source()).heardMs();
    }

    private void catchUp() throws Exception {
        long beatMs = beat();
        until(() -> heardMs() >= beatMs);
    }

    @Test
    void whenTheWatermarkHasPassedEventsTheirValuesAreGone() throws Exception {
        connector.create("products", 2);
        cache.set("product:1", "user:1", "other");
        follow();
        assertThat(cache.existing("product:1", "user:1", "other")).containsExactly("other");

        cache.set("product:1", "product:2", "product:3");
        cache.setTagged("list", "category:10");
        for (int id = 10; id < 3_000; id++) {
            var _ = producer.send(connector.record("products", id % 2, productChange(id)));
            var _ = producer.send(connector.record("beats", 0, "{}"));
        }
        send("products", 0, productChange(1));
        send("products", 1, productChange(2));
        catchUp();
        assertThat(cache.existing("product:1", "product:2", "product:3", "list"))
                .containsExactly("product:3");
    }

    @Test
    void aNewFollowerResumesAtTheMarksUnlessRecordsAreLost() throws Exception {
        connector.create("products", 1);
        follow();
        stopFollowers();
        cache.set("product:1", "product:2");
        send("products", 0, productChange(1));
        follow();
        assertThat(cache.existing("product:1", "product:2")).containsExactly("product:2");
        assertThat(status.gaps()).isZero();

        stopFollowers();
        send("products", 0, productChange(1));
        admin.deleteRecords(Map.of(new TopicPartition(connector.topic("products"), 0), RecordsToDelete.beforeOffset(2)))
                .all()
                .get();
        follow();
        assertThat(cache.existing("product:2")).isEmpty();
        assertThat(status.gaps()).isPositive();

        stopFollowers();
        cache.set("product:2");
        connector.delete("products");
        connector.create("products", 1);
        producer.close();
        producer = connector.producer(Map.of());
        send("products", 0, productChange(1));
        send("products", 0, productChange(1));
        follow();
        assertThat(cache.existing("product:2")).isEmpty();
        assertThat(status.gaps()).isPositive();
    }

    @Test
    void newTopicsAndPartitionsAreFoundBeforeTheWatermarkPassesThem() throws Exception {
        follow();
        cache.set("product:1");
        connector.create("products", 1);
        send("products", 0, productChange(1));
        catchUp();
        assertThat(cache.existing("product:1")).isEmpty();

        cache.set("product:2");
        admin.createPartitions(Map.of(connector.topic("products"), NewPartitions.increaseTo(2)))
                .all()
                .get();
        until(() -> connector.end("products", 1) == 0);
        send("products", 1, productChange(2));
        catchUp();
        assertThat(cache.existing("product:2")).isEmpty();
    }

    @Test
    void theWatermarkWaitsForAnOpenTransactionAndAbortedEventsDoNothing() throws Exception {
        connector.create("products", 1);
        connector.create("users", 1);
        follow();
        cache.set("product:1", "product:2");
        try (Producer<byte[], byte[]> once =
                connector.producer(Map.of("transactional.id", connector.prefix, "transaction.timeout.ms", 600_000))) {
            once.initTransactions();
            once.beginTransaction();
            once.send(connector.record("products", 0, productChange(1))).get();
            once.abortTransaction();
            once.beginTransaction();
            once.send(connector.record("products", 0, productChange(2))).get();
            assertWatermarkStandsWhileUsersChange();
            once.commitTransaction();
        }
        catchUp();
        assertThat(cache.existing("product:1", "product:2")).containsExactly("product:1");
    }

    /** Marks are stored twice behind a heartbeat, each time with the offset of a later event. */
    private void assertWatermarkStandsWhileUsersChange() throws Exception {
        long beatMs = beat();
        for (int i = 0; i < 2; i++) {
            send("users", 0, connector.update("users", "{'id':1}", "{'id':1}"));
            long end = connector.end("users", 0);
            until(() -> cache.marks(status.source()).of(1).offset() > end);
        }
        assertThat(heardMs()).isLessThan(beatMs);
    }

    @Test
    void anUnusableEventStopsTheWatermarkUntilAUsableOneComes() throws Exception {
        connector.create("products", 1);
        connector.create("users", 1);
        follow();
        cache.set("product:2");
        send("products", 0, connector.update("products", "null", "{'id':1,'category':1}"));
        assertWatermarkStandsWhileUsersChange();
        until(() -> String.valueOf(status.problem()).contains("REPLICA IDENTITY FULL"));
        until(() -> cache.existing("product:2").isEmpty());
        send("products", 0, productChange(1));
        catchUp();
        until(() -> status.problem() == null);

        send("beats", 0, productChange(1));
        until(() -> String.valueOf(status.problem()).contains("is in the topic " + connector.topic("beats")));
    }

    /** Lets all see and write a topic, but not read it. */
    private AclBinding refuse(String table) throws Exception {
        ResourcePattern topic = new ResourcePattern(ResourceType.TOPIC, connector.topic(table), PatternType.LITERAL);
        AclBinding acl = new AclBinding(
                topic, new AccessControlEntry("User:*", "*", AclOperation.WRITE, AclPermissionType.ALLOW));
        admin.createAcls(List.of(acl)).all().get();
        until(() -> !admin.describeAcls(acl.toFilter()).values().get().isEmpty());
        return acl;
    }

    @Test
    void aRefusedTopicStopsTheWatermarkButNotTheOtherTables() throws Exception {
        connector.create("products", 1);
        connector.create("users", 1);
        AclBinding acl = refuse("products");
        follow();
        cache.set("product:1", "user:1");
        send("products", 0, productChange(1));
        for (int i = 0; i < 2 * StartOffsets.LAST_RECORDS; i++) {
            send("products", 0, productChange(2));
        }
        assertWatermarkStandsWhileUsersChange();
        until(() -> String.valueOf(status.problem()).contains("refuses the topics [" + connector.topic("products")));
        assertThat(cache.existing("product:1", "user:1")).containsExactly("product:1");

        admin.deleteAcls(List.of(acl.toFilter())).all().get();
        catchUp();
        assertThat(cache.existing("product:1")).isEmpty();
    }

    @Test
    void unknownForeignKeysOfMysqlStopTheWatermarkButNotTheRows() throws Exception {
        isMariadb = true;
        connector.create("products", 1);
        connector.create("users", 1);
        connector.create("", 1);
        send("", 0, Events.statement(connector.prefix, "CREATE TABLE public.products (id int)"));
        send("", 0, Events.statement(connector.prefix, "CREATE TABLE public.users (id int)"));
        AclBinding acl = refuse("");
        assumesNoCascades = true;
        follow();
        stopFollowers();

        assumesNoCascades = false;
        cache.set("user:1");
        startFollower();
        assertWatermarkStandsWhileUsersChange();
        until(() -> String.valueOf(status.problem()).contains("foreign keys of public.products are not known"));
        assertThat(cache.existing("user:1")).isEmpty();

        admin.deleteAcls(List.of(acl.toFilter())).all().get();
        catchUp();
    }

    @Test
    void aNewFollowerKnowsOldForeignKeysAndReadsWhatItHasMissed() throws Exception {
        connector.create("products", 1);
        connector.create("shops", 1);
        connector.create("", 1);
        String create = "CREATE TABLE public.products (shop int REFERENCES shops (id) ON DELETE CASCADE)";
        send("", 0, Events.statement(connector.prefix, create));
        follow();
        assertMissedEventEndsProducts(
                "shops", Events.event("d", "{'id':1}", "null", Events.postgres(connector.prefix, "shops", 1)));
        assertMissedEventEndsProducts("", Events.statement(connector.prefix, "ALTER TABLE public.products DROP x"));
    }

    private void assertMissedEventEndsProducts(String table, String event) throws Exception {
        stopFollowers();
        cache.set("product:1", "user:1");
        send(table, 0, event);
        follow();
        assertThat(cache.existing("product:1", "user:1")).containsExactly("user:1");
    }

    @Test
    void aSecondFollowerStandsByAndTakesOver() throws Exception {
        connector.create("products", 1);
        follow();
        try (DebeziumSource second = source(broker.address(), connector.prefix, List.of())) {
            assertThat(second.isFree()).isFalse();
            stopFollowers();
            until(second::isFree);
        }
    }

    @Test
    void theCheckSaysWhatIsWrong() throws IOException {
        try (DebeziumSource source = source(broker.address(), "typo", List.of())) {
            assertThatThrownBy(source::check).hasMessageContaining("no topic that begins with 'typo.'");
        }
        given.putAll(Map.of("request.timeout.ms", "200", "default.api.timeout.ms", "200"));
        try (ServerSocket silent = new ServerSocket(0, 50, InetAddress.getByName("127.0.0.1"));
                DebeziumSource source = source("127.0.0.1:" + silent.getLocalPort(), "shop", List.of())) {
            assertThatThrownBy(source::check).hasMessageContaining("does not answer");
        }
    }
}
