package dev.torc.journal;

import dev.torc.memory.Memory;
import dev.torc.memory.NativeBuffer;
import dev.torc.store.Change;
import dev.torc.store.CollectionEditor;
import dev.torc.store.Extension;
import dev.torc.store.Keyspace;
import dev.torc.store.Partition;
import dev.torc.store.Record;
import dev.torc.store.hashing.Key;
import dev.torc.store.hashing.Slots;
import dev.torc.store.hashing.TagHash;
import dev.torc.store.notes.Notes;
import dev.torc.store.types.ValueDigest;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;

/** Makes random changes of all kinds in a keyspace that has a journal. */
final class RandomOrigin {
    static final long NOW_MS = 1_700_000_000_000L;

    private static final int KEYS = 1_500;
    private static final int TAGS = 300;

    private final Keyspace keyspace;
    private final Appender journal;
    private final Random random;
    private final Key key = new Key();
    private final CollectionEditor editor;
    private final NativeBuffer name = NativeBuffer.automatic(64);
    private final NativeBuffer extension = NativeBuffer.automatic(Extension.BYTES_MAX);
    private final NativeBuffer value = NativeBuffer.automatic(2 * Frame.INLINE_MAX);

    RandomOrigin(Keyspace keyspace, Appender journal, Random random) {
        this.keyspace = keyspace;
        this.journal = journal;
        this.random = random;
        this.editor = new CollectionEditor(keyspace);
        keyspace.sink(journal);
    }

    /** Makes a change that needs no barrier. */
    void change() {
        switch (random.nextInt(100)) {
            case 0, 1 -> {
                long[] tags = {tag(random.nextInt(2 * TAGS)), tag(random.nextInt(2 * TAGS))};
                keyspace.invalidations().invalidate(i -> tags[i], 1 + random.nextInt(2), Change.Cause.COMMAND, NOW_MS);
            }
            case 2 -> note(Notes.HEARD + random.nextInt(5));
            case 3 -> note((random.nextBoolean() ? Notes.FUNCTION : Notes.PAST_MATCH) + random.nextInt(5));
            case 4 -> setWithForgottenTag();
            case 5, 6, 7 -> {
                journal.beginGroup();
                for (int i = random.nextInt(8); i >= 0; i--) {
                    changeKey();
                }
                journal.endGroup();
            }
            default -> changeKey();
        }
    }

    /** Makes a change that needs a barrier. */
    void barrier(int kind) {
        switch (kind % 3) {
            case 0 -> withAllLocks(() -> keyspace.swap(0, 1));
            case 1 -> withAllLocks(() -> keyspace.flush(random.nextInt(2)));
            default -> note(Notes.MATCH + "none:" + kind);
        }
    }

    private void note(String text) {
        withAllLocks(() -> keyspace.note(0, text, random.nextInt(10)));
    }

    private void withAllLocks(Runnable work) {
        keyspace.lockAll();
        work.run();
        keyspace.unlockAll();
    }

    private static long tag(int number) {
        try (NativeBuffer text = NativeBuffer.copyOf("tag" + number)) {
            return TagHash.of(text.address(), (int) text.size());
        }
    }

    private long tagged(long number) {
        Extension tags = new Extension().beginTags(number);
        tags.addTagHash(tag(random.nextInt(TAGS)));
        return tags.write(extension.address());
    }

    private Partition choose(String prefix) {
        byte[] bytes = (prefix + random.nextInt(KEYS)).getBytes(StandardCharsets.ISO_8859_1);
        name.put(0, bytes);
        return keyspace.partitionOf(key.set(name.address(), bytes.length, keyspace.hasher()));
    }

    /** Journals an entry that is older than all invalidations before it. Only later ones may end it. */
    private void setWithForgottenTag() {
        choose("old:");
        int slot = Slots.of(key.address(), key.length());
        journal.changed(new Change()
                .begin(Change.Effect.SET, Change.Cause.COMMAND, 0, slot)
                .key(key.address(), key.length())
                .value(Record.STRING, Record.RAW, value.address(), 8)
                .expireAtMs(Record.NEVER)
                .extension(tagged(1)));
    }

    private void changeKey() {
        int db = random.nextInt(2);
        int kind = random.nextInt(10);
        Partition partition = choose(kind < 2 || kind > 6 && random.nextBoolean() ? "set:" : "string:");
        int length = kind == 2 && random.nextInt(200) == 0 ? (int) value.size() : 1 + random.nextInt(100);
        long bytes = value.address();
        long last = keyspace.invalidations().last();
        Memory.fill(bytes, length, 'a' + random.nextInt(26));
        partition.lock();
        long record = partition.find(db, key, NOW_MS, Partition.Access.WRITE);
        switch (kind) {
            case 0, 1 -> {
                try (CollectionEditor opened = editor) {
                    opened.open(db, key, Record.SET, record, NOW_MS).add(bytes, length);
                }
            }
            case 2 -> partition.set(db, key, Record.STRING, Record.RAW, bytes, length, Record.NEVER, NOW_MS);
            case 3, 4 ->
                partition.setExtended(
                        db, key, Record.STRING, Record.RAW, bytes, length, Record.NEVER, tagged(last), NOW_MS);
            case 5, 6 -> partition.strings().setRange(db, key, record, random.nextInt(200), bytes, length, NOW_MS);
            case 7 -> partition.delete(db, key);
            default -> {
                if (record != 0 && kind == 8) {
                    partition.setExpiry(db, key, record, NOW_MS + random.nextInt(1, 9_999));
                } else if (record != 0) {
                    partition.extensions().set(db, key, record, tagged(last));
                }
            }
        }
        partition.unlock();
    }

    /** Describes all living entries, the notes in their order, and the invalidations. */
    static Map<String, String> digest(Keyspace of) {
        Map<String, String> digest = new TreeMap<>();
        ValueDigest values = new ValueDigest();
        of.lockAll();
        for (int i = 0; i < 2 * of.partitions(); i++) {
            int db = i % 2;
            Partition partition = of.partition(i / 2);
            of.walks().forEach(partition, db, NOW_MS, record -> {
                long layout = Record.layout(record);
                Extension tags = new Extension().read(Record.extension(record, layout));
                digest.put(
                        db + " " + Memory.toLatin1(Record.keyAddress(record, layout), Record.keyLength(layout)),
                        values.of(partition, record) + " " + Record.expireAtMs(record, layout) + " "
                                + (tags.tagCount() == 0 ? 0 : tags.tagHash(0)));
            });
        }
        of.unlockAll();
        digest.put("notes", of.notes().all().toString());
        digest.put("last invalidation", Long.toString(of.invalidations().last()));
        digest.put(
                "invalidated tags", Long.toString(of.invalidations().figures().invalidated()));
        return digest;
    }
}
