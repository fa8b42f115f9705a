package dev.torc.snapshot;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.torc.snapshot.rdb.RdbFormatException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Files of Redis 8.6 and 8.8 and Valkey 9.0, each of a node of a cluster. What Torc cannot store is named and left out.
 */
class NewerServersTest {
    private static final long EXPIRY_MS = 4_102_444_800_000L;

    private static byte[] file(String name) throws Exception {
        try (InputStream in = NewerServersTest.class.getResourceAsStream(name)) {
            return Objects.requireNonNull(in).readAllBytes();
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"redis-8.6.rdb", "redis-8.8.rdb", "valkey-9.0.rdb"})
    void whatIsKnownIsLoaded(String name) throws Exception {
        try (Data data = new Data(1)) {
            SnapshotLoader.Result result = data.load(file(name));

            Map<String, Data.Entry> entries = data.entries();
            assertThat(entries.keySet())
                    .containsExactlyInAnyOrder(
                            "0 text",
                            "0 expiring",
                            "0 hash",
                            "0 persisted",
                            "0 large-persisted",
                            "0 fields-expire",
                            "0 large-fields-expire",
                            "0 list",
                            "0 set",
                            "0 scores",
                            "0 stream");
            assertThat(entries)
                    .containsEntry("0 text", new Data.Entry("value", -1))
                    .containsEntry("0 expiring", new Data.Entry("value", EXPIRY_MS))
                    .containsEntry("0 persisted", new Data.Entry("HASH [a=1, b=2]", -1))
                    .containsEntry("0 scores", new Data.Entry("SORTED_SET [a=1.0, b=2.5]", -1));
            assertThat(Objects.requireNonNull(entries.get("0 large-persisted")).value())
                    .contains("f7=7,", "f600=600");
            assertThat(Objects.requireNonNull(entries.get("0 stream")).value()).contains("group", "consumer");
            assertThat(Objects.requireNonNull(entries.get("0 fields-expire")).value())
                    .isEqualTo("HASH [a=1@4102444800000, b=2]");
            assertThat(Objects.requireNonNull(entries.get("0 large-fields-expire"))
                            .value())
                    .contains("@" + EXPIRY_MS);
            assertThat(result.unsupported().count())
                    .isEqualTo(name.equals("redis-8.8.rdb") ? 2 : name.startsWith("redis") ? 1 : 0);
        }
    }

    @Test
    void arraysAreNamed() throws Exception {
        try (Data data = new Data(1)) {
            SnapshotLoader.Result result = data.load(file("redis-8.8.rdb"));

            assertThat(result.unsupported().toString()).contains("'array' (an array)");
        }
    }

    /** Consumers can give entries back in Redis 8.8. They stay pending, without a consumer. */
    @Test
    void entriesThatConsumersGaveBackStayPending() throws Exception {
        try (Data data = new Data(1)) {
            data.load(file("redis-8.8.rdb"));

            assertThat(Objects.requireNonNull(data.entries().get("0 stream")).value())
                    .contains("[group 3-1 3[consumer1798022760328[2-1 1798022760328 1]], released 1-1, released 3-1]");
        }
    }

    @Test
    void valuesOfModulesAreNamed() throws Exception {
        try (Data data = new Data(1)) {
            SnapshotLoader.Result result = data.load(file("redis-8.6.rdb"));

            assertThat(result.unsupported().count()).isEqualTo(1);
            assertThat(result.unsupported().toString()).contains("'vectors' (a value of the module vectorset)");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"redis-8.6.rdb", "redis-8.8.rdb", "valkey-9.0.rdb"})
    void theCheckFindsTheSame(String name) throws Exception {
        try (Data data = new Data(1)) {
            SnapshotLoader.Result loaded = data.load(file(name));
            RdbCheck.Result checked = RdbCheck.run(Data.source(file(name)), 1);

            assertThat(checked.keys()).isEqualTo(loaded.loaded());
            assertThat(checked.unsupported().count())
                    .isEqualTo(loaded.unsupported().count());
        }
    }

    /** Another node owns the keys of slots that are being imported, and this file has only some of them. */
    @Test
    void aFileOfValkeyInTheMiddleOfASlotMoveSaysWhatToDo() {
        byte[] file = "VALKEY080\363\3job\1\0\5\377\0\0\0\0\0\0\0\0".getBytes(StandardCharsets.ISO_8859_1);

        assertThatThrownBy(() -> RdbCheck.run(Data.source(file), 1))
                .isInstanceOf(RdbFormatException.class)
                .hasMessageContaining("let the migration end and save again");
    }

    /** A loader cannot skip a value whose length it does not know. */
    @Test
    void theKeyOfAnUnknownTypeIsNamed() throws Exception {
        byte[] file = {'R', 'E', 'D', 'I', 'S', '0', '0', '7', '9', 77, 3, 'k', 'e', 'y', 1, 'v', -1};
        try (Data data = new Data(1)) {
            assertThatThrownBy(() -> data.load(file))
                    .isInstanceOf(RdbFormatException.class)
                    .hasMessageContaining("type or opcode 77 of the key 'key' at offset 9");
        }
    }
}
