package dev.torc.copy;

import dev.torc.nodes.ClusterClient;
import dev.torc.nodes.NodeClient;
import dev.torc.nodes.Work;
import dev.torc.protocol.client.InfoReply;
import java.io.IOException;
import java.util.List;
import java.util.function.Consumer;

/** Notices when a target loses writes that it has acknowledged: by eviction, a restart or a failover. */
public final class TargetMonitor {
    /** Most times that warm and restore write everything. */
    public static final int COPIES_MAX = 3;

    /** What to tell a user after evictions. No server tells whether it has evicted the copied keys or its own. */
    public static final String EVICTION_ADVICE =
            "The target is too small for all keys. Raise its maxmemory, or add --accept-evictions if it is a full cache";

    private final ClusterClient target;
    final List<String> processes;
    final long evictedBefore;

    /** Takes the first look, which must come before the first write. */
    public TargetMonitor(ClusterClient target) throws IOException {
        this.target = target;
        this.processes = processes(target);
        this.evictedBefore = evicted();
    }

    /** Returns a text for each primary. It changes if the primary restarts, is replaced, or was a replica meanwhile. */
    static List<String> processes(ClusterClient side) throws IOException {
        side.cluster().forget();
        return side.atAll(node -> info(node, "replication")).stream()
                .map(info -> info.term() + info.text("primaries_id"))
                .sorted()
                .toList();
    }

    /** Returns a section of INFO, and the section {@code server}. A proxy answers for the primaries behind it. */
    static InfoReply info(NodeClient node, String section) throws IOException {
        InfoReply own = node.info("server", section);
        return own.text("torc_role").equals("proxy") ? node.info("nodes") : own;
    }

    private long evicted() throws IOException {
        return target.atAll(node -> info(node, "stats")).stream()
                .mapToLong(info -> info.number("evicted_keys"))
                .sum();
    }

    /**
     * Counts the keys that were evicted since the first look.
     *
     * @throws CopyAgainException if the target has other primaries since then
     */
    public void check(Losses losses) throws IOException {
        long evicted = evicted() - evictedBefore;
        if (!processes(target).equals(processes)) {
            throw new CopyAgainException("the target has restarted or changed primaries, and may have lost writes");
        }
        losses.set(Loss.EVICTED, Math.max(evicted, losses.count(Loss.EVICTED))); // CONFIG RESETSTAT lowers the count
    }

    /** Runs a copy, and again if it throws a {@link CopyAgainException}. The copy gets the number of its attempt. */
    public static <T> T repeat(int timesMax, Consumer<String> messages, Work.Step<Integer, T> copy) throws IOException {
        for (int i = 1; i < timesMax; i++) {
            try {
                return copy.run(i);
            } catch (CopyAgainException e) {
                messages.accept(e.getMessage() + CopyAgainException.AGAIN);
            }
        }
        return copy.run(timesMax);
    }
}
