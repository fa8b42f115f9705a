package dev.torc.commands.data.hyperloglog;

import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.commands.CommandFixture;
import dev.torc.peers.Large;
import dev.torc.peers.RedisServer;
import dev.torc.peers.RespConnection;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Compares random HyperLogLogs with redis-server: the same replies, and the same bytes under each key after each
 * command.
 */
@Large
class HyperLogLogRedisTest {
    private static final long SEED = Long.getLong("torc.seed", 1);
    private static final int COMMANDS = Integer.getInteger("torc.hyperloglog.commands", 300);
    private static final int DAMAGED = COMMANDS / 3;
    private static final int KEYS = 4;

    @TempDir
    Path directory;

    @ParameterizedTest
    @ValueSource(strings = {"0", "200", "3000", "100000"})
    void stringsAreTheSameBytes(String sparseMax) throws IOException {
        try (RedisServer redis = RedisServer.startNewer(directory, "--save", "", "--hll-sparse-max-bytes", sparseMax);
                RespConnection raw = new RespConnection("127.0.0.1", redis.port());
                CommandFixture torc = new CommandFixture()) {
            assertThat(torc.server().settings().set(List.of("hll-sparse-max-bytes", sparseMax), true))
                    .isNull();
            SplittableRandom random = new SplittableRandom(SEED);
            for (int i = 0; i < COMMANDS; i++) {
                String[] words = command(random);
                String when = "seed " + SEED + ", command " + i + ": " + String.join(" ", words);
                assertThat(torc.run(words)).as(when).isEqualTo(raw.call(words).wire());
                assertThat(torc.run("get", words[1]))
                        .as(when)
                        .isEqualTo(raw.call("get", words[1]).wire());
            }
        }
    }

    private static String[] command(SplittableRandom random) {
        List<String> words = new ArrayList<>();
        int kind = random.nextInt(40);
        if (kind == 0) {
            return new String[] {"del", key(random)};
        }
        words.add(kind < 5 ? "pfmerge" : kind < 12 ? "pfcount" : "pfadd");
        words.add(key(random));
        if (kind < 12) {
            for (int i = random.nextInt(4); i > 1; i--) {
                words.add(key(random));
            }
        } else {
            // Now a few, now very many: of the same elements or of others.
            int n = 1 << random.nextInt(random.nextInt(4) == 0 ? 11 : 3);
            int range = 1 << random.nextInt(20);
            for (int i = 0; i < n; i++) {
                words.add("element".substring(0, random.nextInt(8)) + random.nextInt(range));
            }
        }
        return words.toArray(String[]::new);
    }

    private static String key(SplittableRandom random) {
        return "k" + random.nextInt(KEYS);
    }

    /** Changes single bytes anywhere. Torc must reply with Redis's error or use the value, and never crash. */
    @ParameterizedTest
    @ValueSource(ints = {10, 3000})
    void damagedOnesAreRefused(int elements) throws IOException {
        try (RedisServer redis = RedisServer.startNewer(directory, "--save", "");
                RespConnection raw = new RespConnection("127.0.0.1", redis.port());
                CommandFixture torc = new CommandFixture()) {
            SplittableRandom random = new SplittableRandom(SEED);
            String[] add = new String[elements + 2];
            for (int i = 0; i < elements; i++) {
                add[i + 2] = Integer.toString(i);
            }
            add[0] = "pfadd";
            add[1] = "k";
            for (int i = 0; i < DAMAGED; i++) {
                torc.run("del", "k");
                raw.call("del", "k");
                assertThat(torc.run(add)).isEqualTo(raw.call(add).wire());
                int length =
                        Integer.parseInt(raw.call("strlen", "k").wire().strip().substring(1));
                String[] damage = random.nextInt(5) == 0
                        ? new String[] {"append", "k", "\0"}
                        : new String[] {
                            "setrange",
                            "k",
                            Integer.toString(random.nextInt(random.nextBoolean() ? 16 : length)),
                            Character.toString(random.nextInt(256))
                        };
                torc.run(damage);
                raw.call(damage);
                String when = "seed " + SEED + ", round " + i + ", " + String.join(" ", damage);
                assertThat(torc.run("pfcount", "k"))
                        .as(when)
                        .isEqualTo(raw.call("pfcount", "k").wire());
                assertThat(torc.run("pfcount", "k", "l"))
                        .as(when)
                        .isEqualTo(raw.call("pfcount", "k", "l").wire());
                assertThat(torc.run("pfmerge", "l", "k"))
                        .as(when)
                        .isEqualTo(raw.call("pfmerge", "l", "k").wire());
                assertThat(torc.run("pfadd", "k", "x" + i))
                        .as(when)
                        .isEqualTo(raw.call("pfadd", "k", "x" + i).wire());
                raw.call("del", "l");
                torc.run("del", "l");
            }
        }
    }
}
