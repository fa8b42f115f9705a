package dev.torc.proxy.memcached;

import dev.torc.memory.Memory;
import dev.torc.protocol.memcached.MemcachedRequest;
import dev.torc.protocol.memcached.MetaFlags;
import dev.torc.protocol.memcached.Verb;
import dev.torc.proxy.resp.Encoder;
import java.nio.charset.StandardCharsets;
import java.util.Base64;

/**
 * Writes requests for memcached servers. Many clients share a connection, so each request must have exactly one reply.
 * So requests are written anew from their parsed form, without "noreply". A server cannot understand them differently
 * than the proxy did.
 */
final class MemcachedText {
    private MemcachedText() {}

    /** Writes a request. Of several keys, only the current one is written. */
    static void write(MemcachedRequest request, Encoder to) {
        Verb verb = request.verb();
        StringBuilder line = new StringBuilder(64).append(verb.word()).append(' ');
        if (verb == Verb.GAT || verb == Verb.GATS) {
            line.append(seconds(request)).append(' ');
        }
        if (verb.isMeta()) {
            writeMeta(request, line);
        } else {
            line.append(Memory.toLatin1(request.keyAddress(), request.keyLength()));
            writeArguments(request, line);
        }
        to.text(line.append("\r\n").toString());
        if (request.dataLength() >= 0) {
            to.appendCopy(request.dataAddress(), request.dataLength() + 2);
        }
    }

    /**
     * Writes a request that deletes the key of a storage request that failed. The key may be binary, which only the
     * meta protocol supports.
     */
    static void writeDelete(MemcachedRequest request, Encoder to) {
        byte[] key = Memory.toArray(request.keyAddress(), request.keyLength());
        to.text("md " + Base64.getEncoder().encodeToString(key) + " b\r\n");
    }

    static void writeFlush(MemcachedRequest request, Encoder to) {
        to.text("flush_all " + seconds(request) + "\r\n");
    }

    private static void writeArguments(MemcachedRequest request, StringBuilder line) {
        switch (request.verb()) {
            case SET, ADD, REPLACE, APPEND, PREPEND, CAS -> {
                line.append(' ').append(Integer.toUnsignedString(request.clientFlags()));
                line.append(' ').append(seconds(request));
                line.append(' ').append(request.dataLength());
                if (request.verb() == Verb.CAS) {
                    line.append(' ').append(Long.toUnsignedString(request.number()));
                }
            }
            case INCR, DECR -> line.append(' ').append(Long.toUnsignedString(request.number()));
            case TOUCH -> line.append(' ').append(seconds(request));
            default -> {}
        }
    }

    /** Returns the expiry time, limited to the 32 bits that memcached keeps. */
    private static int seconds(MemcachedRequest request) {
        return Math.clamp(request.exptime(), Integer.MIN_VALUE, Integer.MAX_VALUE);
    }

    private static void writeMeta(MemcachedRequest request, StringBuilder line) {
        MetaFlags flags = request.flags();
        byte[] key = Memory.toArray(request.keyAddress(), request.keyLength());
        line.append(new String(flags.has('b') ? Base64.getEncoder().encode(key) : key, StandardCharsets.ISO_8859_1));
        if (request.dataLength() >= 0) {
            line.append(' ').append(request.dataLength());
        }
        for (int i = 0; i < flags.count(); i++) {
            if (flags.letter(i) != 'q') {
                line.append(' ').append(Memory.toLatin1(flags.address(i), flags.length(i)));
            }
        }
    }
}
