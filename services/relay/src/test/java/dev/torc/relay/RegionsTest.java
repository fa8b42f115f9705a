package dev.torc.relay;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.torc.peers.FreePort;
import dev.torc.peers.Large;
import dev.torc.peers.Nightly;
import dev.torc.server.TestClient;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.concurrent.Callable;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Two regions with a real Kafka broker between them. */
@Large
@Timeout(240)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class RegionsTest {
    private static final Path JARS = Path.of("../../tests/kafka/target/broker");

    private Path directory;
    private final int port = FreePort.find();
    private final int controllerPort = FreePort.find();
    private LocalBroker broker;
    private Region eu;
    private Region us;

    @BeforeAll
    void start(@TempDir Path temporary) throws IOException {
        directory = temporary;
        startBroker();
        eu = new Region("eu", directory, broker.address(), "repl-backlog-size 1mb");
        us = new Region("us", directory, broker.address());
        eu.ask("set r:before 1");
        eu.startRelay();
        us.startRelay();
        awaitHeard(eu, us);
        awaitHeard(us, eu);
    }

    private void startBroker() throws IOException {
        broker = LocalBroker.start(JARS, port, controllerPort, directory.resolve("kafka"));
    }

    @AfterAll
    void stop() throws IOException {
        if (eu != null) {
            eu.close();
        }
        if (us != null) {
            us.close();
        }
        if (broker != null) {
            broker.close();
        }
    }

    private static void awaitReply(String expected, Callable<String> reply) {
        await().atMost(Duration.ofSeconds(60))
                .pollInterval(Duration.ofMillis(50))
                .until(reply, expected::equals);
    }

    /** Waits until a region has heard all that another one has written so far. */
    private static void awaitHeard(Region writer, Region reader) {
        long nowMs = System.currentTimeMillis() + 1; // a clock of this millisecond may be older than the last write
        awaitReply("+OK", () -> reader.ask("region fresh " + (System.currentTimeMillis() - nowMs) + " " + writer.name));
    }

    @Test
    void oldValuesAreForgotten() throws IOException {
        awaitHeard(eu, us); // an earlier test may have told the other region to forget whole slots
        us.ask("set {page}1 old");
        us.ask("set {page}2 same");
        awaitHeard(us, eu);
        eu.ask("set {page}2 same");
        eu.ask("set {page}1 new");

        awaitReply("$-1", () -> us.ask("get {page}1"));
        assertThat(eu.ask("get {page}1")).isEqualTo("new");
        assertThat(us.ask("get {page}2")).isEqualTo("same");
    }

    @Test
    void whatWasThereBeforeTheFirstRelayArrives() {
        awaitReply("1", () -> us.ask("get r:before"));
    }

    @Test
    void invalidateAnswersWhenAllRegionsHaveConfirmed() throws IOException {
        us.ask("config set regions \"eu=1 us=2\"");
        eu.ask("config set regions \"eu=1 us=2\"");
        us.ask("set waited 1 tags 1 t");

        awaitReply("+OK", () -> eu.ask("invalidate tag t regions")); // a busy machine may take longer than it waits
        assertThat(us.ask("get waited")).isEqualTo("$-1");
    }

    @Nightly
    @Test
    void nothingIsMissingAfterBrokerAndRelayWereKilled() throws IOException {
        eu.stopRelays();
        Process relay = eu.startRelayProcess();
        eu.startRelay(); // they share the work, and this one takes it over
        try {
            awaitHeard(eu, us);
            int written = 0;
            for (; written < 1_000; written++) {
                eu.ask("set r:" + written % 700 + " " + written);
            }
            broker.kill();
            for (; written < 2_000; written++) {
                eu.ask("set r:" + written % 700 + " " + written);
            }
            eu.ask("del r:5");
        } finally {
            relay.destroyForcibly();
            relay.onExit().join();
        }
        startBroker();

        awaitHeard(eu, us);
        for (int i = 0; i < 700; i++) {
            assertThat(us.ask("get r:" + i)).as("r:" + i).isEqualTo(eu.ask("get r:" + i));
        }
        assertThat(us.ask("get r:5")).isEqualTo("$-1");
    }

    @Test
    void flushallForgetsWhatIsNotReplicatedElsewhere() throws IOException {
        eu.ask("set r:kept 1");
        eu.ask("set {flushed}1 same");
        us.ask("set {flushed}1 same");
        awaitReply("1", () -> us.ask("get r:kept"));
        eu.ask("flushall");

        awaitReply("$-1", () -> us.ask("get {flushed}1"));
        assertThat(us.ask("get r:kept")).isEqualTo("1");
    }

    @Test
    void aRelayOfAnotherRegionIsRefused() {
        assertThatThrownBy(() -> eu.home().checkRegion("us")).hasMessageContaining("in region 'eu' (expected: 'us'");
    }

    @Test
    void whatTheJournalHasForgottenIsMended() throws IOException {
        us.ask("set {gap}1 old");
        eu.ask("set r:changed old");
        eu.ask("set r:deleted old");
        us.ask("set r:own 1 tags 1 alive");
        us.ask("set r:invalidated 1 tags 1 lost");
        awaitReply("old", () -> us.ask("get r:deleted"));
        awaitHeard(us, eu);
        eu.stopRelays();
        String position = eu.ask("client position");

        eu.ask("set {gap}1 new");
        eu.ask("set r:changed new");
        eu.ask("del r:deleted");
        eu.ask("invalidate tag lost");
        us.ask("set r:theirs 1");
        for (int i = 0; i < 500; i++) {
            eu.ask("set filler " + "x".repeat(50_000));
        }
        assertThat(knowsChangesSince(eu, position)).isFalse();
        long writtenMs = System.currentTimeMillis();
        eu.startRelay(1); // mends one byte a second, and ends before it is done
        awaitReply("$-1", () -> us.ask("get {gap}1"));
        eu.ask("set r:meanwhile 1");
        awaitReply("1", () -> us.ask("get r:meanwhile"));
        await().during(Duration.ofSeconds(1))
                .until(() -> us.ask("region fresh " + (System.currentTimeMillis() - writtenMs) + " eu")
                        .startsWith("-STALE"));
        eu.stopRelays();
        eu.startRelay();

        awaitHeard(eu, us);
        assertThat(us.ask("get r:changed")).isEqualTo("new");
        assertThat(us.ask("get r:deleted")).isEqualTo("$-1");
        assertThat(us.ask("get r:own")).isEqualTo("1");
        assertThat(us.ask("get r:invalidated")).isEqualTo("$-1");
        awaitReply("1", () -> eu.ask("get r:theirs"));
    }

    @Test
    void taggedValuesOutliveEventsThatKafkaHasDropped() throws Exception {
        us.ask("set r:kept:own 1 tags 1 kept");
        eu.ask("set r:kept:theirs 1 tags 1 kept");
        us.ask("set r:ended 1 tags 1 ended");
        awaitHeard(us, eu);
        us.stopRelays();
        eu.ask("invalidate tag ended");
        try (Admin admin = new KafkaAccess(broker.address(), new Properties()).admin()) {
            TopicPartition tags = new TopicPartition("torc-region-eu", 0);
            Callable<Long> end = () -> admin.listOffsets(Map.of(tags, OffsetSpec.latest()))
                    .partitionResult(tags)
                    .get()
                    .offset();
            long before = end.call();
            await().atMost(Duration.ofSeconds(60)).until(() -> end.call() > before + 4);
            admin.deleteRecords(Map.of(tags, RecordsToDelete.beforeOffset(end.call())))
                    .all()
                    .get();
        }
        us.startRelay();

        awaitHeard(eu, us);
        assertThat(us.ask("exists r:ended")).isEqualTo(":0");
        assertThat(us.ask("exists r:kept:own r:kept:theirs")).isEqualTo(":2");
    }

    @Test
    void aServerGetsBackTheWritesThatItHasLost() throws IOException {
        eu.ask("set r:counted 1");
        eu.ask("save");
        eu.ask("set r:counted 100");
        eu.ask("del r:never-there");
        awaitHeard(eu, us);

        eu.restart();
        awaitHeard(eu, us);
        awaitHeard(us, eu);

        assertThat(eu.ask("incr r:counted")).isEqualTo(":101");
        eu.ask("sadd r:never-there a");
        awaitHeard(eu, us);
        assertThat(us.ask("get r:counted")).isEqualTo("101");
        assertThat(us.ask("scard r:never-there")).isEqualTo(":1");
    }

    @Test
    void eventsThatComeAgainChangeNothing() throws Exception {
        eu.ask("set r:again first");
        awaitReply("first", () -> us.ask("get r:again"));
        us.ask("set r:again second");
        us.ask("del r:again");
        eu.ask("incrby r:sum 5");
        awaitReply("5", () -> us.ask("get r:sum"));
        awaitReply("$-1", () -> eu.ask("get r:again"));
        us.stopRelays();
        try (Admin admin = new KafkaAccess(broker.address(), new Properties()).admin()) {
            admin.deleteConsumerGroups(List.of("torc-relay-us")).all().get();
        }
        us.startRelay(); // begins with the oldest event that Kafka has

        awaitHeard(eu, us);
        assertThat(us.ask("get r:sum")).isEqualTo("5");
        assertThat(us.ask("get r:again")).isEqualTo("$-1");
    }

    private static boolean knowsChangesSince(Region region, String position) throws IOException {
        try (TestClient client = region.connect()) {
            client.ask("torc changes " + position + " 1");
            client.reply(); // the shard
            client.reply(); // where its journal ends
            client.reply(); // the time there
            return !client.reply().equals("*-1");
        }
    }

    @Test
    void tagsAreInvalidatedElsewhere() throws IOException {
        us.ask("set tagged 1 tags 1 product:17");
        eu.ask("invalidate tag product:17");

        awaitReply("$-1", () -> us.ask("get tagged"));
    }

    @Test
    void aReplicatedValueOutlivesAnEarlierInvalidationOfItsTag() throws IOException {
        eu.ask("set r:before 1 tags 1 product:18");
        awaitReply("1", () -> us.ask("get r:before"));
        eu.ask("invalidate tag product:18");
        eu.ask("set r:after 1 tags 1 product:18");
        long writtenMs = System.currentTimeMillis() + 1;

        awaitReply("+OK", () -> us.ask("region fresh " + (System.currentTimeMillis() - writtenMs) + " eu"));
        assertThat(us.ask("get r:before")).isEqualTo("$-1");
        assertThat(us.ask("get r:after")).isEqualTo("1");
    }
}
