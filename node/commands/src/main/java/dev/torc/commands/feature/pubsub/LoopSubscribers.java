package dev.torc.commands.feature.pubsub;

import dev.torc.commands.call.client.Client;
import dev.torc.commands.call.client.Mailbox;
import dev.torc.protocol.reply.Push;
import dev.torc.protocol.reply.PushText;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashSet;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The subscribers of one topic whose connections belong to one event loop. Only that loop adds, removes and writes to
 * them.
 */
final class LoopSubscribers {
    private static final byte[] UNSUBSCRIBED = Push.head(3, "sunsubscribe".getBytes(StandardCharsets.US_ASCII));

    final Mailbox mailbox;
    private final Set<Client> clients = new LinkedHashSet<>();

    /** The clients as an array, for loops in which sending may remove one; null when it must be made anew. */
    private Client @Nullable [] current;

    private volatile int size;

    LoopSubscribers(Mailbox mailbox) {
        this.mailbox = mailbox;
    }

    /** Returns the number of subscribers; from any thread. */
    int size() {
        return size;
    }

    void add(Client client) {
        clients.add(client);
        current = null;
        size = clients.size();
    }

    void remove(Client client) {
        clients.remove(client);
        current = null;
        size = clients.size();
    }

    private Client[] current() {
        Client[] all = current;
        if (all == null) {
            all = clients.toArray(Client[]::new);
            current = all;
        }
        return all;
    }

    /** Sends a message to all subscribers; from any thread. */
    void send(Push message) {
        post(client -> client.connection().push(message), message.length());
    }

    /**
     * Unsubscribes all clients from a shard channel that has moved to another shard, and tells them; from any thread.
     */
    void endShardChannel(PubSub of, byte[] channel) {
        post(client -> unsubscribe(of, client, channel), channel.length);
    }

    private static void unsubscribe(PubSub of, Client client, byte[] channel) {
        of.unsubscribe(client, Kind.SHARD_CHANNEL, channel);
        int left = Subscriptions.of(client).count(Kind.SHARD_CHANNEL);
        byte[] body = new PushText().bulk(channel).integer(left).toBytes();
        client.connection().push(new Push(UNSUBSCRIBED, body));
    }

    private void post(Consumer<Client> delivery, long bytes) {
        mailbox.post(
                new Mailbox.Letter() {
                    @Override
                    public void deliver() {
                        for (Client client : current()) {
                            delivery.accept(client);
                        }
                    }

                    @Override
                    public void refuse() {
                        for (Client client : current()) {
                            client.connection().kill();
                        }
                    }
                },
                bytes);
    }
}
