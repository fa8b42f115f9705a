package dev.torc.proxy.merge;

import dev.torc.memory.Memory;
import dev.torc.protocol.reply.BufferPool;
import dev.torc.protocol.reply.Bytes;
import dev.torc.proxy.resp.Answer;

/** Collects the replies to all parts of a command, one behind the other. */
final class PartReplies implements Merge {
    /** Makes one reply of those of all parts. */
    interface Rule {
        /** Writes the merged reply. Returns false if there is no memory for it. */
        boolean write(PartReplies replies, Bytes output);
    }

    private final Rule rule;
    private final Bytes bytes;
    private final int parts;

    /** Offsets of the replies. The last one is the end of what has arrived. */
    private final int[] starts;

    private int here;

    /** Whether a reply has found no memory. The later ones are then not kept. */
    private boolean failed;

    /** @param parts number of replies to come, at least 1 */
    PartReplies(BufferPool pool, int parts, Rule rule) {
        this.rule = rule;
        this.bytes = new Bytes(pool);
        this.parts = parts;
        this.starts = new int[parts + 1];
    }

    @Override
    public boolean add(long address, int length, Bytes output) {
        if (failed || !bytes.append(address, length)) {
            failed = true;
            release();
            return false;
        }
        here++;
        starts[here] = starts[here - 1] + length;
        if (here < parts) {
            return true;
        }
        boolean written = rule.write(this, output);
        release();
        return written;
    }

    @Override
    public int heldBytes() {
        return bytes.length();
    }

    @Override
    public void release() {
        bytes.release();
    }

    int parts() {
        return parts;
    }

    /** Returns the address of a part's reply. */
    long address(int part) {
        return bytes.first() + starts[part];
    }

    long end(int part) {
        return bytes.first() + starts[part + 1];
    }

    int length(int part) {
        return starts[part + 1] - starts[part];
    }

    boolean isError(int part) {
        int type = Memory.getByte(address(part));
        return type == '-' || type == '!';
    }

    /** Returns the index of the first part that failed, or -1 if none did. */
    int firstError() {
        for (int i = 0; i < parts; i++) {
            if (isError(i)) {
                return i;
            }
        }
        return -1;
    }

    boolean writePart(int part, Bytes output) {
        return output.append(address(part), length(part));
    }

    /**
     * Returns a rule that applies {@code rule} if no part has failed, and writes the first error otherwise.
     *
     * @param writes whether the command changes something; if other parts of it were executed, the error says so
     */
    static Rule orError(boolean writes, Rule rule) {
        return (replies, output) ->
                replies.firstError() < 0 ? rule.write(replies, output) : replies.writeError(writes, output);
    }

    private boolean writeError(boolean writes, Bytes output) {
        int failed = 0;
        for (int i = 0; i < parts; i++) {
            failed += isError(i) ? 1 : 0;
        }
        int first = firstError();
        if (!writes || failed == parts || Memory.getByte(address(first)) != '-') {
            return writePart(first, output);
        }
        String error = Memory.toLatin1(address(first) + 1, length(first) - 3);
        return output.append(Answer.error(
                "PARTIAL " + failed + " of " + parts + " parts failed, the others were executed: " + error));
    }
}
