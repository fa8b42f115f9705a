package dev.torc.server;

import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.peers.Large;
import dev.torc.peers.RedisServer;
import dev.torc.peers.RespConnection;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** HOTKEYS against Redis. */
@Large
@Timeout(120)
class HotKeysCommandTest {
    private static final String TIMES = "(-us|-ms)\r\n(:\\d+|\\*\\d+(\r\n\\$\\d+\r\n\\w+\r\n:\\d+)*)";

    private static List<String> play(int port, String script) throws IOException {
        try (RespConnection client = new RespConnection("127.0.0.1", port, 60_000)) {
            return script.lines()
                    .map(line -> line + ": "
                            + withoutTimes(client.call(line.split(" ", -1)).wire()))
                    .toList();
        }
    }

    /** Of a long reply only its length is left. */
    private static String withoutTimes(String reply) {
        return reply.length() > 10_000 ? reply.length() + " bytes" : reply.replaceAll(TIMES, "$1");
    }

    @Test
    void repliesAndBytesAreThoseOfRedis(@TempDir Path directory) throws IOException {
        String script = """
                HOTKEYS GET
                HOTKEYS STOP
                HOTKEYS RESET
                HOTKEYS START
                HOTKEYS START METRICS 0 CPU
                HOTKEYS START METRICS 2 CPU
                HOTKEYS START METRICS 2 NET NET
                HOTKEYS START METRICS 1 x
                HOTKEYS START COUNT 1 METRICS 1 CPU
                HOTKEYS START METRICS 1 CPU COUNT 65
                HOTKEYS START METRICS 1 CPU COUNT
                HOTKEYS START METRICS 1 CPU DURATION 0
                HOTKEYS START METRICS 1 CPU SAMPLE 0
                HOTKEYS START METRICS 1 CPU SLOTS 1 1
                HOTKEYS START METRICS 2 CPU NET COUNT 3
                HOTKEYS START METRICS 1 CPU
                HOTKEYS RESET
                SET a 12345
                GET a
                GET a
                MSET bb 1 bb 2222
                EVAL redis.call('get',KEYS[1]) 1 e
                GET f
                HOTKEYS GET
                HOTKEYS STOP
                GET a
                HOTKEYS GET
                EVAL for\ti=1,40000\tdo\tredis.call('RPUSH',KEYS[1],('v'):rep(100))end 1 list
                HOTKEYS START METRICS 1 NET
                GET a
                LRANGE list 0 -1
                HOTKEYS GET
                HOTKEYS STOP
                HOTKEYS RESET
                HOTKEYS GET
                """;
        try (RedisServer redis = RedisServer.startNewer(directory, "--save", "");
                RunningServer torc = new RunningServer()) {
            assertThat(play(torc.server().port(), script)).containsExactlyElementsOf(play(redis.port(), script));
        }
    }
}
