package dev.torc.replication.replica;

import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.journal.Appender;
import dev.torc.journal.EpochTable;
import dev.torc.journal.FsyncPolicy;
import dev.torc.journal.Journal;
import dev.torc.journal.JournalReader;
import dev.torc.journal.JournalSettings;
import dev.torc.memory.NativeBuffer;
import dev.torc.memory.PageHeap;
import dev.torc.store.Change;
import dev.torc.store.Extension;
import dev.torc.store.Keyspace;
import dev.torc.store.Record;
import dev.torc.store.hashing.Key;
import dev.torc.store.hashing.TagHash;
import dev.torc.store.notes.Notes;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A replica that keeps up locks only the partitions that a change concerns. */
class GroupApplierTest {
    private static final int PARTITIONS = 64;
    private static final long NOW_MS = 1_700_000_000_000L;

    @Test
    void marksAndInvalidationsLockFewPartitions() throws Exception {
        JournalSettings settings = new JournalSettings(256 << 10, 1 << 20, 64 << 10, 0, 1, FsyncPolicy.ALWAYS);
        try (PageHeap pages = new PageHeap(1L << 30);
                Journal journal = Journal.inMemory(settings, 0, EpochTable.EMPTY, () -> {}, _ -> {});
                JournalReader reader = journal.reader(0);
                NativeBuffer name = NativeBuffer.copyOf("key");
                NativeBuffer extension = NativeBuffer.confined(Extension.BYTES_MAX)) {
            Keyspace primary = new Keyspace(16, 1, pages, () -> 1, NOW_MS);
            Appender appender = journal.appender();
            primary.sink(appender);
            long tag = TagHash.of(name.address(), 3);
            Extension tags = new Extension().beginTags(0);
            tags.addTagHash(tag);
            long tagged = tags.write(extension.address());
            Key key = new Key().set(name.address(), 3, primary.hasher());
            primary.lockAll();
            primary.partitionOf(key)
                    .setExtended(0, key, Record.STRING, Record.RAW, name.address(), 3, Record.NEVER, tagged, NOW_MS);
            primary.note(0, Notes.HEARD + "source", 1);
            primary.note(0, Notes.MATCH + "other*", 1);
            primary.unlockAll();
            primary.invalidations().invalidate(_ -> TagHash.of(name.address(), 2), 1, Change.Cause.COMMAND, NOW_MS);
            primary.invalidations().invalidate(_ -> tag, 1, Change.Cause.COMMAND, NOW_MS);

            appender.close();

            Keyspace replica = new Keyspace(PARTITIONS, 1, pages, () -> 2, NOW_MS);
            GroupApplier applier = new GroupApplier(replica);
            List<Integer> locked = new ArrayList<>();
            reader.poll((frame, _, _, _) -> applier.apply(frame, () -> locked.add(locked(replica)), NOW_MS));

            assertThat(locked).containsExactly(1, 1, PARTITIONS, 1, PARTITIONS / 16);
            assertThat(replica.valueLength(0, key.set(name.address(), 3, replica.hasher()), NOW_MS))
                    .isZero();
        }
    }

    private static int locked(Keyspace keyspace) {
        int locked = 0;
        for (int p = 0; p < keyspace.partitions(); p++) {
            if (keyspace.partition(p).tryLock()) {
                keyspace.partition(p).unlock();
            } else {
                locked++;
            }
        }
        return locked;
    }
}
