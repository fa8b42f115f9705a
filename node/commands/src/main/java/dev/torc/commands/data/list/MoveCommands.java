package dev.torc.commands.data.list;

import dev.torc.commands.call.Call;
import dev.torc.commands.call.CommandException;
import dev.torc.commands.call.Options;
import dev.torc.memory.Memory;
import dev.torc.memory.NativeBuffer;
import dev.torc.protocol.reply.Errors;
import dev.torc.store.Partition.Access;
import dev.torc.store.Record;
import dev.torc.store.hashing.Key;
import dev.torc.values.Collection;

/** LMOVE, RPOPLPUSH, BLMOVE and BRPOPLPUSH: move an element between lists; the last two wait for one. */
final class MoveCommands {
    private MoveCommands() {}

    static void move(Call call) {
        if (!move(call, isLeft(call, 3), isLeft(call, 4))) {
            call.reply().nullValue();
        }
    }

    static void popAndPush(Call call) {
        if (!move(call, false, true)) {
            call.reply().nullValue();
        }
    }

    static void moveOrWait(Call call) {
        moveOrWait(call, isLeft(call, 3), isLeft(call, 4));
    }

    /** Runs a command whose last argument is the timeout. */
    static void moveOrWait(Call call, boolean fromLeft, boolean toLeft) {
        long timeoutMs = Options.timeoutMs(call, call.count() - 1);
        if (move(call, fromLeft, toLeft)) {
            return;
        }
        if (!call.mayWait()) {
            call.reply().nullValue();
            return;
        }
        call.await(Record.LIST, 1, 1, timeoutMs, (again, _) -> move(again, fromLeft, toLeft));
    }

    /** Whether argument {@code i} is LEFT. Otherwise it must be RIGHT. */
    private static boolean isLeft(Call call, int i) {
        if (!call.is(i, "left") && !call.is(i, "right")) {
            throw new CommandException(Errors.SYNTAX);
        }
        return call.is(i, "left");
    }

    /** Moves an element and replies with it. Returns false if there is none. */
    private static boolean move(Call call, boolean fromLeft, boolean toLeft) {
        Key key = call.key(1);
        Collection from = call.open(key, Record.LIST, Access.WRITE);
        if (from.isEmpty()) {
            return false;
        }
        boolean same = call.areEqual(1, 2);
        Collection to = same ? from : call.open(call.key(2), Record.LIST, Access.WRITE);
        int position = fromLeft ? 0 : from.count() - 1;
        ListCommands.reply(call, from, position);
        if (!same) {
            from.prepareCut(position);
            long entry = from.entry(position);
            to.insert(toLeft ? 0 : to.count(), from.name(entry), from.nameLength(entry));
            from.cut(position, 1);
        } else if (fromLeft != toLeft) {
            rotate(call, from, position, toLeft);
        }
        return true;
    }

    /** Moves an element within one list. It is copied first, because a list cannot take strings that lie in itself. */
    private static void rotate(Call call, Collection list, int position, boolean toLeft) {
        list.prepareCut(position);
        long entry = list.entry(position);
        int length = list.nameLength(entry);
        try (NativeBuffer large = length <= Call.SCRATCH_BYTES ? null : NativeBuffer.confined(length)) {
            long copy = large == null ? call.scratch() : large.address();
            Memory.copy(list.name(entry), copy, length);
            // Adding comes first, so that the element stays if memory runs out.
            list.insert(toLeft ? 0 : list.count(), copy, length);
            list.cut(toLeft ? position + 1 : position, 1);
        }
    }
}
