package dev.torc.backup;

import dev.torc.memory.NativeBuffer;
import dev.torc.memory.PageHeap;
import dev.torc.nodes.FeedListener;
import dev.torc.nodes.FeedReader;
import dev.torc.snapshot.EntryFileWriter;
import dev.torc.snapshot.SnapshotSink;
import dev.torc.store.Change;
import dev.torc.store.Keyspace;
import dev.torc.store.notes.Notes;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Writes a feed into a file of entries, up to the end of its copy, or else up to a {@link Barrier}.
 *
 * <p>The stamps of regions are left out. With its old stamps a restored value would lose against the very write that
 * the restore is to undo, and the regions would differ until they compare their keys.
 */
final class Recording implements FeedListener {
    private final EntryFileWriter file;
    private final Runnable countKey;
    private final @Nullable Barrier barrier;
    private boolean hasEnded;

    private Recording(EntryFileWriter file, @Nullable Barrier barrier, Runnable countKey) {
        this.barrier = barrier;
        this.file = file;
        this.countKey = countKey;
    }

    /** @param countKey called for each key of the copy */
    static void write(
            FeedReader feed, SavedSettings settings, @Nullable Barrier barrier, OutputStream out, Runnable countKey)
            throws IOException {
        try (PageHeap pages = new PageHeap(PageHeap.RANGE);
                EntryFileWriter file = new EntryFileWriter(pages, SnapshotSink.of(out), Map.of(), true)) {
            Recording recording = new Recording(file, barrier, countKey);
            while (!recording.hasEnded) {
                feed.next(recording);
            }
            for (Notes.Note note : settings.notes()) {
                try (NativeBuffer text = NativeBuffer.copyOf(note.text())) {
                    file.add(new Change().ofNote(note, text));
                }
            }
            file.end();
        }
    }

    @Override
    public void entry(Change piece) throws IOException {
        if (piece.effect() == Change.Effect.SET && piece.db() != Keyspace.HIDDEN) {
            countKey.run();
        }
        change(piece);
    }

    /** Leaves out the stamps of regions. A restore is a new write, and gets new ones. */
    @Override
    public void change(Change change) throws IOException {
        if (barrier != null && !hasEnded && change.effect() == Change.Effect.NOTE) {
            hasEnded = barrier.isAt(new String(change.valueToArray(), StandardCharsets.ISO_8859_1));
        }
        if (!hasEnded && change.db() != Keyspace.HIDDEN) {
            file.add(change);
        }
    }

    @Override
    public void copied() throws IOException {
        if (barrier == null) {
            hasEnded = true;
        } else {
            barrier.copied();
        }
    }

    @Override
    public void copyBegins() {}

    @Override
    public void reached(String position, long bytesBehind) {
        hasEnded |= barrier != null && barrier.refusal() != null;
    }
}
