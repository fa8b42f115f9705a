package dev.torc.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.torc.journal.BadFrameException;
import dev.torc.journal.Effects;
import dev.torc.journal.EpochTable;
import dev.torc.journal.Journal;
import dev.torc.journal.JournalReader;
import dev.torc.journal.PositionGoneException;
import dev.torc.journal.ReplicaAppender;
import dev.torc.peers.Large;
import dev.torc.persistence.ReplicationJournal;
import dev.torc.server.TorcServer.Surroundings;
import dev.torc.store.ChangeReplay;
import dev.torc.store.Keyspace;
import dev.torc.store.hashing.Key;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Two servers whose journals the test connects directly, without a link. */
@Large
class ReplicationJournalTest {
    private static final String FILES = "appendonly yes";

    @TempDir
    Path directory;

    private final ArrayList<AutoCloseable> open = new ArrayList<>();

    /** One of the two servers, which can be restarted. */
    private final class Node {
        final Path home;
        TorcServer server;
        TestClient client;

        Node(String name, String... lines) throws IOException {
            home = Files.createDirectories(directory.resolve(name));
            server = start(false, lines);
            client = new TestClient(server.port());
        }

        private TorcServer start(boolean asReplica, String... lines) throws IOException {
            TorcServer started = RunningServer.create(home, Surroundings.none(), lines);
            open.add(started);
            if (asReplica) {
                started.replicationJournal().startAsReplica();
            }
            started.start();
            return started;
        }

        void restart(boolean asReplica, String... lines) throws IOException {
            client.close();
            server.close();
            server = start(asReplica, lines);
            client = new TestClient(server.port());
        }

        ReplicationJournal journal() {
            return server.replicationJournal();
        }

        Journal log() {
            return Objects.requireNonNull(journal().journal());
        }

        void write(Random random, int commands) throws IOException {
            for (int i = 0; i < commands; i++) {
                String key = "k" + random.nextInt(300);
                client.ask(
                        switch (random.nextInt(8)) {
                            case 0 -> "del " + key;
                            case 1 -> "append " + key + " " + "y".repeat(random.nextInt(50));
                            case 2 -> "mset " + key + " 1 other" + key + " 2";
                            case 3 -> "set " + key + " " + "x".repeat(random.nextInt(60_000));
                            case 4 -> "set " + key + " v px 10000000";
                            default -> "set " + key + " " + i;
                        });
            }
        }

        String digest() throws IOException {
            return client.ask("debug digest");
        }

        long commonWith(Node primary) {
            return EpochTable.commonPosition(
                    log().epochs(),
                    log().endPosition(),
                    primary.log().epochs(),
                    primary.log().endPosition());
        }
    }

    @AfterEach
    void close() throws Exception {
        for (AutoCloseable closed : open.reversed()) {
            closed.close();
        }
    }

    /** Makes a replica of a server whose journal has everything from its start on. */
    private static ReplicaAppender copyOfNothing(Node replica, long position, EpochTable epochs) throws IOException {
        replica.journal().beginCopy();
        assertThat(replica.journal().journal()).isNull();
        return replica.journal().endCopy(position, epochs);
    }

    private static void follow(Node primary, Node replica, ReplicaAppender appender) throws Exception {
        appender.epochs(primary.log().epochs());
        try (JournalReader reader = primary.log().reader(appender.end())) {
            long end = primary.log().endPosition();
            await().pollInSameThread()
                    .until(
                            () -> { // another thread hands the journal's last part to readers
                                follow(reader, replica.server.state().keyspace(), appender);
                                return appender.end() >= end;
                            });
        }
        assertThat(appender.end()).isEqualTo(primary.log().endPosition());
        assertThat(replica.log().endPosition()).isEqualTo(appender.end());
        assertThat(replica.digest()).isEqualTo(primary.digest());
    }

    private static void follow(JournalReader reader, Keyspace keyspace, ReplicaAppender appender) throws Exception {
        Effects effects = new Effects();
        Key key = new Key();
        while (reader.poll((frame, length, position, next) -> {
                    check(appender, frame);
                    while (!appender.hasRoom()) {
                        Thread.onSpinWait();
                    }
                    effects.of(frame);
                    while (effects.hasNext()) {
                        ChangeReplay.apply(keyspace, effects.next(), key, 0);
                    }
                    appender.append(); // a link has the partitions locked for all of it
                })
                > 0) {}
    }

