package dev.torc.backup;

import dev.torc.copy.DatabaseKey;
import dev.torc.nodes.Work;
import dev.torc.objects.ObjectStore;
import dev.torc.store.hashing.Homes;
import dev.torc.store.hashing.SlotSet;
import dev.torc.store.hashing.WholeDatabases;
import dev.torc.terminal.ProgressLine;
import dev.torc.terminal.Quantity;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.NoSuchFileException;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongConsumer;
import java.util.regex.Pattern;

/**
 * The list of a backup's files. It is written last, so a folder without one holds no complete backup.
 *
 * <pre>
 * torc-backup 3
 * cluster torc
 * taken 2026-12-17T11:09:00Z
 * file shard-1.entries 123456 SHA-256 0-5460,9000
 * </pre>
 *
 * @param homes the cluster's pinned databases and placement rules
 */
record Manifest(String cluster, Instant taken, List<Entry> files, Homes homes) {
    static final String NAME = "MANIFEST";

    /** The endings of a file of entries and of a dump. */
    static final String ENTRIES = ".entries";

    static final String DUMP = ".rdb";

    private static final String FIRST = "torc-backup 3";

    /** Version 1 has only dumps, and version 2 has no placement rules. */
    private static final Pattern READABLE = Pattern.compile("torc-backup [1-3]");

    private static final String WHOLE = WholeDatabases.FIELD + " ";

    private static final String RULES = Homes.FIELD + " ";

    /** Enough for 10,000 shards with scattered slots. */
    private static final int BYTES_MAX = 1 << 24;

    /**
     * One shard's data.
     *
     * @param sha256 hash of the file, in hexadecimal; empty for a dump without a manifest
     * @param slots slots that the shard had; keys of other slots in the file are ignored
     */
    record Entry(String file, long bytes, String sha256, SlotSet slots) {
        boolean isDump() {
            return !file.endsWith(ENTRIES);
        }
    }

    /** Describes a single server's dump, which has only its own checksum. */
    static Manifest ofDump(ObjectStore.Item dump) {
        return new Manifest(
                "", Instant.EPOCH, List.of(new Entry(dump.name(), dump.bytes(), "", SlotSet.ALL)), Homes.NONE);
    }

    /** Whether a key in a file was its shard's. If not, another file has the key. */
    boolean counts(DatabaseKey key, Entry file) {
        // A feed shows only its shard's keys, so a file of entries needs no word about whole databases.
        return !file.isDump() && WholeDatabases.canHave(key.database()) || file.slots.contains(key.home(homes));
    }

    /** Reads a shard's file, and tells {@code passed} the number of bytes read, piece by piece. */
    interface Reading<R> {
        R read(ShardFile file, LongConsumer passed) throws IOException;
    }

    /** Reads all files, several at a time, and returns the results in the order of the files. */
    <R> List<R> readAll(ObjectStore folder, ProgressLine progress, String doing, Reading<R> reading)
            throws IOException {
        long bytes = files.stream().mapToLong(Entry::bytes).sum();
        AtomicLong done = new AtomicLong();
        try {
            return Work.together(
                    files,
                    file -> reading.read(new ShardFile(folder, file), done::addAndGet),
                    () -> progress.showIfDue(() -> doing + " " + ProgressLine.bar((double) done.get() / bytes) + "  "
                            + Quantity.written(done.get()) + " of " + Quantity.written(bytes)));
        } finally {
            progress.end();
        }
    }

    void write(ObjectStore folder) throws IOException {
        StringBuilder text = new StringBuilder(FIRST + "\ncluster " + cluster + "\ntaken " + taken + "\n");
        if (homes.pinned().count() > 0) {
            text.append(WHOLE + homes.pinned().count() + "\n");
        }
        if (!homes.text().isEmpty()) {
            text.append(RULES + homes.text() + "\n");
        }
        for (Entry entry : files) {
            text.append("file " + entry.file + " " + entry.bytes + " " + entry.sha256 + " " + entry.slots + "\n");
        }
        folder.write(NAME, out -> out.write(text.toString().getBytes(StandardCharsets.UTF_8)));
    }

    /** @throws IOException if the manifest is missing, or this version cannot read it; the message says which */
    static Manifest read(ObjectStore folder) throws IOException {
        List<String> lines;
        try (InputStream input = folder.read(NAME)) {
            lines = new String(input.readNBytes(BYTES_MAX), StandardCharsets.UTF_8)
                    .lines()
                    .toList();
        } catch (NoSuchFileException e) {
            throw new IOException(folder.location() + " has no complete backup: there is no " + NAME, e);
        }
        String name = folder.location() + ", " + NAME;
        if (lines.size() < 3 || !READABLE.matcher(lines.getFirst()).matches()) {
            throw new IOException(name + " (expected: a first line '" + FIRST + "', or an earlier version)");
        }
        List<Entry> entries = new ArrayList<>();
        try {
            boolean hasWhole = lines.size() > 3 && lines.get(3).startsWith(WHOLE);
            WholeDatabases whole = new WholeDatabases(hasWhole ? Long.parseLong(after(WHOLE, lines.get(3))) : 0);
            int next = hasWhole ? 4 : 3;
            boolean hasRules = lines.size() > next && lines.get(next).startsWith(RULES);
            Homes homes = Homes.of(whole, hasRules ? after(RULES, lines.get(next++)) : "");
            for (String line : lines.subList(next, lines.size())) {
                String[] words = line.split(" ", -1);
                if (words.length != 5 || !words[0].equals("file") || !words[1].matches("[\\w.-]+")) {
                    throw new IllegalArgumentException("'" + line + "'");
                }
                entries.add(new Entry(words[1], Long.parseLong(words[2]), words[3], SlotSet.parse(words[4])));
            }
            SlotSet missing = entries.stream().map(Entry::slots).reduce(SlotSet.ALL, SlotSet::without);
            if (!missing.isEmpty()) {
                throw new IllegalArgumentException("no file has slots " + missing);
            }
            return new Manifest(
                    after("cluster ", lines.get(1)), Instant.parse(after("taken ", lines.get(2))), entries, homes);
        } catch (IllegalArgumentException | DateTimeParseException e) {
            throw new IOException(name + " is damaged: " + e.getMessage(), e);
        }
    }

    private static String after(String name, String line) {
        if (!line.startsWith(name)) {
            throw new IllegalArgumentException("'" + line + "' (expected: " + name + "...)");
        }
        return line.substring(name.length());
    }
}
