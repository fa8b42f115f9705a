package dev.torc.search.index;

import dev.torc.search.document.Document;
import dev.torc.search.document.Value;
import dev.torc.search.index.KeyQueue.Portion;
import dev.torc.search.schema.Deadline;
import dev.torc.search.schema.SearchException;
import dev.torc.search.terms.Terms;
import dev.torc.search.text.Stemmer;
import dev.torc.store.IndexedRecords;
import dev.torc.store.Partition;
import dev.torc.store.Record;
import dev.torc.store.hashing.Key;
import java.util.ArrayList;
import java.util.List;

/**
 * Indexes a few milliseconds' worth of keys. It copies each entry under its partition's lock, splits the copies under
 * no lock, and takes the write lock once. So several batches run side by side. One that runs out of time loses nothing,
 * because its keys are still in their queues. One thread, one run.
 */
final class Batch {
    /** Copies are applied as soon as their entries have this size. That bounds the Java heap that a batch needs. */
    private static final long COPIED_BYTES_MAX = 1 << 20;

    /** Visiting so many buckets takes about as long as indexing a key. */
    private static final int BUCKETS_A_KEY = 4;

    private final Generation generation;
    private final IndexContext host;
    private final Contents contents;
    private final Deadline deadline;
    private final List<KeyQueue> turns = new ArrayList<>();
    private final List<Portion> portions = new ArrayList<>();
    private final List<Update> updates = new ArrayList<>();

    Batch(Generation generation, Deadline deadline) {
        this.generation = generation;
        this.host = generation.host();
        this.contents = generation.contents();
        this.deadline = deadline;
    }

    /**
     * Takes keys from the partitions on which no other thread works, beginning with one.
     *
     * @return whether more work is waiting
     */
    boolean run(int firstPartition, boolean mayScan) {
        try {
            boolean isFull = take(firstPartition, mayScan);
            if (!portions.isEmpty()) {
                index();
                portions.forEach(portion -> portion.queue().finish(portion));
                generation.pace().review();
            }
            return isFull;
        } finally {
            turns.forEach(queue -> queue.turn().unlock());
        }
    }

    private boolean take(int firstPartition, boolean mayScan) {
        int room = generation.pace().batchKeys();
        boolean scansOn = false;
        for (int i = 0; i < host.keyspace().partitions() && room > 0; i++) {
            KeyQueue queue = generation.backlog().of(firstPartition + i);
            if (queue.hasWork() && queue.turn().tryLock()) {
                turns.add(queue);
                Portion portion = queue.peek(room, mayScan);
                portions.add(portion);
                room -= Math.max(portion.notes(), portion.keys().size()) + portion.buckets() / BUCKETS_A_KEY;
                scansOn |= portion.buckets() > 0 && !portion.endsScan();
            }
        }
        return room <= 0 || scansOn;
    }

    private void index() {
        EntryReader entries = new EntryReader(host.keyspace(), generation.schema());
        long bytes = 0;
        long startMs = host.nowMs();
        try (KeyBuffer buffer = new KeyBuffer(host.keyspace().hasher())) {
            for (Portion portion : portions) {
                for (String name : portion.keys()) {
                    deadline.check();
                    Key key = buffer.set(name);
                    Update update = new Update(name, key.hash(), portion.scan());
                    entries.readAtAnyTime(key, (partition, record, value) -> copy(partition, record, value, update));
                    updates.add(update);
                    bytes += update.bytes;
                    if (bytes > COPIED_BYTES_MAX) {
                        apply(startMs, List.of());
                        bytes = 0;
                        startMs = host.nowMs();
                    }
                }
            }
        }
        // A first scan has no earlier documents to remove.
        apply(
                startMs,
                portions.stream()
                        .filter(each -> each.endsScan() && each.scan() > 1)
                        .toList());
    }

    private static Update copy(Partition partition, long record, Value value, Update to) {
        long keyExpiresAtMs = Record.expireAtMs(record, Record.layout(record));
        long fieldsExpireAtMs = IndexedRecords.fieldsExpireAtMs(partition, record);
        to.expireAtMs = Math.min(fieldsExpireAtMs, keyExpiresAtMs == Record.NEVER ? Long.MAX_VALUE : keyExpiresAtMs);
        to.hasExpiringFields = fieldsExpireAtMs != Long.MAX_VALUE;
        to.hasTags = IndexedRecords.hasTags(record);
        to.bytes = Math.max(Record.stringLength(record), partition.memory().chunkBytes(record));
        try {
            to.document = value.document();
        } catch (SearchException e) {
            to.failure = e.reply();
        }
        return to;
    }

    /**
     * Brings the copies so far into the index.
     *
     * @param startMs when the first was made
     * @param endedScans the portions that complete a scan
     */
    private void apply(long startMs, List<Portion> endedScans) {
        int keys = updates.size();
        updates.forEach(contents::digest);
        long spentMs = host.nowMs() - startMs;
        List<Update> toSplit = compareWithIndex();
        long splitStartMs = host.nowMs();
        Stemmer stemmer = new Stemmer(generation.schema().language());
        for (Update update : toSplit) {
            deadline.check();
            if (update.document instanceof Document document) {
                update.terms = Terms.of(generation.schema(), document, stemmer);
            }
        }
        generation.pace().measured(keys, spentMs + host.nowMs() - splitStartMs);
        if (!updates.isEmpty() || !endedScans.isEmpty()) {
            generation.write(deadline, () -> {
                updates.forEach(contents::apply);
                endedScans.forEach(each -> contents.removeUnseen(each.queue().number(), each.scan()));
            });
        }
        updates.clear();
    }

    /** Drops the updates that change nothing, and returns those that need new terms. */
    private List<Update> compareWithIndex() {
        if (updates.isEmpty() || !generation.lockToRead(deadline)) {
            return List.of();
        }
        try {
            int keys = updates.size();
            updates.removeIf(contents::isNothingNew);
            generation.pace().freed(keys - updates.size());
            return updates.stream().filter(contents::needsNewNumber).toList();
        } finally {
            generation.unlockRead();
        }
    }
}
