package dev.torc.commands.data.bitmap;

import dev.torc.commands.call.Call;
import dev.torc.commands.call.CommandException;
import dev.torc.commands.call.Options;
import dev.torc.commands.data.string.StringCommands;
import dev.torc.memory.Memory;
import dev.torc.protocol.reply.Errors;
import dev.torc.protocol.text.Numbers;
import dev.torc.store.Record;
import dev.torc.store.hashing.Key;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.List;

/** BITFIELD: integers of 1 to 64 bits anywhere in a string. All operations are checked before the first one runs. */
final class BitField {
    private enum Action {
        GET,
        SET,
        INCRBY
    }

    private enum Overflow {
        WRAP,
        SAT,
        FAIL
    }

    private record Operation(Action action, boolean signed, int bits, long offset, long value, Overflow overflow) {
        /** Returns how long the string must be for this operation. */
        long bytes() {
            return (offset + bits + 7) / 8;
        }
    }

    private BitField() {}

    /** Returns how many bytes the command may add beyond its arguments. */
    static long growth(Call call) {
        long longest = 0;
        for (int i = 2; i + 3 < call.count(); i++) {
            if (call.is(i, "set") || call.is(i, "incrby")) {
                int bits = bits(call, i + 1);
                long offset = offset(call, i + 2, bits);
                longest = Math.max(longest, offset < 0 ? 0 : (offset + bits + 7) / 8);
            }
        }
        return longest == 0 || longest > StringCommands.maxLength(call) ? 0 : BitmapCommands.growthTo(call, longest);
    }

    static void run(Call call, boolean readonly) {
        List<Operation> operations = parse(call, readonly);
        boolean writes = operations.stream().anyMatch(each -> each.action != Action.GET);
        Key key = call.key(1);
        if (!writes) {
            call.values().expectPartialRead();
            long view = Call.requireString(call.findView(key));
            long string = call.values().address(view);
            call.reply().array(operations.size());
            operations.forEach(each -> call.reply().integer(read(string, Record.stringLength(view), each)));
            return;
        }
        long record = call.findStringToModify(key);
        // With a single operation, writing extends the string.
        if (operations.size() > 1 || operations.getFirst().overflow == Overflow.FAIL) {
            record = extend(call, key, record, operations);
        }
        call.reply().array(operations.size());
        for (Operation each : operations) {
            record = run(call, key, record, each);
        }
    }

    private static List<Operation> parse(Call call, boolean readonly) {
        List<Operation> operations = new ArrayList<>();
        Overflow overflow = Overflow.WRAP;
        for (int i = 2; i < call.count(); ) {
            int left = call.count() - i - 1;
            Action action = call.is(i, "get") && left >= 2
                    ? Action.GET
                    : call.is(i, "set") && left >= 3
                            ? Action.SET
                            : call.is(i, "incrby") && left >= 3 ? Action.INCRBY : null;
            if (action == null && call.is(i, "overflow") && left >= 1) {
                overflow = Options.oneOf(call, i + 1, Overflow.values(), BitmapErrors.BAD_OVERFLOW);
                i += 2;
                continue;
            }
            if (action == null) {
                throw new CommandException(Errors.SYNTAX);
            }
            boolean signed = call.startsWith(i + 1, 'i');
            int bits = bits(call, i + 1);
            if (bits == 0) {
                throw new CommandException(BitmapErrors.BAD_BITFIELD_TYPE);
            }
            long offset = offset(call, i + 2, bits);
            long last = action == Action.GET ? offset : offset + bits - 1; // a write must fit as a whole
            if (offset < 0 || last >>> 3 >= StringCommands.maxLength(call)) {
                throw new CommandException(BitmapErrors.BAD_BIT_OFFSET);
            }
            long value = action == Action.GET ? 0 : call.requireInteger(i + 3);
            operations.add(new Operation(action, signed, bits, offset, value, overflow));
            i += action == Action.GET ? 3 : 4;
        }
        if (readonly && operations.stream().anyMatch(each -> each.action != Action.GET)) {
            throw new CommandException(BitmapErrors.BITFIELD_RO_GET);
        }
        return operations;
    }

    /** Returns the width of a type, i1 to i64 or u1 to u63; 0 if the argument is no type. */
    private static int bits(Call call, int i) {
        boolean signed = call.startsWith(i, 'i');
        if (!signed && !call.startsWith(i, 'u')) {
            return 0;
        }
        long bits = Numbers.parseLong(call.address(i) + 1, call.length(i) - 1);
        return bits < 1 || bits > (signed ? 64 : 63) ? 0 : (int) bits;
    }

