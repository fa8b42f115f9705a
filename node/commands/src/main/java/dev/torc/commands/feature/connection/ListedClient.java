package dev.torc.commands.feature.connection;

import dev.torc.commands.call.spec.CommandSpec;
import dev.torc.commands.feature.shield.ProxyReads;
import org.jspecify.annotations.Nullable;

/**
 * A client of a server or of a proxy, as CLIENT shows and changes it. Other threads than its own may read slightly old
 * values.
 */
public interface ListedClient {
    /** Where a connection ends, and on which event loop it runs. */
    record Endpoints(String remote, String local, int fd, int loop) {}

    /** Numbers of channels, patterns and shard channels. */
    record Subscribed(int channels, int patterns, int shardChannels) {}

    /** Bytes that a buffer holds, and has room for. */
    record Buffer(long bytes, long capacity) {}

    /** What a client has sent and got so far. */
    record Traffic(long inputBytes, long outputBytes, long commands) {}

    long id();

    Endpoints endpoints();

    String user();

    int db();

    int protocol();

    /** Unix milliseconds. */
    long createdMs();

    /** Unix milliseconds. */
    long lastActiveMs();

    @Nullable CommandSpec lastCommand();

    /** Returns the letters of CLIENT LIST's flags, in Redis's order; empty for a plain client. */
    String flags();

    Subscribed subscribed();

    /** Returns how many commands MULTI has queued; -1 outside of MULTI. */
    int queuedCommands();

    long queuedBytes();

    int watchedKeys();

    /** Returns the client that gets its invalidations: 0 for itself, -1 if it tracks no keys. */
    long redirect();

    Buffer query();

    Buffer output();

    long memoryBytes();

    Traffic traffic();

    String name();

    void name(String to);

    String libraryName();

    void libraryName(String to);

    String libraryVersion();

    void libraryVersion(String to);

    boolean followsRedirects();

    void followsRedirects(boolean to);

    /** Lets the replies to its deletes wait for replicas. */
    void confirmDeletes();

    /** Notes that it is a proxy's connection, which many clients share. */
    void readsForProxy(ProxyReads reads);

    void noEvict(boolean to);

    void noTouch(boolean to);
}
