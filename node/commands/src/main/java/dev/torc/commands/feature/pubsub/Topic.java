package dev.torc.commands.feature.pubsub;

import dev.torc.commands.call.client.Client;
import dev.torc.commands.call.client.Mailbox;
import dev.torc.protocol.reply.Push;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

/** A channel or a pattern with its subscribers, grouped by event loop. */
final class Topic {
    final Name name;

    /** The first bytes of each message to its subscribers. */
    private final byte[] head;

    private final List<LoopSubscribers> audiences = new CopyOnWriteArrayList<>();

    Topic(Name name, byte[] head) {
        this.name = name;
        this.head = head;
    }

    int subscribers() {
        int sum = 0;
        for (LoopSubscribers audience : audiences) {
            sum += audience.size();
        }
        return sum;
    }

    /** Adds a subscriber. {@link Topics} makes one change at a time. */
    void add(Client client) {
        Mailbox mailbox = client.connection().mailbox();
        for (LoopSubscribers audience : audiences) {
            if (audience.mailbox == mailbox) {
                audience.add(client);
                return;
            }
        }
        LoopSubscribers added = new LoopSubscribers(mailbox);
        added.add(client);
        audiences.add(added);
    }

    void remove(Client client) {
        Mailbox mailbox = client.connection().mailbox();
        for (LoopSubscribers audience : audiences) {
            if (audience.mailbox == mailbox) {
                audience.remove(client);
            }
        }
    }

    /** Ends the subscriptions to this shard channel, each on its client's loop. */
    void end(PubSub of) {
        audiences.forEach(audience -> audience.endShardChannel(of, name.bytes()));
    }

    /**
     * Sends a message to all subscribers.
     *
     * @return how many there are
     */
    int send(byte[] body) {
        Push message = new Push(head, body);
        int sum = 0;
        for (LoopSubscribers audience : audiences) {
            int size = audience.size();
            if (size > 0) {
                sum += size;
                audience.send(message);
            }
        }
        return sum;
    }
}
