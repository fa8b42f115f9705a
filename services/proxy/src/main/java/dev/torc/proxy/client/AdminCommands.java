package dev.torc.proxy.client;

import dev.torc.commands.call.spec.CommandFlag;
import dev.torc.commands.call.spec.CommandSpec;
import dev.torc.commands.feature.hosting.ApplicationCommands;
import dev.torc.protocol.reply.BufferPool;
import dev.torc.proxy.merge.AdminMerges;
import dev.torc.proxy.merge.Merge;
import dev.torc.proxy.resp.CommandWords;
import dev.torc.proxy.topology.Shard;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the administrative commands of a proxy with sessions working while its cluster has several shards, by sending
 * them to all primaries. One per event loop.
 *
 * <p>The shared connections have the admin password, so this class is what keeps the applications' password from
 * administering. Cluster users have their own connections, on which the nodes check them.
 */
final class AdminCommands {
    private static final Set<String> NAMES = Set.of("""
            acl|load acl|log acl|save bgrewriteaof bgsave config|get config|resetstat config|rewrite config|set
            function|delete function|flush function|load function|restore
            hotkeys|get hotkeys|reset hotkeys|start hotkeys|stop lastsave latency|doctor latency|graph latency|histogram
            latency|history latency|latest latency|reset memory|doctor memory|malloc-stats memory|purge
            memory|stats""".split("\\s"));

    private static final int ACL_LOG_ENTRIES = 10;

    private final ClientLoop loop;
    private final Splitter splitter;
    private final BufferPool pool;

    AdminCommands(ClientLoop loop, Splitter splitter) {
        this.loop = loop;
        this.splitter = splitter;
        this.pool = loop.memory().pool();
    }

    /** Returns a command's route for a client, given the one that it has in a proxy without sessions. */
    Route route(Client client, CommandSpec spec, Route usual) {
        if (usual == Route.BY_KEY || !loop.settings().hostsSessions()) {
            return usual.of(client);
        }
        if (usual == Route.USERS) {
            return Route.ANY;
        }
        return NAMES.contains(spec.fullName()) && !client.transaction().isOpen() ? Route.ADMIN : usual.of(client);
    }

    /** Returns why a client may not run a command, or null. The proxy's own commands have their own rules. */
    @Nullable String refusal(Client client, CommandSpec spec, Route route, CommandWords words) {
        return spec.has(CommandFlag.ADMIN)
                        && route != Route.LOCAL
                        && loop.settings().hostsSessions()
                        && isApplication(client)
                ? ApplicationCommands.refusal(spec, words)
                : null;
    }

    private static boolean isApplication(Client client) {
        return client.state().login().isApplication();
    }

    /** Sends a command. Returns false if it must first wait for earlier replies. */
    boolean send(Client client, CommandSpec spec, CommandWords words) {
        List<Shard> shards = loop.placement().shards();
        return switch (spec.fullName()) {
            case "config|set" -> splitter.configure(client, spec, words);
            case "config|get" -> {
                boolean hidesSecrets = isApplication(client);
                yield splitter.administer(
                        client,
                        words,
                        shards.stream().limit(1).toList(),
                        true,
                        () -> AdminMerges.ofSettings(pool, name -> !hidesSecrets || ApplicationCommands.mayRead(name)));
            }
            case "function|delete", "function|flush", "function|load", "function|restore" ->
                change(client, words, shards.stream().limit(1).toList()); // the nodes share their functions
            case "hotkeys|start" ->
                IntStream.range(2, words.count()).anyMatch(i -> words.is(i, "slots"))
                        ? client.refuse("ERR SLOTS parameter cannot be used in non-cluster mode")
                        : change(client, words, shards);
            case "acl|log" ->
                words.count() == 3 && words.is(2, "reset")
                        ? change(client, words, shards)
                        : read(client, spec, words, shards);
            case "latency|reset" ->
                splitter.administer(
                        client, words, shards, false, () -> AdminMerges.ofLatencyReset(pool, shards.size()));
            case "hotkeys|get",
                    "lastsave",
                    "latency|doctor",
                    "latency|graph",
                    "latency|histogram",
                    "latency|history",
                    "latency|latest",
                    "memory|doctor",
                    "memory|malloc-stats",
                    "memory|stats" -> read(client, spec, words, shards);
            default -> change(client, words, shards);
        };
    }

    private boolean change(Client client, CommandWords words, List<Shard> shards) {
        return splitter.administer(client, words, shards, false, () -> AdminMerges.ofChange(pool, shards.size()));
    }

    private boolean read(Client client, CommandSpec spec, CommandWords words, List<Shard> shards) {
        return splitter.administer(client, words, shards, true, () -> mergeOfRead(client, spec, words, shards));
    }

    private Merge mergeOfRead(Client client, CommandSpec spec, CommandWords words, List<Shard> shards) {
        int parts = shards.size();
        return switch (spec.fullName()) {
            case "acl|log" -> AdminMerges.ofAclLog(pool, parts, aclLogEntries(words));
            case "hotkeys|get" -> AdminMerges.ofHotKeys(pool, parts);
            case "lastsave" -> AdminMerges.ofLastSave(pool, parts);
            case "latency|histogram" -> AdminMerges.ofHistograms(pool, parts);
            case "latency|history" -> AdminMerges.ofLatencyHistory(pool, parts);
            case "latency|latest" -> AdminMerges.ofLatestLatencies(pool, parts);
            case "memory|stats" -> AdminMerges.ofMemoryStats(pool, parts);
            default ->
                AdminMerges.ofReports(
                        pool,
                        shards.stream().map(shard -> shard.primary().toString()).toList(),
                        client.state().resp3);
        };
    }

    /** The nodes reject a count that is not a number. */
    private static long aclLogEntries(CommandWords words) {
        return words.count() == 3 && words.isInteger(2) ? Math.max(0, words.integer(2)) : ACL_LOG_ENTRIES;
    }
}
