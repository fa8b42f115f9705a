package dev.torc.values.json;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import dev.torc.memory.PageHeap;
import dev.torc.store.types.BuildCommands;
import dev.torc.store.types.Dialect;
import dev.torc.store.types.JsonType;
import dev.torc.values.opaque.DamagedValueException;
import dev.torc.values.opaque.ModuleInput;
import dev.torc.values.opaque.OpaqueBuffer;
import dev.torc.values.opaque.OpaqueBytes;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Deque;
import java.util.HexFormat;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Documents as other servers send and take them. */
class JsonTypeTest {
    @AutoClose
    private final PageHeap pages = new PageHeap(1L << 30);

    private final OpaqueBuffer converted = new OpaqueBuffer(pages);

    private final StoredDocument stored = new StoredDocument("{ \"a\": 1 }");

    @AfterEach
    void close() {
        stored.close();
    }

    @Test
    void buildsWithOneCommand() throws IOException {
        List<String> words = new ArrayList<>();
        JsonType.TYPE.build(
                stored.value,
                new BuildCommands(
                        "k".getBytes(UTF_8),
                        Dialect.TORC,
                        command -> Arrays.stream(command).forEach(word -> words.add(new String(word, UTF_8)))));
        assertThat(words).containsExactly("JSON.SET", "k", "$", "{\"a\":1}");
    }

    @Test
    void loadsEncodingsTwoAndThree() {
        assertThat(load(3, "[3]")).isEqualTo("[3]");
        assertThat(load(2, "[2]", "0")).isEqualTo("[2]");
        assertThat(load(2, "[2]", "1", "index", "$.a")).isEqualTo("[2]");
        assertThatThrownBy(() -> load(0)).hasMessage("encoding of ReJSON-RL, 0 (expected: 2 to 4)");
        assertThatThrownBy(() -> load(3, "[")).isInstanceOf(DamagedValueException.class);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            a1616101                           | {"a":1}
            85f6f5602080                       | [null,true,"",-1,[]]
            67c3a922f09f9880                   | "é\\"😀"
            821bffffffffffffffff3b7fffffffffffffff | [18446744073709551615,-9223372036854775808]
            83f93c00fa3dcccccdf97c00           | [1.0,0.10000000149011612,null]
            82d8404201ffd8484201ff             | [[1,255],[1,-1]]
            82d84d42feffd841420102             | [[-2],[258]]
            d84748ffffffffffffffff             | [18446744073709551615]
            a16176d85548cdcccc3d0000803f       | {"v":[0.1,1.0]}
            82d85442662eda0001000042cd3d       | [[0.1],[0.1]]
            d856489a9999999999b93f             | [0.1]
            """)
    void loadsCborWithTypedArrays(String hex, String text) {
        assertThat(load(4, hex)).isEqualTo(text);
        Random random = new Random(hex.hashCode());
        for (int i = 0; i < 300; i++) {
            byte[] damaged = HexFormat.of().parseHex(hex);
            damaged[random.nextInt(damaged.length)] = (byte) random.nextInt();
            Throwable thrown = catchThrowable(() -> load(4, HexFormat.of().formatHex(damaged)));
            assertThat(thrown == null || thrown instanceof DamagedValueException)
                    .as("%s: %s", HexFormat.of().formatHex(damaged), thrown)
                    .isTrue();
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "a16161",
                "0101",
                "4101",
                "d85543000000",
                "d8555a7fffffff00",
                "7a7fffffff61",
                "c249010000000000000000"
            })
    void refusesCborThatIsNoDocument(String hex) {
        assertThatThrownBy(() -> load(4, hex)).isInstanceOf(DamagedValueException.class);
    }

    private String load(int version, String... items) {
        Deque<String> left = new ArrayDeque<>(List.of(items));
        ModuleInput input = new ModuleInput() {
            @Override
            public int version() {
                return version;
            }

            @Override
            public long unsigned() {
                return Long.parseLong(left.remove());
            }

            @Override
            public OpaqueBytes string() {
                stored.scratch.truncate(0);
                stored.scratch.add(
                        version == 4
                                ? HexFormat.of().parseHex(left.remove())
                                : left.remove().getBytes(UTF_8));
                return stored.scratch;
            }

            @Override
            public OpaqueBuffer scratch() {
                converted.truncate(0);
                return converted;
            }
        };
        JsonType.TYPE.load(input, stored.value.begin(JsonType.TYPE.number()));
        assertThat(left).isEmpty();
        return stored.text();
    }
}
