package dev.torc.store;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.memory.Heap;
import dev.torc.peers.CachedRecords;
import dev.torc.store.compression.Dictionaries;
import dev.torc.store.compression.Dictionary;
import dev.torc.store.eviction.EvictionPolicy;
import java.nio.charset.StandardCharsets;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;
import java.util.function.IntFunction;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** When the default mode compresses, when writers wait for it, and how long a dictionary lives. */
class AutomaticCompressionTest {
    private static final long NOW = 1_700_000_000_000L;
    private static final int LIMIT = 2 << 20;

    @AutoClose
    private final StoreFixture store = new StoreFixture(1);

    private final Keyspace keyspace = store.keyspace;
    private final KeyspaceMemory memory = keyspace.memory();
    private final SplittableRandom random = new SplittableRandom(1);
    private long wallMs = NOW;
    private boolean keepsUp = true;
    private int waits;

    @BeforeEach
    void start() {
        keyspace.compressionStarter().host(new Compression.Host() {
            @Override
            public boolean keepsUp() {
                return keepsUp;
            }

            @Override
            public long wallMs() {
                return wallMs;
            }
        });
        memory.evictionPolicy(EvictionPolicy.ALLKEYS_LRU, 5, 10, 1, NOW);
        memory.maxmemory(LIMIT);
        keyspace.compressionStarter().mode(Compression.Mode.AUTO);
    }

    @AfterEach
    void checkStructure() {
        keyspace.check();
    }

    private Compression compression() {
        return requireNonNull(keyspace.compression());
    }

    private static byte[] key(int number) {
        return StoreFixture.bytes("key:" + number);
    }

    private static byte[] json(int number) {
        return StoreFixture.bytes(CachedRecords.json(1, number));
    }

    private byte[] noise(int number) {
        byte[] noise = new byte[json(number).length];
        random.nextBytes(noise);
        return noise;
    }

    /** Writes as commands do, until so many plain bytes are written. The compressor runs only while a write waits. */
    private int write(int totalBytes, IntFunction<byte[]> values) {
        int number = 0;
        for (int left = totalBytes; left > 0; number++) {
            byte[] value = values.apply(number);
            keyspace.compressionStarter().startIfFull(value.length);
            while (keyspace.compression() instanceof Compression used && used.delaysWrite(value.length)) {
                waits++;
                used.work(random::nextLong);
            }
            memory.makeRoom(value.length, NOW, random::nextLong);
            store.set(0, key(number), value, Record.NEVER, NOW);
            left -= value.length;
        }
        return number;
    }

    private void runFor(int seconds) {
        for (int second = 0; second < seconds; second++) {
            for (int steps = 0; compression().work(random::nextLong); steps++) {
                assertThat(steps).isLessThan(1_000_000);
            }
            compression().tick();
        }
    }

    @Test
    void aCacheThatFitsNeverLoadsZstd() {
        write(LIMIT * 3 / 4, AutomaticCompressionTest::json);

        assertThat(keyspace.compression()).isNull();
    }

    @Test
    void aBurstOfWritesIsCompressedRatherThanEvicted() {
        int keys = write(5 * LIMIT / 2, AutomaticCompressionTest::json);

        assertThat(keyspace.size()).isEqualTo(keys);
    }

    @Test
    void writesEvictInsteadOfWaitingOnceTheCpuBudgetIsSpent() {
        keepsUp = false;

        int keys = write(2 * LIMIT, AutomaticCompressionTest::json);

        assertThat(waits).isZero();
        assertThat(keyspace.size()).isLessThan(keys / 2);
    }

    @Test
    void writesDoNotWaitForIncompressibleValues() {
        write(3 * LIMIT, this::noise);

        assertThat(waits).as("one training and one step").isEqualTo(2);
    }

    @Test
    void aLowerLimitCompressesBeforeItEvicts() {
        int keys = write(LIMIT * 3 / 4, AutomaticCompressionTest::json);

        memory.maxmemory(LIMIT / 2);
        do {
            memory.evictSome(100, NOW, random::nextLong);
        } while (compression().work(random::nextLong));

        assertThat(keyspace.size()).isEqualTo(keys);
        assertThat(memory.isShortOf(0)).isFalse();
    }

