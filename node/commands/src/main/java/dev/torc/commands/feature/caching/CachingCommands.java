package dev.torc.commands.feature.caching;

import dev.torc.commands.call.CommandRegistry;
import dev.torc.commands.call.Locking;
import dev.torc.commands.feature.shield.ReplicaMisses;

public final class CachingCommands {
    private CachingCommands() {}

    public static void register(CommandRegistry.Builder commands) {
        commands.on("tag", Tags::tag)
                .on("torc|tags", Tags::count)
                .on("torc|saw", Invalidate::saw)
                .on("torc|missed", ReplicaMisses::missed)
                .on("fetch", Fetch::fetch)
                .on("mfetch", MultiFetch::run)
                .on("release", Fetch::release)
                .onAllShards("invalidate|tag", Locking.NONE, Invalidate::tag)
                .onAllShards("invalidate|family", Locking.NONE, Invalidate::family)
                .onAllShards("invalidate|match", Locking.ALL, Invalidate::match)
                .onAllShards("invalidate|all", Locking.ALL, Invalidate::all)
                .on("invalidate|status", Invalidate::status);
    }
}
