package dev.torc.commands.data.set;

import dev.torc.commands.call.Call;
import dev.torc.commands.call.CommandException;
import dev.torc.commands.call.CommandRegistry;
import dev.torc.commands.call.Options;
import dev.torc.commands.data.collection.ElementScan;
import dev.torc.commands.data.collection.Elements;
import dev.torc.commands.data.collection.EntriesReply;
import dev.torc.commands.data.collection.RandomElements;
import dev.torc.commands.data.collection.SetOrder;
import dev.torc.protocol.reply.Errors;
import dev.torc.store.Partition.Access;
import dev.torc.store.Record;
import dev.torc.values.Collection;

/** Attaches the commands on sets, and runs the short ones. */
public final class SetCommands {
    private SetCommands() {}

    public static void register(CommandRegistry.Builder commands) {
        commands.onCollections("sadd", SetCommands::add)
                .onCollections("srem", call -> Elements.remove(call, Record.SET))
                .onCollections("smove", SetCommands::move)
                .onCollections("scard", call -> Elements.count(call, Record.SET))
                .onCollections("sismember", call -> Elements.contains(call, Record.SET))
                .onCollections("smismember", SetCommands::areMembers)
                .onCollections("smembers", SetCommands::members)
                .onCollections("spop", SetCommands::pop)
                .onCollections("srandmember", call -> RandomElements.run(call, Record.SET))
                .onCollections("sscan", call -> ElementScan.scan(call, Record.SET))
                .onCollections("sinter", call -> SetOperations.reply(call, SetOperations.Operation.INTERSECTION))
                .onCollections("sunion", call -> SetOperations.reply(call, SetOperations.Operation.UNION))
                .onCollections("sdiff", call -> SetOperations.reply(call, SetOperations.Operation.DIFFERENCE))
                .onCollections("sinterstore", call -> SetOperations.store(call, SetOperations.Operation.INTERSECTION))
                .onCollections("sunionstore", call -> SetOperations.store(call, SetOperations.Operation.UNION))
                .onCollections("sdiffstore", call -> SetOperations.store(call, SetOperations.Operation.DIFFERENCE))
                .onCollections("sintercard", SetOperations::count);
    }

    private static Collection read(Call call) {
        return call.open(call.key(), Record.SET, Access.READ);
    }

    private static Collection write(Call call) {
        return call.open(call.key(), Record.SET, Access.WRITE);
    }

    private static void add(Call call) {
        Collection set = write(call);
        int added = 0;
        for (int i = 2; i < call.count(); i++) {
            added += set.add(call.address(i), call.length(i)) ? 1 : 0;
        }
        call.reply().integer(added);
    }

    private static void move(Call call) {
        boolean same = call.areEqual(1, 2);
        long source = call.findToModify(call.key(1), Record.SET);
        long target = same ? source : call.findToModify(call.key(2), Record.SET);
        if (source == 0) {
            call.reply().integer(0);
            return;
        }
        if (Record.type(source) != Record.SET || target != 0 && Record.type(target) != Record.SET) {
            throw new CommandException(Errors.WRONG_TYPE);
        }
        Collection from = call.open(call.key(1), Record.SET, source);
        if (same) {
            call.reply().integer(from.contains(call.address(3), call.length(3)) ? 1 : 0);
            return;
        }
        boolean moved = from.prepareRemoval(call.address(3), call.length(3));
        if (moved) {
            // Adding comes first, so that the member stays if memory runs out.
            call.open(call.key(2), Record.SET, target).add(call.address(3), call.length(3));
            from.remove(call.address(3), call.length(3));
        }
        call.reply().integer(moved ? 1 : 0);
    }

    private static void areMembers(Call call) {
        Collection set = read(call);
        call.reply().array(call.count() - 2);
        for (int i = 2; i < call.count(); i++) {
            call.reply().integer(set.contains(call.address(i), call.length(i)) ? 1 : 0);
        }
    }

    private static void members(Call call) {
        Collection set = read(call);
        call.reply().set(set.count());
        replyAll(call, set);
    }

    private static void replyAll(Call call, Collection set) {
        if (SetOrder.needsSorting(set)) {
            SetOrder.forEach(set, entry -> Elements.replyName(call.reply(), set, entry));
        } else {
            EntriesReply.write(call, call.key(), set, Elements::replyName);
        }
    }

    private static void pop(Call call) {
        if (call.count() > 3) {
            throw new CommandException(Errors.SYNTAX);
        }
        boolean hasCount = call.count() == 3;
        long count = hasCount ? Options.positive(call, 2) : 1;
        Collection set = write(call);
        int n = (int) Math.min(count, set.count());
        if (hasCount) {
            call.reply().set(n);
        } else if (n == 0) {
            call.reply().nullValue();
        }
        if (n > 1 && n == set.count()) {
            replyAll(call, set);
            call.partition(call.key()).delete(call.db(), call.key());
            return;
        }
        for (int i = 0; i < n; i++) {
            long entry = set.random(call.server().random());
            call.reply().bulk(set.name(entry), set.nameLength(entry));
            set.remove(set.name(entry), set.nameLength(entry));
        }
    }
}
