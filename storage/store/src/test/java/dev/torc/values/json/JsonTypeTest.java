package dev.torc.values.json;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.torc.store.types.BuildCommands;
import dev.torc.store.types.Dialect;
import dev.torc.store.types.JsonType;
import dev.torc.values.opaque.DamagedValueException;
import dev.torc.values.opaque.ModuleInput;
import dev.torc.values.opaque.OpaqueBytes;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Deque;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Documents as other servers send and take them. */
class JsonTypeTest {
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
        assertThatThrownBy(() -> load(0)).hasMessage("encoding of ReJSON-RL, 0 (expected: 2 or 3)");
        assertThatThrownBy(() -> load(3, "[")).isInstanceOf(DamagedValueException.class);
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
                stored.scratch.add(left.remove().getBytes(UTF_8));
                return stored.scratch;
            }
        };
        JsonType.TYPE.load(input, stored.value.begin(JsonType.TYPE.number()));
        assertThat(left).isEmpty();
        return stored.text();
    }
}
