package dev.torc.values.stream;

import dev.torc.memory.Memory;
import dev.torc.memory.NativeBuffer;
import dev.torc.values.Collection;
import dev.torc.values.Kind;
import dev.torc.values.Operations;
import dev.torc.values.Strings;
import dev.torc.values.Varints;

/** Single rows of a stream, as they travel between servers. docs/format/collections.md has their layout. */
public final class Rows {
    /** The address that a reading method returns for bytes that are not well formed. It lies behind every end. */
    private static final long BAD = Long.MAX_VALUE;

    private Rows() {}

    /** Returns whether bytes from a client are a row that can be read without leaving them. */
    public static boolean isWellFormed(long name, int nameLength, long value, int valueLength) {
        if (nameLength == 0) {
            return false;
        }
        long nameEnd = name + nameLength;
        long end = value + valueLength;
        int kind = Memory.getUnsignedByte(name);
        return switch (kind) {
            case StreamMeta.KIND -> nameLength == 1 && isFacts(value, end);
            case FieldNames.KIND ->
                nameLength == 2 && isNumberOfNames(Memory.getByte(name + 1)) && fieldNames(value, end) == end;
            case Group.KIND -> numbers(value, end, 4) == end || numbers(value, end, 5) == end;
            case Group.CONSUMER -> numbers(name + 1, nameEnd, 1) != BAD && areTimes(numbers(value, end, 1), end);
            case Group.CONSUMER_NAME -> numbers(name + 1, nameEnd, 1) == nameEnd;
            case Group.PENDING -> numbers(name + 1, nameEnd, 3) == nameEnd && isPending(name, value, end);
            case Group.PENDING_OF -> numbers(name + 1, nameEnd, 3) == nameEnd && valueLength == 0;
            case Group.QUEUED -> isInTimeline(name, nameEnd) && numbers(value, end, 2) == end;
            case Producers.KIND -> numbers(value, end, 1) == end && isCounted(value);
            case Producers.MESSAGE_NAME -> numbers(name + 1, nameEnd, 1) != BAD && numbers(value, end, 2) == end;
            case Producers.MESSAGE ->
                isInTimeline(name, nameEnd) && isCounted(Numbers.skip(name + 1, 1)) && numbers(value, end, 2) != BAD;
            default -> numbers(name, nameEnd, 2) == nameEnd && valueLength > 0 && isEntry(value, end);
        };
    }

    private static boolean isFacts(long value, long end) {
        long window = numbers(value, end, 7);
        return window == end
                || (numbers(window, end, 2) == end || numbers(window, end, 4) == end)
                        && Producers.Window.isValid(Numbers.get(window), Numbers.get(Numbers.skip(window, 1)));
    }

    private static boolean areTimes(long from, long end) {
        return end - from == Long.BYTES || end - from == 2 * Long.BYTES;
    }

    /** An entry that was given back has its group's number for a consumer, and must stand in the claim queue. */
    private static boolean isPending(long name, long value, long end) {
        long turn = numbers(value, end, 3);
        return turn == end
                ? Numbers.get(value) != Numbers.get(name + 1)
                : numbers(turn, end, 1) == end && isCounted(turn);
    }

    private static boolean isInTimeline(long name, long nameEnd) {
        return numbers(name + 1, nameEnd, 3) == nameEnd && isCounted(Numbers.skip(name + 1, 2));
    }

    /** Returns whether a number is above 0, and far from an overflow. */
    private static boolean isCounted(long number) {
        return Numbers.get(number) >= 1 && Numbers.get(number) <= Producers.EXPIRY_MAX_MS;
    }

    private static boolean isNumberOfNames(int number) {
        return number >= 1 && number <= FieldNames.NUMBER_MAX;
    }

    private static boolean isEntry(long value, long end) {
        int number = Memory.getByte(value);
        long at = number == 0 ? fieldNames(value + 1, end) : isNumberOfNames(number) ? value + 1 : BAD;
        while (at < end) {
            at = Strings.endWithin(at, end, true);
        }
        return at == end;
    }

    /** Returns the address behind some {@link Numbers} in their shortest form, or {@link #BAD}. */
    private static long numbers(long from, long end, int count) {
        long at = from;
        for (int i = 0; i < count; i++) {
            int size = at < end ? Numbers.size(at) : 0;
            if (size == 0 || size > Numbers.BYTES_MAX || size > end - at || !Numbers.isShortest(at)) {
                return BAD;
            }
            at += size;
        }
        return at;
    }

    /** Returns the address behind a count and so many names, or {@link #BAD}. */
    private static long fieldNames(long from, long end) {
        long at = varint(from, end);
        for (int left = at == BAD ? 0 : Varints.get(from); left > 0 && at != BAD; left--) {
            long text = varint(at, end);
            at = text == BAD || Varints.get(at) > end - text ? BAD : text + Varints.get(at);
        }
        return at;
    }

    /** Returns the address behind one of the {@link Varints} in its shortest form, or {@link #BAD}. */
    private static long varint(long from, long end) {
        long last = from;
        while (last < end && Memory.getByte(last) < 0) {
            last++;
        }
        boolean isValid = last < end && Varints.get(from) >= 0 && Varints.size(Varints.get(from)) == last + 1 - from;
        return isValid ? last + 1 : BAD;
    }

    /**
     * Records that a run of a stream's rows is added to the rows before it. A consumer, a pending entry and a
     * producer's message have further rows, which are added with one of them. So the stream is valid after each run.
     *
     * @return the number of added rows
     */
    public static int add(Collection rows, Operations to) {
        int before = to.count();
        RowBytes second = new RowBytes(null);
        for (int i = 0; i < rows.count(); i++) {
            long row = rows.entry(i);
            long name = rows.name(row);
            long value = rows.value(row);
            int kind = Memory.getUnsignedByte(name);
            if (kind == Group.CONSUMER_NAME
                    || kind == Group.PENDING_OF
                    || kind == Group.QUEUED
                    || kind == Producers.MESSAGE_NAME) {
                continue;
            }
            to.put(Kind.STREAM, 0, 0, name, rows.nameLength(row), value, rows.valueLength(row));
            byte[] partner = RowPairs.of(rows, row);
            if (partner != null) {
                long rest = Numbers.skip(name + 1, 1); // the entry's id, or the message's time and turn
                try (NativeBuffer copy = NativeBuffer.copyOf(partner)) {
                    int restLength = (int) (name + rows.nameLength(row) - rest);
                    to.put(Kind.STREAM, 0, 0, copy.address(), partner.length, rest, restLength);
                }
            }
            if (kind == Group.CONSUMER || kind == Group.PENDING) {
                long rest = name + 1 + Numbers.size(name + 1); // the consumer's name, or the entry's id
                int restLength = (int) (name + rows.nameLength(row) - rest);
                second.begin(kind + 1).number(Numbers.get(value));
                if (kind == Group.PENDING) {
                    second.rest(rest, restLength);
                    restLength = 0;
                }
                to.put(Kind.STREAM, 0, 0, second.address(), second.length(), rest, restLength);
            }
        }
        return to.count() - before;
    }
}
