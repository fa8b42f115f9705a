package dev.torc.replication.primary;

import dev.torc.commands.call.ServerState;
import dev.torc.commands.feature.formats.FormatLimit;
import dev.torc.commands.feature.formats.OlderServers;
import dev.torc.store.FormatLevel;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.SequencedMap;
import java.util.concurrent.TimeUnit;

/**
 * Tells {@link OlderServers} the lowest format level of this server's replicas. A replica still counts for
 * {@code repl-timeout} after its link broke, so that it can continue. Thread-safe.
 */
final class OlderReplicas {
    /** Maximum number of remembered replicas: twice as many as can follow at a time. */
    private static final int MAX = 128;

    private record Seen(int level, long atNs) {}

    private final ServerState server;

    /** The replicas below this server's level, by address. The one that was seen last comes last. */
    private final SequencedMap<String, Seen> seen = new LinkedHashMap<>();

    OlderReplicas(ServerState server) {
        this.server = server;
    }

    /** Counts a replica from now on, in place of the last one at its address. */
    synchronized void admit(String address, int level) {
        seen.remove(address);
        if (level < FormatLevel.CURRENT) {
            seen.put(address, new Seen(level, server.nanoTime()));
        }
        if (seen.size() > MAX) {
            seen.pollFirstEntry();
        }
        publish();
    }

    /** Forgets a replica that was refused. It must not stop the commands of those who use the newer data. */
    synchronized void forget(String address) {
        seen.remove(address);
        publish();
    }

    /** Forgets the replicas that have been away for too long. */
    synchronized void look(List<ConnectedReplica> linked) {
        if (seen.isEmpty()) {
            return;
        }
        long nowNs = server.nanoTime();
        for (ConnectedReplica replica : linked) {
            Seen last = seen.get(replica.toString());
            if (last != null) {
                seen.putLast(replica.toString(), new Seen(last.level, nowNs));
            }
        }
        long keptNs =
                TimeUnit.SECONDS.toNanos(server.settings().replication.timeout.longValue());
        seen.values().removeIf(last -> nowNs - last.atNs > keptNs);
        publish();
    }

    private void publish() {
        OlderServers.of(server)
                .replicas(seen.entrySet().stream()
                        .map(entry -> new FormatLimit(entry.getValue().level, "replica " + entry.getKey()))
                        .reduce(FormatLimit.NONE, FormatLimit::lower));
    }
}