    /** Returns the offset of a bit, or of a field if {@code #} precedes its number; -1 if the argument is no offset. */
    private static long offset(Call call, int i, int bits) {
        int skipped = call.startsWith(i, '#') ? 1 : 0;
        long number = Numbers.parseLong(call.address(i) + skipped, call.length(i) - skipped);
        long most = Long.MAX_VALUE / 128;
        return number < 0 || number > most ? -1 : skipped == 0 ? number : number * bits;
    }

    /** Extends the string with zeros as far as the writing operations need. */
    private static long extend(Call call, Key key, long record, List<Operation> operations) {
        long longest = 0;
        for (Operation each : operations) {
            longest = Math.max(longest, each.action == Action.GET ? 0 : each.bytes());
        }
        if (Record.stringLength(record) >= longest) {
            return record;
        }
        int last = (int) longest - 1;
        Memory.putByte(call.scratch(), BitmapCommands.byteAt(call, record, last));
        return call.setRange(key, record, last, call.scratch(), 1);
    }

    private static long run(Call call, Key key, long record, Operation operation) {
        long before = read(call.values().address(record), Record.stringLength(record), operation);
        if (operation.action == Action.GET) {
            call.reply().integer(before);
            return record;
        }
        boolean adds = operation.action == Action.INCRBY;
        BigInteger wanted = BigInteger.valueOf(operation.value);
        if (!operation.signed && !adds && operation.value < 0) {
            wanted = wanted.add(BigInteger.ONE.shiftLeft(64)); // SET reads the value as unsigned then
        }
        wanted = adds ? wanted.add(BigInteger.valueOf(before)) : wanted;
        int magnitude = operation.signed ? operation.bits - 1 : operation.bits;
        BigInteger most = BigInteger.ONE.shiftLeft(magnitude).subtract(BigInteger.ONE);
        BigInteger least =
                operation.signed ? BigInteger.ONE.shiftLeft(magnitude).negate() : BigInteger.ZERO;
        if (wanted.compareTo(most) > 0 || wanted.compareTo(least) < 0) {
            if (operation.overflow == Overflow.FAIL) {
                call.reply().nullValue();
                return record;
            }
            if (operation.overflow == Overflow.SAT) {
                // As Redis: a value so far below that its distance from the greatest exceeds 63 bits counts as too
                // great.
                boolean isFarBelow = !adds && most.subtract(wanted).bitLength() > 63 && operation.bits < 64;
                wanted = wanted.signum() > 0 || operation.signed && isFarBelow ? most : least;
            }
        }
        long target = write(call, key, record, operation, wanted.longValue());
        call.reply().integer(adds ? read(Record.valueAddress(target), Record.stringLength(target), operation) : before);
        return target;
    }

    private static long read(long string, int length, Operation operation) {
        long value = 0;
        for (int i = 0; i < operation.bits; i++) {
            long at = operation.offset + i;
            value = value << 1 | (at >>> 3 < length ? BitRanges.bit(string, at) : 0);
        }
        int unused = Long.SIZE - operation.bits;
        return operation.signed ? value << unused >> unused : value;
    }

    /** Writes the lowest bits of a value into at most nine bytes. An equal value is reported as no change. */
    private static long write(Call call, Key key, long record, Operation operation, long value) {
        long first = operation.offset >>> 3;
        int bytes = (int) (operation.bytes() - first);
        for (int i = 0; i < bytes; i++) {
            Memory.putByte(call.scratch() + i, BitmapCommands.byteAt(call, record, first + i));
        }
        boolean changes = Record.stringLength(record) < operation.bytes();
        for (int i = 0; i < operation.bits; i++) {
            long at = operation.offset + i;
            long address = call.scratch() + (at >>> 3) - first;
            int mask = 0x80 >>> (at & 7);
            boolean set = (value >>> (operation.bits - 1 - i) & 1) != 0;
            int before = Memory.getByte(address);
            int after = set ? before | mask : before & ~mask;
            Memory.putByte(address, after);
            changes |= (byte) after != (byte) before;
        }
        if (!changes) {
            return record;
        }
        return call.setRange(key, record, (int) first, call.scratch(), bytes);
    }
}
