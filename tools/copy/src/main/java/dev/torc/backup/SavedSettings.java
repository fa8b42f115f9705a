package dev.torc.backup;

import dev.torc.nodes.ClusterClient;
import dev.torc.nodes.NodeClient;
import dev.torc.nodes.RefusedException;
import dev.torc.protocol.client.FormatQuestion;
import dev.torc.protocol.client.InfoReply;
import dev.torc.protocol.client.RespValue;
import dev.torc.settings.ClusterScope;
import dev.torc.store.notes.Notes;
import dev.torc.terminal.VisibleText;
import dev.torc.text.Plural;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Consumer;

/**
 * The cluster-wide settings in a backup. As with users, a restore adds those that the target lacks, and never changes
 * the target's own.
 *
 * @param values by name, in Latin-1
 */
record SavedSettings(Map<String, String> values) {
    /** First word of a setting's note. The name, a space and the value follow. Only backups have such notes. */
    static final String NOTE = "setting ";

    /** Without these the target would be less durable than the source, and with too few replicas it could not write. */
    private static final List<String> REPLICA_COUNTS = List.of("min-replicas-to-ack", "min-replicas-to-write");

    static final SavedSettings NONE = new SavedSettings(Map.of());

    /** @param omissions gets a sentence if the node refuses to list them */
    static SavedSettings of(NodeClient node, Consumer<String> omissions) throws IOException {
        try {
            return isSupportedBy(node) ? new SavedSettings(read(node)) : NONE;
        } catch (RefusedException e) {
            if (e.isForTheMoment()) {
                throw e;
            }
            omissions.accept("Not saved: cluster-wide settings, if there are any (" + VisibleText.of(e.error()) + ")");
            return NONE;
        }
    }

    private static boolean isSupportedBy(NodeClient node) throws IOException {
        InfoReply server = node.info("server");
        return server.number("torc_format_level") >= FormatQuestion.OLDEST_PEER
                && node.info("cluster").number("cluster_enabled") == 1;
    }

    private static Map<String, String> read(NodeClient node) throws IOException {
        List<RespValue> pairs = node.call("TORC", "CONFIG", "GET").items();
        Map<String, String> values = new TreeMap<>();
        for (int i = 0; i + 1 < pairs.size(); i += 2) {
            byte[] value = Objects.requireNonNull(pairs.get(i + 1).bytes());
            values.put(pairs.get(i).text(), new String(value, StandardCharsets.ISO_8859_1));
        }
        return values;
    }

    List<Notes.Note> notes() {
        return values.entrySet().stream()
                .map(each -> new Notes.Note(0, NOTE + each.getKey() + " " + each.getValue(), 1))
                .toList();
    }

    /**
     * @param remarks gets a sentence for each setting that the target did not have already
     * @throws IOException before anything changes if the target has too few replicas for the settings
     */
    void restore(ClusterClient target, RestoreOptions options, Consumer<String> remarks) throws IOException {
        for (String name : REPLICA_COUNTS) {
            if (values.get(name) instanceof String count && !options.leavesSettings) {
                requireReplicas(target, name, Long.parseLong(count));
            }
        }
        for (Map.Entry<String, String> each : values.entrySet()) {
            String remark = target.atSlot(0, node -> restore(each.getKey(), each.getValue(), node, options));
            if (!remark.isEmpty()) {
                remarks.accept(VisibleText.of(remark));
            }
        }
    }

    private static void requireReplicas(ClusterClient target, String name, long count) throws IOException {
        long replicas =
                Collections.min(target.atAll(node -> node.info("replication").number("connected_slaves")));
        if (replicas < count
                && target.atSlot(0, node -> isSupportedBy(node) && !read(node).containsKey(name))) {
            throw new IOException("the backup has " + name + " " + count + ", but a shard of the target has "
                    + Plural.of(replicas, "replica") + ". Start more, or give the target a value of its own first:"
                    + " torc cluster config set " + name + " " + replicas);
        }
    }

    private static String restore(String name, String value, NodeClient node, RestoreOptions options)
            throws IOException {
        String setting = name + " " + shown(value);
        String skipped = "Setting not restored: " + setting;
        if (options.leavesSettings) {
            return skipped + " (--no-settings)";
        }
        try {
            if (!isSupportedBy(node)) {
                return skipped
                        + " (the target has no cluster-wide settings; use CONFIG SET and its configuration file)";
            }
            if (read(node).get(name) instanceof String own) {
                return own.equals(value) ? "" : skipped + " (the target keeps its value, " + shown(own) + ")";
            }
            if (!ClusterScope.isPortable(name)) {
                return skipped + " (it depends on the deployment; if it suits the target, use torc cluster config set)";
            }
            node.ask("TORC", "CONFIG", "SET", name, value.getBytes(StandardCharsets.ISO_8859_1));
            return "Setting restored: " + setting;
        } catch (RefusedException e) {
            if (e.isForTheMoment()) {
                throw e;
            }
            return skipped + " (" + e.error() + ")";
        }
    }

    private static String shown(String value) {
        String text = new String(value.getBytes(StandardCharsets.ISO_8859_1), StandardCharsets.UTF_8);
        return text.matches("\\S+") ? text : "'" + text + "'";
    }
}
