package dev.torc.replication.replica;

import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.TRUNCATE_EXISTING;
import static java.nio.file.StandardOpenOption.WRITE;

import dev.torc.feed.Feed;
import dev.torc.journal.Effects;
import dev.torc.journal.Journal;
import dev.torc.journal.PositionGoneException;
import dev.torc.storage.WholeFile;
import dev.torc.store.Keyspace;
import dev.torc.store.Partition;
import dev.torc.store.RangeWalk;
import dev.torc.store.Record;
import dev.torc.store.notes.Notes;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Saves the changes that only this server has before it copies another one's data. This server was primary, and its
 * last changes reached nobody. The file contains commands, so {@code redis-cli --pipe} can load them. It has each
 * changed key once, with its current value, under a new name. Nobody knows whether the new primary has changed the key
 * since, so only an operator may replace it.
 */
final class DivergedWrites {
    /** So many files are kept in a folder. */
    static final int FILES_MAX = 10;

    /** Bytes of the Java heap for the names of changed keys. If they need more, all keys are saved. */
    private static final long NAMES_BYTES_MAX = 32 << 20;

    private static final int SLICE_BYTES = 32 << 10;
    private static final Pattern FILE_NAME = Pattern.compile("diverged-\\d+\\.resp");

    /**
     * @param count number of changes, or of keys if all keys were saved
     * @param hasAllKeys whether the file has all keys, because the changes were too many to tell which differ
     */
    record Saved(Path file, long count, boolean hasAllKeys) {}

    private DivergedWrites() {}

    /**
     * Writes a file, or deletes it if it cannot be written completely. Otherwise repeated attempts would fill the disk.
     *
     * @param from first position that the other server does not have
     */
    static Saved save(Keyspace keyspace, Journal journal, long from, Path folder, long wallMs) throws IOException {
        Path file = folder.resolve("diverged-" + wallMs + ".resp");
        ChangedKeys changed = changesSince(journal, from);
        boolean whole = false;
        try (FileChannel channel = FileChannel.open(file, CREATE, TRUNCATE_EXISTING, WRITE);
                OutputStream out = new BufferedOutputStream(Channels.newOutputStream(channel));
                EntryCommands commands = new EntryCommands(keyspace, out, "diverged:" + wallMs + ":")) {
            long count = changed == null ? writeAll(keyspace, commands) : write(keyspace, changed, commands);
            out.flush();
            channel.force(true); // the copy that follows deletes the journal
            WholeFile.syncName(file);
            whole = true;
            return new Saved(file, count, changed == null);
        } finally {
            if (!whole) {
                Files.deleteIfExists(file);
            }
        }
    }

    /** Returns null if the journal no longer has the changes, or if they concern too many keys. */
    private static @Nullable ChangedKeys changesSince(Journal journal, long from) throws IOException {
        ChangedKeys changed = new ChangedKeys(NAMES_BYTES_MAX);
        Effects effects = new Effects();
        long end = journal.endPosition();
        Feed.Frames add = (frame, _, _, _) -> {
            for (effects.of(frame); effects.hasNext(); ) {
                changed.add(effects.next());
            }
        };
        try (Feed feed = new Feed(journal, from)) {
            feed.readUpTo(end, add, () -> !changed.isOverfull());
        } catch (PositionGoneException e) {
            return null;
        }
        return changed.isOverfull() ? null : changed;
    }

    private static long write(Keyspace keyspace, ChangedKeys changed, EntryCommands to) throws IOException {
        for (ChangedKeys.Command command : changed.commands()) {
            to.echo(command.db(), command.words().toArray(String[]::new));
        }
        writePatterns(keyspace, to);
        for (Map.Entry<Integer, Set<String>> names : changed.names().entrySet()) {
            for (String name : names.getValue()) {
                to.key(names.getKey(), name);
            }
        }
        return changed.changes();
    }

    /** Writes the patterns that have not finished. They come ahead of the keys, so that later values stay. */
    private static void writePatterns(Keyspace keyspace, EntryCommands to) throws IOException {
        for (Notes.Note note : keyspace.notes().of(Notes.MATCH)) {
            to.echo(note.db(), "INVALIDATE", "MATCH", note.text().substring(Notes.MATCH.length()));
        }
    }

    /** Writes all functions, rules, indexes and keys, and returns the number of keys. */
    private static long writeAll(Keyspace keyspace, EntryCommands to) throws IOException {
        record Name(int db, String text) {}
        for (Notes.Note note : keyspace.notes().of(Notes.FUNCTION)) {
            to.echo(0, "FUNCTION", "LOAD", "REPLACE", note.text().substring(Notes.FUNCTION.length()));
        }
        for (Notes.Note note : keyspace.notes().of(Notes.SHIELD)) {
            to.echo(0, ChangedKeys.shieldCommand(note.text(), note.number()).toArray(String[]::new));
        }
        for (Notes.Note note : keyspace.notes().of(Notes.INDEX)) {
            to.echo(0, ChangedKeys.indexCommand(note.text(), note.number()).toArray(String[]::new));
        }
        writePatterns(keyspace, to);
        RangeWalk walk = new RangeWalk(keyspace);
        long keys = 0;
        long next = 0;
        do {
            List<Name> names = new ArrayList<>();
            Partition partition = keyspace.partitionOf(next);
            partition.lock();
            try {
                next = 1
                        + walk.slice(next, -1, SLICE_BYTES, SLICE_BYTES, (db, _, record) -> {
                            if (db != Keyspace.HIDDEN) {
                                names.add(new Name(
                                        db, new String(Record.keyToArray(record), StandardCharsets.ISO_8859_1)));
                            }
                        });
            } finally {
                partition.unlock();
            }
            for (Name name : names) {
                to.key(name.db, name.text);
            }
            keys += names.size();
        } while (next != 0);
        return keys;
    }

    /** Deletes the oldest files beyond {@link #FILES_MAX} in the folder of a new one, and returns them. */
    static List<Path> deleteOldest(Path newest) throws IOException {
        List<Path> surplus;
        try (Stream<Path> files = Files.list(newest.toAbsolutePath().getParent())) {
            Comparator<String> byTime =
                    Comparator.comparingInt(String::length).thenComparing(Comparator.naturalOrder());
            surplus = files.map(file -> file.getFileName().toString())
                    .filter(FILE_NAME.asMatchPredicate())
                    .filter(name -> !name.equals(newest.getFileName().toString())) // the clock may have gone back
                    .sorted(byTime.reversed())
                    .skip(FILES_MAX - 1)
                    .map(newest::resolveSibling)
                    .toList();
        }
        for (Path file : surplus) {
            Files.deleteIfExists(file);
        }
        return surplus;
    }
}
