package dev.torc.client;

import dev.torc.client.error.TorcException;
import dev.torc.client.near.NearCache.Read;
import dev.torc.client.node.Node;
import dev.torc.client.node.Request;
import dev.torc.client.node.Result;
import dev.torc.client.node.Servers.Route;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Reads many keys with one MFETCH to each shard, because Lettuce takes much longer for a command than for a key.
 *
 * <p>A key keeps no outcome if the server leaves it to FETCH or GET. So do all keys of a command that the server
 * refuses, for example because one slot has moved. The commands for single keys cope with all that.
 */
final class MultiFetch<V> {
    /** How long single commands are used after a server did not know MFETCH, or did not allow it. */
    private static final long PAUSE_NANOS = 60_000_000_000L;

    /** Which values are wanted. The names are MFETCH's. */
    enum Mode {
        /** Only those that FETCH would return without a token. */
        FRESH("FETCH"),
        /** All that GET would return. */
        ANY("GET");

        /** The command for one key. Observers hear this name, however the keys are read. */
        final String command;

        Mode(String command) {
            this.command = command;
        }
    }

    private final TorcClient torc;
    private final CacheBuilder<?, V> options;
    private final ValueReader<V> reader;
    private volatile long pausedUntilNanos = System.nanoTime();

    MultiFetch(TorcClient torc, CacheBuilder<?, V> options, ValueReader<V> reader) {
        this.torc = torc;
        this.options = options;
        this.reader = reader;
    }

    /** Gives an outcome to each lookup that MFETCH answers, or whose server does not answer at all. */
    void read(List<Lookup<V>> lookups, Mode mode) {
        if (lookups.size() < 2 || System.nanoTime() - pausedUntilNanos < 0 || !torc.hasLeases()) {
            return;
        }
        Map<Route, List<Lookup<V>>> watched = new HashMap<>();
        Map<Node, List<Lookup<V>>> others = new HashMap<>();
        for (Lookup<V> lookup : lookups) {
            if (lookup.near != null) {
                watched.computeIfAbsent(lookup.near.route(), route -> new ArrayList<>())
                        .add(lookup);
            } else {
                Node primary = torc.servers.primaryOf(lookup.name);
                if (primary != null) {
                    others.computeIfAbsent(primary, node -> new ArrayList<>()).add(lookup);
                }
            }
        }
        if (!watched.isEmpty() || !others.isEmpty()) {
            torc.observed(options.name, mode.command, lookups.size(), () -> {
                readWatched(watched, mode);
                readOthers(List.copyOf(others.values()), mode);
                return true;
            });
        }
    }

    private void readWatched(Map<Route, List<Lookup<V>>> groups, Mode mode) {
        Map<Route, List<Request>> requests = new HashMap<>();
        groups.forEach((route, group) -> requests.put(route, List.of(request(group, mode))));
        torc.servers.callOver(requests).forEach((route, results) -> {
            Result result = results.get(0);
            // If only this connection is broken, another one may reach the server.
            boolean lost = Failures.isUnanswered(result.failure());
            take(groups.getOrDefault(route, List.of()), result, lost);
        });
    }

    private void readOthers(List<List<Lookup<V>>> groups, Mode mode) {
        boolean fromReplicas = mode == Mode.ANY && options.readFromReplicas;
        List<Result> results = torc.servers.callAll(groups.stream()
                .map(group -> request(group, mode))
                .map(request -> fromReplicas ? request.fromReplica() : request)
                .toList());
        for (int i = 0; i < groups.size(); i++) {
            TorcException failure = results.get(i).failure();
            take(groups.get(i), results.get(i), failure != null && !Failures.isRefusal(failure));
        }
    }

    private Request request(List<Lookup<V>> group, Mode mode) {
        return Request.of("MFETCH", mode)
                .onKeys(group.stream().map(lookup -> lookup.name).toList());
    }

    /** @param lost whether the server does not answer, so that single commands would wait in vain again */
    private void take(List<Lookup<V>> group, Result result, boolean lost) {
        TorcException failure = result.failure();
        if (failure == null) {
            for (int i = 0; i < group.size(); i++) {
                if (result.reply().get(2 * i + 1) instanceof Long leftMs) {
                    take(group.get(i), (byte[]) result.reply().get(2 * i), leftMs);
                }
            }
        } else if (lost) {
            group.forEach(lookup -> lookup.outcome = new ReadOutcome<>(null, failure));
        } else if (Failures.isUnknownCommand(failure)
                || String.valueOf(failure.getMessage()).startsWith("NOPERM")) {
            pausedUntilNanos = System.nanoTime() + PAUSE_NANOS;
        }
    }

    private void take(Lookup<V> lookup, byte @Nullable [] bytes, long leftMs) {
        Fetched<V> found = reader.decode(bytes, leftMs);
        Read near = lookup.near;
        if (near != null) {
            reader.keep(lookup.key, near, found, leftMs);
        }
        lookup.outcome = new ReadOutcome<>(found, null);
    }
}
