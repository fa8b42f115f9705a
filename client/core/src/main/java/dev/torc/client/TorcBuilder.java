package dev.torc.client;

import static java.util.Objects.requireNonNull;

import io.lettuce.core.RedisURI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** The options of a connection. Not thread-safe. */
public final class TorcBuilder {
    /** The addresses of each region, the nearest region first. */
    final List<List<RedisURI>> regions = new ArrayList<>();

    Duration regionTimeout = Duration.ofSeconds(5);
    Duration timeout = Duration.ofSeconds(1);
    Duration connectTimeout = Duration.ofSeconds(5);
    Duration nearStaleness = Duration.ofSeconds(3);
    int waitingCallsMax = 10_000;
    CallObserver observer = (cache, command, keys) -> failure -> {};

    TorcBuilder(List<String> uris) {
        addRegion(uris);
    }

    private TorcBuilder(RedisURI[] uris) {
        regions.add(List.of(uris));
    }

    /** Begins a connection like {@link Torc#builder}, with addresses that text cannot express. */
    public static TorcBuilder of(RedisURI... uris) {
        check(uris.length > 0, "uris", List.of(), "at least one");
        return new TorcBuilder(uris);
    }

    private void addRegion(List<String> uris) {
        check(!uris.isEmpty(), "uris", uris, "at least one");
        regions.add(uris.stream().map(RedisURI::create).toList());
    }

    /**
     * Adds a region that gets the calls while all regions before it are lost. Calls go back to an earlier region when
     * it answers again and has caught up. Each change empties the near caches.
     *
     * @param uris the region's server, or some nodes of its cluster, as for {@link Torc#connect}
     * @throws IllegalArgumentException if there is no address, or an invalid one
     */
    public TorcBuilder nextRegion(String... uris) {
        addRegion(List.of(uris));
        return this;
    }

    /**
     * Sets after how long without an answer from any of its servers a region is lost. The default is 5 seconds. A
     * region is back when it has answered for this long, and is less than this behind the region in use.
     */
    public TorcBuilder regionTimeout(Duration timeout) {
        check(timeout.toMillis() >= 1_000, "regionTimeout", timeout, "at least a second");
        this.regionTimeout = timeout;
        return this;
    }

    /**
     * Sets how long a call waits for the server, including all repetitions. The default is a second. Loaders have their
     * own time-out, see {@link CacheBuilder#loadTimeout}.
     */
    public TorcBuilder timeout(Duration timeout) {
        check(timeout.toMillis() > 0, "timeout", timeout, "at least 1 ms");
        this.timeout = timeout;
        return this;
    }

    /**
     * Sets the maximum time for opening a connection, including TLS and login. The default is 5 seconds. Calls do not
     * wait longer than their {@link #timeout} for this. An attempt that gets no answer from the network ends after a
     * second, and the next one follows.
     */
    public TorcBuilder connectTimeout(Duration timeout) {
        check(timeout.toMillis() > 0, "connectTimeout", timeout, "at least 1 ms");
        this.connectTimeout = timeout;
        return this;
    }

    /**
     * Sets the maximum age of values in near caches. The default is 3 seconds. Values only get this old if a connection
     * hangs, because the server otherwise reports changes at once.
     */
    public TorcBuilder nearStaleness(Duration bound) {
        check(bound.toMillis() >= 500, "nearStaleness", bound, "at least 500 ms");
        this.nearStaleness = bound;
        return this;
    }

    /**
     * Sets the maximum number of calls that wait for one server at the same time. More calls fail at once. The default
     * is 10,000.
     */
    public TorcBuilder waitingCallsMax(int calls) {
        check(calls > 0, "waitingCallsMax", calls, "at least 1");
        this.waitingCallsMax = calls;
        return this;
    }

    /** Sets an observer for every call to a server. */
    public TorcBuilder observer(CallObserver observer) {
        this.observer = requireNonNull(observer);
        return this;
    }

    /** Begins to connect. Returns at once. */
    public Torc connect() {
        return new TorcClient(this);
    }

    static void check(boolean holds, String what, Object value, String rule) {
        if (!holds) {
            throw new IllegalArgumentException(what + ", " + value + " (expected: " + rule + ")");
        }
    }
}
