package dev.torc.snapshot;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.torc.memory.Memory;
import dev.torc.peers.CachedRecords;
import dev.torc.snapshot.rdb.RdbFormatException;
import dev.torc.store.Change;
import dev.torc.store.CollectionEditor;
import dev.torc.store.Compression;
import dev.torc.store.Partition.Access;
import dev.torc.store.Record;
import dev.torc.store.ValueLookup;
import dev.torc.store.compression.StoredForm;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class CompressedSnapshotTest {
    private static final int KEYS = 80;

    @AutoClose
    private final Data data = new Data(1);

    @AutoClose
    private final Data copy = new Data(2);

    private final Compression compression = data.keyspace.compressionStarter().prepare();

    @BeforeEach
    void fill() {
        compression.mode(Compression.Mode.YES);
        for (int i = 0; i < KEYS - 1; i++) {
            data.set(i % 2, "key:" + i, CachedRecords.json(1, i), i % 3 == 0 ? Data.NOW + i : Record.NEVER);
        }
        data.set(0, "longest", "x".repeat((256 << 10) - 1), Record.NEVER);
        SplittableRandom random = new SplittableRandom(1);
        while (compression.work(random::nextLong)) {
            compression.tick();
        }
        assertThat(compression.stats().keys()).isEqualTo(KEYS);
        assertThat(compression.dictionaries().count()).isPositive();
    }

    private static void loadAsBase(Data into, byte[] file) throws IOException {
        SnapshotLoader loader = new SnapshotLoader(into.keyspace, Runnable::run, 1, Data.NOW, Long.MIN_VALUE, () -> {});
        loader.takeAsBase();
        loader.load(Data.source(file));
    }

    @Test
    void aBaseSnapshotRestoresCompressedStringsAsTheyAre() throws IOException {
        copy.keyspace
                .compressionStarter()
                .prepare()
                .dictionaries()
                .add(new byte[100]); // takes the ID that the file uses
        byte[] file = data.save(Data.ENTRIES);
        loadAsBase(copy, file);
        assertThat(copy.entries()).isEqualTo(data.entries());
        assertThat(copy.keyspace.compressionStarter().prepare().stats().storedBytes())
                .isEqualTo(compression.stats().storedBytes());
        copy.keyspace.check();
    }

    @Test
    void theGoldenFileOfVersion2Loads() throws IOException {
        loadAsBase(copy, Files.readAllBytes(Path.of("src/test/resources/dev/torc/snapshot/entries-2.golden")));
        assertThat(copy.entries()).isEqualTo(data.entries());
    }

    @Test
    void toolsReadPlainStringsFromABaseSnapshot() throws IOException {
        List<String> values = new ArrayList<>();
        try (EntryFileReader reader =
                EntryFileReader.open(data.keyspace.pages(), Data.source(data.save(Data.ENTRIES)))) {
            reader.forEach(effect -> values.add(Memory.toLatin1(effect.value(), effect.valueLength())));
        }
        assertThat(values)
                .containsAll(
                        data.entries().values().stream().map(Data.Entry::value).toList());
    }

    @Test
    void withCompressionOffTheFileHasVersion1Again() throws IOException {
        compression.mode(Compression.Mode.NO);
        byte[] file = data.save(Data.ENTRIES);
        assertThat(file).asString(StandardCharsets.ISO_8859_1).startsWith("TORCE0001");
        loadAsBase(copy, file);
        assertThat(copy.entries()).isEqualTo(data.entries());
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aSnapshotKeepsTheDictionariesOfValuesThatAreOverwrittenMeanwhile(boolean isBase) throws Exception {
        Map<String, Data.Entry> atCut = data.entries();
        Snapshot snapshot = data.begin(isBase ? Data.ENTRIES : Data.PLAIN);
        atCut.keySet().forEach(name -> data.set(name.charAt(0) - '0', name.substring(2), "", Record.NEVER));
        compression.dictionaries().forget();
        compression.tick();
        Data.FileBytes file = new Data.FileBytes();
        while (snapshot.write(file) != Snapshot.Written.ALL) {
            Data.step(snapshot, 4_096);
        }
        copy.loadAll(file.toByteArray());
        assertThat(copy.entries()).isEqualTo(atCut);
        compression.tick();
        assertThat(compression.dictionaries().count()).isZero();
    }

    @Test
    void damageAnywhereInTheFileIsDetected() throws IOException {
        byte[] file = data.save(Data.ENTRIES);
        for (int at = 0; at < file.length; at += at < 100 ? 1 : 151) {
            byte[] damaged = file.clone();
            damaged[at] ^= 3;
            assertThatThrownBy(() -> loadAsBase(copy, damaged))
                    .as("byte %d", at)
                    .isInstanceOf(RdbFormatException.class);
            copy.keyspace.compressionStarter().prepare().dictionaries().freeUnused();
        }
    }

    @Test
    void aFileWithValidChecksumsButAnInvalidStringIsRefused() throws IOException {
        Data.FileBytes file = new Data.FileBytes();
        try (EntryFileWriter writer =
                new EntryFileWriter(data.keyspace.pages(), file, Map.of(EntryFile.DICTIONARIES, ""), false)) {
            long bytes = data.value("no zstd frame" + "\0".repeat(8));
            writer.add(new Change()
                    .begin(Change.Effect.SET, Change.Cause.COMMAND, 0, 0)
                    .value(Record.STRING, EntryFile.COMPRESSED, bytes, 21));
            writer.end();
        }
        assertThatThrownBy(() -> copy.load(file.toByteArray()))
                .isInstanceOf(RdbFormatException.class)
                .hasMessageContaining("damaged compressed value");
    }

    private void addValuesOfVersion3() {
        data.set(0, "page", "page".repeat(StoredForm.MAX_LENGTH / 4), Record.NEVER);
        for (int length : List.of(500, 300_000)) {
            long text = data.value("h".repeat(length));
            data.edit(0, "hash:" + length, Record.HASH, Data.NOW, hash -> hash.put(text, 4, text, length));
            String document = OpaqueSamples.document("[\"" + "d".repeat(length) + "\"]");
            data.withKey(
                    0,
                    "document:" + length,
                    Data.NOW,
                    (partition, key, _) -> partition.set(
                            0, key, Record.JSON, 0, data.value(document), document.length(), Record.NEVER, Data.NOW));
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void hashesDocumentsAndLongStringsSurviveBothKindsOfFile(boolean isBase) throws Exception {
        addValuesOfVersion3();
        Map<String, Data.Entry> plain = data.entries();
        compression.drain();
        assertThat(compression.stats().keys()).isEqualTo(KEYS + 5);

        copy.loadAll(data.save(isBase ? Data.ENTRIES : Data.PLAIN));
        assertThat(copy.entries()).isEqualTo(plain);
        data.keyspace.check();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void fieldsOfCompressedHashesExpireOnTimeAfterALoad(boolean isBase) throws Exception {
        for (int length : List.of(500, 300_000)) {
            long text = data.value("h".repeat(length));
            data.edit(
                    2,
                    "hash:" + length,
                    Record.EXPIRING_HASH,
                    Data.NOW,
                    hash -> hash.put(text, 4, Data.NOW + 7.0, text, length));
        }
        Map<String, Data.Entry> plain = data.entries();
        compression.drain();
        assertThat(compression.stats().keys()).isEqualTo(KEYS + 2);

        loadAsBase(copy, data.save(isBase ? Data.ENTRIES : Data.PLAIN));

        assertThat(copy.entries()).isEqualTo(plain);
        for (int laterMs : List.of(7, 8)) {
            for (int i = 0; i < copy.keyspace.partitions(); i++) {
                copy.keyspace.expireSome(i, Data.NOW + laterMs, Integer.MAX_VALUE);
            }
            assertThat(copy.keyspace.size(2)).isEqualTo(laterMs == 7 ? 2 : 0);
        }
    }

    @Test
    void theGoldenFileOfVersion3LoadsWithoutDecompressing() throws IOException {
        addValuesOfVersion3();
        loadAsBase(copy, Files.readAllBytes(Path.of("src/test/resources/dev/torc/snapshot/entries-3.golden")));

        assertThat(copy.keyspace.compressionStarter().prepare().stats().keys()).isEqualTo(KEYS + 5);
        copy.keyspace.check();
        assertThat(copy.entries()).isEqualTo(data.entries());
    }

    /** Sets a field whose name is the first letter of its value, as HSET does. */
    private void setField(String text) {
        ValueLookup values = new ValueLookup(data.keyspace, () -> false);
        data.withKey(0, "session", Data.NOW, (_, key, _) -> {
            long record = values.toEdit(0, key, Record.HASH, Data.NOW, Access.WRITE);
            long bytes = data.value(text);
            try (CollectionEditor editor = new CollectionEditor(data.keyspace)) {
                editor.open(0, key, Record.HASH, record, values.address(record), Data.NOW)
                        .put(bytes, 1, bytes, text.length());
            }
        });
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aSnapshotHasTheOverlayOfItsMoment(boolean isBase) throws Exception {
        compression.mode(Compression.Mode.FORCED);
        setField("seen at 1000");
        compression.drain();
        setField("seen at 1001");
        Snapshot snapshot = data.begin(isBase ? Data.ENTRIES : Data.PLAIN);
        setField("seen at 1002");
        assertThat(compression.stats().keys()).isEqualTo(KEYS + 1);

        Data.FileBytes file = new Data.FileBytes();
        while (snapshot.write(file) != Snapshot.Written.ALL) {
            Data.step(snapshot, 4_096);
        }
        loadAsBase(copy, file.toByteArray());

        copy.edit(
                0,
                "session",
                Record.HASH,
                Data.NOW,
                hash -> assertThat(Memory.toLatin1(hash.value(hash.entry(0)), 12))
                        .isEqualTo("seen at 1001"));
    }
}
