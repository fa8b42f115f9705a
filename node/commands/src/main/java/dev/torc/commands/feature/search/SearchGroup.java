package dev.torc.commands.feature.search;

import dev.torc.commands.call.ClusterChange;
import dev.torc.commands.call.CommandRegistry;
import dev.torc.commands.call.Locking;

/** Attaches the FT commands. The handlers are lambdas, because a method reference would load its class at the start. */
public final class SearchGroup {
    private SearchGroup() {}

    public static void register(CommandRegistry.Builder commands) {
        commands.on("ft.create", Locking.ALL, ClusterChange.around(call -> IndexCommands.create(call)))
                .on("ft.dropindex", Locking.ALL, ClusterChange.around(call -> IndexCommands.drop(call)))
                .waitOnlyIf(call -> ClusterChange.isNeeded(call.server()), "ft.create", "ft.dropindex")
                .check(ClusterChange.outsideOfMulti("ft.create", "ft.dropindex"))
                .on("ft._list", Locking.NONE, call -> IndexCommands.list(call))
                .on("ft.info", Locking.NONE, call -> SearchState.guarded(call, () -> IndexInfo.info(call)));
    }
}
