package dev.torc.commands.data.collection;

import dev.torc.memory.Memory;
import dev.torc.protocol.reply.LongReply;
import dev.torc.protocol.reply.Output;
import dev.torc.protocol.reply.Reply;
import dev.torc.store.FrozenCollection;
import dev.torc.values.Collection;
import dev.torc.values.View;
import java.util.function.LongSupplier;

/**
 * Random members that may repeat, drawn in pieces while the client reads, from the collection as it was when the
 * command ran.
 */
abstract sealed class RandomMembersReply implements LongReply {
    /**
     * About how many bytes a piece has. A large collection's partition is locked for some 100 microseconds for each.
     */
    private static final int PIECE_BYTES = 16 << 10;

    private static final int PIECE_ENTRIES = 1000;

    private final LongSupplier random;
    private final EntriesReply.EntryWriter writer;
    private long left;

    private RandomMembersReply(long draws, LongSupplier random, EntriesReply.EntryWriter writer) {
        this.left = draws;
        this.random = random;
        this.writer = writer;
    }

    /** Draws members for a piece of the reply. */
    abstract void drawTo(Reply to);

    final void draw(Reply to, Collection from) {
        long enough = to.output().pendingBytes() + PIECE_BYTES;
        for (int i = 0; i < PIECE_ENTRIES && left > 0 && to.output().pendingBytes() < enough; i++) {
            writer.write(to, from, from.random(random));
            left--;
        }
    }

    @Override
    public final boolean writeNext(Reply to) {
        if (left > 0) {
            drawTo(to);
        }
        return left > 0;
    }

    /** Random members of a collection that is stored as a tree. */
    static final class OfLarge extends RandomMembersReply {
        private final FrozenCollection entries;

        OfLarge(FrozenCollection entries, long draws, LongSupplier random, EntriesReply.EntryWriter writer) {
            super(draws, random, writer);
            this.entries = entries;
        }

        @Override
        void drawTo(Reply to) {
            entries.read(all -> draw(to, all));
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

    /** Random members of a packed collection, which is copied to network memory. */
    static final class OfSmall extends RandomMembersReply {
        private final Output owner;
        private final long copy;
        private final Collection entries;

        /** @param copy network memory with room for the collection */
        OfSmall(
                Output owner,
                long copy,
                Collection from,
                long draws,
                LongSupplier random,
                EntriesReply.EntryWriter writer) {
            super(draws, random, writer);
            int length = from.space().length();
            Memory.copy(from.space().base(), copy, length);
            this.owner = owner;
            this.copy = copy;
            this.entries = new Collection(new View().of(copy, length), 0).open(from.kind(), null);
        }

        @Override
        void drawTo(Reply to) {
            draw(to, entries);
        }

        @Override
        public void close() {
            owner.release(copy);
        }
    }
}
