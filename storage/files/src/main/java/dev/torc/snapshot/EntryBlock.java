package dev.torc.snapshot;

import dev.torc.journal.Checksum;
import dev.torc.journal.EffectChunk;
import dev.torc.journal.Effects;
import dev.torc.journal.Replay;
import dev.torc.memory.Scratch;
import dev.torc.snapshot.rdb.Lzf;
import dev.torc.snapshot.rdb.RdbFormatException;
import java.io.IOException;

/**
 * A block of an {@link EntryFile} whose head is checked. Any thread may read its content.
 *
 * @param offset offset of the head in the file
 * @param stored length of the content in the file
 * @param plain length of the content before compression; 0 if it is not compressed
 * @param sum CRC32C of the stored content
 */
record EntryBlock(long offset, int kind, long stored, int plain, int sum) {
    /** Returns the length of the content that {@link #content} returns. */
    long length() {
        return plain > 0 ? plain : stored;
    }

    /** Returns memory for the stored content. */
    long room(Scratch memory) {
        return memory.room(Math.max(stored, EntryFile.BLOCK_BYTES));
    }

    /** Completes the read of the stored content, and checks it. Returns its address after decompression. */
    long content(SnapshotSource.Read read, long address, Scratch spare) throws IOException {
        if (read.complete() < stored) {
            throw endsEarly(offset);
        }
        if (sum != new Checksum().of(address, stored)) {
            throw bad("checksum of a block", "the one that its head has", offset);
        }
        if (plain == 0) {
            return address;
        }
        long to = spare.room(EntryFile.BLOCK_BYTES);
        if (stored > plain || !Lzf.decompress(address, (int) stored, to, plain)) {
            throw bad("compressed block", plain + " bytes", offset);
        }
        return to;
    }

    /** Returns the block as a part for a {@link Replay}. The read goes to {@code address}. */
    Replay.Part asPart(SnapshotSource.Read read, long address) {
        return chunk -> addEffects(content(read, address, chunk.spare()), chunk);
    }

    private void addEffects(long content, EffectChunk chunk) {
        String problem = new Effects().of(content, length()).problemOfRest();
        if (!problem.isEmpty()) {
            throw inBlock(problem, offset);
        }
        chunk.add(content, length());
    }

    static RdbFormatException endsEarly(long offset) {
        return inBlock("the file ends before its end mark", offset);
    }

    static RdbFormatException bad(String what, String expected, long offset) {
        return new RdbFormatException(what + " (expected: " + expected + ")", offset);
    }

    static RdbFormatException inBlock(String problem, long offset) {
        return new RdbFormatException(problem + ", in the block", offset);
    }
}
