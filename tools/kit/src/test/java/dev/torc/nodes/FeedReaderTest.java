package dev.torc.nodes;

import static dev.torc.nodes.FeedReader.DEAD_KEYS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.torc.peers.FreePort;
import dev.torc.peers.Large;
import dev.torc.peers.RedisServer;
import dev.torc.replication.ReplicationNode;
import dev.torc.server.RunningServer;
import dev.torc.server.ServerReplication;
import dev.torc.server.TorcServer;
import dev.torc.topology.Node;
import dev.torc.transport.TestCertificates;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A tool that makes the changes of a feed has what the server has. */
@Large
class FeedReaderTest {
    /** Bytes a second that make a copy last so long that a test's commands come in the middle of it. */
    private static final long SLOW = 8 << 20;

    @TempDir
    Path directory;

    private final List<AutoCloseable> open = new ArrayList<>();
    private Server target;
    private FeedMirror mirror;

    private final class Server implements TorcServer.Surroundings {
        final TorcServer torc;
        final Node node;
        final NodeClient client;

        Server(String... lines) throws IOException {
            Path home = Files.createDirectories(directory.resolve("server" + open.size()));
            torc = RunningServer.create(home, this, lines);
            open.add(torc);
            torc.start();
            node = LocalServers.ACCESS.node("127.0.0.1", torc.port());
            client = connect(LocalServers.ACCESS);
        }

        @Override
        public ServerReplication replication(TorcServer server) {
            return new ReplicationNode(server);
        }

        NodeClient connect(NodeAccess access) throws IOException {
            NodeClient more = access.connect(node, 60_000);
            open.add(more);
            return more;
        }

        String ask(String command) throws IOException {
            return client.call(command.split(" ")).text();
        }

        /** Runs a command for each number up to {@code count}, which replaces its {@code #}. */
        void fill(int count, String command) throws IOException {
            for (int i = 0; i < count; i++) {
                client.send(
                        NodeClient.words((Object[]) command.replace("#", "" + i).split(" ")));
            }
            for (int i = 0; i < count; i++) {
                client.answer();
            }
        }

        FeedReader feed(@Nullable String position, String... options) throws IOException {
            return FeedReader.open(connect(LocalServers.ACCESS), position, options);
        }

        void follow(Server primary) throws IOException {
            ask("replicaof 127.0.0.1 " + primary.torc.port());
            awaitTrue(() -> ask("info replication").contains("master_link_status:up"));
        }
    }

    private static void awaitTrue(Callable<Boolean> condition) {
        await().atMost(Duration.ofSeconds(60))
                .pollInterval(Duration.ofMillis(5))
                .until(condition);
    }

    @BeforeEach
    void startTarget() throws IOException {
        target = new Server();
        mirror = new FeedMirror(target.torc.state().keyspace());
    }

    @AfterEach
    void closeAll() throws Exception {
        for (AutoCloseable each : open.reversed()) {
            each.close();
        }
    }

    private static void fill(Server source) throws IOException {
        source.fill(2_000, "set k# " + "v".repeat(200) + " tags 2 t t#");
    }

