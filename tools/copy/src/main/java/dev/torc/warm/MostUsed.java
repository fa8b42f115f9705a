package dev.torc.warm;

import dev.torc.copy.DatabaseKey;
import dev.torc.nodes.NodeClient;
import dev.torc.protocol.client.RespType;
import dev.torc.protocol.client.RespValue;
import java.io.IOException;
import java.util.Comparator;
import java.util.List;
import java.util.PriorityQueue;

/**
 * Finds the most used keys of a source. If its eviction policy counts uses (LFU), OBJECT FREQ tells them. Otherwise the
 * latest used keys are taken, by OBJECT IDLETIME.
 */
final class MostUsed {

    /** Most bytes of names in memory. Beyond it, the least used ones are dropped. */
    private static final long BYTES_MAX = 256 << 20;

    private record Entry(long score, DatabaseKey key) {}

    private final int count;
    private final PriorityQueue<Entry> best = new PriorityQueue<>(Comparator.comparingLong(Entry::score));
    private boolean countsUses;
    private long bytes;

    MostUsed(int count) {
        this.count = count;
    }

    void look(NodeClient from, List<DatabaseKey> keys) throws IOException {
        if (best.isEmpty() && !keys.isEmpty()) {
            // The reply is an error if the server's policy does not count uses.
            RespValue uses = from.attempt("OBJECT", "FREQ", keys.getFirst().bytes());
            countsUses = !uses.isError();
        }
        for (DatabaseKey key : keys) {
            from.send(NodeClient.words("OBJECT", countsUses ? "FREQ" : "IDLETIME", key.bytes()));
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

    /** Returns the chosen keys, the most used first: if the target is full, the less used ones are missing. */
    List<DatabaseKey> keys() {
        return best.stream()
                .sorted(Comparator.comparingLong(Entry::score).reversed())
                .map(Entry::key)
                .toList();
    }
}
