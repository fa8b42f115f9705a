package dev.torc.snapshot;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.torc.journal.Effects;
import dev.torc.journal.StringLengths;
import dev.torc.memory.NativeBuffer;
import dev.torc.peers.Large;
import dev.torc.peers.Programs;
import dev.torc.store.Change;
import dev.torc.store.ChangeReplay;
import dev.torc.store.DivergedValueException;
import dev.torc.store.Record;
import dev.torc.store.hashing.Key;
import dev.torc.store.types.BloomType;
import dev.torc.store.types.Dialect;
import dev.torc.store.types.JsonType;
import dev.torc.store.types.OpaqueType;
import dev.torc.store.types.OpaqueTypes;
import dev.torc.values.opaque.Patch;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Opaque values in snapshots. {@link EveryTypeTest} has what holds for each of their types. */
class OpaqueValuesTest {
    private static final String TEXT = "{\"a\":[1,\"x\"]}";
    private static final int IN_PIECES = 600_000;

    /** The ids of modules, each a length of 64 bits: nine letters of six bits, and a version of ten. */
    private static final String JSON_3 = hex("8145e25238df912c03");

    private static final String JSON_1023 = hex("8145e25238df912fff");
    private static final String REDIS_SEARCH_24 = hex("817edfe29dd7b1d018");
    private static final String REDIS_BLOOM_4 = hex("813016e5a289bef804");

    @AutoClose
    private final Data data = new Data(1);

    @AutoClose
    private final Data loaded = new Data(2);

    @Test
    void eachNumberUpToTheLastHasItsType() {
        assertThat(OpaqueTypes.ALL.stream().map(OpaqueType::number))
                .containsExactlyElementsOf(IntStream.rangeClosed(Record.FIRST_OPAQUE, Record.LAST_OPAQUE)
                        .boxed()
                        .toList());
    }

    private static String hex(String digits) {
        return new String(HexFormat.of().parseHex(digits), ISO_8859_1);
    }

    /** Returns a module value with one short string. */
    private static String entry(String key, String module, String string) {
        return "\7" + (char) key.length() + key + module + "\5" + (char) string.length() + string + "\0";
    }

    private static byte[] redisFile(String items) {
        return ("REDIS0012" + items + "\377\0\0\0\0\0\0\0\0").getBytes(ISO_8859_1);
    }

    private void put(String key, OpaqueType type, String value) {
        data.withKey(3, key, Data.NOW, (partition, name, _) -> {
            try (NativeBuffer bytes = NativeBuffer.copyOf(value)) {
                partition.set(3, name, type.number(), 0, bytes.address(), value.length(), 2 * Data.NOW, Data.NOW);
            }
        });
    }

    private static List<byte[]> pieces() {
        List<byte[]> pieces = new ArrayList<>();
        try (HeldValue held = new HeldValue()) {
            OpaqueSamples.hold(held, JsonType.TYPE, OpaqueSamples.of(JsonType.TYPE, IN_PIECES))
                    .effects(0, new byte[] {'k'}, effect -> pieces.add(Effects.toArray(effect)));
        }
        return pieces;
    }

    private static void read(byte[] effect, Consumer<Change> to) {
        try (NativeBuffer copy = NativeBuffer.copyOf(effect)) {
            to.accept(new Effects().of(copy.address(), copy.size()).next());
        }
    }

    /** Returns a dump, after checking how many keys it leaves out. */
    private byte[] dump(int leftOut) throws IOException {
        Snapshot snapshot = data.begin(Data.PLAIN);
        Data.FileBytes file = new Data.FileBytes();
        while (snapshot.write(file) != Snapshot.Written.ALL) {
            Data.step(snapshot, 64 << 10);
        }
        assertThat(snapshot.keysLeftOut()).isEqualTo(leftOut);
        return file.toByteArray();
    }

