package dev.torc.warm;

import dev.torc.nodes.ClusterWriter;
import dev.torc.nodes.NodeClient;
import dev.torc.protocol.client.RespValue;
import dev.torc.store.Slots;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * Copies keys with their values and times to live. Only a limited size is on the way at a time, however large the
 * values are.
 */
final class KeyCopy {
    private static final byte[] PTTL = "PTTL".getBytes(StandardCharsets.US_ASCII);
    private static final byte[] DUMP = "DUMP".getBytes(StandardCharsets.US_ASCII);
    private static final int KEYS_MAX = 500;
    private static final long BYTES_ON_THE_WAY = 1 << 20;

    private final ClusterWriter to;
    private final long maxRate;
    private final long startNanos = System.nanoTime();
    private int atOnce = 10;
    private long keys;
    private long gone;
    private long bytes;

    /** @param maxRate in bytes a second; 0 for no limit */
    KeyCopy(ClusterWriter to, long maxRate) {
        this.to = to;
        this.maxRate = maxRate;
    }

    /** Returns how many keys were handed to the target. */
    long keys() {
        return keys;
    }

    /** Returns how many keys had disappeared before they were read. */
    long gone() {
        return gone;
    }

    long bytes() {
        return bytes;
    }

    void copy(NodeClient from, List<byte[]> names) throws IOException {
        int at = 0;
        while (at < names.size()) {
            List<byte[]> some = names.subList(at, Math.min(names.size(), at + atOnce));
            at += some.size();
            for (byte[] name : some) {
                from.send(PTTL, name);
                from.send(DUMP, name);
            }
            long largest = 1;
            for (byte[] name : some) {
                largest = Math.max(largest, take(from, name));
            }
            // The next values may be larger. The number of keys at a time only doubles, so then few large ones are on
            // the way, not hundreds.
            atOnce = Math.clamp(BYTES_ON_THE_WAY / largest, 1, Math.min(KEYS_MAX, 2 * atOnce));
            pace();
        }
    }

    private long take(NodeClient from, byte[] name) throws IOException {
        RespValue left = from.answer();
        byte[] payload = from.answer().bytes();
        if (payload == null) {
            gone++;
            return 0;
        }
        long millis = left.integer();
        long expireAtMs = millis < 0 ? 0 : System.currentTimeMillis() + Math.max(1, millis);
        to.add(Slots.of(name), name, expireAtMs, payload);
        keys++;
        bytes += name.length + payload.length;
        return payload.length;
    }

    private void pace() throws InterruptedIOException {
        if (maxRate > 0) {
            long due = (long) (bytes * 1e9 / maxRate) - (System.nanoTime() - startNanos);
            try {
                TimeUnit.NANOSECONDS.sleep(due);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw new InterruptedIOException("interrupted");
            }
        }
    }
}
