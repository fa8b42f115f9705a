package dev.torc.proxy.client;

import dev.torc.commands.call.spec.CommandFlag;
import dev.torc.commands.call.spec.CommandSpec;
import dev.torc.commands.call.spec.CommandTable;
import dev.torc.commands.call.spec.Trait;
import dev.torc.proxy.hotkeys.Freshness;
import java.util.Set;

/** The ways in which the proxy handles a command. The command's spec decides. */
enum Route {
    /** Answered by the proxy itself. */
    LOCAL,
    /** Sent to the node that has its keys. They must all be of one group. */
    BY_KEY,
    /** Split into one command for each group of keys. */
    SPLIT,
    /** Sent to one node of every shard. */
    ALL,
    /** Sent to the node of every shard that answers reads, on connections of its own if it waits. */
    READERS,
    /** TORC PREFIXES: sent to every primary and replica, on connections of its own. */
    PREFIXES,
    /** Sent to any node. */
    ANY,
    /** Sent to any node, unless it asks for settings that clients must not see. */
    SETTINGS,
    /** Iterates over the keys of one shard after the other. */
    SCAN,
    /** Sent to the node that has its keys, on a connection of its own if it may block. */
    BLOCKING,
    /** Sent to any primary, which asks the other shards. It may take long, so it has a connection of its own. */
    SEARCH,
    /** Sent on connections of its own, on which messages follow. */
    SUBSCRIBE,
    /** Sent to any node for users of the nodes, who may be allowed to manage users and rules. Refused to others. */
    USERS,
    /** Sent to all primaries by {@link AdminCommands}. */
    ADMIN,
    /** Refused, because it makes no sense on a proxy. */
    REFUSED;

    /** Subcommands of administrators' commands that are harmless for everybody. */
    private static final Set<String> FOR_EVERYBODY = Set.of("config|help", "slowlog|help", "acl|help", "module|list");

    private static final Set<String> ABOUT_USERS = Set.of("acl|getuser", "acl|list", "acl|users", "acl|dryrun");

    /** Commands whose tips name no rule to merge the shards' replies, and for which the proxy has its own. */
    private static final Set<String> MERGED_HERE = Set.of("scan", "randomkey");

    private static final String ALL_SHARDS = "request_policy:all_shards";
    private static final String ALL_NODES = "request_policy:all_nodes";

    /** Returns this route as it is for a client. */
    Route of(Client client) {
        boolean isUser = client.user() != null;
        return switch (this) {
            case USERS -> isUser ? ANY : REFUSED;
            case SETTINGS -> isUser ? ANY : SETTINGS;
            default -> this;
        };
    }

    /**
     * Whether such commands are answered or translated by the proxy, or could be refused by one node and run by
     * another.
     */
    boolean needsCheck() {
        return this == LOCAL || this == SPLIT || this == SCAN || this == SUBSCRIBE || this == ADMIN;
    }

    /** Returns the routes of all commands, by {@link CommandSpec#index}. */
    static Route[] of(CommandTable<?> commands, Set<String> local) {
        Route[] routes = new Route[commands.indexLimit()];
        for (CommandSpec spec : commands.all()) {
            routes[spec.index()] = of(spec, local);
            for (CommandSpec sub : spec.subcommands()) {
                routes[sub.index()] = of(sub, local);
            }
        }
        return routes;
    }

    private static Route of(CommandSpec spec, Set<String> local) {
        String name = spec.fullName();
        CommandSpec container = spec.container();
        if (local.contains(name) || container != null && local.contains(container.name())) {
            return LOCAL;
        }
        if (spec.changesSubscriptions() || name.equals("monitor")) {
            return SUBSCRIBE;
        }
        if (name.equals("config|get")) {
            return SETTINGS;
        }
        if (spec.has(Trait.CHANGES_USERS) || ABOUT_USERS.contains(name) || name.equals("torc|placement")) {
            return USERS;
        }
        if (container != null && container.name().equals("shield")) {
            return spec.tips().contains(ALL_NODES) ? ALL : ANY;
        }
        if (name.equals("torc|prefixes")) {
            return PREFIXES;
        }
        if (name.startsWith("ft.")) {
            return SEARCH;
        }
        boolean lacksMerge = spec.tips().contains("response_policy:special") && !MERGED_HERE.contains(name);
        boolean admin = spec.has(CommandFlag.ADMIN) || lacksMerge;
        if (spec.has(Trait.ONE_SERVER) || admin && !FOR_EVERYBODY.contains(name)) {
            return REFUSED;
        }
        if (name.equals("scan")) {
            return SCAN;
        }
        if (spec.has(Trait.DIVISIBLE)) {
            return SPLIT;
        }
        if (Freshness.isDemandedBy(spec)) {
            return READERS;
        }
        if (spec.tips().contains(ALL_SHARDS) || spec.tips().contains(ALL_NODES)) {
            return ALL;
        }
        if (spec.isBlocking()) {
            return BLOCKING;
        }
        return spec.keySpecs().isEmpty() && !spec.hasMovableKeys() ? ANY : BY_KEY;
    }
}
