package dev.torc.sync;

import dev.torc.nodes.NodeClient;
import dev.torc.nodes.RefusedException;
import dev.torc.terminal.Quantity;
import dev.torc.topology.Node;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.TreeSet;

/**
 * What a user must know before a copy begins.
 *
 * @param lines text for the user
 * @param sourceKeys number of keys in the databases to copy
 * @param targetKeys number of keys that the target already has
 * @param problem reason why the copy cannot begin, or an empty string
 */
record Preflight(List<String> lines, long sourceKeys, long targetKeys, String problem) {
    private static final String COMMAND_STATS = "cmdstat_";
    private static final int SAMPLE = 1_000;
    private static final Set<String> USUAL_TYPES = Set.of("none", "string", "list", "set", "zset", "hash", "stream");

    /** Commands for operators. Applications work even if the target lacks them. */
    private static final Set<String> OF_OPERATORS = Set.of(
            "PSYNC", "SYNC", "REPLCONF", "DEBUG", "BGREWRITEAOF", "MODULE", "LATENCY", "MONITOR", "SLAVEOF", "TORC");

    static Preflight of(Sides.Side from, Sides.Side to, Filter filter) throws IOException {
        from.owners().now();
        to.owners().now();
        List<Node> sources = from.owners().primaries();
        List<Node> targets = to.owners().primaries();
        Set<String> used = new TreeSet<>();
        Set<Integer> databases = new TreeSet<>();
        Set<String> modules = new TreeSet<>();
        Set<String> types = new TreeSet<>();
        long sourceBytes = 0;
        long sourceKeys = 0;
        String version = "";
        for (Node node : sources) {
            try (NodeClient client = from.access().connect(node)) {
                Info info = Info.of(client, "server", "memory", "commandstats");
                version = info.version();
                sourceBytes += info.number("used_memory");
                info.fields().keySet().stream()
                        .filter(name -> name.startsWith(COMMAND_STATS))
                        .map(name -> name.substring(COMMAND_STATS.length()).replaceFirst("\\|.*", ""))
                        .forEach(name -> used.add(name.toUpperCase(Locale.ROOT)));
                databases.addAll(client.databases().keySet());
                modules.addAll(modules(client));
                types.addAll(unusualTypes(client, filter));
                sourceKeys += keys(client, filter);
            }
        }
        databases.removeIf(number -> !filter.hasDatabase(number));

        long targetKeys = 0;
        long room = 0;
        boolean isLimited = true;
        String targetVersion = "";
        int last = databases.isEmpty() ? 0 : Collections.max(databases);
        boolean hasDatabases = true;
        for (Node node : targets) {
            try (NodeClient client = to.access().connect(node)) {
                Info info = Info.of(client, "server", "memory");
                targetVersion = info.version();
                long limit = info.number("maxmemory");
                isLimited &= limit > 0;
                room += limit - info.number("used_memory");
                targetKeys += keys(client, new Filter(null, ""));
                used.removeAll(new CommandTable(client).names());
                modules.removeAll(modules(client));
                hasDatabases &= hasDatabase(client, last);
            }
        }
        used.removeAll(OF_OPERATORS);

        List<String> lines = new ArrayList<>();
        lines.add(String.format(
                Locale.ROOT,
                "from %s (%s, %s): %,d keys, %s of memory",
                from.address(),
                version,
                servers(from),
                sourceKeys,
                Quantity.written(sourceBytes)));
        lines.add(String.format(
                Locale.ROOT, "to   %s (%s, %s): %,d keys", to.address(), targetVersion, servers(to), targetKeys));
        if (!used.isEmpty()) {
            lines.add("The target lacks commands that the source's clients used: " + String.join(", ", used));
        }
        if (!modules.isEmpty()) {
            lines.add("The target lacks modules of the source: " + String.join(", ", modules));
        }
        if (!types.isEmpty() && !targetVersion.equals(version)) {
            lines.add("The source has types that the target may lack: " + String.join(", ", types));
        }
        if (isLimited && room < sourceBytes && filter.isAll()) {
            lines.add("The target has room for " + Quantity.written(Math.max(0, room))
                    + " up to its maxmemory: keys may be evicted or refused");
        }
        if (targetVersion.matches("redis [0-4]\\..*")) { // its RESTORE takes no absolute expiry time
            return new Preflight(
                    lines, sourceKeys, targetKeys, "the target is " + targetVersion + " (expected: 5.0 or later)");
        }
        return new Preflight(
                lines,
                sourceKeys,
                targetKeys,
                hasDatabases
                        ? ""
                        : "the source has keys in databases " + databases + ", and the target has no database " + last
                                + " (--db N copies one; "
                                + (to.owners().isCluster() ? "cluster-databases" : "databases")
                                + " in the target's configuration says how many there are)");
    }

    private static boolean hasDatabase(NodeClient client, int database) throws IOException {
        try {
            client.select(database);
            return true;
        } catch (RefusedException e) {
            return false;
        }
    }

    private static String servers(Sides.Side side) {
        int count = side.owners().primaries().size();
        return side.owners().isCluster() ? "a cluster of " + count : "a single server";
    }

    private static long keys(NodeClient client, Filter filter) throws IOException {
        long keys = 0;
        for (int database : client.databases().keySet()) {
            if (filter.hasDatabase(database)) {
                client.select(database);
                keys += client.call("DBSIZE").integer();
            }
        }
        return keys;
    }

    private static Set<String> modules(NodeClient client) throws IOException {
        Set<String> names = new TreeSet<>();
        try {
            for (var module : client.call("MODULE", "LIST").items()) {
                var name = module.get("name");
                if (name != null) {
                    names.add(name.text());
                }
            }
        } catch (RefusedException e) {
            return names; // such a server loads no modules
        }
        return names;
    }

    /** Returns the types of some random keys that are not among Redis's six. */
    private static Set<String> unusualTypes(NodeClient client, Filter filter) throws IOException {
        Set<String> types = new TreeSet<>();
        for (int database : client.databases().keySet()) {
            List<DatabaseKey> keys = KeyScan.sample(client, database, filter, SAMPLE);
            for (DatabaseKey key : keys) {
                client.send(Target.ascii("TYPE"), key.bytes());
            }
            for (int i = 0; i < keys.size(); i++) {
                types.add(client.answer().text());
            }
        }
        types.removeAll(USUAL_TYPES);
        return types;
    }
}