    private static void check(ReplicaAppender appender, long frame) {
        try {
            appender.check(frame, 1 << 20);
        } catch (BadFrameException e) {
            throw new AssertionError(e);
        }
    }

    @Test
    @Timeout(60)
    void aPrimaryWithReplicasStopsIfAReloadLeavesHalfOfItsData() throws Exception {
        Node primary = new Node("primary", FILES);
        primary.journal().want();
        primary.write(new Random(1), 100);
        await().until(() -> primary.client.ask("bgrewriteaof").startsWith("+"));
        await().until(() -> primary.client.info("aof_rewrite_in_progress").equals("0")
                && primary.client.info("aof_rewrite_scheduled").equals("0"));
        List<Path> bases = bases(primary.home);
        assertThat(bases).isNotEmpty();
        for (Path base : bases) {
            byte[] bytes = Files.readAllBytes(base);
            Files.write(base, Arrays.copyOf(bytes, bytes.length / 2));
        }

        primary.client.send("debug loadaof\r\n");

        primary.server.awaitEnd();
        assertThat(bases(primary.home)).isEqualTo(bases);
    }

    private static List<Path> bases(Path home) throws IOException {
        try (Stream<Path> files = Files.walk(home)) {
            return files.filter(file -> file.toString().endsWith(".rdb"))
                    .sorted()
                    .toList();
        }
    }

    @Test
    void aServerWithoutFilesHasAJournalWhileReplicasFollow() throws Exception {
        Node primary = new Node("primary");
        Node replica = new Node("replica");
        assertThat(primary.journal().journal()).isNull();
        Journal log = primary.journal().want();
        long start = log.endPosition();
        primary.write(new Random(1), 500);
        ReplicaAppender appender = copyOfNothing(replica, start, log.epochs());
        follow(primary, replica, appender);
        assertThat(primary.client.info("aof_enabled")).isEqualTo("0");

        primary.journal().release();
        assertThat(primary.journal().journal()).isNull();
        primary.write(new Random(2), 100);
    }

    @Test
    void appendonlyMayBeSwitchedWhileReplicasFollow() throws Exception {
        Node primary = new Node("primary");
        Node replica = new Node("replica", FILES);
        Journal log = primary.journal().want();
        ReplicaAppender appender = copyOfNothing(replica, log.endPosition(), log.epochs());
        Random random = new Random(3);
        for (String on : new String[] {"yes", "no", "yes"}) {
            primary.write(random, 100);
            if (on.equals("no")) {
                // Large values may be only in the files, so a replica must have them before the files go.
                follow(primary, replica, appender);
            }
            assertThat(primary.client.ask("config set appendonly " + on)).isEqualTo("+OK");
            assertThat(primary.log()).isSameAs(log);
            primary.write(random, 100);
            follow(primary, replica, appender);
        }
        assertThat(replica.client.ask("config set appendonly no")).isEqualTo("+OK");
        primary.write(random, 100);
        follow(primary, replica, appender);
        assertThat(replica.client.ask("config set appendonly yes")).isEqualTo("+OK");
        primary.write(random, 100);
        follow(primary, replica, appender);

        PersistenceFixture.awaitInfo(primary.client, "aof_rewrite_in_progress", "0");
        PersistenceFixture.awaitInfo(replica.client, "aof_rewrite_in_progress", "0");
        String digest = primary.digest();
        primary.restart(false, FILES);
        replica.restart(true, FILES);
        assertThat(primary.digest()).isEqualTo(digest);
        assertThat(replica.digest()).isEqualTo(digest);
        assertThat(replica.commonWith(primary)).isEqualTo(primary.log().endPosition());
    }

