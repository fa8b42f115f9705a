package dev.torc.commands.feature.memcached;

import dev.torc.memory.Memory;
import dev.torc.memory.NativeBuffer;
import dev.torc.protocol.reply.Reply;
import dev.torc.protocol.text.Numbers;
import java.nio.charset.StandardCharsets;
import java.util.Base64;

/** Writes the reply to one request: a line of at most a few hundred bytes, and perhaps a value with what follows it. */
final class Answer {
    private static final int LINE_BYTES = 4 << 10;
    private static final byte[] LINE_END = {'\r', '\n'};

    private final NativeBuffer line = NativeBuffer.permanent(LINE_BYTES);
    private long at;
    private final Reply reply;

    Answer(Reply reply) {
        this.reply = reply;
    }

    void begin() {
        at = line.address();
    }

    Answer text(String ascii) {
        at += Memory.putLatin1(at, ascii);
        return this;
    }

    Answer bytes(long address, int length) {
        Memory.copy(address, at, length);
        at += length;
        return this;
    }

    Answer base64(long address, int length) {
        return text(
                new String(Base64.getEncoder().encode(Memory.toArray(address, length)), StandardCharsets.ISO_8859_1));
    }

    /** @param number unsigned */
    Answer number(long number) {
        if (number < 0) {
            return text(Long.toUnsignedString(number));
        }
        at += Numbers.putLong(at, number);
        return this;
    }

    /** Ends the line. */
    Answer end() {
        return text("\r\n");
    }

    /** Sends the line. */
    void send() {
        reply.beginBulk(at - line.address());
        reply.output().write(line.address(), at - line.address());
        reply.endBulk();
    }

    /** Sends the line, a value with its line end, and a last line. */
    void send(long value, int length, byte[] last) {
        reply.beginBulk(at - line.address() + length + LINE_END.length + last.length);
        reply.output().write(line.address(), at - line.address());
        reply.output().write(value, length);
        reply.output().write(LINE_END, 0, LINE_END.length);
        reply.output().write(last, 0, last.length);
        reply.endBulk();
    }

    /** Sends a fixed line, with its end. An empty one sends no reply. */
    void send(byte[] all) {
        reply.beginBulk(all.length);
        reply.output().write(all, 0, all.length);
        reply.endBulk();
    }
}
