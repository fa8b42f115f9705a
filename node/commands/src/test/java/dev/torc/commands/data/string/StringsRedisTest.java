package dev.torc.commands.data.string;

import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.commands.CommandFixture;
import dev.torc.peers.Large;
import dev.torc.peers.RedisServer;
import dev.torc.peers.RespConnection;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Compares random string commands with redis-server: the replies byte for byte, then each key's value. */
@Large
class StringsRedisTest {
    private static final long SEED = Long.getLong("torc.seed", 1);
    private static final int SEQUENCES = Integer.getInteger("torc.strings.sequences", 150);
    private static final int LENGTH = 40;

    @TempDir
    Path directory;

    @ParameterizedTest
    @ValueSource(ints = {2, 3})
    void generatedCommandsGetRedissReplies(int protocol) throws IOException {
        try (RedisServer redis = RedisServer.startNewer(directory, "--save", "", "--proto-max-bulk-len", "1mb");
                RespConnection raw = new RespConnection("127.0.0.1", redis.port());
                CommandFixture torc = new CommandFixture()) {
            assertThat(torc.server().settings().set(List.of("proto-max-bulk-len", "1mb"), true))
                    .isNull();
            torc.client().protocol(protocol);
            raw.call("HELLO", Integer.toString(protocol));
            for (long seed = SEED; seed < SEED + SEQUENCES; seed++) {
                raw.call("FLUSHALL");
                flush(torc);
                run(new StringRequests(seed), raw, torc, seed);
            }
        }
    }

    private static void run(StringRequests requests, RespConnection raw, CommandFixture torc, long seed)
            throws IOException {
        List<String> history = new ArrayList<>();
        for (int i = 0; i < LENGTH; i++) {
            String[] words = requests.next();
            history.add(Arrays.toString(words));
            String expected = raw.call(words).wire();
            assertThat(torc.run(words))
                    .as(() -> "seed " + seed + "\n" + String.join("\n", history))
                    .isEqualTo(expected);
        }
        for (String key : StringRequests.KEYS) {
            String encoding = raw.call("OBJECT", "ENCODING", key).wire();
            assertThat(torc.run("OBJECT", "ENCODING", key) + expires(torc.run("TTL", key)))
                    .as(() -> "seed " + seed + ", key " + key + "\n" + String.join("\n", history))
                    .isEqualTo(encoding + expires(raw.call("TTL", key).wire()));
        }
    }

    private static String expires(String timeToLive) {
        return timeToLive.startsWith(":-") ? "stays" : "expires";
    }

    private static void flush(CommandFixture torc) {
        torc.keyspace().lockAll();
        try {
            torc.keyspace().flush(0);
        } finally {
            torc.keyspace().unlockAll();
        }
    }
}
