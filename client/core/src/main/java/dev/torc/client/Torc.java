package dev.torc.client;

import dev.torc.client.value.ValueCodec;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A connection to a Torc server or cluster. It is thread-safe, and an application needs only one. Close it at the end.
 *
 * <p>It connects in the background and reconnects automatically. Without a server, caches still answer by calling their
 * loaders.
 */
public interface Torc extends AutoCloseable {
    /**
     * Connects with default options.
     *
     * @param uris a server, or some nodes of a cluster: {@code redis://[user:password@]host[:port]}, or
     *     {@code rediss://} for TLS; or one {@code redis-sentinel://[user:password@]host:port[,host:port]#name}
     * @throws IllegalArgumentException if there is no address, or an invalid one
     */
    static Torc connect(String... uris) {
        return builder(uris).connect();
    }

    /** Begins a connection with options. The addresses are the same as for {@link #connect}. */
    static TorcBuilder builder(String... uris) {
        return new TorcBuilder(List.of(uris));
    }

    /**
     * Begins a cache whose keys are strings and whose values are JSON. Values of type {@code byte[]} and {@code String}
     * are stored unchanged.
     *
     * @param name name of the cache; its keys in the server begin with it, like {@code users:42}, and all services with
     *     this name share the values
     */
    <V> CacheBuilder<String, V> cache(String name, Class<V> type);

    /** Begins a cache whose values are converted by a codec. */
    <V> CacheBuilder<String, V> cache(String name, ValueCodec<V> codec);

    /**
     * Removes the values with this tag from all caches. This takes the same time for any number of values.
     *
     * @throws dev.torc.client.error.TorcException if a shard has not confirmed it; then repeat the call
     */
    void invalidateTag(String tag);

    /**
     * Waits until {@code torc follow} has applied all commits of a database that ended before this call. After that no
     * read of this client gives a value from before them, neither from a server nor from a near cache.
     *
     * @param name the database's name in {@code torc follow}, such as {@code shop} for the source {@code database:shop}
     * @param timeout how long to keep asking. The call takes at least 100 ms, by which the machines' clocks may differ
     * @throws dev.torc.client.error.UnavailableException if a server has not confirmed it in time; reads may give old
     *     values then
     * @throws dev.torc.client.error.ServerException if a server refuses the name, or the user may not run REGION FRESH
     */
    default void awaitDatabase(String name, Duration timeout) {
        throw new UnsupportedOperationException(getClass().getName() + " cannot wait for a database");
    }

    /**
     * Sets the times and the near cache's size of a cache for all services, now and later. They use the new values
     * within seconds. Existing values keep their times.
     *
     * @param policy the settings, or null to use each service's own again
     * @throws dev.torc.client.error.TorcException if the server has not confirmed it
     */
    void setPolicy(String cache, @Nullable CachePolicy policy);

    /**
     * Checks that every primary answers. Caches hide an outage from their readers, so health checks need this.
     *
     * @throws dev.torc.client.error.TorcException if one does not
     */
    default void ping() {
        throw new UnsupportedOperationException(getClass().getName() + " cannot ping");
    }

    /** Closes the connections. Waiting calls fail, and later ones act as if there was no server. */
    @Override
    void close();
}
