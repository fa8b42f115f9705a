package dev.torc.snapshot;

import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.journal.EntryPieces;
import dev.torc.memory.NativeBuffer;
import dev.torc.store.Change;
import dev.torc.store.ChangeReplay;
import dev.torc.store.Extension;
import dev.torc.store.Record;
import dev.torc.store.hashing.Key;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** The effects that {@link EntryPieces} hands out build the same entry elsewhere. */
class EntryPiecesTest {
    private final Data source = new Data(1);
    private final Data target = new Data(2);
    private final List<Change.Effect> effects = new ArrayList<>();

    @AfterEach
    void close() {
        source.close();
        target.close();
    }

    private void apply(Change effect) {
        effects.add(effect.effect());
        assertThat(effect.valueLength()).isLessThanOrEqualTo(EntryPieces.WHOLE_MAX);
        ChangeReplay.apply(target.keyspace, effect, new Key(), Data.NOW);
    }

    private void drain(EntryPieces pieces) {
        while (pieces.next(this::apply)) {
            assertThat(effects).hasSizeLessThan(1000);
        }
    }

    private void copyUnderTheLock(String name) {
        source.withKey(3, name, Data.NOW, (partition, _, record) -> {
            try (EntryPieces pieces = new EntryPieces(source.keyspace.pages())) {
                assertThat(pieces.open(partition, 3, record)).isTrue();
                drain(pieces);
            }
        });
    }

    private void push(int from, int to) {
        source.edit(3, "list", Record.LIST, Data.NOW, list -> {
            for (int i = from; i < to; i++) {
                String element = "element " + i;
                list.insert(0, source.value(element), element.length());
            }
        });
    }

    @Test
    void aLongStringKeepsItsUniqueNumber() {
        source.set(3, "long", "0123456789".repeat(70_000), Data.NOW + 5);
        byte[] extension = new Extension().flags(7).unique(99).toArray();
        try (NativeBuffer bytes = NativeBuffer.copyOf(extension)) {
            source.withKey(
                    3, "long", Data.NOW, (p, key, record) -> p.extensions().set(3, key, record, bytes.address()));
        }
        copyUnderTheLock("long");
        assertThat(target.entries()).isEqualTo(source.entries());
        assertThat(effects).hasSize(5);
        target.withKey(
                3,
                "long",
                Data.NOW,
                (_, _, record) -> assertThat(Extension.toArray(Record.extension(record, Record.layout(record))))
                        .isEqualTo(extension));
    }

    @Test
    void aCollectionIsOnePieceUntilItIsLarge() {
        push(0, 1000);
        copyUnderTheLock("list");
        assertThat(effects).containsExactly(Change.Effect.SET);
        push(1000, 30_000);
        copyUnderTheLock("list");
        assertThat(effects).contains(Change.Effect.EDIT);
        assertThat(target.entries()).isEqualTo(source.entries());
    }

    @Test
    void aFrozenCollectionIsReadAsItWas() {
        push(0, 30_000);
        Map<String, Data.Entry> before = source.entries();
        try (EntryPieces pieces = new EntryPieces(source.keyspace.pages())) {
            source.withKey(3, "list", Data.NOW, (partition, _, record) -> pieces.freeze(partition, 3, record));
            push(30_000, 31_000);
            source.set(3, "list", "gone", Record.NEVER);
            drain(pieces);
        }
        assertThat(target.entries()).isEqualTo(before);
    }
}
