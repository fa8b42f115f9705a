package dev.torc.persistence;

import dev.torc.commands.call.environment.Persistence.Loading;
import dev.torc.store.Keyspace;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/**
 * Whether data is being loaded, so that commands are refused. Keeps the progress of the load and the result of the last
 * one for INFO, and logs the progress every two seconds.
 *
 * <p><b>Threads.</b> There is no lock: fields that others read are volatile, and one thread loads at a time.
 */
final class LoadingState {
    private static final long LINE_NS = 2_000_000_000;
    private static final double MB = 1 << 20;

    private final Keyspace keyspace;
    private final LongSupplier wallMs;
    private final Logger log;
    private volatile @Nullable Loading now;
    private volatile boolean givenUp;
    private volatile boolean hasLoaded;
    private volatile long loadedKeys;
    private volatile long loadedExpired;
    private String what = "";
    private long nextLineNs;

    LoadingState(Keyspace keyspace, LongSupplier wallMs, Logger log) {
        this.keyspace = keyspace;
        this.wallMs = wallMs;
        this.log = log;
    }

    /** Returns the progress, or null if nothing is being loaded. */
    @Nullable Loading now() {
        return now;
    }

    /** Refuses commands from now on. */
    void begin() {
        keyspace.hold(Keyspace.Hold.LOADING, true);
        now = new Loading(wallMs.getAsLong(), 0, 0);
    }

    /** Begins a file, or several that count as one. */
    void next(String name, long bytesTotal) {
        what = name;
        nextLineNs = System.nanoTime() + LINE_NS;
        now = new Loading(wallMs.getAsLong(), bytesTotal, 0);
    }

    /** Makes loading fail soon, because the server ends. */
    void giveUp() {
        givenUp = true;
    }

    boolean isGivenUp() {
        return givenUp;
    }

    /**
     * Called by the loading thread with the bytes of the file that are done.
     *
     * @throws UncheckedIOException if the load was given up
     */
    void reached(long bytes) {
        if (givenUp) {
            throw new UncheckedIOException(new IOException("the server ends"));
        }
        Loading before = now;
        if (before == null) {
            return;
        }
        now = new Loading(before.startedMs(), before.bytesTotal(), bytes);
        long nowNs = System.nanoTime();
        if (nowNs - nextLineNs >= 0) {
            nextLineNs = nowNs + LINE_NS;
            long elapsedMs = Math.max(1, wallMs.getAsLong() - before.startedMs());
            log.info(
                    "Loading {}: {} % of {} MB, {} MB/s",
                    what,
                    before.bytesTotal() == 0 ? 0 : 100 * bytes / before.bytesTotal(),
                    Math.round(before.bytesTotal() / MB),
                    Math.round(bytes / MB * 1000 / elapsedMs));
        }
    }

    /** Runs commands again. */
    void end() {
        now = null;
        keyspace.hold(Keyspace.Hold.LOADING, false);
    }

    // ---- the last load

    /** Called when a snapshot or a base is loaded. */
    void loaded(long keys, long expired) {
        hasLoaded = true;
        loadedKeys = keys;
        loadedExpired = expired;
    }

    /** Returns whether there was a snapshot or a base to load. */
    boolean hasLoaded() {
        return hasLoaded;
    }

    /** Returns how many keys were loaded. */
    long loadedKeys() {
        return loadedKeys;
    }

    /** Returns how many keys were left out because they had expired. */
    long loadedExpired() {
        return loadedExpired;
    }
}
