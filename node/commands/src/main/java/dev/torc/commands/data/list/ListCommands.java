package dev.torc.commands.data.list;

import dev.torc.commands.call.Call;
import dev.torc.commands.call.CommandException;
import dev.torc.commands.call.CommandRegistry;
import dev.torc.commands.call.Options;
import dev.torc.commands.data.collection.Elements;
import dev.torc.commands.data.collection.EntriesReply;
import dev.torc.memory.Memory;
import dev.torc.protocol.reply.Errors;
import dev.torc.store.Partition.Access;
import dev.torc.store.Record;
import dev.torc.values.Collection;

/** Attaches the commands on lists, and runs the short ones. */
public final class ListCommands {
    private ListCommands() {}

    public static void register(CommandRegistry.Builder commands) {
        commands.onCollections("lpush", call -> push(call, true, false))
                .onCollections("rpush", call -> push(call, false, false))
                .onCollections("lpushx", call -> push(call, true, true))
                .onCollections("rpushx", call -> push(call, false, true))
                .onCollections("lpop", call -> pop(call, true))
                .onCollections("rpop", call -> pop(call, false))
                .onCollections("lmpop", call -> FirstList.popSeveral(call, 1))
                .onCollections("blpop", call -> FirstList.popOrWait(call, true))
                .onCollections("brpop", call -> FirstList.popOrWait(call, false))
                .onCollections("blmpop", call -> FirstList.popSeveral(call, 2))
                .onCollections("lmove", MoveCommands::move)
                .onCollections("rpoplpush", MoveCommands::popAndPush)
                .onCollections("blmove", MoveCommands::moveOrWait)
                .onCollections("brpoplpush", call -> MoveCommands.moveOrWait(call, false, true))
                .onCollections("llen", call -> Elements.count(call, Record.LIST))
                .onCollections("lindex", ListCommands::get)
                .onCollections("lset", ListCommands::set)
                .onCollections("linsert", ListCommands::insert)
                .onCollections("lrange", ListCommands::range)
                .onCollections("ltrim", ListCommands::trim)
                .onCollections("lrem", ListCommands::remove)
                .onCollections("lpos", Positions::find);
    }

    static Collection read(Call call) {
        return call.open(call.key(), Record.LIST, Access.READ);
    }

    static Collection write(Call call) {
        return call.open(call.key(), Record.LIST, Access.WRITE);
    }

    static void reply(Call call, Collection list, int position) {
        Elements.replyName(call.reply(), list, list.entry(position));
    }

    static boolean equals(Call call, int i, Collection list, int position) {
        long entry = list.entry(position);
        int length = list.nameLength(entry);
        return length == call.length(i) && Memory.equal(list.name(entry), call.address(i), length);
    }

    private static void push(Call call, boolean left, boolean onlyIfThere) {
        Collection list = write(call);
        if (!onlyIfThere || !list.isEmpty()) {
            for (int i = 2; i < call.count(); i++) {
                list.insert(left ? 0 : list.count(), call.address(i), call.length(i));
            }
        }
        call.reply().integer(list.count());
    }

    private static void pop(Call call, boolean left) {
        if (call.count() > 3) {
            throw call.wrongArity();
        }
        boolean hasCount = call.count() == 3;
        long count = hasCount ? Options.positive(call, 2) : 1;
        Collection list = write(call);
        if (list.isEmpty()) {
            if (hasCount) {
                call.reply().nullArray();
            } else {
                call.reply().nullValue();
            }
        } else if (hasCount) {
            int n = (int) Math.min(count, list.count());
            int from = left ? 0 : list.count() - n;
            call.reply().array(n);
            EntriesReply.write(call, call.key(), list, from, from + n, !left, Elements::replyName);
            list.cut(from, n);
        } else {
            popOne(call, list, left);
        }
    }

    static void popOne(Call call, Collection list, boolean left) {
        int position = left ? 0 : list.count() - 1;
        reply(call, list, position);
        list.cut(position, 1);
    }

    /** Pops elements from an end, the outermost first. */
    static void popSeveral(Call call, Collection list, boolean left, long count) {
        int n = (int) Math.min(count, list.count());
        int size = list.count();
        call.reply().array(n);
        for (int i = 0; i < n; i++) {
            reply(call, list, left ? i : size - 1 - i);
        }
        list.cut(left ? 0 : size - n, n);
    }

    /**
     * Returns the position in argument 2, which counts from the end if negative; -1 if the list has no such position.
     */
    private static int position(Call call, Collection list) {
        long index = call.requireInteger(2);
        long position = index < 0 ? index + list.count() : index;
        return position < 0 || position >= list.count() ? -1 : (int) position;
    }

    private static void get(Call call) {
        Collection list = read(call);
        int position = list.isEmpty() ? -1 : position(call, list);
        if (position >= 0) {
            reply(call, list, position);
        } else {
            call.reply().nullValue();
        }
    }

    private static void set(Call call) {
        Collection list = write(call);
        if (list.isEmpty()) {
            throw new CommandException(Errors.NO_SUCH_KEY);
        }
        int position = position(call, list);
        if (position >= 0) {
            list.replace(position, call.address(3), call.length(3));
            call.reply().ok();
        } else {
            call.reply().error(ListErrors.INDEX_OUT_OF_RANGE);
        }
    }

    private static void insert(Call call) {
        boolean before = call.is(2, "before");
        if (!before && !call.is(2, "after")) {
            throw new CommandException(Errors.SYNTAX);
        }
        Collection list = write(call);
        for (int i = 0; i < list.count(); i++) {
            if (equals(call, 3, list, i)) {
                list.insert(before ? i : i + 1, call.address(4), call.length(4));
                call.reply().integer(list.count());
                return;
            }
        }
        call.reply().integer(list.isEmpty() ? 0 : -1);
    }

    private static void range(Call call) {
        long start = call.requireInteger(2);
        long stop = call.requireInteger(3);
        Collection list = read(call);
        int size = list.count();
        int from = first(start, size);
        int to = last(stop, size);
        call.reply().array(Math.max(0, to - from + 1));
        EntriesReply.write(call, call.key(), list, from, to + 1, false, Elements::replyName);
    }

    /**
     * Returns the first position of a range.
     *
     * @param index counts from the end if negative
     */
    private static int first(long index, int size) {
        return Math.clamp(index < 0 ? index + size : index, 0, size);
    }

    private static int last(long index, int size) {
        return (int) Math.clamp(index < 0 ? index + size : index, -1, size - 1L);
    }

    private static void trim(Call call) {
        long start = call.requireInteger(2);
        long stop = call.requireInteger(3);
        Collection list = write(call);
        int size = list.count();
        int from = first(start, size);
        int to = last(stop, size);
        if (from > to) {
            list.cut(0, size);
        } else {
            list.cut(to + 1, size - to - 1);
            list.cut(0, from);
        }
        call.reply().ok();
    }

    private static void remove(Call call) {
        long count = Options.requireAtLeast(call, 2, -Long.MAX_VALUE, ListErrors.NO_OPPOSITE);
        Collection list = write(call);
        long wanted = count == 0 ? Long.MAX_VALUE : Math.abs(count);
        int removed = 0;
        int size = list.count();
        for (int seen = 0; seen < size && removed < wanted; seen++) {
            int position = count >= 0 ? seen - removed : size - 1 - seen;
            if (equals(call, 3, list, position)) {
                list.cut(position, 1);
                removed++;
            }
        }
        call.reply().integer(removed);
    }
}
