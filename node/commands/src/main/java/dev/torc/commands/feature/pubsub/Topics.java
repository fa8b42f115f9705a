package dev.torc.commands.feature.pubsub;

import dev.torc.commands.call.client.Client;
import java.util.Collection;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * All channels, or all patterns, that have subscribers. Any thread; a client's subscriptions change on its own loop
 * only.
 */
final class Topics {
    private final ConcurrentHashMap<Name, Topic> byName = new ConcurrentHashMap<>();
    private final Function<Name, byte[]> head;

    /** @param head returns the first bytes of each message by the topic's name */
    Topics(Function<Name, byte[]> head) {
        this.head = head;
    }

    void subscribe(Client client, Name name) {
        byName.compute(name, (key, found) -> {
            Topic topic = found == null ? new Topic(key, head.apply(key)) : found;
            topic.add(client);
            return topic;
        });
    }

    void unsubscribe(Client client, Name name) {
        byName.computeIfPresent(name, (key, topic) -> {
            topic.remove(client);
            return topic.subscribers() == 0 ? null : topic;
        });
    }

    @Nullable Topic get(Name name) {
        return byName.get(name);
    }

    /** Returns all topics, weakly consistent. */
    Collection<Topic> all() {
        return byName.values();
    }

    int count() {
        return byName.size();
    }

    boolean isEmpty() {
        return byName.isEmpty();
    }
}
