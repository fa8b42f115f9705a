package dev.torc.sync;

import dev.torc.copy.Copier;
import dev.torc.copy.DatabaseKey;
import dev.torc.copy.scan.Filter;
import dev.torc.nodes.Cluster;
import dev.torc.nodes.NodeClient;
import dev.torc.protocol.client.InfoReply;
import dev.torc.protocol.client.RespValue;
import dev.torc.snapshot.rdb.DumpPayload;
import dev.torc.store.types.OpaqueType;
import dev.torc.store.types.ValueType;
import dev.torc.terminal.Json;
import dev.torc.terminal.Quantity;
import dev.torc.text.Plural;
import dev.torc.topology.Node;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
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

    /** Commands for operators and their tools. Applications work even if the target lacks them. */
    private static final Set<String> OF_OPERATORS = Set.of(
            "PSYNC",
            "SYNC",
            "REPLCONF",
            "DEBUG",
            "BGREWRITEAOF",
            "MODULE",
            "LATENCY",
            "MONITOR",
            "SLAVEOF",
            "CLUSTERSCAN",
            "FT._LIST",
            "TORC",
            "ENTRY");

    static Preflight of(Cluster from, Cluster to, Filter filter, boolean mayHaveKeys) throws IOException {
        List<Node> sources = from.now().primaries();
        List<Node> targets = to.now().primaries();
        Set<String> used = new TreeSet<>();
        SortedMap<Integer, Long> databases = filter.databases(from);
        Set<String> modules = new TreeSet<>();
        Set<String> types = new TreeSet<>();
        long sourceBytes = 0;
        long sourceKeys = databases.values().stream().mapToLong(Long::longValue).sum();
        String version = "";
        for (Node node : sources) {
            try (NodeClient client = from.access().connect(node)) {
                InfoReply info = client.info("server", "memory", "commandstats");
                version = info.version();
                sourceBytes += info.number("used_memory");
                info.fields().keySet().stream()
                        .filter(name -> name.startsWith(COMMAND_STATS))
                        .map(name -> name.substring(COMMAND_STATS.length()).replaceFirst("\\|.*", ""))
                        .forEach(name -> used.add(name.toUpperCase(Locale.ROOT)));
                modules.addAll(modules(client));
                types.addAll(unusualTypes(client, filter));
            }
        }

        long targetKeys = to.access().keys(targets);
        long room = 0;
        boolean isLimited = true;
        String targetVersion = "";
        for (Node node : targets) {
            try (NodeClient client = to.access().connect(node)) {
                InfoReply info = client.info("server", "memory");
                targetVersion = info.version();
                long limit = info.number("maxmemory");
                isLimited &= limit > 0;
                room += limit - info.number("used_memory");
                used.removeAll(new CommandTable(client).names());
                modules.removeAll(modules(client));
            }
        }
        used.removeAll(OF_OPERATORS);
        if (targetVersion.startsWith("torc")) { // an older Torc shows in the modules that it lacks
            types.removeIf(name -> ValueType.named(name) instanceof OpaqueType type && type.hasRedisEncoding());
        }

        List<String> lines = new ArrayList<>();
        lines.add(String.format(
                Locale.ROOT,
                "from %s (%s, %s): %s, %s of memory",
                from,
                version,
                servers(from),
                Plural.grouped(sourceKeys, "key"),
                Quantity.written(sourceBytes)));
        lines.add(String.format(
                Locale.ROOT,
                "to   %s (%s, %s): %s",
                to,
                targetVersion,
                servers(to),
                Plural.grouped(targetKeys, "key")));
        if (!used.isEmpty()) {
            lines.add("The target lacks commands that the source's clients used: " + String.join(", ", used));
        }
        if (!modules.isEmpty()) {
            lines.add("The target lacks modules of the source: " + String.join(", ", modules));
        }
        if (!types.isEmpty() && !targetVersion.equals(version)) {
            lines.add("The source has types that the target may lack: " + String.join(", ", types));
        }
        if (isLimited && room < sourceBytes && filter.equals(Filter.ALL)) {
            lines.add("The target has room for " + Quantity.written(Math.max(0, room))
                    + " up to its maxmemory: keys may be evicted or refused");
        }
        String problem = targetVersion.matches("redis [0-4]\\..*") // its RESTORE takes no absolute expiry time
                ? "the target is " + targetVersion + " (expected: 5.0 or later)"
                : Copier.missingDatabase(to, databases.keySet(), true);
        if (problem.isEmpty() && targetKeys > 0 && !mayHaveKeys) {
            problem = "the target is not empty. --into-data overwrites its keys that have the source's names, and keeps"
                    + " all others";
        }
        return new Preflight(lines, sourceKeys, targetKeys, problem);
    }

    /** Returns the findings for scripts. */
    Json json() {
        return new Json()
                .put("source_keys", sourceKeys)
                .put("target_keys", targetKeys)
                .put("lines", lines)
                .put("problem", problem);
    }

    private static String servers(Cluster side) throws IOException {
        return side.map().isCluster() ? "a cluster of " + side.map().primaries().size() : "a single server";
    }

    private static Set<String> modules(NodeClient client) throws IOException {
        Set<String> names = new TreeSet<>();
        RespValue modules = client.attempt("MODULE", "LIST"); // a server that refuses it loads no modules
        for (RespValue module : modules.isError() ? List.<RespValue>of() : modules.items()) {
            RespValue name = module.get("name");
            if (name != null) {
                names.add(name.text());
            }
        }
        return names;
    }

    /** Returns the types of some random keys that are not among Redis's six. */
    private static Set<String> unusualTypes(NodeClient client, Filter filter) throws IOException {
        Set<String> types = new TreeSet<>();
        for (int database : client.databases().keySet()) {
            client.select(database);
            List<byte[][]> questions = new ArrayList<>();
            for (RespValue answer : client.attemptAll(Collections.nCopies(SAMPLE, NodeClient.words("RANDOMKEY")))) {
                byte[] name = answer.isError() ? null : answer.bytes(); // a server may forbid RANDOMKEY
                if (name != null && filter.has(DatabaseKey.of(database, name))) {
                    questions.add(NodeClient.words("TYPE", name));
                }
            }
            List<RespValue> answers = client.attemptAll(questions);
            for (int i = 0; i < answers.size(); i++) {
                String name =
                        answers.get(i).isError() ? "none" : answers.get(i).text(); // an error if the key is moving
                if (types.add(name) && ValueType.named(name) instanceof OpaqueType type && type.hasRedisEncoding()) {
                    unknownEncoding(type, client.attempt("DUMP", questions.get(i)[1]))
                            .ifPresent(types::add);
                }
            }
        }
        types.removeAll(USUAL_TYPES);
        return types;
    }

    /** Describes a module's value if its dump has an encoding that Torc cannot read. */
    private static Optional<String> unknownEncoding(OpaqueType type, RespValue dump) throws IOException {
        byte[] payload = dump.isError() ? null : dump.bytes();
        int version = payload == null ? -1 : DumpPayload.moduleVersion(payload);
        return version < 0 || type.readsEncoding(version)
                ? Optional.empty()
                : Optional.of(type.name() + " in encoding " + version);
    }
}
