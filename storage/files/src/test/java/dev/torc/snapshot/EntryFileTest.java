package dev.torc.snapshot;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.torc.journal.Effects;
import dev.torc.journal.EntryCheck;
import dev.torc.memory.NativeBuffer;
import dev.torc.peers.Large;
import dev.torc.snapshot.rdb.RdbFormatException;
import dev.torc.store.AccessHistory;
import dev.torc.store.Change;
import dev.torc.store.CollectionBuffer;
import dev.torc.store.Partition;
import dev.torc.store.Record;
import dev.torc.store.eviction.EvictionPolicy;
import dev.torc.store.hashing.Key;
import dev.torc.store.notes.Notes;
import dev.torc.values.stream.Stream;
import dev.torc.values.stream.StreamId;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Files of entries, as tools and servers write and read them. */
@Large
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
    void aServerLoadsEntriesWithTheirLaterChanges() throws Exception {
        changeMuch();
        try (Data loaded = new Data(2)) {
            assertThat(loaded.loadAll(write(true)).loaded())
                    .isEqualTo(data.entries().size());
            assertThat(loaded.entries()).isEqualTo(data.entries());
            assertThat(loaded.keyspace.notes().all()).containsExactly(new Notes.Note(0, "a note", 7));
        }
    }

    @Test
    void aLoadRefusesUnknownDatabasesAndChangesThatDoNotFit() throws Exception {
        Change change = new Change();
        effects.add(Effects.toArray(change.begin(Change.Effect.DELETE, Change.Cause.COMMAND, 16, 0)));
        assertThatThrownBy(() -> data.loadAll(write(false)))
                .isInstanceOf(RdbFormatException.class)
                .hasMessageContaining("database, 16 (expected: below 16");
        effects.set(
                0,
                Effects.toArray(change.begin(Change.Effect.SET_RANGE, Change.Cause.COMMAND, 0, 0)
                        .sizeBefore(3)));
        assertThatThrownBy(() -> data.loadAll(write(false)))
                .isInstanceOf(RdbFormatException.class)
                .hasMessageContaining("no key (expected: a value of size 3)");
    }

    @ParameterizedTest
    @EnumSource(names = {"ALLKEYS_LRU", "ALLKEYS_LFU"})
    void aSnapshotKeepsLargeValuesHiddenEntriesAndTheirHistory(EvictionPolicy policy) throws Exception {
        try (Data loaded = new Data(2)) {
            data.keyspace.memory().evictionPolicy(policy, 5, 10, 1, Data.NOW);
            loaded.keyspace.memory().evictionPolicy(policy, 5, 10, 1, Data.NOW);
            changeMuch();
            data.set(data.keyspace.hidden(), "k", "hidden", Record.NEVER);
            data.set(0, "short", "v", Record.NEVER);
            data.edit(0, "large", Record.SET, Data.NOW, set -> {
                for (int i = 10_000; i < 20_000; i++) {
                    set.add(data.value("m" + i), 6);
                }
            });
            int given = policy.countsFrequency() ? AccessHistory.ofFrequency(40) : AccessHistory.ofIdleSeconds(500);
            List<String> names = List.of("short", "long", "large");
            for (String name : names) {
                data.withKey(0, name, Data.NOW, (p, key, _) -> AccessHistory.restore(p, 0, key, given, Data.NOW));
            }
            loaded.loadAll(data.save(Data.ENTRIES));
            assertThat(histories(loaded, names))
                    .isEqualTo(histories(data, names))
                    .allSatisfy(history -> assertThat((double) history / given).isBetween(0.8, 1.2));
            assertThat(loaded.entries()).isEqualTo(data.entries());
            assertThat(loaded.keyspace.size(loaded.keyspace.hidden())).isOne();
            assertThat(loaded.keyspace.notes().all())
                    .isEqualTo(data.keyspace.notes().all());
        }
    }

    private static List<Integer> histories(Data of, List<String> names) {
        List<Integer> found = new ArrayList<>();
        for (String name : names) {
            try (NativeBuffer bytes = NativeBuffer.copyOf(name)) {
                Key key = new Key().set(bytes.address(), name.length(), of.keyspace.hasher());
                Partition partition = of.keyspace.partitionOf(key);
                partition.lock();
                found.add(AccessHistory.of(partition, partition.evictionState(0, key), Data.NOW));
                partition.unlock();
            }
        }
        return found;
    }

    @Test
    void anEarlierBaseStillLoads() throws Exception {
        try (InputStream in = EntryFileTest.class.getResourceAsStream("base-3.rdb")) {
            data.loadAll(Objects.requireNonNull(in).readAllBytes());
        }
        assertThat(data.entries()).containsKeys("0 stream", "0 shared:text");
    }

    @Test
    void anEntryThatCannotBeLoadedIsNoticed() throws IOException {
        Change set = new Change().begin(Change.Effect.SET, Change.Cause.COMMAND, 0, 0);
        effects.add(Effects.toArray(set.value(Record.SET, 0, data.value("\4\0\0\0\1a\1a"), 8)));
        byte[] file = write(false);
        assertThatThrownBy(() -> read(file)).hasMessageContaining("an entry twice");
        assertThatThrownBy(() -> data.loadAll(file))
                .isInstanceOf(RdbFormatException.class)
                .hasMessageContaining("an entry twice");
    }

    @Test
    void effectsThatNoServerWritesAreRefused() {
        long bytes = data.value("abc");
        assertRefused(effect(Change.Effect.SET).key(bytes, Record.KEY_MAX + 1), "key of");
        assertRefused(effect(Change.Effect.SET_RANGE).offset(-1), "offset -1");
        assertRefused(
                effect(Change.Effect.SET_RANGE).offset(Record.VALUE_MAX).value(Record.STRING, 0, bytes, 3), "offset");
        assertRefused(effect(Change.Effect.EXPIRE_AT).expireAtMs(-2), "expiry time -2");
        assertRefused(effect(Change.Effect.SET).value(Record.STRING, Record.KNOWN_ORIGIN + 1, bytes, 3), "encoding");
        assertRefused(effect(Change.Effect.SET).value(Record.SET, 0, bytes, 3), "a collection");
    }

    private static Change effect(Change.Effect kind) {
        return new Change().begin(kind, Change.Cause.COMMAND, 0, 0);
    }

    private void assertRefused(Change effect, String fault) {
        try (CollectionBuffer buffer = new CollectionBuffer(data.keyspace);
                EntryCheck check = new EntryCheck(data.keyspace.pages(), buffer)) {
            assertThatThrownBy(() -> check.check(effect))
                    .isInstanceOf(IllegalArgumentException.class)
                    .hasMessageContaining(fault);
        }
    }

    @Test
    void aLoadRefusesAStreamWhoseRowsContradictEachOther() {
        data.edit(0, "stream", Record.STREAM, Data.NOW, rows -> {
            try (Stream stream = new Stream(data.keyspace.pages())) {
                stream.open(rows).create();
                stream.group().create(data.value("g"), 1, StreamId.MIN, 0);
            }
        });
        data.edit(0, "stream", Record.STREAM, Data.NOW, rows -> rows.cut(0, 1));
        try (Data loaded = new Data(2)) {
            assertThatThrownBy(() -> loaded.loadAll(write(false)))
                    .isInstanceOf(RdbFormatException.class)
                    .hasMessageContaining("stream");
        }
    }

    @Test
    void aLoadRefusesAKeyInAnotherSlot() {
        Change delete = new Change().begin(Change.Effect.DELETE, Change.Cause.COMMAND, 0, 1);
        effects.add(Effects.toArray(delete.key(data.value("a"), 1)));
        assertThatThrownBy(() -> data.loadAll(write(false))).hasMessageContaining("hash slot 1 (expected: 15495");
    }

    @Test
    void aSnapshotIsCompressedIfItsOptionsSaySo() throws Exception {
        changeMuch();
        byte[] file = data.save(new Snapshot.Options(true, true, true, Map.of()));
        assertThat(file.length).isLessThan(data.save(Data.ENTRIES).length / 2);
        try (Data loaded = new Data(2)) {
            loaded.loadAll(file);
            assertThat(loaded.entries()).isEqualTo(data.entries());
        }
    }
}
