package dev.torc.commands.execution;

import dev.torc.commands.call.Call;
import dev.torc.commands.call.CommandException;
import dev.torc.commands.call.environment.AllShards;
import dev.torc.commands.call.spec.Trait;
import dev.torc.commands.feature.stats.RegionWait;
import java.util.List;
import java.util.stream.IntStream;

/** Runs a command on all shards of a cluster. Each, including this one, receives it over a connection. */
final class AllShardsCommand {
    private AllShardsCommand() {}

    static boolean isNeeded(Call call) {
        return call.server().commands().isForAllShards(call.spec())
                && call.server().cluster() != null
                && !call.client().forOneShard()
                && !(call.client().transaction() != null && call.spec().has(Trait.INVALIDATES));
    }

    /**
     * Replies, or postpones the client until the shards have answered.
     *
     * @throws CommandException if a shard or region has not confirmed the command
     */
    static void run(Call call) {
        if (RegionWait.isUnderWay(call.client())) {
            RegionWait.replyWhenConfirmed(call);
            return;
        }
        List<byte[]> words =
                IntStream.range(0, call.count()).mapToObj(call::bytes).toList();
        int db = call.spec().has(Trait.IN_DATABASE) ? call.db() : 0;
        switch (call.server().replication().allShards().run(call.client(), db, words)) {
            case AllShards.Pending _ -> {}
            case AllShards.Failed(String error) -> throw new CommandException(error);
            case AllShards.Counted(long count) -> call.reply().integer(count);
            case AllShards.Done _ when RegionWait.isAskedFor(call) -> RegionWait.replyWhenConfirmed(call);
            case AllShards.Done _ -> call.reply().ok();
        }
    }
}
