package dev.torc.proxy.client;

import dev.torc.memory.Memory;
import dev.torc.protocol.reply.BufferPool;
import dev.torc.proxy.link.Bytes;
import dev.torc.proxy.link.NodeLink;
import dev.torc.proxy.link.Request;
import java.nio.charset.StandardCharsets;
import org.jspecify.annotations.Nullable;

/** Encodes requests to nodes that differ from the client's own bytes. One object serves a loop. */
final class Encoder {
    private final Bytes bytes;
    private boolean complete = true;

    Encoder(BufferPool pool) {
        bytes = new Bytes(pool);
    }

    /** Begins a command of {@code words} words behind the commands already encoded. */
    Encoder command(int words) {
        complete &= Replies.writeLine(bytes, '*', words);
        return this;
    }

    Encoder word(String word) {
        byte[] encoded = word.getBytes(StandardCharsets.ISO_8859_1);
        complete &= Replies.writeLine(bytes, '$', encoded.length);
        return bytes(encoded).lineEnd();
    }

    Encoder word(long address, int length) {
        complete &= Replies.writeLine(bytes, '$', length);
        complete &= bytes.append(address, length);
        return lineEnd();
    }

    /** Appends all words of a command, in RESP even if the client typed them by hand. */
    Encoder all(CommandWords words) {
        if (words.isEncoded()) {
            complete &= bytes.append(words.start(), words.encodedLength());
            return this;
        }
        return command(words.count()).words(words, 0, words.count());
    }

    /** Appends the words of a command from index {@code from} up to, but without, {@code to}. */
    Encoder words(CommandWords words, int from, int to) {
        for (int i = from; i < to; i++) {
            word(words.address(i), words.length(i));
        }
        return this;
    }

    /** Appends text that already is an encoded command, one byte for each character. */
    Encoder text(String text) {
        return bytes(text.getBytes(StandardCharsets.ISO_8859_1));
    }

    /** Appends bytes that already are encoded commands. */
    Encoder bytes(byte[] commands) {
        complete &= bytes.append(commands);
        return this;
    }

    /** Appends encoded commands from memory. Returns false if there was no memory for all that was appended. */
    boolean appendCopy(long address, int length) {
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
    boolean isComplete() {
        return complete;
    }

    /**
     * Sends the commands as one request, and clears the encoder.
     *
     * @param repliesBefore number of replies before the one that counts
     * @return false if there is no connection or no memory
     */
    boolean sendTo(@Nullable NodeLink link, Request request, int repliesBefore) {
        boolean sent = link != null && complete && link.send(request, address(), length(), repliesBefore);
        clear();
        return sent;
    }

    long address() {
        return bytes.first();
    }

    int capacity() {
        return bytes.capacity();
    }

    int length() {
        return bytes.length();
    }

    void clear() {
        bytes.release();
        complete = true;
    }
}
