package dev.torc.commands.data.bitmap;

import dev.torc.commands.call.Call;
import dev.torc.commands.call.CommandException;
import dev.torc.commands.call.CommandRegistry;
import dev.torc.commands.call.Locking;
import dev.torc.commands.data.string.StringCommands;
import dev.torc.memory.Memory;
import dev.torc.store.Record;
import dev.torc.store.hashing.Key;

/** Attaches the commands on bitmaps; runs SETBIT and GETBIT. */
public final class BitmapCommands {
    private BitmapCommands() {}

    public static void register(CommandRegistry.Builder commands) {
        commands.on("setbit", BitmapCommands::growth, BitmapCommands::set)
                .on("getbit", BitmapCommands::get)
                .on("bitcount", BitRanges::count)
                .on("bitpos", BitRanges::position)
                .on("bitop", Locking.KEYS, BitOperation::need, BitOperation::run)
                .on("bitfield", Locking.KEYS, BitField::growth, call -> BitField.run(call, false))
                .on("bitfield_ro", call -> BitField.run(call, true));
    }

    /** Returns the bit offset of argument {@code i}. It must lie within the longest string. */
    static long offset(Call call, int i) {
        long offset = call.isInteger(i) ? call.integer(i) : -1;
        if (offset < 0 || offset >>> 3 >= StringCommands.maxLength(call)) {
            throw new CommandException(BitmapErrors.BAD_BIT_OFFSET);
        }
        return offset;
    }

    /** Returns how many bytes SETBIT may add beyond its arguments. */
    private static long growth(Call call) {
        long offset = call.isInteger(2) ? call.integer(2) : -1;
        return offset < 0 || offset >>> 3 >= StringCommands.maxLength(call) ? 0 : growthTo(call, (offset >>> 3) + 1);
    }

    /** Returns how many bytes the string of argument 1 must grow to have a length, with spare room included. */
    static long growthTo(Call call, long length) {
        int before = call.keyspace().valueLength(call.db(), call.key(1), call.nowMs());
        return length <= before ? 0 : length - before + length / 4;
    }

    private static void set(Call call) {
        long offset = offset(call, 2);
        if (!call.isInteger(3) || (call.integer(3) & ~1) != 0) {
            throw new CommandException(BitmapErrors.BAD_BIT);
        }
        Key key = call.key();
        long record = call.findStringToModify(key);
        int before = byteAt(call, record, offset >>> 3);
        int mask = 0x80 >>> (offset & 7);
        int after = call.integer(3) == 0 ? before & ~mask : before | mask;
        if (after != before || offset >>> 3 >= Record.stringLength(record)) {
            Memory.putByte(call.scratch(), after);
            call.setRange(key, record, (int) (offset >>> 3), call.scratch(), 1);
        }
        call.reply().integer((before & mask) == 0 ? 0 : 1);
    }

    private static void get(Call call) {
        long offset = offset(call, 2);
        call.values().expectPartialRead();
        long record = Call.requireString(call.findView(call.key()));
        call.reply().integer(byteAt(call, record, offset >>> 3) >>> (7 - (offset & 7)) & 1);
    }

    /** Returns a byte of a string, or 0 behind its end. */
    static int byteAt(Call call, long record, long index) {
        return index < Record.stringLength(record)
                ? Memory.getUnsignedByte(call.values().address(record) + index)
                : 0;
    }
}
