package dev.torc.search.index;

import static dev.torc.search.index.IndexedStore.blob;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.withinPercentage;

import dev.torc.memory.Memory;
import dev.torc.memory.NativeBuffer;
import dev.torc.peers.Large;
import dev.torc.peers.Nightly;
import dev.torc.search.query.Query;
import dev.torc.search.schema.Field;
import dev.torc.search.schema.Metric;
import dev.torc.search.schema.Schema;
import dev.torc.store.SsdTier;
import dev.torc.store.eviction.EvictionPolicy;
import dev.torc.tier.Drive;
import dev.torc.tier.FileDrive;
import dev.torc.tier.ValueLog;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Indexes in a cache that is full. */
@Large
class IndexMemoryTest {
    private static final int DIMENSIONS = 16;
    private static final String GRAPH = "i PREFIX 1 doc: SCHEMA id TAG text TEXT v VECTOR HNSW 10 TYPE FLOAT32 DIM "
            + DIMENSIONS + " DISTANCE_METRIC L2 M 12 EF_CONSTRUCTION 60";

    /** Its entries have many short words, so it is larger than they are. */
    private static final String WORDS = "i PREFIX 1 doc: SCHEMA id TAG text TEXT NOSTEM";

    private final ManualUpkeep upkeep = new ManualUpkeep();
    private final IndexedStore store = new IndexedStore(2, upkeep);
    private final Random random = new Random(3);
    private int written;

    @AfterEach
    void close() {
        store.close();
    }

    private float[] vector() {
        float[] vector = new float[DIMENSIONS];
        for (int i = 0; i < DIMENSIONS; i++) {
            vector[i] = (float) random.nextGaussian();
        }
        return vector;
    }

    /** Writes new entries as a server does: it makes room, waits for the index, and evicts the excess now and then. */
    private void write(int entries) {
        for (int i = 0; i < entries; i++) {
            StringBuilder text = new StringBuilder();
            for (int word = 0; word < 12; word++) {
                text.append('w').append(random.nextInt(100_000)).append(' ');
            }
            store.makeRoom(300);
            store.hash("doc:" + written, "id", "n" + written, "text", text.toString(), "v", blob(vector()));
            if (++written % 50 == 0) {
                store.nowMs += 100;
                upkeep.settle();
                evictExcess();
            }
        }
        upkeep.settle();
    }

    private boolean evictExcess() {
        return store.keyspace.memory().evictSome(1_000, store.nowMs, random::nextLong);
    }

    private long indexBytes() {
        return store.index("i").figures().bytes();
    }

    private double recall() {
        Schema schema = store.index("i").schema();
        Field field = Objects.requireNonNull(schema.field("v"));
        Map<String, float[]> vectors = new HashMap<>();
        store.scan(schema, Query.ALL).forEach((key, document) -> vectors.put(key, document.vector(field)));
        long hits = 0;
        for (int i = 0; i < 100; i++) {
            float[] query = vector();
            List<String> found = store.keys("i", "*=>[KNN 10 @v $v EF_RUNTIME 60]", query);
            assertThat(found).hasSize(10);
            hits += vectors.entrySet().stream()
                    .sorted(Comparator.comparingDouble(each -> Metric.L2.distance(query, each.getValue())))
                    .limit(10)
                    .filter(each -> found.contains(each.getKey()))
                    .count();
        }
        return hits / 1_000.0;
    }

    @Nightly
    @Test
    void hasItsMemoryAndRecallAfterTenTurnovers() {
        long limit = 4 << 20;
        store.limit(limit, EvictionPolicy.ALLKEYS_LRU);
        store.define(GRAPH);
        while (store.usedBytes() < limit * 0.99) {
            write(50);
        }
        int entries = written;
        long bytes = indexBytes();
        double recall = recall();

        for (int i = 0; i < 100; i++) {
            write(entries / 10);
            assertThat(store.usedBytes()).isCloseTo(limit, withinPercentage(6));
        }
        assertThat(store.keyspace.size()).isGreaterThan((long) (entries * 0.85));
        assertThat(indexBytes()).isCloseTo(bytes, withinPercentage(15));
        assertThat(recall()).isGreaterThan(Math.max(0.9, recall - 0.02));
    }

    @Test
    void keepsItsShareOfEntriesWhenTheLimitIsLowered() {
        store.define(WORDS);
        write(20_000);
        long limit = store.usedBytes() / 3;
        assertThat(indexBytes()).as("the index alone is over the new limit").isGreaterThan(limit);

        store.limit(limit, EvictionPolicy.ALLKEYS_LRU);
        while (store.keyspace.memory().isShortOf(0)) {
            while (evictExcess()) {}
            upkeep.settle();
        }
        assertThat(store.usedBytes()).isGreaterThan((long) (limit * 0.85));
        assertThat(store.count("i", "*")).isEqualTo(store.keyspace.size()).isGreaterThan(4_000);
    }

    @Test
    void shrinksWhenFewScatteredDocumentsSurvive() {
        store.define(GRAPH);
        write(10_000);
        for (int i = 0; i < written; i++) {
            if (i % 50 != 0) {
                store.delete("doc:" + i);
            }
        }
        upkeep.settle();
        long shrunk = indexBytes();
        assertThat(store.keys("i", "@id:{n9950}")).containsExactly("doc:9950");
        assertThat(recall()).isGreaterThan(0.95);

        store.define();
        store.define(GRAPH);
        upkeep.settle();
        assertThat(shrunk).isLessThan(2 * indexBytes());
    }

