package dev.torc.topology.manager;

import static dev.torc.topology.PatchingCoordination.MAX_PATCHES;

import dev.torc.topology.Coordination;
import dev.torc.topology.Coordination.Change;
import dev.torc.topology.Paths;
import java.util.List;

/** Deletes the patches of the topology that no reader asks for any more. What one sweep leaves, the next one finds. */
final class OldPatches {
    private static final int MAX_DELETIONS = 500;

    private final Coordination coordination;
    private int sweptVersion;

    OldPatches(Coordination coordination) {
        this.coordination = coordination;
    }

    /** @param version version of the topology */
    void tick(int version) {
        if (Math.abs(version - sweptVersion) < MAX_PATCHES) {
            return;
        }
        sweptVersion = version;
        coordination.children("/", (outcome, names) -> {
            List<Change> deletions = names.stream()
                    .map(name -> Paths.patchVersion("/" + name))
                    .filter(patch -> patch >= 0 && patch <= version - MAX_PATCHES)
                    .limit(MAX_DELETIONS)
                    .<Change>map(patch -> new Change.Delete(Paths.patch(patch), 0))
                    .toList();
            if (!deletions.isEmpty()) {
                coordination.commit(deletions, ignored -> {});
            }
        });
    }
}
