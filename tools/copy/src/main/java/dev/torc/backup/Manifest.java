package dev.torc.backup;

import dev.torc.objects.ObjectStore;
import dev.torc.store.SlotSet;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.NoSuchFileException;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.ArrayList;
import java.util.List;

/**
 * The list of a backup's files. It is written last, so a folder without one holds no complete backup.
 *
 * <pre>
 * torc-backup 1
 * cluster torc
 * taken 2026-12-17T11:09:00Z
 * file shard-1.rdb 123456 SHA-256 0-5460,9000
 * </pre>
 */
record Manifest(String cluster, Instant taken, List<Entry> files) {
    static final String NAME = "MANIFEST";

    private static final String FIRST = "torc-backup 1";

    /** Enough for 10,000 shards with scattered slots. */
    private static final int BYTES_MAX = 1 << 24;

    /**
     * One shard's data.
     *
     * @param sha256 hash of the file, in hexadecimal
     * @param slots slots that the shard had; keys of other slots in the file are ignored
     */
    record Entry(String file, long bytes, String sha256, SlotSet slots) {}

    void write(ObjectStore folder) throws IOException {
        StringBuilder text = new StringBuilder(FIRST + "\ncluster " + cluster + "\ntaken " + taken + "\n");
        for (Entry entry : files) {
            text.append("file ")
                    .append(entry.file)
                    .append(' ')
                    .append(entry.bytes)
                    .append(' ')
                    .append(entry.sha256)
                    .append(' ')
                    .append(entry.slots)
                    .append('\n');
        }
        byte[] bytes = text.toString().getBytes(StandardCharsets.UTF_8);
        folder.write(NAME, new ByteArrayInputStream(bytes), bytes.length);
    }

    /** @throws IOException if the manifest is missing, or this version cannot read it; the message says which */
    static Manifest read(ObjectStore folder) throws IOException {
        List<String> lines;
        try (InputStream input = folder.read(NAME)) {
            lines = new String(input.readNBytes(BYTES_MAX), StandardCharsets.UTF_8)
                    .lines()
                    .toList();
        } catch (NoSuchFileException e) {
            throw new IOException(folder.location() + " has no whole backup: there is no " + NAME, e);
        }
        String name = folder.location() + ", " + NAME;
        if (lines.size() < 3 || !lines.getFirst().equals(FIRST)) {
            throw new IOException(name + " (expected: a first line '" + FIRST + "')");
        }
        List<Entry> entries = new ArrayList<>();
        try {
            for (String line : lines.subList(3, lines.size())) {
                String[] words = line.split(" ", -1);
                if (words.length != 5 || !words[0].equals("file") || !words[1].matches("[\\w.-]+")) {
                    throw new IllegalArgumentException("'" + line + "'");
                }
                entries.add(new Entry(words[1], Long.parseLong(words[2]), words[3], SlotSet.parse(words[4])));
            }
            return new Manifest(after("cluster ", lines.get(1)), Instant.parse(after("taken ", lines.get(2))), entries);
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
