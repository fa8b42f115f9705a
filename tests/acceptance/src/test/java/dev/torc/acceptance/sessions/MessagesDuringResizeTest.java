package dev.torc.acceptance.sessions;

import static dev.torc.acceptance.sessions.SessionCluster.ADMIN_PASSWORD;
import static dev.torc.acceptance.sessions.SessionCluster.HOST;
import static dev.torc.acceptance.sessions.SessionCluster.await;
import static java.util.function.Predicate.not;
import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.peers.Nightly;
import dev.torc.peers.RespConnection;
import dev.torc.peers.RespReply;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A subscriber gets each event and each message of a shard channel once, while a shard is added and removed. */
@Nightly
class MessagesDuringResizeTest {
    private static final int CHANNELS = 8;
    private static final int SESSIONS = 100;
    private static final int ROUNDS_MAX = 20_000;

    private final Queue<String> heard = new ConcurrentLinkedQueue<>();
    private final AtomicBoolean isOver = new AtomicBoolean();

    @Test
    void noMessageIsLostOrMadeUp(@TempDir Path home) throws IOException, InterruptedException, ExecutionException {
        try (SessionCluster cluster = new SessionCluster(home, "notify-keyspace-events Exn");
                RespConnection client = connect(cluster.port(0));
                RespConnection subscriber = connect(cluster.port(1))) {
            client.callAll(forSessions("SETEX", "2", "x"));
            subscriber.expect("SUBSCRIBE", "__keyevent@0__:expired");
            subscriber.expect("SUBSCRIBE", "__keyevent@0__:new");
            IntStream.range(0, CHANNELS).forEach(i -> subscriber.expect("SSUBSCRIBE", "channel" + i));
            Thread.ofPlatform().daemon().start(() -> listen(subscriber));
            FutureTask<List<String>> published = new FutureTask<>(() -> publish(client));
            Thread.ofPlatform().daemon().start(published);
            try {
                cluster.addShard(0);
                cluster.removeShard();
            } finally {
                isOver.set(true);
            }

            List<String> expected = published.get();
            await().atMost(Duration.ofSeconds(30))
                    .untilAsserted(() -> assertThat(expected)
                            .filteredOn(not(Set.copyOf(heard)::contains))
                            .isEmpty());
            assertThat(heard).doesNotHaveDuplicates().noneMatch(message -> message.contains("session"));
        }
    }

    private static RespConnection connect(int port) throws IOException {
        RespConnection client = new RespConnection(HOST, port, 120_000);
        client.expect("AUTH", ADMIN_PASSWORD);
        return client;
    }

    private static List<List<String>> forSessions(String command, String... arguments) {
        List<List<String>> commands = new ArrayList<>();
        for (int i = 0; i < SESSIONS; i++) {
            List<String> words = new ArrayList<>(List.of(command, "session" + i));
            words.addAll(List.of(arguments));
            commands.add(words);
        }
        return commands;
    }

    private void listen(RespConnection subscriber) {
        for (RespReply reply = subscriber.read(); !reply.equals(RespReply.END); reply = subscriber.read()) {
            heard.add(reply.items().get(1).text() + " " + reply.items().get(2).text());
        }
    }

    /** Keeps the sessions alive, lets other keys expire, and returns the messages that must arrive. */
    private List<String> publish(RespConnection client) throws InterruptedException {
        List<String> expected = new ArrayList<>();
        for (int round = 0; round < ROUNDS_MAX && !isOver.get(); round++) {
            String channel = "channel" + round % CHANNELS;
            client.callAll(forSessions("EXPIRE", "2"));
            client.expect("SET", "timer" + round, "x", "PX", "200");
            client.expect("SPUBLISH", channel, "message" + round);
            expected.add("__keyevent@0__:expired timer" + round);
            expected.add(channel + " message" + round);
            Thread.sleep(5);
        }
        client.callAll(forSessions("PERSIST"));
        return expected;
    }
}
