package dev.torc.relay;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.torc.peers.FreePort;
import dev.torc.peers.Large;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.CreateTopicsOptions;
import org.apache.kafka.clients.admin.CreateTopicsResult;
import org.apache.kafka.clients.admin.ForwardingAdmin;
import org.apache.kafka.clients.admin.GroupListing;
import org.apache.kafka.clients.admin.NewPartitions;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** What region us hears of eu, through a real broker whose topics have a prefix and Kafka's own limit of 1 MB. */
@Large
@Timeout(240)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class TellingTest {
    private static final Path JARS = Path.of("../../tests/kafka/target/broker");
    private static final String PREFIX = "staging.";
    private static final String TOPIC = PREFIX + "torc-region-eu";
    private static final String MISSING = "$-1";

    private final List<AutoCloseable> opened = new ArrayList<>();
    private LocalBroker broker;
    private Admin admin;
    private Region eu;
    private Region us;
    private Relay ofEu;

    @BeforeAll
    void start(@TempDir Path directory) throws Exception {
        broker = keep(LocalBroker.start(JARS, FreePort.find(), FreePort.find(), directory.resolve("kafka")));
        Properties given = new Properties();
        given.putAll(Map.of("compression.type", "none", "metadata.max.age.ms", "500"));
        KafkaAccess kafka = new KafkaAccess(broker.address(), given);
        admin = keep(kafka.admin());
        admin.createTopics(List.of(new NewTopic(TOPIC, 2, (short) 1))).all().get();
        eu = keep(new Region("eu", directory, broker.address()));
        us = keep(new Region("us", directory, broker.address()));
        TopicSetup.Shape shape = new TopicSetup.Shape(2, 0);
        ofEu = keep(new Relay(new Topics(PREFIX, "eu"), eu.home(), kafka, shape, 10 << 20));
        keep(new Relay(new Topics(PREFIX, "us"), us.home(), kafka, shape, 10 << 20));
        awaitHeard(eu, us);
    }

    private <T extends AutoCloseable> T keep(T resource) {
        opened.addFirst(resource);
        return resource;
    }

    @AfterAll
    void stop() throws Exception {
        for (AutoCloseable resource : opened) {
            resource.close();
        }
    }

    /** Waits until REGION FRESH vouches for all that a region has written so far. */
    private static void awaitHeard(Region writer, Region reader) {
        long sinceMs = System.currentTimeMillis() + 2;
        await().atMost(Duration.ofSeconds(90))
                .pollInterval(Duration.ofMillis(20))
                .until(() -> reader.ask(
                                "region fresh " + Math.max(0, System.currentTimeMillis() - sinceMs) + " " + writer.name)
                        .equals("+OK"));
    }

    private void writeInUs(String... commands) throws IOException {
        for (String command : commands) {
            us.ask(command);
        }
        awaitHeard(us, eu);
    }

    @Test
    void aDeleteOfAKeyThatOnlyTheOtherRegionHasArrives() throws IOException {
        writeInUs("set only old", "hset theirs f old", "set kept 1");

        eu.ask("del only");
        eu.ask("hdel theirs f");
        eu.ask("expire kept 100");
        awaitHeard(eu, us);

        assertThat(us.ask("exists only theirs")).isEqualTo(":0");
        assertThat(us.ask("get kept")).isEqualTo("1");
    }

    @Test
    void aPatternReachesKeysThatOnlyTheOtherRegionHasAndSparesLaterValues() throws IOException {
        writeInUs("mset a:page 1 b:page 1 c:page 1 r:old:page 1 no-match 1");

        eu.ask("invalidate match *:page");
        eu.ask("set r:new:page 1");
        awaitHeard(eu, us);

        assertThat(us.ask("exists a:page b:page c:page r:old:page")).isEqualTo(":0");
        assertThat(us.ask("exists r:new:page no-match")).isEqualTo(":2");
    }

    @Test
    void emptyingAnotherDatabaseTakesNothingAlong() throws IOException {
        writeInUs("set survivor 1");

        for (String command : List.of("select 5", "set survivor 2", "flushdb", "swapdb 5 6", "select 0")) {
            assertThat(eu.ask(command)).isEqualTo("+OK");
        }
        awaitHeard(eu, us);

        assertThat(us.ask("get survivor")).isEqualTo("1");
    }

    @Test
    void aValueThatIsTooLargeForTheTopicEndsTheOldOne() throws IOException {
        writeInUs("set r:text old", "hset r:hash f old");

        eu.ask("setrange r:text 2000000 x");
        eu.ask("eval \"return redis.call('hset', KEYS[1], 'f', string.rep('x', 2000000))\" 1 r:hash");
        awaitHeard(eu, us);

        assertThat(us.ask("exists r:text r:hash")).isEqualTo(":0");
        assertThat(ofEu.traffic().line()).contains("2 too large");
        awaitHeard(us, eu);
        assertThat(eu.ask("strlen r:text")).isEqualTo(":2000001");
        assertThat(eu.ask("hstrlen r:hash f")).isEqualTo(":2000000");
    }

    @Test
    void aKeyThatTheRelayMayNotReadHoldsUpTheClock() throws IOException {
        writeInUs("set guarded old");
        eu.ask("acl setuser default -region|changed");
        try {
            eu.ask("del guarded");
            long deletedMs = System.currentTimeMillis();
            await().atMost(Duration.ofSeconds(60))
                    .until(() -> eu.ask("info errorstats").matches("(?s).*NOPERM:count=([3-9]|\\d\\d).*"));
            assertThat(us.ask("region fresh " + (System.currentTimeMillis() - deletedMs - 200) + " eu"))
                    .startsWith("-STALE");
        } finally {
            eu.ask("acl setuser default +@all");
        }

        awaitHeard(eu, us);
        assertThat(us.ask("get guarded")).isEqualTo(MISSING);
    }

    @Test
    void theSenderFollowsTheTopicsNumberOfPartitions() throws Exception {
        admin.createPartitions(Map.of(TOPIC, NewPartitions.increaseTo(5))).all().get();
        TopicPartition last = new TopicPartition(TOPIC, 4);
        await().atMost(Duration.ofSeconds(60))
                .ignoreExceptions()
                .until(() -> admin.listOffsets(Map.of(last, OffsetSpec.latest()))
                                .partitionResult(last)
                                .get()
                                .offset()
                        > 0);

        for (int i = 0; i < 50; i++) {
            eu.ask("set r:spread" + i + " 1");
        }
        awaitHeard(eu, us);

        for (int i = 0; i < 50; i++) {
            assertThat(us.ask("get r:spread" + i)).isEqualTo("1");
        }
    }

    @Test
    void topicsAndGroupsHaveThePrefix() throws Exception {
        assertThat(admin.listTopics().names().get()).contains(PREFIX + "torc-region-us", PREFIX + "torc-relay-eu");
        assertThat(admin.listGroups().all().get())
                .extracting(GroupListing::groupId)
                .isNotEmpty()
                .allMatch(group -> group.startsWith(PREFIX));
        assertThat(TOPIC).doesNotMatch(new Topics("us").ofOthers());
        assertThat("torc-region-eu").doesNotMatch(new Topics(PREFIX, "us").ofOthers());
        assertThatThrownBy(() -> new Topics("a b", "us")).hasMessageContaining("prefix 'a b'");
    }

    @Test
    void aTopicGetsTheLargestMessagesThatTheBrokersAllow() throws IOException {
        List<String> limits = new ArrayList<>();
        try (Admin strict = new ForwardingAdmin(Map.of("bootstrap.servers", broker.address())) {
            @Override
            public CreateTopicsResult createTopics(Collection<NewTopic> topics, CreateTopicsOptions options) {
                NewTopic topic = topics.iterator().next();
                String limit = topic.configs().getOrDefault("max.message.bytes", "0");
                limits.add(limit);
                NewTopic refused = new NewTopic(topic.name(), 1, (short) 1).configs(Map.of("max.message.bytes", "-1"));
                return super.createTopics(Integer.parseInt(limit) > 8 << 20 ? List.of(refused) : topics, options);
            }
        }) {
            List<String> warnings = new TopicSetup(strict, broker.address(), new TopicSetup.Shape(1, 0))
                    .make(new Topics("managed.", "eu"));

            assertThat(limits).containsExactly("16781312", "8388608", "0");
            assertThat(warnings).hasSize(2).allMatch(warning -> warning.contains("only one copy"));
        }
    }

    @Test
    void moreCopiesThanBrokersAreAnError() {
        TopicSetup setup = new TopicSetup(admin, broker.address(), new TopicSetup.Shape(1, 3));

        assertThatThrownBy(() -> setup.make(new Topics("copies.", "eu"))).hasMessageContaining("replication factor");
    }
}