    private void assertMirrors(Server source, FeedReader feed) throws IOException {
        mirror.catchUp(feed, source.ask("client position"));
        assertThat(target.ask("debug digest")).isEqualTo(source.ask("debug digest"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"appendonly no", "appendonly yes"})
    void aCopyAndItsChangesAddUpToTheServer(String journal) throws IOException {
        Server source = new Server(journal);
        fill(source);
        source.fill(300, "rpush list# a b");
        source.fill(3_000, "hset large # " + "h".repeat(200));
        source.ask("setrange long 1500000 end");
        FeedReader feed = source.feed(null, "MAXRATE", Long.toString(SLOW));
        assertThat(feed.keys()).isEqualTo(2_302);

        for (int turn = 0; !mirror.isCopied; turn++) {
            feed.next(mirror);
            source.ask("lpush list" + turn % 300 + " x");
            source.ask("hdel large " + turn);
            source.ask("append long x");
        }
        source.ask("swapdb 0 1");
        source.ask("set later 1 ex 1000");
        source.ask("setrange longer 3000000 " + "x".repeat(2 << 20));

        assertMirrors(source, feed);
        assertThat(mirror.copies).isOne();
        assertThat(source.ask("wait 1 1")).isEqualTo("0");
        assertThat(source.ask("info replication")).contains("connected_slaves:0");
    }

    @Test
    void valuesOnTheSsdComeOverTls() throws IOException {
        TestCertificates certificates = TestCertificates.shared();
        TestCertificates.Identity identity = certificates.get("server");
        Path authority = certificates.get("ca").certificateFile();
        int port = FreePort.find();
        Server source = new Server(
                "tls-port " + port,
                "tls-cert-file " + identity.certificateFile(),
                "tls-key-file " + identity.keyFile(),
                "tls-auth-clients no",
                "maxmemory 8mb",
                "maxmemory-policy allkeys-lru",
                "ssd-dir " + Files.createDirectories(directory.resolve("ssd")),
                "compression no",
                "ssd-size 256mb");
        String value = "v".repeat(20_000);
        for (int i = 0; i < 600; i++) {
            source.ask("set k" + i + " " + i + value);
        }
        awaitTrue(() -> source.ask("info everything").matches("(?s).*ssd_keys:[1-9].*"));
        NodeAccess tls = NodeAccess.of(null, null, authority, true);
        FeedReader feed = FeedReader.open(tls.connect(tls.node("127.0.0.1", port)), null);
        open.add(feed);

        mirror.catchUp(feed, source.ask("client position"));

        assertThat(target.ask("dbsize")).isEqualTo(source.ask("dbsize"));
        for (int i = 0; i < 600; i++) {
            if (source.ask("exists k" + i).equals("1")) {
                assertThat(target.ask("get k" + i)).isEqualTo(i + value);
            }
        }
    }

    @Test
    void aPositionSurvivesAFailoverWhereTheJournalsAgree() throws IOException {
        Server primary = new Server();
        Server replica = new Server();
        replica.follow(primary);
        primary.ask("rpush list a");
        FeedReader first = primary.feed(null);
        assertMirrors(primary, first);
        String shared = mirror.position;
        primary.ask("rpush list b");
        primary.ask("wait 1 0");
        replica.ask("replicaof no one");
        replica.ask("rpush list c");

        assertMirrors(replica, replica.feed(shared));
        assertThat(mirror.copies).isOne();

        assertMirrors(primary, primary.feed(mirror.position));
        assertThat(mirror.copies).isEqualTo(2);
    }

    @Test
    void aReplicaGivesAFeedButNoDeadKeys() throws IOException {
        Server primary = new Server();
        fill(primary);
        Server replica = new Server();
        replica.follow(primary);
        FeedReader feed = replica.feed(null, DEAD_KEYS);
        primary.ask("set later 1");
        assertMirrors(primary, feed);

        primary.ask("invalidate tag t");

        assertThatThrownBy(() -> mirror.readUntil(feed, () -> false)).hasMessageContaining("READONLY a replica cannot");
    }

    @Test
    void aPositionIsGoodOnlyForItsSlots() throws IOException {
        Server source = new Server();
        source.ask("mset a 1 b 2"); // slots 15495 and 3300
        FeedReader feed = source.feed(null, "SLOTS", "0-8000");
        source.ask("mset {a}2 1 {b}2 2");
        mirror.catchUp(feed, source.ask("client position"));
        assertThat(target.ask("dbsize")).isEqualTo("2");
        assertThat(target.ask("exists b {b}2")).isEqualTo("2");

        assertThat(source.feed(mirror.position, "SLOTS", feed.slots().toString())
                        .copies())
                .isFalse();
        assertThat(source.feed(mirror.position).copies()).isTrue();
    }

    @Test
    void invalidatedKeysAreDeletedOneByOne() throws IOException {
        Server source = new Server();
        fill(source);
        source.ask("invalidate tag t0"); // after this sweep, the next one would wait for a minute
        FeedReader feed = source.feed(null, DEAD_KEYS);
        assertMirrors(source, feed);

        source.ask("invalidate tag t1 t2");
        source.ask("exists k1");
        assertMirrors(source, feed);
        assertThat(target.ask("dbsize")).isEqualTo("1997");

        feed.close();
        source.ask("invalidate tag t");
        source.ask("set k5 new tags 1 t");
        source.ask("client pause 100000 write");
        assertMirrors(source, source.feed(mirror.position, DEAD_KEYS));
        assertThat(target.ask("dbsize")).isEqualTo("1");
        assertThat(mirror.copies).isOne();
    }

    @Test
    void keysThatDiedDuringACopyAreOwedUntilTheyAreDeleted() throws IOException {
        Server source = new Server();
        fill(source);
        source.fill(100, "set ballast# " + "b".repeat(200_000)); // more than the connection holds
        FeedReader feed = source.feed(null, DEAD_KEYS);
        mirror.readUntil(feed, () -> mirror.entries > 100);

        source.ask("invalidate tag t");
        long end = FeedReader.offset(source.ask("client position"));
        for (int i = 0; mirror.position == null || FeedReader.wholeOffset(mirror.position) < end; i++) {
            assertThat(i).as("messages").isLessThan(100_000);
            source.ask("invalidate tag never-pausing");
            feed.next(mirror);
        }

        assertThat(target.ask("dbsize")).isEqualTo("100");
    }

    @Test
    void anInvalidationThatLeftNoTraceNeedsACopy() throws IOException {
        Server source = new Server();
        fill(source);
        assertMirrors(source, source.feed(null));
        source.ask("set untagged 1");
        source.ask("invalidate tag t");

        assertMirrors(source, source.feed(mirror.position, DEAD_KEYS));

        assertThat(mirror.copies).isEqualTo(2);
    }

    @Test
    void functionsAndUsersComeAsNotes() throws IOException {
        Server source = new Server();
        String library = "#!lua name=lib\nredis.register_function('f', function() return 1 end)";
        source.client.call("function", "load", library);
        source.ask("acl setuser ann on");
        FeedReader feed = source.feed(null);
        mirror.readUntil(feed, () -> mirror.isCopied);
        assertThat(mirror.notes).hasSize(3).startsWith("1 function " + library);
        assertThat(mirror.notes.get(1)).startsWith("1 user ann on ");
        String ann = mirror.notes.get(1).substring(2);
        mirror.notes.clear();

        source.ask("function delete lib");
        source.ask("acl deluser ann");
        mirror.readUntil(feed, () -> mirror.notes.size() == 2);

        assertThat(mirror.notes).containsExactly("0 function " + library, "0 " + ann);
    }

    @Test
    void aUserSeesOnlyWhatItsRightsCover() throws IOException {
        Server source = new Server();
        source.ask("acl setuser tool on >secret +torc|feed ~some*");
        NodeClient client = source.connect(new NodeAccess("secret", null, "tool"));
        assertThatThrownBy(() -> FeedReader.open(client, null))
                .isInstanceOf(NoFeedException.class)
                .hasMessageContaining("NOPERM a feed shows all keys");

        source.ask("acl setuser tool %R~*");
        FeedReader feed = FeedReader.open(client, null);
        mirror.readUntil(feed, () -> mirror.isCopied);
        assertThat(feed.hasUsers()).isFalse();
        assertThat(mirror.notes).isEmpty();

        source.ask("acl setuser tool resetkeys");
        source.ask("set secret 1");
        assertThatThrownBy(() -> mirror.readUntil(feed, () -> false)).hasMessageContaining("NOPERM");
        assertThat(target.ask("dbsize")).isEqualTo("0");
    }

    @Test
    void aCopyThatWaitsForItsRateIsNotSilent() throws IOException {
        Server source = new Server();
        source.ask("setrange long 1000000 end"); // at this rate, its first piece takes days
        FeedReader feed = source.feed(null, "MAXRATE", "1");

        for (int message = 0; message < 5; message++) {
            feed.next(mirror);
        }

        assertThat(mirror.isCopied).isFalse();
    }

    @Test
    void badRequestsAndTooManyFeedsAreRefused() throws IOException {
        Server source = new Server();
        assertThatThrownBy(() -> source.feed("yesterday"))
                .isInstanceOf(RefusedException.class)
                .hasMessageContaining("ERR position (expected:");
        assertThatThrownBy(() -> source.ask("torc feed maxrate -1")).hasMessageContaining("MAXRATE (expected:");
        assertThatThrownBy(() -> source.ask("torc feed slots")).hasMessageContaining("syntax error");
        assertThatThrownBy(() -> source.ask("torc feed slots 16384")).hasMessageContaining("expected:");
        String[] start = source.ask("client position").split("-", -1);
        source.ask("set key value");
        String inAFrame = start[0] + "-" + (Long.parseLong(start[1]) + 8) + "-" + start[2];
        FeedReader first = source.feed(inAFrame);
        assertThat(first.copies()).isTrue();

        for (int i = 1; i < 16; i++) {
            source.feed(null);
        }
        assertThatThrownBy(() -> source.feed(null)).hasMessageContaining("TRYAGAIN too many feeds");

        first.close();
        await().atMost(Duration.ofSeconds(60))
                .ignoreExceptionsInstanceOf(RefusedException.class)
                .until(() -> source.feed(null).copies());
    }

    @Test
    void redisHasNoFeed() throws Exception {
        try (RedisServer redis = RedisServer.start(directory);
                NodeClient client = LocalServers.ACCESS.connect(LocalServers.ACCESS.node("127.0.0.1", redis.port()))) {
            assertThatThrownBy(() -> FeedReader.open(client, null)).isInstanceOf(NoFeedException.class);
            assertThat(client.call("PING").text()).isEqualTo("PONG");
        }
    }
}
