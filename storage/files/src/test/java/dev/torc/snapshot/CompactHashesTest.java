package dev.torc.snapshot;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.torc.memory.PageHeap;
import dev.torc.peers.Large;
import dev.torc.snapshot.rdb.DumpPayload;
import dev.torc.snapshot.rdb.RdbFormatException;
import dev.torc.store.types.Dialect;
import dev.torc.values.Kind;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The compact hashes of Redis 8.10. The bytes follow the layout in docs/format/rdb.md; no server wrote them. */
class CompactHashesTest {
    private static final String NAMES = "\2" + string("7") + string("name");
    private static final String TEMPLATE = "\362\5" + NAMES;
    private static final String PACKED_VALUES = listpack(5, 42, "Ann");
    private static final String VALUES = "\300\52" + string("Ann");

    private final HeldValue held = new HeldValue();

    @AfterEach
    void close() {
        held.close();
    }

    static Stream<String> valuesOfPayloads() {
        return Stream.of(
                "\35\0" + listpack(7, "name") + PACKED_VALUES,
                "\35\1" + NAMES + PACKED_VALUES,
                "\37\0" + listpack(7, "name") + VALUES,
                "\37\1" + NAMES + VALUES);
    }

    @ParameterizedTest
    @MethodSource("valuesOfPayloads")
    void aPayloadBringsItsNames(String value) {
        HeldValue.Digest expected = expected();

        assertThat(held.read(DumpPayload.withVersion(unsummed(value, 15), 15)).digest())
                .isEqualTo(expected);
        assertThat(held.read(unsummed(value, 15)).digest())
                .as("as HIMPORT SET reaches replicas")
                .isEqualTo(expected);
    }

    @ParameterizedTest
    @MethodSource("valuesOfPayloads")
    void olderServersGetAPlainHashWithAChecksum(String value) {
        for (Dialect dialect : List.of(Dialect.TORC, Dialect.of("redis_version:7.0.15"))) {
            byte[] converted = Objects.requireNonNull(held.convert(unsummed(value, 15), dialect, _ -> {}));

            assertThat(converted).startsWith(4).isEqualTo(DumpPayload.withVersion(converted, 10));
            assertThat(held.read(converted).digest()).isEqualTo(expected());
        }
    }

    @Test
    void payloadsOfEarlierVersionsNeedTheirChecksum() {
        assertThatThrownBy(() -> held.read(unsummed("\0" + string("v"), 10))).hasMessageContaining("checksum");
    }

    static Stream<String> damagedValues() {
        return Stream.of(
                "\35\1" + NAMES + listpack(5, 42),
                "\35\1" + NAMES + listpack(5, 42, "Ann", "more"),
                "\35\1" + NAMES + listpack(),
                "\35\1\2" + string("twice") + string("twice") + PACKED_VALUES,
                "\35\2" + NAMES + PACKED_VALUES,
                "\37\1" + NAMES + string("one"),
                "\37\1\0",
                "\37\1\200\177\377\377\377",
                "\36" + PACKED_VALUES,
                "\40\5" + VALUES);
    }

    @ParameterizedTest
    @MethodSource("damagedValues")
    void damageIsRefused(String value) {
        assertThatThrownBy(() -> held.read(unsummed(value, 15))).isInstanceOf(RdbFormatException.class);
    }

    /** The file has several parts, which workers load without having seen its head. */
    @Large
    @Test
    void aFileHasTheNamesOnce() throws Exception {
        StringBuilder entries = new StringBuilder(TEMPLATE + "\376\0");
        for (int i = 0; i < 60_000; i++) {
            entries.append("\36" + string("packed:" + i) + PACKED_VALUES);
            entries.append("\40" + string("plain:" + i) + "\5" + VALUES);
        }
        byte[] file = file(entries.toString());
        try (Data data = new Data(1);
                ExecutorService workers = Executors.newFixedThreadPool(2)) {
            data.load(file, workers, 2, Data.NOW);

            Map<String, Data.Entry> loaded = data.entries();
            assertThat(loaded).hasSize(120_000);
            assertThat(loaded.values().stream().distinct())
                    .containsExactly(new Data.Entry("HASH [7=42, name=Ann]", -1));
        }
        assertThat(RdbCheck.run(Data.source(file), 1).keys()).isEqualTo(120_000);
    }

    @Test
    void theEntriesOfAFileGivePayloadsThatStandAlone() throws Exception {
        byte[] file = file(TEMPLATE + "\36" + string("a") + PACKED_VALUES + "\40" + string("b") + "\5" + VALUES);
        List<byte[]> payloads = new ArrayList<>();
        try (PageHeap pages = new PageHeap(PageHeap.RANGE)) {
            new RdbWalk(pages, 1).run(Data.source(file), entry -> payloads.add(DumpPayload.ofEntry(entry)));
        }

        assertThat(payloads.stream().map(payload -> held.read(payload).digest()).toList())
                .containsExactly(expected(), expected());
    }

    @Test
    void aTemplateThatIsMissingOrThereTwiceIsNamed() {
        assertThatThrownBy(() -> RdbCheck.run(Data.source(file(TEMPLATE + "\40" + string("k") + "\6" + VALUES)), 1))
                .hasMessageContaining("hash template, 6");
        assertThatThrownBy(() -> RdbCheck.run(Data.source(file(TEMPLATE + "\362\5\1" + string("other"))), 1))
                .hasMessageContaining("hash template, 5");
    }

    @Test
    void namesBeyondTheBoundAreRefused() {
        byte[] file = file("\362\5\200\0\40\0\0" + "\0".repeat(1 << 21));

        assertThatThrownBy(() -> RdbCheck.run(Data.source(file), 1)).hasMessageContaining("at most 32 MB");
    }

    private HeldValue.Digest expected() {
        List<byte[]> words = Stream.of("7", "42", "name", "Ann")
                .map(word -> word.getBytes(ISO_8859_1))
                .toList();
        return held.readWords(Kind.HASH, words).digest();
    }

    private static byte[] file(String items) {
        return ("REDIS0015" + items + "\377" + "\0".repeat(8)).getBytes(ISO_8859_1);
    }

    private static byte[] unsummed(String value, int version) {
        return (value + (char) version + "\0".repeat(9)).getBytes(ISO_8859_1);
    }

    private static String string(String text) {
        return (char) text.length() + text;
    }

    /** Returns a listpack of short texts and small numbers, as a string of the file. */
    private static String listpack(Object... items) {
        StringBuilder body = new StringBuilder();
        for (Object item : items) {
            String encoded = item instanceof String text
                    ? (char) (0x80 | text.length()) + text
                    : Character.toString((Integer) item);
            body.append(encoded).append((char) encoded.length());
        }
        return string((char) (body.length() + 7) + "\0\0\0" + (char) items.length + "\0" + body + "\377");
    }
}
