package dev.torc.sync;

import dev.torc.copy.DatabaseKey;
import dev.torc.copy.scan.Filter;
import dev.torc.copy.scan.KeyFetch;
import dev.torc.nodes.KeyScan;
import dev.torc.nodes.NodeClient;
import dev.torc.sync.Progress.Phase;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;

/**
 * Reads a server that has neither PSYNC nor a feed. All keys are read repeatedly, and written if they differ from the
 * last round. In between, {@link KeyEvents} name some or all changed keys.
 */
final class ScanSource {
    private static final long POLL_MS = 20;
    private static final long ROUND_MS = 1_000;

    /**
     * Pause between two rounds if events report all changed keys. FLUSHALL causes no event, so only a round notices it.
     */
    private static final long ROUND_WITH_EVENTS_MS = 60_000;

    /**
     * Maximum number of keys whose last state is remembered, in about a quarter of the heap. Other keys are written in
     * each round.
     */
    private static final long KNOWN_MAX = Runtime.getRuntime().maxMemory() / 1_000;

    private final SourceServer server;
    private final NodeClient source;
    private final KeyFetch fetch;
    private final Copy copy;
    private final Progress progress;

    /** A checksum of each key's value and expiry time, as the target has them. */
    private final Map<DatabaseKey, Long> known = new HashMap<>();

    private ScanSource(SourceServer server, NodeClient source, KeyFetch fetch, Copy copy) {
        this.server = server;
        this.source = source;
        this.fetch = fetch;
        this.copy = copy;
        this.progress = copy.progress();
    }

    static void run(SourceServer server, NodeClient source, Copy copy) throws IOException {
        try (NodeClient subscriber = copy.job().from().access().connect(server.node(), Integer.MAX_VALUE);
                KeyFetch fetch = new KeyFetch(source, false)) {
            copy.begin(source);
            try (KeyEvents events = new KeyEvents(source, subscriber)) {
                new ScanSource(server, source, fetch, copy).run(events);
            }
        }
    }

    private void run(KeyEvents events) throws IOException {
        while (!progress.isStopped()) {
            boolean isLast = progress.isEnding();
            server.awaitPrimary(source);
            round();
            if (isLast && copy.stale().isEmpty()) {
                return;
            }
            follow(events);
        }
    }

    private void round() throws IOException {
        Filter filter = copy.job().filter();
        Set<Integer> databases = source.databases().keySet();
        // The target's own keys hide which ones the source has deleted. An emptied source deletes none of them.
        Set<DatabaseKey> unseen =
                new HashSet<>(copy.job().mayEmpty() || databases.isEmpty() ? Set.of() : known.keySet());
        for (int database : databases) {
            if (filter.hasDatabase(database)) {
                filter.scan(server.node(), source, database, KeyScan.START, (keys, _) -> {
                    if (copy.phase() == Phase.COPIES) {
                        progress.checkStopped();
                    }
                    keys.forEach(unseen::remove);
                    copy.stale().addAll(progress.isStopped() ? List.of() : fetch.fetch(source, keys, this::take));
                });
            }
        }
        copy.stale().addAll(unseen);
        copy.end(source, known::remove);
        settle();
    }

    /** Returns when it is time to read all keys again. */
    private void follow(KeyEvents events) throws IOException {
        long startNanos = System.nanoTime();
        long nanos = TimeUnit.MILLISECONDS.toNanos(events.areComplete() ? ROUND_WITH_EVENTS_MS : ROUND_MS);
        while (System.nanoTime() - startNanos < nanos && !progress.isStopped() && !progress.isEnding()) {
            server.checkLink(source);
            copy.stale().addAll(events.take());
            settle();
            copy.report(Phase.FOLLOWS, 0);
            Progress.pause(POLL_MS);
        }
    }

    private void settle() throws IOException {
        copy.settle(source, fetch, value -> {
            known.remove(value.key());
            announce(value);
        });
    }

    private void announce(KeyFetch.Fetched value) throws IOException {
        copy.announce(value.key());
        progress.read(value.payload() == null ? 0 : 1, value.bytes());
    }

    private void take(KeyFetch.Fetched value) throws IOException {
        byte[] payload = value.payload();
        Long last = known.remove(value.key());
        long state = value.expireAtMs();
        if (payload != null && known.size() < KNOWN_MAX) {
            state += ByteBuffer.wrap(payload).getLong(payload.length - Long.BYTES); // its CRC-64
            known.put(value.key(), state);
        }
        if (payload == null || last == null || last != state) {
            announce(value);
            value.writeTo(copy.copier());
        }
        copy.pace(value.bytes());
    }
}