    @Test
    void aDocumentOfRedisLoadsBetweenTheDataOfItsModules() throws Exception {
        // A module's own data: its id, the moment of the load, and items of each form.
        String aux = "\367" + REDIS_BLOOM_4 + "\2\2" + "\2\7" + "\3\0\0\0\0" + "\4\0\0\0\0\0\0\0\0" + "\5\1x" + "\0";

        SnapshotLoader.Result result = data.load(redisFile(aux + "\376\0" + entry("k", JSON_3, TEXT) + aux));

        assertThat(result.unsupported().count()).isZero();
        assertThat(data.entries()).containsOnlyKeys("0 k");
        assertThat(new String(dump(0), ISO_8859_1)).contains(entry("k", JSON_3, TEXT));
    }

    @Test
    void theSearchIndexesOfRedisAreCountedAndTheKeysLoad() throws Exception {
        // Each begins with the moment of the load. Before the keys, the number of indexes follows.
        String before = "\367" + REDIS_SEARCH_24 + "\2\1" + "\2\3" + "\5\3idx" + "\2\7" + "\0";
        String behind = "\367" + REDIS_SEARCH_24 + "\2\2" + "\0";
        String other = "\367" + REDIS_BLOOM_4 + "\2\1" + "\2\7" + "\0";

        SnapshotLoader.Result result =
                data.load(redisFile(before + other + "\376\0" + entry("k", JSON_3, TEXT) + behind));

        assertThat(result.searchIndexes()).isEqualTo(3);
        assertThat(data.entries()).containsOnlyKeys("0 k");
    }

    @Test
    void aValueThatItsTypeRefusesIsNamedAndTheOthersLoad() throws Exception {
        String twoStrings = "\7\1c" + JSON_3 + "\5\0011\5\0012\0";

        SnapshotLoader.Result result = data.load(redisFile(entry("a", JSON_1023, TEXT)
                + entry("b", JSON_3, "{")
                + twoStrings
                + entry("d", REDIS_BLOOM_4, "bits")
                + entry("e", JSON_3, TEXT)));

        assertThat(data.entries()).containsOnlyKeys("0 e");
        assertThat(result.unsupported().toString())
                .contains("'a' (a value of the module ReJSON-RL: ", "'b' (a value of the module ReJSON-RL: ")
                .contains("'c' (a value of the module ReJSON-RL: item of the form 5 (expected: the end))")
                .contains("'d' (a value of the module MBbloom--)");
    }

    @Test
    void aSmallValueWhoseTextExceedsABlockIsSaved() throws Exception {
        String value = OpaqueSamples.document("\"" + "\\u0001".repeat(50_000) + "\"");
        put("k", JsonType.TYPE, value);
        data.set(3, "other", "v", Record.NEVER);

        byte[] file = data.save(new Snapshot.Options(false, true, Map.of()));
        loaded.load(file);

        assertThat(value.length()).isLessThan(60_000);
        assertThat(file.length).isGreaterThan(Block.BYTES);
        assertThat(loaded.entries()).isEqualTo(data.entries());
    }

    @Test
    void anIncompleteValueIsInABaseButNotInADump() throws Exception {
        List<byte[]> pieces = pieces();
        assertThat(pieces).hasSize(4);
        data.set(0, "other", "v", Record.NEVER);
        for (byte[] piece : pieces) {
            read(piece, effect -> ChangeReplay.apply(data.keyspace, effect, new Key(), Data.NOW));
            int missing = pieces.indexOf(piece) < pieces.size() - 1 ? 1 : 0;
            try (Data fromBase = new Data(3);
                    Data fromDump = new Data(4)) {
                fromBase.load(data.save(Data.ENTRIES));
                fromDump.load(dump(missing));

                assertThat(fromBase.entries()).isEqualTo(data.entries());
                assertThat(fromDump.entries()).hasSize(2 - missing);
            }
        }
    }

    /** A dump with such a value would not load. */
    @ParameterizedTest
    @ValueSource(ints = {10, 100_000})
    void aDamagedValueIsLeftOutOfADumpAndLendsItsExpiryToNobody(int bytes) throws Exception {
        put("k", JsonType.TYPE, (char) JsonType.TYPE.number() + "\377".repeat(bytes));
        for (int i = 0; i < 100; i++) {
            data.set(3, "other" + i, "v", Record.NEVER);
        }

        loaded.load(dump(1));

        assertThat(loaded.entries().values()).hasSize(100).containsOnly(new Data.Entry("v", Record.NEVER));
    }

