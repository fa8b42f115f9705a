package dev.torc.commands.execution;

import dev.torc.commands.call.client.KeptRequest;
import dev.torc.commands.call.spec.CommandSpec;
import dev.torc.memory.Memory;
import dev.torc.protocol.reply.LongReply;
import dev.torc.protocol.reply.Output;
import dev.torc.protocol.reply.Reply;

/**
 * A queued command that runs ahead of its transaction's locked part, or behind it. As a {@link LongReply} it holds its
 * place in EXEC's array, whether it has run by then or not. Its reply waits in the client's network memory.
 */
final class MovedCommand implements LongReply {
    /** The address of its {@link KeptRequest}, which is valid until EXEC ends. */
    final long request;

    final CommandSpec spec;

    private final Output output;
    private boolean runsAhead;

    /** The protocol at its place in the transaction, which HELLO may have changed. 0 until it has a place. */
    private int protocol;

    /** The address of its reply, or 0. */
    private long kept;

    private int keptBytes;
    private boolean isClosed;

    /** @param output the client's, which gets EXEC's array */
    MovedCommand(long request, CommandSpec spec, Output output) {
        this.request = request;
        this.spec = spec;
        this.output = output;
    }

    void moveAhead() {
        runsAhead = true;
    }

    boolean runsAhead() {
        return runsAhead;
    }

    /** Makes its reply the next one in the client's output. That output closes this object. */
    void takePlace(int protocolThere) {
        protocol = protocolThere;
        output.append(this, protocol);
    }

    boolean hasPlace() {
        return protocol != 0;
    }

    int protocol() {
        return protocol;
    }

    /** Takes all bytes of an output as its reply. If there is no memory for them, the client's output overflows. */
    void keep(Output written) {
        if (isClosed) {
            return; // nobody will read it
        }
        int bytes = Math.toIntExact(written.pendingBytes());
        kept = written.overflowed() ? 0 : output.acquire(bytes);
        if (kept == 0) {
            output.overflow();
            return;
        }
        while (written.pieceLength() > 0) {
            int length = written.pieceLength();
            Memory.copy(written.pieceAddress(), kept + keptBytes, length);
            keptBytes += length;
            written.sent(length);
        }
    }

    @Override
    public boolean writeNext(Reply to) {
        to.output().write(kept, keptBytes);
        return false;
    }

    @Override
    public void close() {
        isClosed = true;
        if (kept != 0) {
            output.release(kept);
            kept = 0;
        }
    }
}
