package dev.torc.script;

import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.peers.Large;
import dev.torc.peers.RedisServer;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Compares {@code cjson}, {@code cmsgpack}, {@code struct} and {@code bit} with those of redis-server. */
@Large
class FormatsTest {
    /** What Redis puts behind the text of an error: the script's digest and where it was. */
    private static final Pattern PLACE = Pattern.compile(" script: [0-9a-f]{40}, on @user_script:(\\d+)\\.$");

    private static RedisServer redis;

    private final Sandbox sandbox = new Sandbox();

    @BeforeAll
    static void start(@TempDir Path directory) {
        redis = RedisServer.startNewer(directory);
    }

    @AfterAll
    static void stop() {
        redis.close();
    }

    static List<String> scripts() throws IOException {
        try (InputStream file = Objects.requireNonNull(FormatsTest.class.getResourceAsStream("formats.lua"))) {
            return new String(file.readAllBytes(), StandardCharsets.ISO_8859_1)
                    .lines()
                    .filter(line -> !line.startsWith("--"))
                    .toList();
        }
    }

    @ParameterizedTest
    @MethodSource("scripts")
    void saysWhatRedisSays(String script) {
        assertThat(sandbox.run(script)).isEqualTo(ofRedis(script));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "{",
                "[1,",
                "[1 2]",
                "{1:2}",
                "{\"a\" 1}",
                "{\"a\":1 \"b\"}",
                "nul",
                "nan",
                "-nan",
                "[0x10,+1,01,-0,1.,1e5,1E+2,1e400]",
                "\"abc",
                "\"a\\q\"",
                "\"\\u12\"",
                "\"\\ud800\"",
                "\"\\ud83d\\ude00\"",
                "\"\\ud800\\u0041\"",
                "\"\\udc00\"",
                "\"\\u00e9\\u0000\\u20ac\"",
                "\"a\\/b\\b\\f\\n\\r\\t\\\"\\\\\"",
                "1 2",
                "[1,]",
                "1e",
                "-",
                "--1",
                ".5",
                "1..2",
                "0x",
                "infx",
                "Infinity",
                "'a'",
                "{\"a\":null}",
                "true false",
                "truex",
                "{\"a\":1,}",
                "[1}",
                "{\"a\":1]",
                ",",
                ":",
                "[[]]x",
                " \t\r\n{\"a\":{\"b\":[1,2,{\"c\":null}]}} "
            })
    void readsJsonAsRedisDoes(String json) {
        StringBuilder quoted = new StringBuilder();
        json.chars().forEach(c -> quoted.append(String.format("\\%03d", c)));
        String script = "local v = cjson.decode('" + quoted + "') if type(v) == 'table' then return cjson.encode(v) end"
                + " return tostring(v)";

        assertThat(sandbox.run(script)).isEqualTo(ofRedis(script));
    }

    @Test
    void randomValuesHaveTheSameBytes() {
        Random random = new Random(1);
        for (int i = 0; i < 300; i++) {
            String value = value(random, 0);
            for (String library : List.of("cjson.encode", "cmsgpack.pack")) {
                String script = "return " + library + "(" + value + ")";
                assertThat(sandbox.run(script)).as(script).isEqualTo(ofRedis(script));
            }
        }
    }

    private static String value(Random random, int depth) {
        return switch (random.nextInt(depth > 3 ? 4 : 6)) {
            case 0 -> Integer.toString(random.nextInt(2_000) - 1_000);
            case 1 -> Double.toString(random.nextGaussian() * Math.pow(10, random.nextInt(40) - 20));
            case 2 -> "'" + Integer.toString(random.nextInt(1_000_000), 36) + "'";
            case 3 -> random.nextBoolean() ? "true" : "cjson.null";
            case 4 -> entries(random, depth, false);
            default -> entries(random, depth, true);
        };
    }

    private static String entries(Random random, int depth, boolean named) {
        List<String> entries = new ArrayList<>();
        for (int i = random.nextInt(6); i > 0; i--) {
            String name = Integer.toString(random.nextInt(100_000), 36);
            entries.add((named ? "['" + name + "']=" : "") + value(random, depth + 1));
        }
        return "{" + String.join(",", entries) + "}";
    }

    private static String ofRedis(String script) {
        return PLACE.matcher(redis.text("EVAL", script, "0")).replaceFirst(" @$1");
    }
}
