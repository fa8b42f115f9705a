package dev.torc.commands.generated;

import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.commands.call.spec.CommandSpec;
import dev.torc.peers.Large;
import dev.torc.peers.RedisServer;
import dev.torc.peers.RespConnection;
import dev.torc.peers.RespReply;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Redis 8.8 finds the same keys in generated commands, and demands the same rights for them. */
@Large
class KeysRedisTest {
    private static final int SAMPLES = 40;

    /** The flags of a key that decide about rights. */
    private static final Pattern RIGHTS = Pattern.compile("access|update|insert|delete");

    @Test
    void keysAndTheirRightsAreThoseOfRedis(@TempDir Path directory) throws IOException {
        int compared = 0;
        try (RedisServer redis = RedisServer.startNewer(directory);
                RespConnection connection = new RespConnection("127.0.0.1", redis.port())) {
            for (CommandSpec spec : GeneratedCommandsTest.commandsOnKeys().toList()) {
                compared += compare(spec, connection);
            }
        }
        assertThat(compared).isGreaterThan(100 * SAMPLES);
    }

    /** Returns how many forms of the command were compared. Redis does not know Torc's own commands. */
    private static int compare(CommandSpec spec, RespConnection redis) {
        Random random = new Random(GeneratedCommandsTest.SEED);
        int compared = 0;
        try (Stage stage = new Stage(GeneratedCommandsTest.REGISTRY, spec, random)) {
            Samples samples = new Samples(spec, random, stage.values());
            for (int i = 0; i < SAMPLES; i++) {
                Sample sample = samples.next();
                String[] question = Stream.concat(Stream.of("command", "getkeysandflags"), sample.texts().stream())
                        .toArray(String[]::new);
                RespReply expected = redis.call(question);
                if (!sample.isSpoilt() && !expected.isError()) {
                    assertThat(essence(stage.commands.run(question)))
                            .as("%s", sample)
                            .isEqualTo(essence(expected.wire()));
                    compared++;
                }
            }
        }
        return compared;
    }

    /** Returns the keys and the flags about rights in a reply. */
    private static List<String> essence(String reply) {
        return reply.lines()
                .filter(line -> !line.startsWith("*"))
                .filter(line -> !line.startsWith("+") || RIGHTS.matcher(line).find())
                .toList();
    }
}
