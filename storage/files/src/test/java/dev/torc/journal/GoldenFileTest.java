package dev.torc.journal;

import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.storage.MemoryStorage;
import dev.torc.store.Change;
import dev.torc.store.Record;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/**
 * The format stays what it is: {@code journal-vN.hex} is a file of version N, which is read by every version to come.
 * The newest is written by this one byte for byte.
 */
class GoldenFileTest {
    private static final String FILE = "journal-0000000000000000000-000.log";

    @Test
    void versionOneIsReadAsEver() throws IOException {
        try (Changes changes = new Changes(1000)) {
            List<String> expected = new ArrayList<>();
            for (List<Function<Changes, Change>> group : contents()) {
                expected.add(group.stream()
                        .map(change -> Changes.describe(change.apply(changes)))
                        .collect(Collectors.joining("; ")));
            }
            JournalCheck check = read("journal-v1.hex", expected);
            assertThat(check.epochs()).isEqualTo(EpochTable.EMPTY);
        }
    }

    @Test
    void versionsTwoAndThreeAreReadAndVersionThreeIsWritten() throws IOException {
        MemoryStorage written = new MemoryStorage();
        List<String> expected;
        EpochTable epochs;
        try (JournalFixture f = new JournalFixture(written, JournalFixture.small(FsyncPolicy.ALWAYS))) {
            f.journal.beginEpoch(new Epoch(7, 0x1234_5678_9ABC_DEF0L));
            List<List<Function<Changes, Change>>> groups = contents();
            for (int i = 0; i < groups.size(); i++) {
                List<Function<Changes, Change>> group = groups.get(i);
                f.group(() -> group.forEach(change -> f.append(change.apply(f.changes))));
                if (i == 0) {
                    f.runDisk();
                }
            }
            f.runDisk();
            expected = f.appended;
            epochs = f.journal.epochs();
        }
        assertThat(written.list()).containsExactly(FILE);
        assertThat(HexFormat.of().formatHex(written.bytes(FILE)))
                .isEqualTo(HexFormat.of().formatHex(golden("journal-v3.hex")));
        assertThat(read("journal-v2.hex", expected).epochs()).isEqualTo(epochs);
        assertThat(read("journal-v3.hex", expected).epochs()).isEqualTo(epochs);
    }

    private static List<List<Function<Changes, Change>>> contents() {
        return List.of(
                List.of(x -> x.set(0, "key", "value", Record.NEVER)),
                List.of(x -> x.set(15, "timed", "", 1_700_000_000_123L)),
                List.of(
                        x -> x.delete(1, "expired", Change.Cause.EXPIRED),
                        x -> x.delete(1, "evicted", Change.Cause.EVICTED),
                        x -> x.expireAt(2, "key", 1_800_000_000_000L)),
                List.of(x -> x.setRange(3, "key", "bytes", 536_870_000)),
                List.of(x -> x.flush(4)),
                List.of(x -> x.swap(5, 6)));
    }

    private static JournalCheck read(String name, List<String> expected) throws IOException {
        MemoryStorage storage = new MemoryStorage();
        storage.put(FILE, golden(name));
        List<String> found = new ArrayList<>();
        JournalCheck check = JournalScan.run(storage, 0, JournalFixture.collectInto(found));
        assertThat(found).isEqualTo(expected);
        assertThat(check.frames()).isEqualTo(6);
        assertThat(check.effects()).isEqualTo(8);
        assertThat(check.isTorn()).isFalse();
        return check;
    }

    /** A file's bytes in hexadecimal; a long row of zeros is written as its length. */
    private static byte[] golden(String name) throws IOException {
        try (InputStream in = Objects.requireNonNull(GoldenFileTest.class.getResourceAsStream(name))) {
            StringBuilder hex = new StringBuilder();
            for (String line : new String(in.readAllBytes(), StandardCharsets.US_ASCII).split("\n")) {
                hex.append(line.endsWith(" zeros") ? "00".repeat(Integer.parseInt(line.split(" ")[0])) : line);
            }
            return HexFormat.of().parseHex(hex);
        }
    }
}
