package dev.torc.replication;

import static dev.torc.replication.FollowTest.awaitTrue;
import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.peers.Large;
import dev.torc.peers.RedisServer;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Replies about replication have the same form as those of redis-server. */
@Large
class RedisRepliesTest {
    private static final Pattern NUMBERS = Pattern.compile("\\d+");

    /** Fields that only Torc has, and fields that are present only at times. */
    private static final List<String> OWN = List.of(
            "master_lag_bytes",
            "master_lag_ms",
            "master_link_problem",
            "master_sync_keys_copied",
            "diverged_writes_saved");

    @TempDir
    Path directory;

    @Test
    void rolesAnswerAsInRedis() throws IOException {
        try (RedisServer redis = RedisServer.start(directory, "--save", "", "--repl-diskless-sync-delay", "0");
                RedisServer redisReplica =
                        RedisServer.start(directory, "--save", "", "--replicaof", "127.0.0.1 " + redis.port());
                Node torc = new Node(directory, "torc");
                Node torcReplica = new Node(directory, "replica")) {
            torcReplica.follow(torc);
            awaitTrue(torcReplica::isLinked);
            awaitTrue(() -> redisReplica.text("INFO", "replication").contains("master_link_status:up"));
            awaitTrue(() -> redis.text("INFO", "replication").contains("state=online"));
            awaitTrue(() -> torc.ask("info replication").contains("state=online"));

            assertThat(fields(torc.ask("info replication"))).isEqualTo(fields(redis.text("INFO", "replication")));
            assertThat(fields(torcReplica.ask("info replication")))
                    .isEqualTo(fields(redisReplica.text("INFO", "replication")));

            for (String command :
                    List.of("set a 1", "wait 1 0", "failover", "failover abort", "replicaof 127.0.0.1 99999")) {
                assertSame(torcReplica, redisReplica, command);
            }
            for (String command : List.of(
                    "wait 0 0",
                    "wait 1 -1",
                    "wait a 0",
                    "wait 1 a",
                    "failover force",
                    "failover to 127.0.0.1 1",
                    "failover to 127.0.0.1 1 force",
                    "replicaof no one",
                    "client kill type master")) {
                assertSame(torc, redis, command);
            }
        }
    }

    /** Compares errors up to the end of their first sentence, because explanations differ. */
    private static void assertSame(Node torc, RedisServer redis, String command) throws IOException {
        String expected = RedisServer.textOf(redis.command(command.split(" ", -1)));
        try (var client = torc.connect()) {
            String reply = client.ask(command);
            assertThat(firstSentence(reply.replaceFirst("^[+:]", "")))
                    .as(command)
                    .isEqualTo(firstSentence(expected));
        }
    }

    private static String firstSentence(String reply) {
        int end = reply.indexOf(". ");
        return end < 0 ? reply : reply.substring(0, end);
    }

    /** Returns the lines in order, with each number replaced by #. */
    private static List<String> fields(String info) {
        return Arrays.stream(info.split("\r\n", -1))
                .filter(line -> OWN.stream().noneMatch(own -> line.startsWith(own + ":")))
                .map(line -> line.replaceAll(",lag_bytes=.*", ""))
                .map(line -> line.startsWith("master_replid") ? "master_replid" : line)
                .map(line -> NUMBERS.matcher(line).replaceAll("#"))
                .toList();
    }
}
