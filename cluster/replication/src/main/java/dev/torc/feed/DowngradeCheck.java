package dev.torc.feed;

import dev.torc.commands.feature.formats.FormatLimit;
import dev.torc.journal.BeyondLevelException;
import dev.torc.journal.Downgrade;
import dev.torc.links.Outbox;
import dev.torc.store.CollectionView;
import dev.torc.store.Keyspace;
import dev.torc.store.Record;
import dev.torc.store.notes.Notes;
import dev.torc.store.types.ValueType;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/**
 * Looks for data that an older server cannot hold, before that server deletes its own for a copy. It locks one short
 * slice at a time. Thread-safe.
 */
public final class DowngradeCheck {
    private final Keyspace keyspace;

    /** Hash of the last key that was found. A refused server asks again and again, so a search begins there. */
    private volatile long found;

    public DowngradeCheck(Keyspace keyspace) {
        this.keyspace = keyspace;
    }

    /**
     * Refuses a link if its reader cannot hold a note, or a key in these ranges.
     *
     * @param reader names the older server in the error that it gets
     * @throws BeyondLevelException after the refusal
     */
    public void requireNone(Downgrade to, List<HashRange> ranges, Outbox out, String reader) throws IOException {
        try {
            requireNone(to, ranges);
        } catch (BeyondLevelException e) {
            out.refuse(new FormatLimit(to.level(), reader).refusal(e.what(), e.level()));
            throw e;
        }
    }

    private void requireNone(Downgrade to, List<HashRange> ranges) throws BeyondLevelException {
        if (!to.isNeeded()) {
            return;
        }
        for (Notes.Note note : keyspace.notes().all()) {
            String obstacle = to.obstacle(note.text());
            if (obstacle != null) {
                throw new BeyondLevelException(obstacle);
            }
        }
        long known = found;
        if (ranges.stream().anyMatch(range -> range.contains(known))) {
            search(to, List.of(new HashRange(known, known)));
        }
        search(to, ranges);
    }

    private void search(Downgrade to, List<HashRange> ranges) throws BeyondLevelException {
        List<BeyondLevelException> obstacles = new ArrayList<>();
        CollectionView view = new CollectionView();
        HashRange.visit(keyspace, ranges, obstacles::isEmpty, (db, hash, record) -> {
            String obstacle = to.obstacle(db, Record.type(record));
            if (obstacle == null && Record.type(record) == Record.STREAM) {
                obstacle = to.obstacle(view.open(keyspace.partitionOf(hash), record));
            }
            if (obstacle != null) {
                found = hash;
                obstacles.add(new BeyondLevelException(
                        obstacle, ValueType.ofRecord(record).formatLevel()));
            }
        });
        if (!obstacles.isEmpty()) {
            throw obstacles.getFirst();
        }
    }
}
