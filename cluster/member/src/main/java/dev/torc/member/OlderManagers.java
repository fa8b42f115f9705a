package dev.torc.member;

import dev.torc.topology.ActiveManager;
import dev.torc.topology.Coordination;
import dev.torc.topology.Coordination.Outcome;
import dev.torc.topology.Paths;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** Finds managers of 1.2.0, which cannot read a topology with placement rules and would stop all failovers. */
final class OlderManagers {
    private static final long PATIENCE_S = 5;
    private static final String SILENT = "TRYAGAIN no majority of the managers answers";

    private OlderManagers() {}

    /** Returns the error for a new rule, or an empty string. This blocks, so the decision thread must not call it. */
    static String refusal(@Nullable Coordination tree) {
        if (tree == null) {
            return SILENT;
        }
        CompletableFuture<String> error = new CompletableFuture<>();
        tree.read(
                Paths.MANAGER,
                (read, active) -> tree.children(
                        "/",
                        (listed, names) -> error.complete(
                                read != Outcome.DONE || listed != Outcome.DONE
                                        ? SILENT
                                        : refusal(names, active == null ? null : ActiveManager.idIn(active.value())))));
        return error.completeOnTimeout(SILENT, PATIENCE_S, TimeUnit.SECONDS).join();
    }

    /** Each manager with an embedded ZooKeeper has findings while it is connected. */
    private static String refusal(List<String> names, @Nullable String active) {
        List<String> paths = names.stream().map(name -> "/" + name).toList();
        List<String> running = new ArrayList<>(paths.stream()
                .filter(path -> path.startsWith(Paths.FINDINGS + "manager-"))
                .map(path -> path.substring(Paths.FINDINGS.length()))
                .toList());
        if (active != null) {
            running.add(active);
        }
        return running.stream()
                .filter(name -> !paths.contains(Paths.FOLLOWS_RULES + name))
                .map(name -> "OLDNODE " + name + " has just stopped, or runs an older version of Torc that cannot read"
                        + " placement rules. Upgrade all managers first")
                .findFirst()
                .orElse("");
    }
}
