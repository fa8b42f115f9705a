package dev.torc.commands.feature.stats;

import dev.torc.heap.SharedHeap;
import dev.torc.settings.NumberSetting;
import java.util.ArrayDeque;
import java.util.List;

/** Recent commands whose time, request or reply has reached a threshold. Thread-safe. */
public final class CommandLog {
    /** Most bytes of the heap for all entries, however many the settings allow. */
    private static final long BYTES_MAX = 16L << 20;

    /**
     * One command in the log.
     *
     * @param value its microseconds or bytes
     */
    public record Entry(long id, long value, LoggedCommand command) {}

    private final NumberSetting threshold;
    private final NumberSetting lengthMax;
    private final ArrayDeque<Entry> entries = new ArrayDeque<>();
    private long bytes;
    private long nextId;

    /** @param threshold a negative number logs nothing */
    CommandLog(NumberSetting threshold, NumberSetting lengthMax) {
        this.threshold = threshold;
        this.lengthMax = lengthMax;
    }

    /** Whether a command with so many microseconds or bytes belongs in the log. */
    public boolean takes(long value) {
        long least = threshold.longValue();
        return value >= least && least >= 0 && lengthMax.longValue() > 0;
    }

    synchronized void add(long value, LoggedCommand command) {
        entries.addFirst(new Entry(nextId++, value, command));
        bytes += command.bytes();
        trim();
    }

    private void trim() {
        boolean hasHeap = bytes < SharedHeap.SMALL_BYTES || SharedHeap.PROCESS.hasRoom(0, 0);
        long limit = hasHeap ? BYTES_MAX : SharedHeap.SMALL_BYTES;
        while (entries.size() > lengthMax.longValue() || bytes > limit) {
            bytes -= entries.removeLast().command().bytes();
        }
    }

    /** Returns at most {@code count} entries, the newest first; all if {@code count} is negative. */
    public synchronized List<Entry> newest(long count) {
        trim();
        return entries.stream().limit(count < 0 ? Long.MAX_VALUE : count).toList();
    }

    public synchronized int size() {
        trim();
        return entries.size();
    }

    public synchronized void clear() {
        entries.clear();
        bytes = 0;
    }
}
