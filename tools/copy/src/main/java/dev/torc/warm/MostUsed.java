package dev.torc.warm;

import dev.torc.copy.DatabaseKey;
import dev.torc.nodes.NodeClient;
import dev.torc.protocol.client.RespType;
import dev.torc.protocol.client.RespValue;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Comparator;
import java.util.List;
import java.util.PriorityQueue;

/**
 * Finds the most used keys of a source. If its eviction policy counts uses (LFU), OBJECT FREQ tells them. Otherwise the
 * latest used keys are taken, by OBJECT IDLETIME.
 */
final class MostUsed {
    private static final byte[] OBJECT = "OBJECT".getBytes(StandardCharsets.US_ASCII);
    private static final byte[] FREQ = "FREQ".getBytes(StandardCharsets.US_ASCII);
    private static final byte[] IDLETIME = "IDLETIME".getBytes(StandardCharsets.US_ASCII);

    /** Most bytes of names in memory. Beyond it, the least used ones are dropped. */
    private static final long BYTES_MAX = 256 << 20;

    private record Entry(long score, DatabaseKey key) {}

    private final int count;
    private final PriorityQueue<Entry> best = new PriorityQueue<>(Comparator.comparingLong(Entry::score));
    private boolean isDecided;
    private boolean countsUses;
    private long bytes;

    MostUsed(int count) {
        this.count = count;
    }

    void look(NodeClient from, List<DatabaseKey> keys) throws IOException {
        for (DatabaseKey key : keys) {
            byte[] name = key.bytes();
            if (!isDecided) {
                countsUses = countsUses(from, name);
                isDecided = true;
            }
            from.send(OBJECT, countsUses ? FREQ : IDLETIME, name);
        }
        for (DatabaseKey key : keys) {
            RespValue answer = from.answer();
            if (answer.type() == RespType.INTEGER) {
                long value = answer.integer();
                best.add(new Entry(countsUses ? value : -value, key));
                bytes += key.name().length();
            }
            while (best.size() > count || bytes > BYTES_MAX) {
                bytes -= best.remove().key.name().length();
            }
        }
    }

    private static boolean countsUses(NodeClient from, byte[] name) throws IOException {
        from.send(OBJECT, FREQ, name);
        return !from.receive().isError(); // the reply is an error if the server's policy does not count uses
    }

    /** Returns the chosen keys, the most used first: if the target is full, the less used ones are missing. */
    List<DatabaseKey> keys() {
        return best.stream()
                .sorted(Comparator.comparingLong(Entry::score).reversed())
                .map(Entry::key)
                .toList();
    }
}
