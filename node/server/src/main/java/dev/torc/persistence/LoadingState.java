package dev.torc.persistence;

import dev.torc.commands.call.environment.Persistence.Loading;
import dev.torc.store.Keyspace;
import dev.torc.text.Progress;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/**
 * Whether data is being loaded, so that commands are refused. Keeps the progress of the load and the result of the last
 * one for INFO, and logs the progress every two seconds. A base snapshot and its journal count as one load.
 *
 * <p><b>Threads.</b> There is no lock: fields that others read are volatile, and one thread loads at a time.
 */
final class LoadingState {
    private final Keyspace keyspace;
    private final LongSupplier wallMs;
    private final Logger log;
    private volatile @Nullable Progress progress;
    private volatile boolean givenUp;
    private volatile boolean hasLoaded;
    private volatile long loadedKeys;
    private volatile long loadedExpired;
    private String what = "";

    /** Bytes of the load that were done when the current file began. */
    private long bytesBefore;

    LoadingState(Keyspace keyspace, LongSupplier wallMs, Logger log) {
        this.keyspace = keyspace;
        this.wallMs = wallMs;
        this.log = log;
    }

    /** Returns the progress, or null if nothing is being loaded. */
    @Nullable Loading now() {
        Progress now = progress;
        return now == null ? null : new Loading(now.startedMs(), now.bytesTotal(), now.bytesDone());
    }

    /** Refuses commands from now on. */
    void begin() {
        keyspace.hold(Keyspace.Hold.LOADING, true);
        expect(0);
    }

    /** Starts to count the progress of a load whose files have so many bytes. */
    void expect(long bytesTotal) {
        progress = new Progress(bytesTotal, wallMs);
    }

    /** Begins the next file of the load, or several that count as one. */
    void next(String name) {
        Progress now = progress;
        what = name;
        bytesBefore = now == null ? 0 : now.bytesDone();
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
            throw new UncheckedIOException(new IOException("the server is shutting down"));
        }
        Progress now = progress;
        if (now != null) {
            now.reached(bytesBefore + bytes, line -> log.info("Loading {}: {}", what, line));
        }
    }

    /** Runs commands again. */
    void end() {
        keyspace.memory().excessWarning().ifPresent(log::warn);
        progress = null;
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