    @Test
    void keepsTouchedEntriesFromEviction() {
        store.limit(2 << 20, EvictionPolicy.ALLKEYS_LRU);
        store.define(WORDS);
        for (int round = 0; round < 60; round++) {
            write(200);
            store.indexes.touch(store.keys("i", "@id:{n1|n2|n3}"));
            store.search("i", store.parse("i", "@id:{n4|n5|n6}"), matches -> {
                while (matches.next()) {
                    matches.read(value -> value.loadAll(2));
                }
                return matches.skipRest();
            });
        }
        assertThat(store.keys("i", "@id:{n1|n2|n3|n4|n5|n6}")).containsExactlyInAnyOrder("doc:1", "doc:2", "doc:3");
    }

    @Test
    void stopsABuildThatDoesNotFitUntilThereIsRoom() {
        write(10_000);
        long limit = store.usedBytes() * 5 / 4;
        store.limit(limit, EvictionPolicy.NOEVICTION);
        store.define(WORDS);
        upkeep.run(2_000);
        assertThatThrownBy(() -> store.count("i", "*"))
                .hasMessageStartingWith("OOM the index i is being built")
                .hasMessageContaining("maxmemory");
        assertThat(store.usedBytes()).isLessThan((long) (limit * 1.15));

        store.limit(0, EvictionPolicy.NOEVICTION);
        upkeep.settle();
        assertThat(store.index("i").figures().documents()).isEqualTo(10_000);
    }

    @Test
    void evictsToBuildInAFullCache() {
        write(20_000);
        long limit = store.usedBytes();
        store.limit(limit, EvictionPolicy.ALLKEYS_LRU);
        store.define(WORDS);
        while (!upkeep.isIdle()) {
            upkeep.run(1);
            assertThat(store.usedBytes()).isLessThan((long) (limit * 1.15));
        }
        assertThat(store.usedBytes()).isGreaterThan((long) (limit * 0.85));
        assertThat(store.count("i", "*")).isEqualTo(store.keyspace.size());
    }

    @Test
    void readsOffloadedDocumentsAndLeavesThemOnTheSsd(@TempDir Path folder) throws IOException {
        SsdTier tier = offloadDocuments(FileDrive.open(folder, 16 << 20));
        long offloaded = tier.keys();
        store.define("i ON JSON SCHEMA $.n AS n NUMERIC $.v AS v VECTOR FLAT 6 TYPE FLOAT32 DIM 1 DISTANCE_METRIC L2");
        assertThat(store.count("i", "@n:[0 499]")).isEqualTo(500);
        assertThat(store.keys("i", "*=>[KNN 3 @v $v]", 10.1f)).containsExactly("doc:10", "doc:11", "doc:9");
        assertThat(tier.keys()).isEqualTo(offloaded);
        assertThat(tier.blockingReads()).isZero();

        store.indexes.touch(store.keys("i", "@n:[0 99]"));
        assertThat(tier.keys()).isLessThan(offloaded);
    }

    @Test
    void leavesOutDocumentsThatTheSsdHasLost(@TempDir Path folder) throws IOException {
        FileDrive drive = FileDrive.open(folder, 16 << 20);
        SsdTier tier = offloadDocuments(drive);
        store.define("i ON JSON SCHEMA $.n AS n NUMERIC $.v AS v VECTOR FLAT 6 TYPE FLOAT32 DIM 1 DISTANCE_METRIC L2");
        upkeep.settle();
        try (NativeBuffer zeros = NativeBuffer.confined(1 << 20, Drive.BLOCK)) {
            Memory.fill(zeros.address(), zeros.size(), 0);
            for (long offset = 0; offset < drive.bytes(); offset += zeros.size()) {
                drive.write(offset, zeros.address(), (int) Math.min(zeros.size(), drive.bytes() - offset));
            }
        }
        List<String> all = store.keys("i", "*=>[KNN 2000 @v $v]", 0);
        assertThat(all.size()).isBetween(100, 1_900).isEqualTo((int) store.keyspace.size());
        assertThat(store.keys("i", "*")).containsExactlyInAnyOrderElementsOf(all);
        assertThat(tier.blockingReads()).isZero();
    }

    private SsdTier offloadDocuments(Drive drive) {
        ValueLog log = new ValueLog(drive, 64 << 10, Drive.BLOCK, () -> store.nowMs);
        SsdTier tier = new SsdTier(store.keyspace, log, Runnable::run, () -> store.nowMs, random::nextLong);
        store.keyspace.ssd(tier);
        for (int i = 0; i < 2_000; i++) {
            store.json("doc:" + i, "{\"n\":%d,\"v\":[%d],\"text\":\"%s\"}".formatted(i, i, "x".repeat(1_000)));
        }
        store.limit(store.usedBytes() / 3, EvictionPolicy.ALLKEYS_LRU);
        while (store.keyspace.memory().evictSome(50, store.nowMs, random::nextLong)) {
            while (tier.work()) {}
        }
        store.limit(0, EvictionPolicy.ALLKEYS_LRU);
        assertThat(tier.keys()).isGreaterThan(1_000);
        assertThat(store.keyspace.size()).isEqualTo(2_000);
        return tier;
    }
}
