package dev.torc.store;

import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.memory.Memory;
import dev.torc.memory.PageHeap;
import dev.torc.store.hashing.Key;
import dev.torc.values.Collection;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ReadAheadTest {
    private static final int KEYS = 20_000;

    private final StoreFixture store = new StoreFixture(1);
    private final ReadAhead ahead = new ReadAhead(store.keyspace);

    @BeforeEach
    void fill() {
        for (int i = 0; i < KEYS; i++) {
            store.set(0, StoreFixture.bytes("key" + i), new byte[100], Record.NEVER, 1);
        }
    }

    @AfterEach
    void close() {
        store.close();
    }

    /** What has spilled very far is not looked for. */
    @Test
    void findsNearlyEveryRecordThatIsThere() {
        assertThat(recordsOf(0, "key")).isBetween(KEYS * 99 / 100, KEYS);
    }

    @Test
    void findsNextToNothingForKeysThatAreNotThere() {
        assertThat(recordsOf(0, "other")).isLessThan(KEYS / 100);
        assertThat(recordsOf(1, "key")).isZero();
    }

    @Test
    void runsByItselfWhenItIsFull() {
        for (int i = 0; i <= ReadAhead.KEYS_MAX; i++) {
            ahead.add(0, hash("key" + i));
        }
        assertThat(ahead.recordsRead()).isBetween(ReadAhead.KEYS_MAX - 2, ReadAhead.KEYS_MAX);
    }

    @Test
    void aLookUpTakesTheHintedSlot() {
        Key key = hinted("key1");
        Partition partition = store.keyspace.partitionOf(key);
        long slot = key.hintedSlot(partition.layout.stamp(0));
        assertThat(StoreFixture.name(Index.recordAt(slot))).isEqualTo("key1");
        assertThat(store.get(0, StoreFixture.bytes("key1"), 1)).hasSize(100);
    }

    @Test
    void aHintMisleadsNoOtherKeyOrDatabase() {
        hinted("key1");
        assertThat(store.get(1, StoreFixture.bytes("key1"), 1)).isNull();
        assertThat(store.get(0, StoreFixture.bytes("{key1}beside"), 1)).isNull();
        assertThat(store.delete(0, StoreFixture.bytes("key1"))).isTrue();
        assertThat(store.get(0, StoreFixture.bytes("key1"), 1)).isNull();
    }

    /** The old slot would still lead to the key's record, or to memory that was freed. */
    @ParameterizedTest
    @ValueSource(strings = {"grow", "swap", "flush"})
    void aHintEndsWithItsSegment(String change) {
        Key key = hinted("key1");
        Partition partition = store.keyspace.partitionOf(key);
        switch (change) {
            case "grow" ->
                IntStream.range(0, 500)
                        .forEach(i -> store.set(0, StoreFixture.bytes("{key1}" + i), new byte[1], Record.NEVER, 1));
            case "swap" -> store.keyspace.forEachPartition(each -> each.swap(0, 1));
            default -> store.keyspace.forEachPartition(each -> each.discard(0));
        }
        assertThat(key.hintedSlot(partition.layout.stamp(0))).isZero();
        assertThat(store.get(0, StoreFixture.bytes("key1"), 1) != null).isEqualTo(change.equals("grow"));
    }

    /** Returns the fixture's key object, which keeps its hint when it is pointed at other keys. */
    private Key hinted(String name) {
        ahead.add(0, hash("another"));
        int number = ahead.add(0, hash(name));
        ahead.run();
        Key key = store.key(StoreFixture.bytes(name));
        ahead.hint(number, key);
        return key;
    }

    /** What it reads may have been freed and be anything by then, a length without an end too. */
    @Test
    void aLengthEndsAfterFiveBytes() {
        long record = store.pages.allocate(1);
        Memory.fill(record, PageHeap.PAGE_SIZE, 0x80);
        Memory.putByte(record + 1 + 5, 1);
        assertThat(Record.keyLength(Record.layout(record))).isZero();
        store.pages.free(record, 1);
    }

    /** The memory reads for a single key cannot overlap. */
    @Test
    void leavesOneKeyAlone() {
        ahead.add(0, hash("key1"));
        ahead.run();
        assertThat(ahead.recordsRead()).isZero();
    }

    @Test
    void whatIsHandedOutCanBeRead() {
        assertThat(store.pages.allocate(1) + PageHeap.PAGE_SIZE).isLessThanOrEqualTo(PageHeap.readableEnd());
    }

    @ParameterizedTest
    @ValueSource(ints = {Record.SET, Record.HASH})
    void goesOnToTheLeavesOfLargeCollectionsOnly(int type) {
        fill("large", type, 5_000);
        fill("small", type, 100);
        store.set(1, StoreFixture.bytes("string"), new byte[100], Record.NEVER, 1);
        long name = store.put(StoreFixture.bytes("1234"));
        for (String key : List.of("large", "small", "string", "missing", "large")) {
            ahead.add(1, hash(key));
            ahead.addName(name, 4);
        }
        ahead.run();
        assertThat(ahead.leavesRead()).isEqualTo(2);
    }

    private void fill(String name, int type, int entries) {
        store.locked(StoreFixture.bytes(name), (partition, key) -> {
            try (CollectionEditor editor = store.editor) {
                Collection collection = editor.open(1, key, type, 0, 1);
                for (int i = 0; i < entries; i++) {
                    byte[] text = StoreFixture.bytes("" + i);
                    long at = store.put(text);
                    collection.addEntry(at, text.length, 0, at, text.length);
                }
            }
            return key;
        });
    }

    private int recordsOf(int db, String prefix) {
        int records = 0;
        for (int i = 0; i < KEYS; i += ReadAhead.KEYS_MAX) {
            for (int j = i; j < i + ReadAhead.KEYS_MAX; j++) {
                ahead.add(db, hash(prefix + j));
            }
            ahead.run();
            records += ahead.recordsRead();
        }
        return records;
    }

    private long hash(String name) {
        return store.key(StoreFixture.bytes(name)).hash();
    }
}
