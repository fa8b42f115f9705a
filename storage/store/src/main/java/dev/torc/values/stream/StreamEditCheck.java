package dev.torc.values.stream;

import dev.torc.memory.Memory;
import dev.torc.memory.NativeBuffer;
import dev.torc.values.Collection;
import dev.torc.values.Kind;
import dev.torc.values.Operations;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Checks that operations from a client leave a valid stream valid. Adding entries, trimming, delivering and
 * acknowledging cost the rows that they name, and a look at each group. A new group or consumer costs all groups and
 * consumers. Other changes are rare, and get a whole {@link StreamCheck}.
 *
 * <p>Create the object and {@link #add} all operations before the first one is applied, and ask it after the last one.
 * Their bytes must stay where they are.
 */
public final class StreamEditCheck {
    private static final long ABSENT = -1;

    /**
     * A row that an operation names.
     *
     * @param before what {@link #numberIn} returned before the operations
     */
    private record Named(long name, int length, long before) {}

    /** A consumer's pending entry. */
    private record Held(long consumer, StreamId id) {}

    private final StreamCheck check = new StreamCheck();
    private final Stream stream = new Stream();
    private final RowBytes scratch = new RowBytes(null);
    private final Set<String> seen = new HashSet<>();
    private final List<Named> entries = new ArrayList<>();

    /** The named rows that are no entries. */
    private final List<Named> named = new ArrayList<>();

    /** The names of the rows that were partners ({@link RowPairs}) of named ones before the operations. */
    private final List<byte[]> partners = new ArrayList<>();

    private final int firstBefore;

    /** @param rows a valid stream */
    public StreamEditCheck(Collection rows) {
        this.firstBefore = stream.open(rows).first();
    }

    /** @param operations their rows are {@link Rows#isWellFormed well formed} */
    public void add(Collection rows, long operations, int length) {
        Operations.visit(Kind.STREAM, operations, length, (_, name, nameLength, _, _) -> {
            if (nameLength == 0 || !seen.add(Memory.toLatin1(name, nameLength))) {
                return;
            }
            if (kind(name) < Entry.KIND) {
                named.add(new Named(name, nameLength, numberIn(rows, name, nameLength)));
                long row = rows.find(name, nameLength);
                byte[] partner = row == 0 ? null : RowPairs.of(rows, row);
                if (partner != null) {
                    partners.add(partner);
                }
            } else {
                entries.add(new Named(name, nameLength, 0));
            }
        });
    }

    private static int kind(long name) {
        return Memory.getUnsignedByte(name);
    }

    /** Returns the number by which a row names a group or consumer, 0 if it has none, or {@link #ABSENT}. */
    private static long numberIn(Collection rows, long name, int length) {
        long row = rows.find(name, length);
        if (row == 0) {
            return ABSENT;
        }
        return switch (kind(name)) {
            case StreamMeta.KIND -> StreamMeta.given(rows) & Long.MAX_VALUE;
            case Group.KIND, Group.CONSUMER, Group.PENDING -> Numbers.get(rows.value(row)) & Long.MAX_VALUE;
            default -> 0;
        };
    }

    /** Returns the first contradiction in the changed stream, or an empty string. */
    public String problem(Collection rows) {
        if (!StreamCheck.hasFacts(rows)) {
            return check.problem(rows);
        }
        int first = firstBefore;
        boolean changesGroups = false;
        for (Named row : named) {
            long after = numberIn(rows, row.name, row.length);
            first += (after == ABSENT ? 0 : 1) - (row.before == ABSENT ? 0 : 1);
            int kind = kind(row.name);
            boolean isRare = switch (kind) {
                case StreamMeta.KIND -> after < row.before;
                case FieldNames.KIND -> row.before != ABSENT;
                case Group.KIND, Group.CONSUMER -> row.before != ABSENT && after != row.before;
                default -> false;
            };
            if (isRare) {
                return check.problem(rows);
            }
            boolean isGroup = kind == Group.KIND || kind == Group.CONSUMER;
            changesGroups |= kind == Group.CONSUMER_NAME || isGroup && !isKnown(rows, row);
        }
        if (stream.open(rows).first() != first) {
            return check.problem(rows); // a CUT has removed more than entries
        }
        try {
            check.head(rows);
            if (changesGroups) {
                check.groups(false);
            }
            entries(rows);
            pending(rows);
            partners(rows);
            return "";
        } catch (IllegalStateException e) {
            return String.valueOf(e.getMessage());
        }
    }

    /** Returns whether the row of a group or consumer has the number that it had before. */
    private static boolean isKnown(Collection rows, Named row) {
        return row.before != ABSENT && Numbers.get(rows.value(rows.find(row.name, row.length))) == row.before;
    }

    private void entries(Collection rows) {
        for (Named row : entries) {
            if (rows.find(row.name, row.length) != 0) {
                check.entry(rows.rank(0, row.name, row.length));
            }
        }
    }

    private void partners(Collection rows) {
        for (Named row : named) {
            long found = rows.find(row.name, row.length);
            if (found != 0) {
                RowPairs.check(rows, found);
            }
        }
        for (byte[] name : partners) {
            long found = RowPairs.find(rows, name);
            if (found != 0) {
                RowPairs.check(rows, found);
            }
        }
        if (named.stream().anyMatch(row -> kind(row.name) == Group.KIND || kind(row.name) == Group.PENDING)) {
            for (int i = Group.first(stream), end = Group.end(stream); i < end; i++) {
                StreamCheck.queued(stream.group().open(i));
            }
        }
    }

    /** Checks that the two rows of each pending entry have changed together. */
    private void pending(Collection rows) {
        Map<Held, Integer> balance = new HashMap<>();
        Set<List<Long>> members = new HashSet<>();
        for (Named row : named) {
            int kind = kind(row.name);
            long found = rows.find(row.name, row.length);
            if (kind != Group.PENDING && kind != Group.PENDING_OF || found == 0 && row.before == ABSENT) {
                continue;
            }
            long owner = Numbers.get(row.name + 1);
            StreamId id = Entry.id(row.name + 1 + Numbers.size(row.name + 1));
            if (row.before != ABSENT) {
                balance.merge(new Held(kind == Group.PENDING ? row.before : owner, id), sign(kind), Integer::sum);
            }
            if (found != 0) {
                long consumer = kind == Group.PENDING ? Numbers.get(rows.value(found)) : owner;
                balance.merge(new Held(consumer, id), -sign(kind), Integer::sum);
                if (kind == Group.PENDING && consumer != owner && members.add(List.of(owner, consumer))) {
                    requireMember(rows, owner, consumer);
                } else if (kind == Group.PENDING && consumer == owner && members.add(List.of(owner, owner))) {
                    requireGroup(owner);
                }
            }
        }
        if (balance.values().stream().anyMatch(sum -> sum != 0)) {
            throw StreamCheck.broken("a pending entry belongs to no consumer");
        }
    }

    private static int sign(int kind) {
        return kind == Group.PENDING ? 1 : -1;
    }

    private void requireGroup(long number) {
        for (int i = Group.first(stream), end = Group.end(stream); i < end; i++) {
            if (stream.group().open(i).released() == number) {
                return;
            }
        }
        throw StreamCheck.broken("a pending entry belongs to no group");
    }

    private void requireMember(Collection rows, long group, long consumer) {
        long nameRow = stream.group().nameOf(consumer);
        scratch.begin(Group.CONSUMER).number(group);
        byte[] name = rows.valueToArray(nameRow);
        try (NativeBuffer whole = NativeBuffer.confined(scratch.length() + name.length)) {
            whole.put(0, Memory.toArray(scratch.address(), scratch.length())).put(scratch.length(), name);
            if (numberIn(rows, whole.address(), (int) whole.size()) != consumer) {
                throw StreamCheck.broken("a pending entry belongs to a consumer of another group");
            }
        }
    }
}
