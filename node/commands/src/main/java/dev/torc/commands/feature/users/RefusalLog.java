package dev.torc.commands.feature.users;

import dev.torc.settings.NumberSetting;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;

/** The last refused commands and log-ins (ACL LOG). Equal refusals within a minute share one entry. */
public final class RefusalLog {
    private static final long SAME_MS = 60_000;
    private static final int NAME_MAX = 200;

    /** Number of newest entries that a new refusal is compared with. */
    private static final int COMPARED = 10;

    /**
     * A refused command or log-in.
     *
     * @param id counts the entries from 0; clearing the log does not start it again
     * @param count how often it was refused
     * @param reason {@code auth}, {@code tls-cert}, {@code command}, {@code key} or {@code channel}
     * @param context {@code toplevel}, {@code multi} or {@code lua}
     * @param object name of the command, key or channel
     * @param firstMs time of the first refusal, Unix milliseconds
     * @param atMs time of the last refusal, Unix milliseconds
     * @param client description of the client
     */
    public record Entry(
            long id,
            long count,
            String reason,
            String context,
            String object,
            String user,
            long firstMs,
            long atMs,
            String client) {
        private boolean isLike(Entry other) {
            return reason.equals(other.reason)
                    && context.equals(other.context)
                    && object.equals(other.object)
                    && user.equals(other.user)
                    && other.atMs - atMs <= SAME_MS;
        }
    }

    private final NumberSetting lengthMax;
    private final Deque<Entry> entries = new ArrayDeque<>();
    private final Map<String, Long> countsByReason = new HashMap<>();
    private long nextId;

    RefusalLog(NumberSetting lengthMax) {
        this.lengthMax = lengthMax;
    }

    public synchronized void add(String reason, String context, String object, String user, long nowMs, String client) {
        countsByReason.merge(reason, 1L, Long::sum);
        Entry entry = new Entry(nextId, 1, reason, context, shortened(object), shortened(user), nowMs, nowMs, client);
        Iterator<Entry> each = entries.iterator();
        for (int i = 0; i < COMPARED && each.hasNext(); i++) {
            Entry known = each.next();
            if (known.isLike(entry)) {
                entry = new Entry(
                        known.id,
                        known.count + 1,
                        reason,
                        context,
                        known.object,
                        known.user,
                        known.firstMs,
                        nowMs,
                        client);
                each.remove();
                break;
            }
        }
        nextId = Math.max(nextId, entry.id + 1);
        entries.addFirst(entry);
        while (entries.size() > lengthMax.value()) {
            entries.removeLast();
        }
    }

    /** A refused client chooses the names, and the log is on the heap. */
    private static String shortened(String name) {
        return name.substring(0, Math.min(name.length(), NAME_MAX));
    }

    /** Returns the newest entries first. */
    public synchronized List<Entry> newest(long count) {
        return entries.stream().limit(count).toList();
    }

    /** Returns how many refusals had a reason, since the start or CONFIG RESETSTAT. */
    public synchronized long count(String reason) {
        return countsByReason.getOrDefault(reason, 0L);
    }

    public synchronized void resetCounts() {
        countsByReason.clear();
    }

    public synchronized void clear() {
        entries.clear();
    }
}