    @Test
    void aCheckKeepsOnlyTheLengthAndStillFindsAPatchThatDoesNotFit() {
        StringLengths lengths = new StringLengths(data.keyspace);
        List<byte[]> pieces = pieces();
        pieces.forEach(piece -> read(piece, effect -> lengths.apply(effect, new Key(), Data.NOW)));

        assertThat(data.entries().values())
                .singleElement()
                .matches(entry -> entry.value().length() == 5);
        assertThatThrownBy(() -> read(pieces.get(1), effect -> lengths.apply(effect, new Key(), Data.NOW)))
                .isInstanceOf(DivergedValueException.class);
    }

    @Test
    void aSnapshotHasTheValueOfItsMomentWhateverPatchesFollow() throws Exception {
        put("small", BloomType.TYPE, OpaqueSamples.of(BloomType.TYPE, 100));
        put("large", BloomType.TYPE, OpaqueSamples.of(BloomType.TYPE, IN_PIECES));
        Map<String, Data.Entry> before = data.entries();
        Snapshot snapshot = data.begin(Data.PLAIN);
        for (String key : List.of("small", "large")) {
            data.withKey(3, key, Data.NOW, (partition, name, record) -> {
                try (Patch patch = new Patch(data.keyspace.pages())) {
                    patch.begin(Record.stringLength(record)).putLong(Record.stringLength(record) - Long.BYTES, 77);
                    partition.strings().patch(3, name, record, patch.address(), patch.length());
                }
            });
        }
        Data.FileBytes file = new Data.FileBytes();
        while (snapshot.write(file) != Snapshot.Written.ALL) {
            Data.step(snapshot, 64 << 10);
        }

        loaded.load(file.toByteArray());

        assertThat(loaded.entries()).isEqualTo(before).isNotEqualTo(data.entries());
    }

    @Test
    void otherProductsGetNoPayloadInTorcsOwnEncoding() {
        Dialect redis = new Dialect(Dialect.Product.REDIS, 808);
        try (HeldValue held = new HeldValue()) {
            OpaqueSamples.hold(held, BloomType.TYPE, OpaqueSamples.of(BloomType.TYPE, 100));
            byte[] payload = Objects.requireNonNull(held.payload(Dialect.TORC, _ -> {}));

            assertThat(held.payload(redis, _ -> {})).isNull();
            assertThat(held.convert(payload, redis, _ -> {})).isNull();
            assertThat(OpaqueSamples.hold(held, JsonType.TYPE, OpaqueSamples.document(TEXT))
                            .payload(redis, _ -> {}))
                    .startsWith(("\7" + JSON_3 + "\5" + (char) TEXT.length() + TEXT + "\0\16\0").getBytes(ISO_8859_1));
        }
    }

    @Large
    @Test
    void valuesOfAllSizesLoadInParallelAndPassRedisCheckRdb(@TempDir Path directory) throws Exception {
        for (int bytes : new int[] {30, 30_000, IN_PIECES, 9 << 20}) {
            put("document" + bytes, JsonType.TYPE, OpaqueSamples.of(JsonType.TYPE, bytes));
            put("filter" + bytes, BloomType.TYPE, OpaqueSamples.of(BloomType.TYPE, bytes));
        }
        byte[] file = dump(0);
        loaded.loadAll(file);
        assertThat(loaded.entries().equals(data.entries())).isTrue();

        Programs.require("redis-check-rdb", "redis-tools");
        Process check = new ProcessBuilder(
                        "redis-check-rdb",
                        Files.write(directory.resolve("dump.rdb"), file).toString())
                .redirectErrorStream(true)
                .start();
        String output = new String(check.getInputStream().readAllBytes(), ISO_8859_1);
        assertThat(check.waitFor()).as(output).isZero();
        assertThat(output).contains("Checksum OK", "8 keys read");
    }
}
