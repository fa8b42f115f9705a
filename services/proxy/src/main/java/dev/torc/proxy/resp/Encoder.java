package dev.torc.proxy.resp;

import dev.torc.memory.Memory;
import dev.torc.protocol.reply.BufferPool;
import dev.torc.protocol.reply.Bytes;
import dev.torc.proxy.link.NodeLink;
import dev.torc.proxy.link.Request;
import java.nio.charset.StandardCharsets;
import org.jspecify.annotations.Nullable;

/** Encodes requests to nodes that differ from the client's own bytes. One object serves a loop. */
public final class Encoder {
    private final Bytes bytes;
    private boolean complete = true;

    public Encoder(BufferPool pool) {
        bytes = new Bytes(pool);
    }

    /** Begins a command of {@code words} words behind the commands already encoded. */
    public Encoder command(int words) {
        complete &= Resp.writeLine(bytes, '*', words);
        return this;
    }

    public Encoder word(String word) {
        byte[] encoded = word.getBytes(StandardCharsets.ISO_8859_1);
        complete &= Resp.writeLine(bytes, '$', encoded.length);
        return bytes(encoded).lineEnd();
    }

    public Encoder word(long address, int length) {
        complete &= Resp.writeLine(bytes, '$', length);
        complete &= bytes.append(address, length);
        return lineEnd();
    }

    /** Appends all words of a command, in RESP even if the client typed them by hand. */
    public Encoder all(CommandWords words) {
        if (words.isEncoded()) {
            complete &= bytes.append(words.start(), words.encodedLength());
            return this;
        }
        return command(words.count()).words(words, 0, words.count());
    }

    /** Appends the words of a command from index {@code from} up to, but without, {@code to}. */
    public Encoder words(CommandWords words, int from, int to) {
        for (int i = from; i < to; i++) {
            word(words.address(i), words.length(i));
        }
        return this;
    }

    /** Appends text that already is an encoded command, one byte for each character. */
    public Encoder text(String text) {
        return bytes(text.getBytes(StandardCharsets.ISO_8859_1));
    }

    /** Appends bytes that already are encoded commands. */
    public Encoder bytes(byte[] commands) {
        complete &= bytes.append(commands);
        return this;
    }

    /** Appends encoded commands from memory. Returns false if there was no memory for all that was appended. */
    public boolean appendCopy(long address, int length) {
        complete &= bytes.append(address, length);
        return complete;
    }

    private Encoder lineEnd() {
        if (bytes.reserve(2)) {
            Memory.putShort(bytes.room(), '\r' | '\n' << 8);
            bytes.added(2);
        } else {
            complete = false;
        }
        return this;
    }

    /** Whether there was memory for all that was appended. */
    public boolean isComplete() {
        return complete;
    }

    /**
     * Sends the commands as one request, and clears the encoder.
     *
     * @param repliesBefore number of replies before the one that counts
     * @return false if there is no connection or no memory
     */
    public boolean sendTo(@Nullable NodeLink link, Request request, int repliesBefore) {
        boolean sent = link != null && complete && link.send(request, address(), length(), repliesBefore);
        clear();
        return sent;
    }

    public long address() {
        return bytes.first();
    }

    public int capacity() {
        return bytes.capacity();
    }

    public int length() {
        return bytes.length();
    }

    public void clear() {
        bytes.release();
        complete = true;
    }
}
