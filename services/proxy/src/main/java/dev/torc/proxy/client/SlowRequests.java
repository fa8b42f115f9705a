package dev.torc.proxy.client;

import dev.torc.commands.feature.stats.CommandLog;
import dev.torc.commands.feature.stats.LoggedCommand;
import dev.torc.proxy.resp.RequestText;
import dev.torc.proxy.tenant.Tenant;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Keeps the latest slow requests, and where their time was spent. Any thread may use it. */
public final class SlowRequests {
    private static final int KEPT = 128;
    private static final List<List<String>> WITH_SECRETS =
            List.of(List.of("acl", "setuser"), List.of("torc", "config", "set"));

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
        List<byte[]> words = withoutSecrets(RequestText.words(request.address(), request.length())).stream()
                .map(word -> word.getBytes(StandardCharsets.ISO_8859_1))
                .toList();
        LoggedCommand command = new LoggedCommand(
                System.currentTimeMillis() / 1_000, words, client.connection().remoteAddress(), client.state().name);
        keep(tenant, queueUs + networkUs + nodeUs, command, times);
    }

    /** Applications can read this log, so it omits the arguments that may hold an administrator's passwords. */
    private static List<String> withoutSecrets(List<String> words) {
        for (List<String> command : WITH_SECRETS) {
            int length = command.size();
            if (words.size() > length
                    && IntStream.range(0, length).allMatch(i -> command.get(i).equalsIgnoreCase(words.get(i)))) {
                return Stream.concat(words.stream().limit(length), Stream.of("(redacted)"))
                        .toList();
            }
        }
        return words;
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