    @Test
    void eitherSideGoesOnAfterARestartAndAfterASwitchOfRoles() throws Exception {
        Node one = new Node("one", FILES);
        Node two = new Node("two", FILES);
        Random random = new Random(4);
        one.write(random, 200);
        ReplicaAppender appender = copyOfNothing(two, 0, one.log().epochs());
        follow(one, two, appender);
        PersistenceFixture.awaitInfo(two.client, "aof_rewrite_in_progress", "0");

        two.restart(true, FILES);
        one.write(random, 200);
        assertThat(two.log().epochs()).isEqualTo(one.log().epochs());
        assertThat(two.commonWith(one)).isEqualTo(two.log().endPosition());
        follow(one, two, two.journal().follow());

        one.restart(false, FILES);
        one.write(random, 200);
        assertThat(one.log().epochs().entries()).hasSize(2);
        assertThat(two.commonWith(one)).isEqualTo(two.log().endPosition());
        follow(one, two, two.journal().follow());

        long agreed = one.log().endPosition();
        two.journal().lead(two.journal().nextEpoch());
        two.write(random, 200);
        assertThat(one.commonWith(two)).isEqualTo(agreed);
        follow(two, one, one.journal().follow());

        String digest = two.digest();
        one.restart(true, FILES);
        two.restart(false, FILES);
        assertThat(one.digest()).isEqualTo(digest);
        assertThat(two.digest()).isEqualTo(digest);
        assertThat(one.commonWith(two)).isEqualTo(two.log().endPosition());
    }

    @Test
    void aCopyThatIsNotCompletedLeavesTheFilesAsTheyWere() throws Exception {
        Node node = new Node("node", FILES);
        node.client.ask("set old 1");
        node.journal().beginCopy();
        node.client.ask("flushall");
        node.client.ask("set half 1");
        assertThat(node.client.ask("bgrewriteaof")).doesNotContain("started");
        assertThat(node.client.ask("save")).startsWith("-ERR");
        node.restart(true, FILES);
        assertThat(node.client.ask("get old")).isEqualTo("1");
        assertThat(node.client.ask("dbsize")).isEqualTo(":1");
    }

    @Test
    void whoIsPromotedDuringACopyGoesOnWithWhatItHas() throws Exception {
        Node node = new Node("node", FILES);
        node.client.ask("set old 1");
        node.journal().beginCopy();
        node.client.ask("flushall");
        node.journal().lead(node.journal().nextEpoch());
        node.client.ask("set new 1");
        PersistenceFixture.awaitInfo(node.client, "aof_rewrite_in_progress", "0");
        node.restart(false, FILES);
        assertThat(node.client.ask("dbsize")).isEqualTo(":1");
        assertThat(node.client.ask("exists new")).isEqualTo(":1");
    }

    /** Loaded data is in no journal, so replicas must copy in full. */
    @Test
    void aReloadEndsWhatReplicasFollow() throws Exception {
        for (String appendonly : new String[] {"no", "yes"}) {
            Node node = new Node("node-" + appendonly, "appendonly " + appendonly);
            node.client.ask("set a 1");
            Journal before = node.journal().want();
            EpochTable epochs = before.epochs();
            assertThat(node.client.ask("debug reload")).isEqualTo("+OK");
            node.client.ask("set b 1");
            assertThat(node.log()).isNotSameAs(before);
            assertThat(EpochTable.commonPosition(
                            epochs,
                            node.log().endPosition(),
                            node.log().epochs(),
                            node.log().endPosition()))
                    .isEqualTo(EpochTable.GONE);
            PersistenceFixture.awaitInfo(node.client, "aof_rewrite_in_progress", "0");
            node.restart(false, "appendonly " + appendonly);
            assertThat(node.client.ask("dbsize")).isEqualTo(appendonly.equals("yes") ? ":2" : ":1");
        }
    }

    @Test
    void aReaderHearsOfTheJournalsEnd() throws Exception {
        Node node = new Node("node");
        try (JournalReader reader = node.journal().want().reader(0)) {
            node.client.ask("set a 1");
            await().until(() -> reader.poll((frame, length, position, next) -> {}) == 1);
            node.journal().release();
            assertThatThrownBy(() -> {
                        while (true) {
                            reader.poll((frame, length, position, next) -> {});
                        }
                    })
                    .isInstanceOf(PositionGoneException.class);
        }
    }
}
