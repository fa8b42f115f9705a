package dev.torc.proxy.client;

import dev.torc.commands.feature.stats.CommandLog;
import dev.torc.commands.feature.stats.LoggedCommand;
import dev.torc.proxy.resp.RequestText;
import dev.torc.proxy.tenant.Tenant;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Keeps the latest slow requests, and where their time was spent. Any thread may use it. */
public final class SlowRequests {
    private static final int KEPT = 128;

    /** @param times says where the request's time was spent */
    record Entry(@Nullable Tenant tenant, CommandLog.Entry logged, String times) {}

    private final Deque<Entry> entries = new ArrayDeque<>();
    private long count;

    /** Keeps a request that a node has just answered, {@code ns} after it arrived. */
    void add(ClientRequest request, Client client, long ns) {
        long networkNs = Math.min(request.answerNs(), request.networkNs());
        long queueUs = (ns - request.answerNs()) / 1_000; // earlier attempts included
        long networkUs = networkNs / 1_000;
        long nodeUs = (request.answerNs() - networkNs) / 1_000;
        Tenant tenant = client.state().tenant();
        String times = "queue_us=" + queueUs + " network_us=" + networkUs + " node_us=" + nodeUs + " node="
                + request.node() + " user=" + Tenant.nameOf(tenant);
        List<byte[]> words = RequestText.words(request.address(), request.length()).stream()
                .map(word -> word.getBytes(StandardCharsets.ISO_8859_1))
                .toList();
        LoggedCommand command = new LoggedCommand(
                System.currentTimeMillis() / 1_000, words, client.connection().remoteAddress(), client.state().name);
        keep(tenant, queueUs + networkUs + nodeUs, command, times);
    }

    private synchronized void keep(@Nullable Tenant tenant, long micros, LoggedCommand command, String times) {
        if (entries.size() == KEPT) {
            entries.removeLast();
        }
        entries.addFirst(new Entry(tenant, new CommandLog.Entry(count++, micros, command), times));
    }

    /** Counts a slow request of a hosted session, whose SLOWLOG is the node's. */
    synchronized void countUnlogged() {
        count++;
    }

    /** Returns the number of slow requests since the start. */
    public synchronized long count() {
        return count;
    }

    /** Returns up to {@code most} entries that a client may see, the newest first. */
    synchronized List<Entry> latest(ClientState by, long most) {
        return entries.stream()
                .filter(entry -> by.sees(entry.tenant))
                .limit(most)
                .toList();
    }

    synchronized void clear(ClientState by) {
        entries.removeIf(entry -> by.sees(entry.tenant));
    }
}
