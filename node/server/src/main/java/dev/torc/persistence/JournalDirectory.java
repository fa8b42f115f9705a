package dev.torc.persistence;

import dev.torc.journal.JournalFiles;
import dev.torc.journal.LogSegment;
import dev.torc.storage.Storage;
import java.io.IOException;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The files of {@code appenddirname}: the journal's own, and beside them the snapshots that it goes on from, called
 * bases.
 *
 * <pre>
 *   base-POSITION.rdb      all changes before the position: a file of entries, or RDB from an earlier version
 *   base.tmp               a base that is being written
 *   begin-POSITION         the journal was begun here while there was data: until there is a base at or behind the position, what
 *                          lies from there on counts for nothing, and from then on what lies before
 *   dump-NAME-CONTENT      a dump whose data the journal includes, see {@link DumpMarks}
 *   journal-POSITION-N.log the journal's
 * </pre>
 *
 * <p>The newest base and the journal from its position on are the data. Whatever a crash leaves half done,
 * {@link #settle} finishes or undoes.
 *
 * <p>Even an empty server writes a base snapshot. So a journal without one has lost a file, and the start is refused.
 */
final class JournalDirectory {
    static final String TEMPORARY = "base.tmp";

    private static final Pattern BASE = Pattern.compile("base-(\\d{19})\\.rdb");
    private static final Pattern BASE_IN_OTHER_DIGITS = Pattern.compile("base-\\P{ASCII}+\\.rdb");
    private static final Pattern BEGIN = Pattern.compile("begin-(\\d{19})");

    private final Storage storage;

    JournalDirectory(Storage storage) {
        this.storage = storage;
    }

    /** Opens a journal in a directory. The journal closes the directory when it ends. */
    @FunctionalInterface
    interface Opener {
        void open(JournalDirectory directory) throws IOException;
    }

    /** Opens the server's directory for a journal. Closes it again if the opener fails. */
    static void handTo(DataDirectory data, Opener opener) throws IOException {
        synchronized (data) { // a new dump may be deleting the old journal
            Storage files = data.openJournal();
            try {
                opener.open(new JournalDirectory(files));
            } catch (IOException | RuntimeException | Error e) {
                files.close();
                throw e;
            }
        }
    }

    Storage storage() {
        return storage;
    }

    /**
     * Returns a name that ends in {@code .rdb}, although the file is no RDB file. So an older version finds it and
     * refuses it. Under another name it would find none, and might start from an old dump.
     */
    static String baseName(long position) {
        return String.format(Locale.ROOT, "base-%019d.rdb", position);
    }

    private static String beginName(long position) {
        return String.format(Locale.ROOT, "begin-%019d", position);
    }

    private List<Long> positions(Pattern pattern) throws IOException {
        return storage.list().stream()
                .map(pattern::matcher)
                .filter(Matcher::matches)
                .map(matcher -> Long.parseLong(matcher.group(1)))
                .sorted()
                .toList();
    }

    /** Returns the position of the newest base, or empty if there is none. */
    OptionalLong newestBase() throws IOException {
        List<Long> bases = positions(BASE);
        return bases.isEmpty() ? OptionalLong.empty() : OptionalLong.of(bases.getLast());
    }

    /** Returns the position at which the journal was begun without a base yet; empty if there is no such position. */
    OptionalLong unsettledBegin() throws IOException {
        List<Long> begins = positions(BEGIN);
        return begins.isEmpty() ? OptionalLong.empty() : OptionalLong.of(begins.getLast());
    }

    /**
     * Returns the position from which on the files do not count, because the journal was begun there and got no base.
     */
    long voidFrom() throws IOException {
        OptionalLong begin = unsettledBegin();
        return begin.isPresent() && newestBase().orElse(-1) < begin.getAsLong() ? begin.getAsLong() : Long.MAX_VALUE;
    }

    /** Returns a journal file that cannot be used because there is no base. */
    Optional<String> orphan() throws IOException {
        return newestBase().isPresent() ? Optional.empty() : JournalFiles.first(storage);
    }

    /**
     * Describes a file whose data would not be loaded, and what to do about it. That is the manifest of Redis 7, Redis
     * 6's file beside the snapshot, or a base that an earlier release named with its locale's digits. Empty if there is
     * none, or if there is a base too.
     */
    Optional<String> foreign(Storage snapshots) throws IOException {
        if (newestBase().isPresent()) {
            return Optional.empty();
        }
        Optional<String> misnamed = storage.list().stream()
                .filter(BASE_IN_OTHER_DIGITS.asMatchPredicate())
                .findFirst();
        if (misnamed.isPresent()) {
            return misnamed.map(
                    file -> "journal file '" + storage.location() + "/" + file
                            + "' is named with the digits of another locale (rename all files there with the digits 0 to 9, or move them away)");
        }
        return RedisFiles.refusal(storage, snapshots);
    }

    /** Says what a file of this directory is that no start loads. */
    static String describe(String name) {
        if (name.equals(TEMPORARY)) {
            return "an unfinished base, not loaded";
        }
        if (BASE.matcher(name).matches()) {
            return "an older base, which a start with appendonly yes deletes";
        }
        if (DumpMarks.isMark(name)) {
            return "says which dump the journal includes; keep it";
        }
        if (BEGIN.matcher(name).matches()) {
            return "says where a journal was begun; keep it";
        }
        return name.endsWith(JournalFiles.ASIDE) ? "set aside after damage, not loaded" : "unknown to Torc, not loaded";
    }

    /** Returns when the newest base or the journal was last written, in Unix milliseconds. There must be a base. */
    long lastWriteMs() throws IOException {
        long lastMs = storage.modifiedMs(baseName(newestBase().orElseThrow()));
        for (LogSegment file : JournalFiles.list(storage)) {
            lastMs = Math.max(lastMs, storage.modifiedMs(file.name()));
        }
        return lastMs;
    }

    /** Removes the earlier base and journal while a begin is unsettled, so that a crash goes back to the dump. */
    void deleteBeforeBegin() throws IOException {
        JournalFiles.deleteBefore(storage, voidFrom());
        storage.syncDirectory();
        for (long position : positions(BASE)) {
            storage.delete(baseName(position));
        }
        storage.syncDirectory();
    }

    /** Returns a position behind all that the files have. */
    long positionBehind() throws IOException {
        return Math.max(JournalFiles.positionBehind(storage), newestBase().orElse(-8) + 8);
    }

    /** Whether all files lie before a position, so that a journal may begin there. */
    boolean isBefore(long position) throws IOException {
        return newestBase().orElse(-1) < position
                && JournalFiles.list(storage).stream().allMatch(file -> file.firstPosition() < position);
    }

    /**
     * Removes the base and the journal. No begin may be unsettled. After a crash either all files are left, or there is
     * no base and a mark makes the rest of the journal void.
     */
    void clear() throws IOException {
        begin(0);
        for (long position : positions(BASE)) {
            storage.delete(baseName(position));
        }
        storage.syncDirectory();
        JournalFiles.deleteFrom(storage, 0);
        storage.syncDirectory();
    }

    /**
     * Marks that the journal begins at a position behind all files, with data that is in no base yet. No begin may be
     * unsettled.
     */
    void begin(long position) throws IOException {
        if (!storage.list().contains(beginName(position))) {
            storage.create(beginName(position)).close();
        }
        storage.syncDirectory();
    }

    /** Makes the complete and synced file {@link #TEMPORARY} the newest base, and removes what it replaces. */
    void install(long position) throws IOException {
        storage.rename(TEMPORARY, baseName(position));
        storage.syncDirectory();
        settle();
    }

    /** Finishes or undoes what a crash left half done. */
    void settle() throws IOException {
        OptionalLong base = newestBase();
        OptionalLong begin = unsettledBegin();
        if (begin.isPresent() && base.orElse(-1) >= begin.getAsLong()) {
            JournalFiles.deleteBefore(storage, begin.getAsLong());
        }
        JournalFiles.deleteFrom(storage, voidFrom());
        for (long position : positions(BASE)) {
            if (position < base.orElse(0)) {
                storage.delete(baseName(position));
            }
        }
        storage.syncDirectory();
        for (long position : positions(BEGIN)) {
            storage.delete(beginName(position));
        }
    }
}
