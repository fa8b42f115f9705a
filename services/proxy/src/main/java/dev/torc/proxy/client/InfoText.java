package dev.torc.proxy.client;

import dev.torc.commands.call.client.Shortage;
import dev.torc.commands.feature.server.info.InfoCommand;
import dev.torc.proxy.resp.Answer;
import dev.torc.proxy.resp.CommandWords;
import dev.torc.proxy.topology.Shard;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/**
 * Writes the reply to INFO, which describes the proxy, not its nodes. It has a server's fields, and one more section.
 *
 * <p>The fields are those of an empty server, but for the {@link NodesPolicy}. The section {@code keyspace} is left
 * out, because tools would take an empty one for an empty cluster.
 */
record InfoText(ClientLoop loop) {

    private static final Set<String> WITH_POLICY = Set.of("memory", "default", "all", "everything");

    /** Answers INFO. Returns true, since the command need not be repeated. */
    boolean answer(Client client, CommandWords words) {
        Set<String> wanted = InfoCommand.wanted(
                IntStream.range(1, words.count()).mapToObj(words::text).toList());
        Answer answer = new Answer(client.state().resp3);
        if (Collections.disjoint(wanted, WITH_POLICY) || !loop.nodesPolicy().isOld()) {
            return client.answer(answer.verbatim(text(wanted)).bytes());
        }
        Consumer<byte[]> later = client.queue().answerLater();
        loop.nodesPolicy().ask(() -> later.accept(answer.verbatim(text(wanted)).bytes()));
        return true;
    }

    private String text(Set<String> wanted) {
        String text = loop.proxy().info(wanted, ownFields());
        if (Collections.disjoint(wanted, Set.of("proxy", "default", "all", "everything"))) {
            return text;
        }
        return (text.isEmpty() ? "" : text + "\r\n") + proxySection();
    }

    private Map<String, Object> ownFields() {
        ProxyState proxy = loop.proxy();
        Collection<Client> clients = proxy.byId().values();
        Map<String, Object> fields = new HashMap<>();
        fields.put("redis_version", loop.settings().redisVersion());
        fields.put("connected_clients", proxy.clients());
        fields.put("maxclients", loop.settings().clientsMax());
        fields.put("blocked_clients", proxy.blockedClients());
        fields.put(
                "tracking_clients", count(clients, client -> client.tracking().isOn()));
        fields.put(
                "pubsub_clients",
                count(clients, client -> client.subscriptions().count() > 0));
        fields.put("monitors", count(clients, client -> client.subscriptions().monitors()));
        fields.put(
                "watching_clients",
                count(clients, client -> client.transaction().isWatching()));
        fields.put("total_connections_received", proxy.lastClientId());
        fields.put("total_commands_processed", proxy.requests());
        fields.put("evicted_clients", proxy.budgets().evictedClients.sum());
        fields.put(
                Shortage.EVICTED_SUBSCRIBERS.field(),
                proxy.budgets().evictedSubscribers.sum());
        fields.put(
                Shortage.REJECTED_SUBSCRIBERS.field(),
                proxy.budgets().rejectedSubscribers.sum());
        fields.put("maxmemory", 0);
        fields.put("maxmemory_human", "0B");
        fields.put("maxmemory_policy", loop.nodesPolicy().policy());
        return fields;
    }

    private static long count(Collection<Client> clients, Predicate<Client> test) {
        return clients.stream().filter(test).count();
    }

    private String proxySection() {
        StringBuilder text = new StringBuilder("# Proxy\r\nshards:");
        text.append(loop.placement().shards().size());
        text.append("\r\nhot_replies:").append(loop.proxy().hotReplies()).append("\r\n");
        int number = 0;
        for (Shard shard : loop.placement().shards()) {
            text.append("shard").append(number++).append(":primary=").append(shard.primary());
            text.append(",replicas=").append(shard.replicas().size()).append("\r\n");
        }
        return text.toString();
    }
}
