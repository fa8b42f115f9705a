package dev.torc.values.stream;

import dev.torc.memory.Memory;
import dev.torc.memory.NativeBuffer;
import dev.torc.values.Collection;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * Rows that come in pairs: one is found by a name, and the other one stands in a {@link Timeline}. These are a pending
 * entry and its place in the claim queue, and the two rows of a producer's message. Each partner tells the other's
 * name.
 */
final class RowPairs {
    private RowPairs() {}

    /** Returns the name of a well-formed row's partner, or null if it needs none. */
    static byte @Nullable [] of(Collection rows, long row) {
        long name = rows.name(row);
        long value = rows.value(row);
        long end = value + rows.valueLength(row);
        return switch (Memory.getUnsignedByte(name)) {
            case Group.PENDING -> placeInQueue(name, value, end);
            case Group.QUEUED -> name(Group.PENDING, name, value, end);
            case Producers.MESSAGE_NAME -> name(Producers.MESSAGE, name, value, end);
            case Producers.MESSAGE -> name(Producers.MESSAGE_NAME, name, Entry.behindId(value), end);
            default -> null;
        };
    }

    private static byte @Nullable [] placeInQueue(long name, long value, long end) {
        long turn = Numbers.skip(value, 3);
        if (turn == end) {
            return null;
        }
        long time = Group.timeInQueue(Numbers.get(name + 1), Numbers.get(value), Numbers.get(Numbers.skip(value, 1)));
        try (NativeBuffer place = NativeBuffer.confined(2 * Numbers.BYTES_MAX)) {
            long placeEnd = Numbers.put(Numbers.put(place.address(), time), Numbers.get(turn));
            return name(Group.QUEUED, name, place.address(), placeEnd);
        }
    }

    /** Returns a name that has the owner of another name, and then some bytes. */
    private static byte[] name(int kind, long other, long from, long end) {
        int head = 1 + Numbers.size(other + 1);
        byte[] rest = Memory.toArray(from, (int) (end - from));
        byte[] name = Arrays.copyOf(Memory.toArray(other, head), head + rest.length);
        name[0] = (byte) kind;
        System.arraycopy(rest, 0, name, head, rest.length);
        return name;
    }

    /** Returns the row with a name, or 0. */
    static long find(Collection rows, byte[] name) {
        try (NativeBuffer copy = NativeBuffer.copyOf(name)) {
            return rows.find(copy.address(), name.length);
        }
    }

    /** Checks that a row has its partner, and that this one names it too. */
    static void check(Collection rows, long row) {
        byte[] partner = of(rows, row);
        if (partner != null) {
            byte[] own = Memory.toArray(rows.name(row), rows.nameLength(row));
            long found = find(rows, partner);
            if (found == 0 || !Arrays.equals(of(rows, found), own)) {
                throw StreamCheck.broken("a pending entry or a producer's message has only one of its rows");
            }
        }
    }
}
