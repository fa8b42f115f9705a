package dev.torc.sync;

import dev.torc.nodes.NodeClient;
import dev.torc.nodes.RefusedException;
import dev.torc.protocol.client.RespValue;
import dev.torc.sync.Progress.Phase;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Follows a source that does not serve PSYNC. Torc names the keys that have changed since a position (CLIENT MISSED),
 * and these are fetched. From other servers all keys are read repeatedly, and written if they differ from the last
 * state. In between, {@link KeyEvents} name some or all changed keys.
 */
final class PolledChanges {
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

    private final Source server;
    private final NodeClient source;
    private final NodeClient scanned;
    private final NodeClient subscriber;
    private final KeyFetch fetch;
    private final Target target;
    private final Set<DatabaseKey> stale;
    private final SourceSync.Job job;
    private final TargetKeys targetKeys;
    private final Progress progress;
    private final int index;
    private final Consumer<Position> reached;
    private final Set<Integer> databases = new TreeSet<>();
    private final Map<DatabaseKey, Long> known = new HashMap<>();
    private boolean hasCopied;

    /** Torc's position since which changed keys are yet to be fetched. Null if the source cannot name these keys. */
    private @Nullable String position;

    /**
     * @param source connection for questions and values
     * @param scanned connection to the same server for the names of keys
     * @param subscriber connection to the same server for events
     * @param reached gets each position up to which the target has everything
     */
    PolledChanges(
            Source server,
            NodeClient source,
            NodeClient scanned,
            NodeClient subscriber,
            Copy copy,
            Consumer<Position> reached)
            throws IOException {
        this.server = server;
        this.source = source;
        this.scanned = scanned;
        this.subscriber = subscriber;
        this.fetch = new KeyFetch(source, new CommandTable(source), copy, false);
        this.target = copy.target();
        this.stale = copy.stale();
        this.job = copy.job();
        this.targetKeys = copy.targetKeys();
        this.progress = copy.progress();
        this.index = copy.index();
        this.reached = reached;
    }

    /**
     * Runs until the user stops it.
     *
     * @param since position of Torc up to which the target already has everything
     */
    void run(Position since) throws IOException {
        if (since.history().contains("-") && position() != null) { // replication ids of other servers have no dash
            databases.addAll(targetKeys.databases());
            position = since.history();
            if (followPositions()) {
                return;
            }
        }
        reached.accept(Position.NONE);
        if (job.mayEmpty()) {
            targetKeys.requireKeysAt(scanned);
        }
        KeyEvents events = null;
        while (!progress.isStopped()) {
            boolean isLast = progress.isEnding();
            position = position();
            if (position == null && events == null) {
                events = new KeyEvents(source, subscriber);
            }
            server.awaitPrimary(source);
            copy();
            hasCopied = true;
            if (isLast) {
                return;
            }
            if (events != null) {
                follow(events);
            } else if (followPositions()) {
                return;
            }
        }
    }

    /** Returns null if the server has no positions. */
    private @Nullable String position() throws IOException {
        try {
            return source.call("CLIENT", "POSITION").text();
        } catch (RefusedException e) {
            return null;
        }
    }

    private void copy() throws IOException {
        databases.addAll(scanned.databases().keySet());
        KeyScan.run(scanned, job.filter(), keys -> {
            progress.checkStopped();
            fetch.fetch(keys, this::take);
            fetchMissed(); // a long copy would outlast the source's backlog otherwise
        });
        if (job.mayEmpty()) {
            targetKeys.addLeftovers(scanned, stale);
        }
        settle();
    }

    /** Returns when it is time to read all keys again. */
    private void follow(KeyEvents events) throws IOException {
        long startNanos = System.nanoTime();
        long nanos = TimeUnit.MILLISECONDS.toNanos(events.areComplete() ? ROUND_WITH_EVENTS_MS : ROUND_MS);
        while (System.nanoTime() - startNanos < nanos && !progress.isStopped() && !progress.isEnding()) {
            server.checkLink(source);
            stale.addAll(events.take());
            if (!stale.isEmpty()) {
                settle();
            }
            progress.reached(index, Phase.FOLLOWS, 0);
            Pace.pause(POLL_MS);
        }
    }

    /**
     * Returns true when the user stops the copy. Returns false if the source no longer knows which keys have changed.
     */
    private boolean followPositions() throws IOException {
        while (true) {
            boolean isLast = progress.isStopped() || progress.isEnding();
            fetchMissed();
            if (position == null) {
                reached.accept(Position.NONE);
                progress.reached(index, Phase.COPIES, 1);
                return false;
            }
            hasCopied = true;
            if (stale.isEmpty()) {
                reached.accept(new Position(position, 0, 0));
            }
            progress.reached(index, Phase.FOLLOWS, stale.size());
            if (isLast) {
                return true;
            }
            Pace.pause(POLL_MS);
        }
    }

    /** Copies the keys that have changed since the position, if there is one, and moves it on. */
    private void fetchMissed() throws IOException {
        if (position == null) {
            return;
        }
        RespValue missed = source.call("CLIENT", "MISSED", position);
        if (missed.item(1).isNull()) {
            position = null;
            return;
        }
        position = missed.item(0).text();
        List<RespValue> names = missed.item(1).items();
        if (!names.isEmpty()) {
            databases.addAll(source.databases().keySet());
        }
        for (RespValue name : names) {
            for (int database : databases) {
                stale.add(DatabaseKey.of(database, TypedRead.bytes(name)));
            }
        }
        settle();
    }

    private void settle() throws IOException {
        List<DatabaseKey> keys =
                new ArrayList<>(stale.stream().filter(job.filter()::has).toList());
        keys.sort((one, other) -> Integer.compare(one.database(), other.database()));
        stale.clear();
        keys.forEach(known::remove); // a target that has failed over may have lost the remembered state
        try {
            target.refreshIfUnsure();
            fetch.fetch(keys, this::take);
            target.finishValues();
        } catch (IOException e) {
            stale.addAll(keys);
            throw e;
        }
        target.drain();
    }

    private void take(DatabaseKey key, byte @Nullable [] payload, long expireAtMs, long offset) throws IOException {
        if (payload == null) {
            known.remove(key);
            target.run(new Command(key.database(), List.of(Target.ascii("DEL"), key.bytes()), List.of(key)));
            return;
        }
        long state = expireAtMs;
        for (int i = payload.length - Payload.CHECKSUM_BYTES; i < payload.length; i++) {
            state = state * 1_099_511_628_211L + payload[i];
        }
        Long last = position == null && known.size() < KNOWN_MAX ? known.put(key, state) : known.replace(key, state);
        if (last == null || last != state) {
            target.restore(key, expireAtMs, payload);
            progress.copied(payload.length);
        }
    }

    /** Returns whether the target has got a whole copy through this object. */
    boolean hasCopied() {
        return hasCopied;
    }
}
