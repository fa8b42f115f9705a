package dev.torc.commands.feature.pubsub;

import dev.torc.commands.call.ServerState;
import dev.torc.commands.call.client.Client;
import dev.torc.commands.call.client.Shortage;
import dev.torc.commands.call.state.StateKey;
import dev.torc.commands.feature.quota.FairShare;
import dev.torc.protocol.reply.Push;
import dev.torc.protocol.text.Glob;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.function.Predicate;

/**
 * The server's channels. Messages may be published from any thread; a client's subscriptions change on its own loop.
 */
public final class PubSub {
    /** Most bytes of the heap for all subscriptions together. */
    private static final long BYTES_MAX = 128L << 20;

    private static final byte[] MESSAGE = Push.head(3, ascii("message"));
    private static final byte[] SHARD_MESSAGE = Push.head(3, ascii("smessage"));

    /** The relays that a server can subscribe to. */
    private static final Name MESSAGES = new Name(ascii("messages"));

    private static final Name SHARD_MESSAGES = new Name(ascii("shard-messages"));

    private final Topics channels = new Topics(name -> MESSAGE);
    private final Topics patterns = new Topics(name -> Push.head(4, ascii("pmessage"), name.bytes()));
    private final Topics shardChannels = new Topics(name -> SHARD_MESSAGE);
    private final Topics relays = new Topics(name -> name.equals(MESSAGES) ? MESSAGE : SHARD_MESSAGE);
    private final FairShare share;

    private static final StateKey<ServerState, PubSub> KEY = new StateKey<>(server -> {
        PubSub made = new PubSub(server);
        server.whenForgotten(made::forget);
        return made;
    });

    private PubSub(ServerState server) {
        this.share = new FairShare(
                BYTES_MAX, server.clients().shortages(), Shortage.EVICTED_SUBSCRIBERS, Shortage.REJECTED_SUBSCRIBERS);
    }

    public static PubSub of(ServerState server) {
        return server.states().get(KEY);
    }

    private static byte[] ascii(String text) {
        return text.getBytes(StandardCharsets.US_ASCII);
    }

    private Topics topics(Kind kind) {
        return switch (kind) {
            case CHANNEL -> channels;
            case PATTERN -> patterns;
            case SHARD_CHANNEL -> shardChannels;
            case RELAY -> relays;
        };
    }

    /** Returns how many channels or patterns have subscribers. */
    public int count(Kind kind) {
        return topics(kind).count();
    }

    /** Returns the channels or patterns that have subscribers. */
    public List<byte[]> names(Kind kind) {
        return topics(kind).all().stream().map(topic -> topic.name.bytes()).toList();
    }

    /** Returns how many clients are subscribed to a channel, not counting patterns. */
    public int subscribers(Kind kind, byte[] name) {
        Topic topic = topics(kind).get(new Name(name));
        return topic == null ? 0 : topic.subscribers();
    }

    // ---- publishing

    /** Whether any client here could receive a message. Cheap. */
    public boolean hasSubscribers() {
        return !channels.isEmpty() || !patterns.isEmpty();
    }

    /**
     * Sends a message to the subscribers of its channel and of matching patterns.
     *
     * @return how often it was sent
     */
    public int publish(Message message) {
        Topic topic = channels.get(new Name(message.channel()));
        int receivers = topic == null ? 0 : topic.send(message.body());
        for (Topic pattern : patterns.all()) {
            if (Glob.matches(pattern.name.bytes(), message.channel(), false)) {
                receivers += pattern.send(message.body());
            }
        }
        return receivers;
    }

    /** Sends a message to the subscribers of a shard channel. Returns how often it was sent. */
    public int publishToShard(Message message) {
        Topic topic = shardChannels.get(new Name(message.channel()));
        return topic == null ? 0 : topic.send(message.body());
    }

    /**
     * Sends a message to the servers that pass on what is published here: replicas and the other nodes of a cluster.
     */
    public void relay(Message message, boolean toShard) {
        Topic servers = relays.get(toShard ? SHARD_MESSAGES : MESSAGES);
        if (servers != null) {
            servers.send(message.body());
        }
    }

    // ---- subscribing

    /**
     * Subscribes a client. Returns false if all subscriptions take too much memory, and this client's the most. A
     * relay's two small ones do not count, so subscribers cannot cut servers off from each other.
     */
    public boolean subscribe(Client client, Kind kind, byte[] channel) {
        Name name = new Name(channel);
        Subscriptions own = Subscriptions.open(client);
        if (own.of(kind).contains(name)) {
            return true;
        }
        if (kind != Kind.RELAY && !own.claim(share, client).take(Subscriptions.bytesOf(name))) {
            return false;
        }
        own.add(kind, name);
        client.subscribed(true);
        topics(kind).subscribe(client, name);
        return true;
    }

    /**
     * Sends all messages that are published here to another server.
     *
     * @param shardsToo whether to include messages of shard channels
     */
    public void relayTo(Client client, boolean shardsToo) {
        subscribe(client, Kind.RELAY, MESSAGES.bytes());
        if (shardsToo) {
            subscribe(client, Kind.RELAY, SHARD_MESSAGES.bytes());
        }
    }

    public void unsubscribe(Client client, Kind kind, byte[] channel) {
        Name name = new Name(channel);
        if (Subscriptions.of(client).of(kind).contains(name)) {
            Subscriptions own = Subscriptions.of(client);
            own.remove(kind, name);
            client.subscribed(own.isAny());
            topics(kind).unsubscribe(client, name);
        }
    }

    /** Ends subscriptions to shard channels that have moved to another shard, and tells the subscribers. */
    public void keepShardChannels(Predicate<byte[]> kept) {
        for (Topic topic : shardChannels.all()) {
            if (!kept.test(topic.name.bytes())) {
                topic.end(this);
            }
        }
    }

    /** Ends all subscriptions of a client that disconnects or sends RESET, without telling it. */
    public void forget(Client client) {
        if (client.subscribed()) {
            for (Kind kind : Kind.values()) {
                Subscriptions.of(client).names(kind).forEach(name -> unsubscribe(client, kind, name));
            }
        }
    }
}