    @ParameterizedTest
    @CsvSource({"1, false", "1, true", "150000, false", "150000, true"})
    void aLimitThatCompressionCannotReachEvictsImmediately(long limit, boolean isCompressing) {
        memory.maxmemory(8 * LIMIT);
        keyspace.compressionStarter().mode(isCompressing ? Compression.Mode.YES : Compression.Mode.AUTO);
        write(LIMIT, _ -> new byte[100]);
        assertThat(memory.usedBytes(Heap.INDEX)).isGreaterThan(limit);
        long keys = keyspace.size();

        memory.maxmemory(limit);
        memory.evictSome(100, NOW, random::nextLong);

        assertThat(keyspace.size()).isEqualTo(keys - 100);
        assertThat(keyspace.compression() != null).isEqualTo(isCompressing);
    }

    @Test
    void aTinyLimitCompressesIfTheDataCanFit() {
        int keys = write(LIMIT / 2, _ -> new byte[50_000]);

        memory.maxmemory(120_000);
        do {
            memory.evictSome(100, NOW, random::nextLong);
        } while (keyspace.compression() instanceof Compression used && used.work(random::nextLong));

        assertThat(keyspace.size()).isEqualTo(keys);
        assertThat(memory.isShortOf(0)).isFalse();
    }

    @Test
    void compressionStopsWhenThePlainDataFitsAgain() {
        write(LIMIT, AutomaticCompressionTest::json);
        runFor(2);
        assertThat(compression().isOn()).isTrue();

        memory.maxmemory(2 * LIMIT);
        runFor(2);
        write(LIMIT, AutomaticCompressionTest::json);
        runFor(2);

        assertThat(compression().stats().keys()).isZero();
    }

    @Test
    void aValueThatIsOverwrittenAgainAndAgainStaysPlain() {
        int keys = write(LIMIT, AutomaticCompressionTest::json);
        runFor(2);

        for (int round = 0; round < 2; round++) {
            write(LIMIT / 4, AutomaticCompressionTest::json);
            runFor(1);
        }

        assertThat(compression().stats().keys()).isBetween(keys * 7L / 10, keys * 8L / 10);
    }

    @ParameterizedTest
    @CsvSource({"AUTO, 5", "NO, 5", "AUTO, -2"})
    void anOldDictionaryIsReplacedByOneWithoutTheDeletedValues(Compression.Mode mode, int days) {
        String secret = "the-password-that-was-deleted-0123456789";
        int keys = write(
                2 * LIMIT,
                number -> StoreFixture.bytes(CachedRecords.json(1, number) + (number % 2 == 0 ? secret : "")));
        runFor(2);
        Dictionaries dictionaries = compression().dictionaries();
        dictionaries.saved(dictionaries.trainingTimes());
        for (int i = 0; i < keys; i += 2) {
            store.locked(key(i), (partition, key) -> partition.delete(0, key));
        }
        keyspace.compressionStarter().mode(mode);

        wallMs += TimeUnit.DAYS.toMillis(4);
        runFor(3);
        assertThat(text(dictionaries.current())).contains(secret);
        assertThat(dictionaries.isRewriteDue(wallMs)).isFalse();

        wallMs = NOW + TimeUnit.DAYS.toMillis(days);
        assertThat(dictionaries.isRewriteDue(wallMs))
                .as("it would be saved again")
                .isFalse();
        runFor(4);

        assertThat(dictionaries.count()).isOne();
        assertThat(text(dictionaries.current())).isNotEmpty().doesNotContain(secret);
        assertThat(dictionaries.isRewriteDue(wallMs)).isTrue();
        for (int i = 1; i < keys; i += 2) {
            assertThat(store.get(0, key(i), NOW)).isEqualTo(json(i));
        }
    }

    @Test
    void anOldDictionaryGoesEvenIfTooFewValuesAreLeftForANewOne() {
        int keys = write(LIMIT, AutomaticCompressionTest::json);
        runFor(2);
        for (int i = 1; i < keys; i++) {
            store.locked(key(i), (partition, key) -> partition.delete(0, key));
        }

        wallMs += TimeUnit.DAYS.toMillis(5);
        runFor(4);

        assertThat(memory.dictionaryBytes()).isZero();
        assertThat(store.get(0, key(0), NOW)).isEqualTo(json(0));
    }

    private static String text(Dictionary dictionary) {
        return new String(dictionary.bytes(), StandardCharsets.ISO_8859_1);
    }
}
