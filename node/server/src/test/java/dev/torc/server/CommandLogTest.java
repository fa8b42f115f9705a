package dev.torc.server;

import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.peers.Large;
import dev.torc.peers.RedisServer;
import dev.torc.peers.RespConnection;
import dev.torc.peers.RespReply;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** COMMANDLOG against Valkey, and the shortening of entries against Redis. */
@Timeout(120)
class CommandLogTest {
    @TempDir
    Path directory;

    /** Runs commands, and returns the replies of those that ask a log. Times and addresses are left out. */
    private static List<String> play(int port, String... lines) throws IOException {
        List<String> replies = new ArrayList<>();
        try (RespConnection client = new RespConnection("127.0.0.1", port, 60_000)) {
            for (String line : lines) {
                RespReply reply = client.call(line.split(" ", -1));
                if (line.contains("LOG ")) {
                    replies.add(line + ": " + (reply.kind() == '*' ? entries(reply, line) : reply.wire()));
                }
            }
        }
        return replies;
    }

    private static String entries(RespReply log, String line) {
        return log.items().stream()
                .map(RespReply::items)
                .map(entry -> (line.contains("large") ? entry.get(2).text() : "")
                        + entry.get(3).wire()
                        + entry.get(5).text())
                .toList()
                .toString();
    }

    private void assertSame(RedisServer peer, String... lines) throws IOException {
        try (peer;
                RunningServer torc = new RunningServer()) {
            assertThat(play(torc.server().port(), lines)).containsExactlyElementsOf(play(peer.port(), lines));
        }
    }

    @Large
    @Test
    void theLogsAreValkeys() throws IOException {
        assertSame(
                RedisServer.startValkey(directory, "--save", ""),
                "CLIENT SETNAME ann",
                "SET small " + "v".repeat(10_000),
                "SET large " + "v".repeat(1 << 20),
                "GET small",
                "GET large",
                "COMMANDLOG GET -1 large-request",
                "COMMANDLOG GET -1 large-reply",
                "CONFIG SET commandlog-request-larger-than 200 commandlog-reply-larger-than 10010",
                "SET a " + "v".repeat(171),
                "SET b " + "v".repeat(172),
                "AUTH nobody " + "s".repeat(200),
                "GET small",
                "STRLEN small",
                "COMMANDLOG GET 3 LARGE-REQUEST",
                "COMMANDLOG GET 1 large-reply",
                "COMMANDLOG RESET large-request",
                "COMMANDLOG LEN large-request",
                "COMMANDLOG LEN large-reply",
                "CONFIG SET commandlog-large-reply-max-len 1",
                "MGET small small",
                "COMMANDLOG GET -1 large-reply",
                "CONFIG SET commandlog-reply-larger-than -1",
                "GET large",
                "COMMANDLOG GET -1 large-reply",
                "CONFIG SET commandlog-execution-slower-than 0",
                "PING",
                "COMMANDLOG GET 1 slow",
                "SLOWLOG GET 2",
                "COMMANDLOG GET 1 x",
                "COMMANDLOG GET x x",
                "COMMANDLOG GET -2 slow",
                "COMMANDLOG LEN x",
                "COMMANDLOG RESET");
    }

    @Large
    @Test
    void entriesAreShortenedAsByRedis() throws IOException {
        assertSame(
                RedisServer.startNewer(directory, "--save", ""),
                "CONFIG SET slowlog-log-slower-than 0 slowlog-entry-max-argc 3 slowlog-entry-max-string-len 6",
                "EXISTS 123456 1234567",
                "EXISTS a b c",
                "SLOWLOG GET 2");
    }

    @Test
    void aReplyThatIsWrittenWhileItIsSentIsLoggedWithAllItsBytes() throws IOException {
        try (RunningServer torc = new RunningServer();
                RespConnection client =
                        new RespConnection("127.0.0.1", torc.server().port(), 60_000)) {
            client.expect("EVAL", "for i = 1, 40000 do redis.call('RPUSH', KEYS[1], ('v'):rep(100)) end", "1", "list");
            int bytes = client.expect("LRANGE", "list", "0", "-1").wire().length();

            List<RespReply> log =
                    client.expect("COMMANDLOG", "GET", "-1", "large-reply").items();

            assertThat(log).hasSize(1);
            assertThat(log.getFirst().items().get(2).text()).isEqualTo(Integer.toString(bytes));
        }
    }
}
