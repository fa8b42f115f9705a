package dev.torc.member.definitions;

import dev.torc.commands.call.environment.Definitions;
import dev.torc.commands.call.environment.Definitions.Kind;
import dev.torc.commands.call.environment.Definitions.Subject;
import dev.torc.commands.feature.users.ClusterUsers;
import dev.torc.topology.Shard;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.slf4j.Logger;

/**
 * Brings the shards' users and functions to the managers, once. Each primary hands in what it has. The first shard's
 * primary then marks the definitions as complete. A new cluster takes the same way, with nothing to hand in.
 *
 * <p>The shards' copies may differ. A deletion of a user wins, and otherwise the shard that came first. Not
 * thread-safe.
 */
final class DefinitionImport {
    private static final long COMMIT_MS = 5_000;

    private final DefinitionTree tree;
    private final AppliedVersions appliedVersions;
    private final Logger log;
    private String origin = "";
    private String handedIn = "-";

    DefinitionImport(DefinitionTree tree, AppliedVersions appliedVersions, Logger log) {
        this.tree = tree;
        this.appliedVersions = appliedVersions;
        this.log = log;
    }

    /** Returns the shard whose definitions this node has added to those that the managers have now, or a dash. */
    String handedIn() {
        return origin.equals(tree.known().head().origin()) ? handedIn : "-";
    }

    /** Adds a shard's definitions to the managers'. Does nothing if another node was faster; then call it again. */
    void handIn(String shard, Edition own) throws IOException {
        if (handedIn().equals(shard)) {
            return;
        }
        Edition there = tree.known();
        Map<Subject, String> changes = new LinkedHashMap<>();
        own.all().forEach((key, text) -> {
            String first = there.get(key);
            boolean deletes = key.kind() == Kind.USER && text.equals(ClusterUsers.DELETED);
            if (first.equals(Definitions.NONE) || deletes) {
                changes.put(key, text);
            }
            if (!first.equals(Definitions.NONE) && !first.equals(text) && key.kind() != Kind.NODE_MEMORY) {
                log.warn(
                        "The shards disagree about {} '{}'. {}",
                        key.kind().name().toLowerCase(Locale.ROOT),
                        key.name(),
                        deletes ? "It is deleted" : "Another shard's counts");
            }
        });
        if (tree.change(changes, false, new Deadline(COMMIT_MS))) {
            origin = there.head().origin();
            handedIn = shard;
        }
    }

    /** Marks the definitions as complete if the primaries of all these shards have handed in theirs. */
    void complete(List<Shard> shards) throws IOException {
        for (Shard shard : shards) {
            List<String> lacking = appliedVersions.lacking(
                    List.of(shard.primary()),
                    progress -> progress.origin().equals(origin)
                            && progress.handedIn().equals(shard.id()));
            if (!lacking.isEmpty()) {
                return;
            }
        }
        if (tree.change(Map.of(), true, new Deadline(COMMIT_MS))) {
            log.info("The managers now store the cluster's users and functions");
        }
    }
}
