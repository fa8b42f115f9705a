package dev.torc.commands.feature.pubsub;

import dev.torc.commands.call.client.Client;
import dev.torc.commands.call.client.ClientConnection;
import dev.torc.commands.call.client.ClientState;
import dev.torc.commands.call.client.QuotaOwner;
import dev.torc.commands.call.state.StateKey;
import dev.torc.commands.feature.quota.FairShare;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The subscriptions of one client. Belongs to the client's event loop; other threads may read the numbers. */
public final class Subscriptions implements ClientState {
    /** Shared by all clients that have never subscribed. */
    private static final Subscriptions NONE = new Subscriptions();

    private static final StateKey<Client, Subscriptions> KEY = new StateKey<>(client -> new Subscriptions());

    /** About how many bytes of the heap a subscription takes beside its name. */
    private static final int SUBSCRIPTION_BYTES = 250;

    private final Set<Name> channels = new LinkedHashSet<>();
    private final Set<Name> patterns = new LinkedHashSet<>();
    private final Set<Name> shardChannels = new LinkedHashSet<>();
    private final Set<Name> relayed = new LinkedHashSet<>();
    private volatile long bytes;
    private FairShare.@Nullable Claim claim;

    private Subscriptions() {}

    public static Subscriptions of(Client client) {
        Subscriptions own = client.states().find(KEY);
        return own == null ? NONE : own;
    }

    /** Returns the subscriptions of a client that is about to subscribe. */
    static Subscriptions open(Client client) {
        return client.states().get(KEY);
    }

    static long bytesOf(Name name) {
        return SUBSCRIPTION_BYTES + (long) name.bytes().length;
    }

    /**
     * Returns the client's claim. If that is lost, the connection ends, so the client knows that it misses messages.
     */
    FairShare.Claim claim(FairShare share, Client client) {
        if (claim == null) {
            ClientConnection connection = client.connection();
            claim = share.claim(QuotaOwner.of(client), () -> connection.onLoop(connection::kill));
        }
        return claim;
    }

    Set<Name> of(Kind kind) {
        return switch (kind) {
            case CHANNEL -> channels;
            case PATTERN -> patterns;
            case SHARD_CHANNEL -> shardChannels;
            case RELAY -> relayed;
        };
    }

    /** Returns the number that a client is told after each change. Shard channels are counted by themselves. */
    public int count(Kind kind) {
        return kind == Kind.SHARD_CHANNEL ? shardChannels.size() : channels.size() + patterns.size();
    }

    public int channels() {
        return channels.size();
    }

    public int patterns() {
        return patterns.size();
    }

    public int shardChannels() {
        return shardChannels.size();
    }

    boolean isAny() {
        return bytes > 0;
    }

    /** Returns a copy of the names of one kind. Any thread: a change of a user reviews its clients. */
    public synchronized List<byte[]> names(Kind kind) {
        return of(kind).stream().map(Name::bytes).toList();
    }

    @Override
    public long bytes() {
        return bytes;
    }

    synchronized void add(Kind kind, Name name) {
        bytes += of(kind).add(name) ? bytesOf(name) : 0;
    }

    synchronized void remove(Kind kind, Name name) {
        bytes -= of(kind).remove(name) ? bytesOf(name) : 0;
        if (claim != null) {
            claim.keep(bytes);
        }
    }
}
