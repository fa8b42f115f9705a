package dev.torc.follow;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.awaitility.Awaitility.await;

import dev.torc.nodes.Cluster;
import dev.torc.peers.RespConnection;
import dev.torc.peers.RespReply;
import dev.torc.server.RunningServer;
import dev.torc.store.marks.Marks;
import java.io.IOException;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;

/** A server for a follower under test, with a connection to it. Its texts are in UTF-8. */
public final class TestCache implements AutoCloseable {
    public static final Duration PATIENCE = Duration.ofSeconds(90);

    private final RunningServer server = new RunningServer();
    private final RespConnection connection = new RespConnection("127.0.0.1", port(), (int) PATIENCE.toMillis());

    public TestCache() throws IOException {}

    private int port() {
        return server.server().port();
    }

    public String address() {
        return "127.0.0.1:" + port();
    }

    public Cluster cluster() {
        return Cluster.at(address());
    }

    /** Runs a command that must not fail. */
    public RespReply call(String... words) {
        return connection.expect(Arrays.stream(words)
                .map(word -> RespReply.latin1(word.getBytes(UTF_8)))
                .toArray(String[]::new));
    }

    public void set(String... keys) {
        Stream.of(keys).forEach(key -> call("SET", key, "old"));
    }

    public void setTagged(String key, String tag) {
        call("SET", key, "old", "TAGS", "1", tag);
    }

    /** Returns those of some keys that exist. */
    public List<String> existing(String... keys) {
        return Stream.of(keys)
                .filter(key -> call("EXISTS", key).text().equals("1"))
                .toList();
    }

    public Marks marks(String source) {
        return Marks.parse(call("REGION", "MARKS", source).items().get(2).text());
    }

    /** Waits until the watermark of a source has passed this moment. */
    public void awaitWatermark(String source) {
        long nowMs = System.currentTimeMillis();
        await().atMost(PATIENCE)
                .pollInSameThread()
                .pollInterval(Duration.ofMillis(10))
                .until(() -> marks(source).heardMs() > nowMs);
    }

    @Override
    public void close() {
        connection.close();
        server.close();
    }
}
