package dev.torc.proxy.client;

import dev.torc.commands.call.client.Shortage;
import dev.torc.commands.feature.server.info.InfoCommand;
import dev.torc.proxy.merge.InfoTotals;
import dev.torc.proxy.resp.Answer;
import dev.torc.proxy.resp.CommandWords;
import dev.torc.proxy.topology.NodeAddress;
import dev.torc.proxy.topology.Shard;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Writes the reply to INFO, which describes the proxy's process and clients, and the data of all primaries together.
 * The section {@code keyspace} is left out unless every primary has answered, because tools rely on its counts.
 */
record InfoText(ClientLoop loop) {

    private static final Set<String> WITH_COUNTERS = Set.of("stats", "commandstats", "default", "all", "everything");

    /** In a larger cluster recent counters are reused, because some libraries send INFO on each new connection. */
    private static final int ALWAYS_ASKED_MAX = 8;

    /** Answers INFO. Returns false if the command must first wait for earlier replies. */
    boolean answer(Client client, CommandWords words) {
        Set<String> wanted = InfoCommand.wanted(
                IntStream.range(1, words.count()).mapToObj(words::text).toList());
        Answer answer = new Answer(client.state().resp3);
        if (!mustAsk(wanted)) {
            return client.answer(answer.verbatim(text(client, wanted)).bytes());
        }
        if (client.mustWaitForAll()) {
            return false;
        }
        Consumer<byte[]> later = client.queue().answerLater();
        loop.primariesInfo()
                .ask(() -> later.accept(answer.verbatim(text(client, wanted)).bytes()));
        return true;
    }

    private boolean mustAsk(Set<String> wanted) {
        if (loop.placement().isMemcached()) {
            return false;
        }
        PrimariesInfo nodes = loop.primariesInfo();
        boolean isCheap = nodes.isComplete() && loop.placement().shards().size() <= ALWAYS_ASKED_MAX;
        return wanted.contains("keyspace")
                || wanted.contains("compression")
                || wanted.contains("memory") && nodes.isOld()
                || !Collections.disjoint(wanted, WITH_COUNTERS) && (isCheap || nodes.isOld());
    }

    private String text(Client client, Set<String> wanted) {
        String text = text(wanted);
        return loop.proxy().masterOf(client.connection()) instanceof NodeAddress master
                ? text.replace(
                        "\nrole:master",
                        "\nrole:slave\r\nmaster_host:%s\r\nmaster_port:%s\r\nmaster_link_status:up"
                                .formatted(master.host(), master.port()))
                : text;
    }

    private String text(Set<String> wanted) {
        boolean all = wanted.contains("all") || wanted.contains("everything");
        boolean byDefault = all || wanted.contains("default");
        InfoTotals totals = loop.primariesInfo().totals();
        return Stream.of(
                        loop.proxy().info(wanted, fields(totals)),
                        byDefault || wanted.contains("compression") ? totals.compression() : "",
                        (all || wanted.contains("commandstats"))
                                        && !totals.primaries().isEmpty()
                                ? totals.commandStats()
                                : "",
                        (byDefault || wanted.contains("keyspace"))
                                        && loop.primariesInfo().isComplete()
                                ? totals.keyspace()
                                : "",
                        byDefault || wanted.contains("proxy") ? proxySection() : "")
                .filter(section -> !section.isEmpty())
                .collect(Collectors.joining("\r\n"));
    }

    private Map<String, Object> fields(InfoTotals totals) {
        ProxyState proxy = loop.proxy();
        Collection<Client> clients = proxy.byId().values();
        Map<String, Object> fields = new HashMap<>(totals.fields());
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
