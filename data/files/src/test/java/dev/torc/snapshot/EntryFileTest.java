package dev.torc.snapshot;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.torc.journal.Effects;
import dev.torc.memory.NativeBuffer;
import dev.torc.snapshot.rdb.RdbFormatException;
import dev.torc.store.Change;
import dev.torc.store.Record;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Files of entries, as tools write and read them. */
class EntryFileTest {
    private final Data data = new Data(1);
    private final List<byte[]> effects = new ArrayList<>();

    EntryFileTest() {
        data.keyspace.sink(change -> effects.add(Effects.toArray(change)));
    }

    @AfterEach
    void close() {
        data.close();
    }

    /** Returns a file of all changes so far. */
    private byte[] write(boolean compress) throws IOException {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        try (EntryFileWriter writer =
                new EntryFileWriter(data.keyspace.pages(), SnapshotSink.of(out), Map.of("a", "b=c"), compress)) {
            for (byte[] effect : effects) {
                try (NativeBuffer bytes = NativeBuffer.copyOf(effect)) {
                    writer.add(new Effects().of(bytes.address(), bytes.size()).next());
                }
            }
            writer.end();
            assertThat(writer.bytesWritten()).isEqualTo(out.size());
        }
        return out.toByteArray();
    }

    private List<byte[]> read(byte[] file) throws IOException {
        List<byte[]> found = new ArrayList<>();
        try (EntryFileReader reader =
                EntryFileReader.open(data.keyspace.pages(), SnapshotSource.of(new ByteArrayInputStream(file)))) {
            assertThat(reader.facts()).containsExactly(Map.entry("a", "b=c"));
            reader.forEach(effect -> found.add(Effects.toArray(effect)));
        }
        return found;
    }

    private void changeMuch() {
        for (int i = 0; i < 20_000; i++) {
            data.set(i % 3, "key " + i % 7000, "value " + i, Record.NEVER);
            String element = "element " + i;
            data.edit(
                    0,
                    "list " + i % 5,
                    Record.LIST,
                    Data.NOW,
                    list -> list.insert(0, data.value(element), element.length()));
            if (i == 9000) {
                data.set(1, "long", "x".repeat(2 << 20), Data.NOW + 1);
                data.keyspace.lockAll();
                data.keyspace.swap(0, 1);
                data.keyspace.flush(2);
                data.keyspace.note(0, "a note", 7);
                data.keyspace.unlockAll();
            }
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void effectsComeBackInOrder(boolean compress) throws IOException {
        changeMuch();
        byte[] file = write(compress);
        assertThat(EntryFile.begins(Arrays.copyOf(file, EntryFile.HEADER_BYTES)))
                .isTrue();
        assertThat(file.length
                        < effects.stream().mapToInt(effect -> effect.length).sum())
                .isEqualTo(compress);
        assertThat(read(file).toArray(byte[][]::new)).isDeepEqualTo(effects.toArray(byte[][]::new));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void eachChangedMissingOrSurplusByteIsNoticed(boolean compress) throws IOException {
        data.set(0, "key", "x".repeat(100), Record.NEVER);
        byte[] file = write(compress);
        for (int i = 0; i < file.length; i++) {
            byte[] changed = file.clone();
            changed[i] ^= 1;
            byte[] cut = Arrays.copyOf(file, i);
            assertThatThrownBy(() -> read(changed)).isInstanceOf(RdbFormatException.class);
            assertThatThrownBy(() -> read(cut)).hasMessageContaining("ends before its end mark");
        }
        assertThatThrownBy(() -> read(Arrays.copyOf(file, file.length + 1))).hasMessageContaining("more bytes follow");
    }

    @Test
    void anEntryThatCannotBeLoadedIsNoticed() throws IOException {
        Change set = new Change().begin(Change.Effect.SET, Change.Cause.COMMAND, 0, 0);
        effects.add(Effects.toArray(set.value(Record.SET, 0, data.value("\4\0\0\0\1a\1a"), 8)));
        byte[] file = write(false);
        assertThatThrownBy(() -> read(file)).hasMessageContaining("an entry twice");
    }
}
