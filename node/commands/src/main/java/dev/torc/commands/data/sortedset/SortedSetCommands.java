package dev.torc.commands.data.sortedset;

import dev.torc.commands.call.Call;
import dev.torc.commands.call.CommandException;
import dev.torc.commands.call.CommandRegistry;
import dev.torc.commands.data.collection.ElementScan;
import dev.torc.commands.data.collection.Elements;
import dev.torc.commands.data.collection.RandomElements;
import dev.torc.commands.data.sortedset.Combination.Operation;
import dev.torc.commands.data.sortedset.RangeCommand.By;
import dev.torc.protocol.reply.Errors;
import dev.torc.protocol.reply.Reply;
import dev.torc.store.Partition.Access;
import dev.torc.store.Record;
import dev.torc.values.Collection;

/** Attaches the commands on sorted sets, and runs the short ones. */
public final class SortedSetCommands {
    private SortedSetCommands() {}

    public static void register(CommandRegistry.Builder commands) {
        commands.onCollections("zadd", call -> Scores.add(call, false))
                .onCollections("zincrby", call -> Scores.add(call, true))
                .onCollections("zrem", call -> Elements.remove(call, Record.SORTED_SET))
                .onCollections("zcard", call -> Elements.count(call, Record.SORTED_SET))
                .onCollections("zscore", SortedSetCommands::score)
                .onCollections("zmscore", SortedSetCommands::scores)
                .onCollections("zrank", call -> rank(call, false))
                .onCollections("zrevrank", call -> rank(call, true))
                .onCollections("zrange", call -> RangeCommand.range(call, null, false))
                .onCollections("zrangestore", RangeCommand::store)
                .onCollections("zrevrange", call -> RangeCommand.range(call, By.RANK, true))
                .onCollections("zrangebyscore", call -> RangeCommand.range(call, By.SCORE, false))
                .onCollections("zrevrangebyscore", call -> RangeCommand.range(call, By.SCORE, true))
                .onCollections("zrangebylex", call -> RangeCommand.range(call, By.LEX, false))
                .onCollections("zrevrangebylex", call -> RangeCommand.range(call, By.LEX, true))
                .onCollections("zcount", call -> CountAndRemoveCommands.count(call, By.SCORE))
                .onCollections("zlexcount", call -> CountAndRemoveCommands.count(call, By.LEX))
                .onCollections("zremrangebyrank", call -> CountAndRemoveCommands.remove(call, By.RANK))
                .onCollections("zremrangebyscore", call -> CountAndRemoveCommands.remove(call, By.SCORE))
                .onCollections("zremrangebylex", call -> CountAndRemoveCommands.remove(call, By.LEX))
                .onCollections("zpopmin", call -> Pops.pop(call, false))
                .onCollections("zpopmax", call -> Pops.pop(call, true))
                .onCollections("zmpop", call -> Pops.popSeveral(call, 1))
                .onCollections("bzpopmin", call -> Pops.popOrWait(call, false))
                .onCollections("bzpopmax", call -> Pops.popOrWait(call, true))
                .onCollections("bzmpop", call -> Pops.popSeveral(call, 2))
                .onCollections("zrandmember", call -> RandomElements.run(call, Record.SORTED_SET))
                .onCollections("zscan", call -> ElementScan.scan(call, Record.SORTED_SET))
                .onCollections("zunion", call -> Combination.reply(call, Operation.UNION))
                .onCollections("zinter", call -> Combination.reply(call, Operation.INTERSECTION))
                .onCollections("zdiff", call -> Combination.reply(call, Operation.DIFFERENCE))
                .onCollections("zunionstore", call -> Combination.store(call, Operation.UNION))
                .onCollections("zinterstore", call -> Combination.store(call, Operation.INTERSECTION))
                .onCollections("zdiffstore", call -> Combination.store(call, Operation.DIFFERENCE))
                .onCollections("zintercard", Combination::count);
    }

    static Collection read(Call call) {
        return call.open(call.key(), Record.SORTED_SET, Access.READ);
    }

    static Collection write(Call call) {
        return call.open(call.key(), Record.SORTED_SET, Access.WRITE);
    }

    private static void score(Call call) {
        Collection set = read(call);
        replyScore(call, set, 2);
    }

    private static void scores(Call call) {
        Collection set = read(call);
        call.reply().array(call.count() - 2);
        for (int i = 2; i < call.count(); i++) {
            replyScore(call, set, i);
        }
    }

    private static void replyScore(Call call, Collection set, int i) {
        long entry = set.find(call.address(i), call.length(i));
        if (entry == 0) {
            call.reply().nullValue();
        } else {
            call.reply().doubleValue(set.score(entry));
        }
    }

    private static void rank(Call call, boolean fromEnd) {
        boolean withScore = call.count() == 4;
        if (call.count() > 4) {
            throw call.wrongArity();
        }
        if (withScore && !call.is(3, "withscore")) {
            throw new CommandException(Errors.SYNTAX);
        }
        Collection set = read(call);
        Reply reply = call.reply();
        long entry = set.find(call.address(2), call.length(2));
        if (entry == 0 && withScore) {
            reply.nullArray();
        } else if (entry == 0) {
            reply.nullValue();
        } else {
            int position = set.position(entry);
            if (withScore) {
                reply.array(2);
            }
            reply.integer(fromEnd ? set.count() - 1 - position : position);
            if (withScore) {
                reply.doubleValue(set.score(entry));
            }
        }
    }
}
