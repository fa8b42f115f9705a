package dev.torc.commands.data.collection;

import dev.torc.commands.data.collection.RandomElements.Selection;
import dev.torc.protocol.reply.LongReply;
import dev.torc.protocol.reply.Reply;
import dev.torc.store.FrozenCollection;
import dev.torc.values.Collection;
import org.jspecify.annotations.Nullable;

/** Different random entries of a large collection, chosen while the client reads. */
final class SelectionReply implements LongReply {
    private final FrozenCollection entries;
    private final Selection selection;
    private final EntriesReply.EntryWriter writer;

    SelectionReply(FrozenCollection entries, Selection selection, EntriesReply.EntryWriter writer) {
        this.entries = entries;
        this.selection = selection;
        this.writer = writer;
    }

    @Override
    public boolean writeNext(Reply to) {
        @Nullable Collection piece = selection.isWanting() ? entries.next() : null;
        if (piece == null) {
            return false;
        }
        for (int i = piece.next(0); i >= 0; i = piece.next(i + 1)) {
            if (selection.takesNext()) {
                writer.write(to, piece, piece.entry(i));
            }
        }
        return true;
    }

    @Override
    public boolean isUrgent() {
        return EntriesReply.holdsMuch(entries);
    }

    @Override
    public void close() {
        entries.close();
    }
}
