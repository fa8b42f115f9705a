package dev.torc.store;

import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.memory.Memory;
import dev.torc.store.hashing.Key;
import dev.torc.values.Collection;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Records keep integer scores in 4 bytes. Journals and replicas of all versions have doubles. */
class ShortScoresTest {
    private static final long NOW = 1_700_000_000_000L;

    /** The members a and b with the scores -2 and 1, as journals have them. */
    private static final String JOURNALED = "04000000" + "00000000000000c00161" + "000000000000f03f0162";

    private final StoreFixture store = new StoreFixture(5);

    @AfterEach
    void free() {
        store.close();
    }

    private static String hex(long address, int length) {
        return HexFormat.of().formatHex(Memory.toArray(address, length));
    }

    private long setJournaled(Partition partition, Key key) {
        byte[] bytes = HexFormat.of().parseHex(JOURNALED);
        return partition.set(0, key, Record.SORTED_SET, 0, store.put(bytes), bytes.length, Record.NEVER, NOW);
    }

    @Test
    void onlyTheRecordHasShortScores() {
        List<String> reported = new ArrayList<>();
        store.keyspace.sink(change -> reported.add(hex(change.value(), change.valueLength())));
        store.locked(StoreFixture.bytes("z"), (partition, key) -> {
            long record = setJournaled(partition, key);
            assertThat(Record.valueLength(Record.layout(record))).isEqualTo(JOURNALED.length() / 2 - 2 * 4);
            try (PackedValue value = new PackedValue(store.pages).of(partition, record)) {
                assertThat(hex(value.address(), value.length())).isEqualTo(JOURNALED);
            }
            Collection set = new CollectionView().open(partition, record);
            partition.setCollection(1, key, Record.SORTED_SET, 0, set, Record.NEVER, 0, NOW);
            try (CollectionEditor editor = new CollectionEditor(store.keyspace)) {
                return editor.open(0, key, Record.SORTED_SET, record, NOW).put(key.address(), key.length(), 2);
            }
        });
        assertThat(reported).containsExactly(JOURNALED, JOURNALED, "01" + "0000000000000040017a");
    }

    @ParameterizedTest
    @ValueSource(doubles = {0x1p31 - 1, 0x1p31, -0x1p31, -0x1p31 - 1, 0.5, -0.0, Double.NEGATIVE_INFINITY})
    void everyScoreStaysExact(double score) {
        store.locked(StoreFixture.bytes("b"), (partition, key) -> {
            try (CollectionEditor editor = new CollectionEditor(store.keyspace)) {
                editor.open(0, key, Record.SORTED_SET, setJournaled(partition, key), NOW)
                        .put(key.address(), 1, score);
            }
            Collection set = new CollectionView().open(partition, partition.find(0, key, NOW, Partition.Access.PEEK));
            set.check();
            return assertThat(List.of(set.score(set.entry(0)), set.score(set.entry(1))))
                    .containsExactlyInAnyOrder(-2.0, score);
        });
    }
}
