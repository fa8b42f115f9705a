package dev.torc.persistence;

import dev.torc.memory.NativeBuffer;
import dev.torc.storage.Storage;
import dev.torc.storage.StorageFile;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.UUID;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Tells whether a journal supersedes the dump beside it. File times cannot, because an idle server keeps saving dumps
 * and a copy changes the times. Instead, the journal's directory has an empty file {@code dump-NAME-CONTENT} for each
 * dump whose data the journal includes. Both parts are hashes. NAME is there because servers with different values of
 * {@code dbfilename} may share a directory.
 *
 * @param journal the journal's directory
 * @param snapshots the dump's directory
 * @param dumpName the value of {@code dbfilename}
 */
public record DumpMarks(Storage journal, Storage snapshots, String dumpName) {
    private static final String PREFIX = "dump-";

    /** Takes the place of CONTENT after a server that had not loaded the journal has saved a dump. */
    private static final String UNRELATED = "unrelated";

    /** A dump begins with its time and ends with its checksum, so its two ends identify it. */
    private static final int END_BYTES = 4096;

    /** The RDB field "ctime", in Unix seconds. */
    private static final Pattern START_TIME = Pattern.compile("(?s)\\xFA\\x05ctime\\xC2(.{4})");

    private static final int HEADER_BYTES = 256;

    /** How a server persists its data. */
    enum Mode {
        JOURNAL_BY_SETTING,
        JOURNAL_BY_DEFAULT,
        DUMPS_ONLY,
        NOTHING;

        boolean journals() {
            return this == JOURNAL_BY_SETTING || this == JOURNAL_BY_DEFAULT;
        }
    }

    /** What a start loads. */
    enum Choice {
        JOURNAL,
        /** The dump, or nothing if there is none. */
        DUMP,
        /** Either may have data that the other lacks, so the operator must remove one. */
        CONFLICT
    }

    Choice choose(Mode mode) throws IOException {
        JournalDirectory directory = new JournalDirectory(journal);
        boolean hasDump = snapshots.list().contains(dumpName);
        if (mode == Mode.NOTHING && !hasDump || directory.newestBase().isEmpty()) {
            return Choice.DUMP;
        }
        boolean isOurs = marks(prefix()).stream().anyMatch(mark -> !mark.endsWith(UNRELATED));
        if (!hasDump) {
            return mode.journals() || isOurs ? Choice.JOURNAL : Choice.DUMP;
        }
        if (includesDump()) {
            return Choice.JOURNAL;
        }
        if (mode.journals()) {
            // A journal without marks may predate them. Only the setting shows that it was in use to the end.
            return mode == Mode.JOURNAL_BY_SETTING && !exist() ? Choice.JOURNAL : Choice.CONFLICT;
        }
        boolean isAnotherServers = !isOurs && !marks(PREFIX).equals(marks(prefix()));
        return isAnotherServers || startSeconds(snapshots, dumpName) * 1000 > directory.lastWriteMs()
                ? Choice.DUMP
                : Choice.CONFLICT;
    }

    /** Explains a {@link Choice#CONFLICT}. */
    public String conflict() {
        return "either " + snapshots.location() + "/" + dumpName + " or the journal in " + journal.location()
                + " may have the current data, because the journal does not include this dump."
                + " Move the journal's directory away to load the dump, or the dump to load the journal";
    }

    /** Returns whether the journal has any mark for this {@code dbfilename}. */
    public boolean exist() throws IOException {
        return !marks(prefix()).isEmpty();
    }

    public boolean includesDump() throws IOException {
        return journal.list().contains(markOf(dumpName));
    }

    /** Durably marks a file that is the dump, or is about to be renamed to it. The file may be missing. */
    void add(String file) throws IOException {
        create(markOf(file));
    }

    /** Removes the marks of earlier dumps, so that none of them is ignored if an operator puts it back. */
    void removeEarlier() throws IOException {
        removeOthers(prefix());
    }

    /** Leaves only the current dump's mark, for a journal that starts a new history. */
    void reset() throws IOException {
        add(dumpName);
        removeOthers(PREFIX);
    }

    /** Records that the dump is about to get data that the journal lacks. */
    void addUnrelated() throws IOException {
        if (!exist()) {
            create(prefix() + UNRELATED);
        }
    }

    static boolean isMark(String name) {
        return name.startsWith(PREFIX);
    }

    /** Returns when the save of a dump began, in Unix seconds, or 0 if the file does not say. */
    public static long startSeconds(Storage directory, String name) throws IOException {
        try (StorageFile file = directory.open(name)) {
            byte[] header = read(file, 0, HEADER_BYTES);
            Matcher field = START_TIME.matcher(new String(header, StandardCharsets.ISO_8859_1));
            return field.find()
                    ? ByteBuffer.wrap(header).order(ByteOrder.LITTLE_ENDIAN).getInt(field.start(1))
                    : 0;
        }
    }

    private void create(String mark) throws IOException {
        if (!journal.list().contains(mark)) {
            journal.create(mark).close();
        }
        journal.syncDirectory();
    }

    private void removeOthers(String prefix) throws IOException {
        String current = markOf(dumpName);
        for (String mark : marks(prefix)) {
            if (!mark.equals(current)) {
                journal.delete(mark);
            }
        }
    }

    private List<String> marks(String prefix) throws IOException {
        return journal.list().stream().filter(name -> name.startsWith(prefix)).toList();
    }

    private String prefix() {
        return PREFIX + hash(dumpName.getBytes(StandardCharsets.UTF_8)) + "-";
    }

    private String markOf(String name) throws IOException {
        if (!snapshots.list().contains(name)) {
            return prefix() + "none";
        }
        try (StorageFile file = snapshots.open(name)) {
            long size = file.size();
            return prefix()
                    + hash(ByteBuffer.allocate(Long.BYTES + 2 * END_BYTES)
                            .putLong(size)
                            .put(read(file, 0, END_BYTES))
                            .put(read(file, Math.max(0, size - END_BYTES), END_BYTES))
                            .array());
        }
    }

    private static byte[] read(StorageFile file, long offset, int bytesMax) throws IOException {
        try (NativeBuffer buffer = NativeBuffer.confined(bytesMax)) {
            return buffer.toArray(0, (int) Math.max(0, file.read(offset, buffer.address(), bytesMax)));
        }
    }

    private static String hash(byte[] bytes) {
        return Long.toHexString(UUID.nameUUIDFromBytes(bytes).getMostSignificantBits());
    }
}
