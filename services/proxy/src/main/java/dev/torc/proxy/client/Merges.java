package dev.torc.proxy.client;

import dev.torc.commands.call.spec.CommandSpec;
import dev.torc.memory.Memory;
import dev.torc.protocol.reply.BufferPool;
import dev.torc.proxy.link.Bytes;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;

/**
 * Merges the replies of several nodes by a command's {@code response_policy}. If one node replies with an error, the
 * client gets that error.
 */
final class Merges {
    private Merges() {}

    static boolean isInvalidation(CommandSpec spec) {
        String name = spec.fullName();
        return name.startsWith("invalidate|") && !name.endsWith("|status") && !name.endsWith("|help");
    }

    static Merge of(CommandSpec spec, BufferPool pool, int parts) {
        if (spec.name().equals("randomkey")) {
            return new OneOf(pool, parts);
        }
        if (isInvalidation(spec)) {
            return new AllSucceeded(pool, parts, true);
        }
        if (SubscriberMerges.isFor(spec)) {
            return spec.fullName().endsWith("|numpat")
                    ? new Sum(pool, parts, false)
                    : SubscriberMerges.of(spec, pool, parts);
        }
        List<String> tips = spec.tips();
        if (tips.contains("response_policy:agg_sum")) {
            return new Sum(pool, parts, spec.isWrite());
        }
        if (tips.contains("response_policy:agg_min") || tips.contains("response_policy:agg_logical_and")) {
            return new Least(pool, parts);
        }
        if (tips.contains("response_policy:all_succeeded")) {
            return new AllSucceeded(pool, parts, spec.isWrite());
        }
        if (tips.contains("response_policy:one_succeeded")) {
            return new OneSucceeded(pool, parts);
        }
        return new AllElements(pool, parts);
    }

    private static final class Sum extends Replies {
        private final boolean writes;

        Sum(BufferPool pool, int parts, boolean writes) {
            super(pool, parts);
            this.writes = writes;
        }

        @Override
        boolean write(Bytes output) {
            if (firstError() >= 0) {
                return writeError(writes, output);
            }
            long sum = 0;
            for (int i = 0; i < parts(); i++) {
                sum += number(address(i));
            }
            return writeLine(output, ':', sum);
        }
    }

    /** Returns the least number, or for arrays the least number at each index. */
    private static final class Least extends Replies {
        Least(BufferPool pool, int parts) {
            super(pool, parts);
        }

        @Override
        boolean write(Bytes output) {
            if (firstError() >= 0) {
                return writePart(firstError(), output);
            }
            boolean array = Memory.getByte(address(0)) == '*';
            long count = array ? number(address(0)) : 1;
            for (int i = 1; i < parts(); i++) {
                boolean same = Memory.getByte(address(i)) == Memory.getByte(address(0));
                if (!same || array && number(address(i)) != count) {
                    return output.append(Answer.error("ERR the nodes' replies do not fit together"));
                }
            }
            boolean written = !array || writeLine(output, '*', count);
            long[] at = new long[parts()];
            for (int i = 0; i < at.length; i++) {
                at[i] = array ? firstElement(address(i)) : address(i);
            }
            for (long n = 0; n < count; n++) {
                long least = Long.MAX_VALUE;
                for (int i = 0; i < at.length; i++) {
                    least = Math.min(least, number(at[i]));
                    at[i] = firstElement(at[i]);
                }
                written &= writeLine(output, ':', least);
            }
            return written;
        }
    }

    private static final class AllSucceeded extends Replies {
        private final boolean writes;

        AllSucceeded(BufferPool pool, int parts, boolean writes) {
            super(pool, parts);
            this.writes = writes;
        }

        @Override
        boolean write(Bytes output) {
            return firstError() < 0 ? writePart(0, output) : writeError(writes, output);
        }
    }

    private static final class OneSucceeded extends Replies {
        OneSucceeded(BufferPool pool, int parts) {
            super(pool, parts);
        }

        @Override
        boolean write(Bytes output) {
            for (int i = 0; i < parts(); i++) {
                if (!isError(i)) {
                    return writePart(i, output);
                }
            }
            return writePart(0, output);
        }
    }

    /** Returns any reply that is not null. */
    private static final class OneOf extends Replies {
        OneOf(BufferPool pool, int parts) {
            super(pool, parts);
        }

        @Override
        boolean write(Bytes output) {
            int from = ThreadLocalRandom.current().nextInt(parts());
            for (int i = 0; i < parts(); i++) {
                int part = (from + i) % parts();
                if (Memory.getByte(address(part)) == '$' && Memory.getByte(address(part) + 1) != '-') {
                    return writePart(part, output);
                }
            }
            return writePart(Math.max(0, firstError()), output);
        }
    }

    /** Returns one array with the elements of all. */
    private static final class AllElements extends Replies {
        AllElements(BufferPool pool, int parts) {
            super(pool, parts);
        }

        @Override
        boolean write(Bytes output) {
            if (firstError() >= 0) {
                return writePart(firstError(), output);
            }
            long count = 0;
            for (int i = 0; i < parts(); i++) {
                count += Math.max(0, number(address(i)));
            }
            boolean written = writeLine(output, (char) Memory.getByte(address(0)), count);
            for (int i = 0; i < parts(); i++) {
                long from = firstElement(address(i));
                written &= output.append(from, (int) (address(i) + length(i) - from));
            }
            return written;
        }
    }

    /** Returns the values of MGET in the order of its keys. */
    static final class InOrder extends Replies {
        private final int[] partOfKey;

        /** @param partOfKey for each key the index of its part; a part has its keys in their original order */
        InOrder(BufferPool pool, int parts, int[] partOfKey) {
            super(pool, parts);
            this.partOfKey = partOfKey;
        }

        @Override
        boolean write(Bytes output) {
            if (firstError() >= 0) {
                return writePart(firstError(), output);
            }
            long[] at = new long[parts()];
            long[] end = new long[parts()];
            long start = address(0);
            for (int i = 0; i < at.length; i++) {
                at[i] = firstElement(start);
                start += length(i);
                end[i] = start;
            }
            boolean written = writeLine(output, '*', partOfKey.length);
            for (int part : partOfKey) {
                int length = lengthOf(at[part], end[part]);
                written &= output.append(at[part], length);
                at[part] += length;
            }
            return written;
        }
    }

    /** Returns a page of SCAN. The shard's number is added to its cursor. */
    static final class Page implements Merge {
        private final int shard;
        private final int shards;

        Page(int shard, int shards) {
            this.shard = shard;
            this.shards = shards;
        }

        @Override
        public boolean add(long address, int length, Bytes output) {
            if (Memory.getByte(address) != '*') {
                return output.append(address, length);
            }
            long cursorAt = Replies.firstElement(address);
            long digitsAt = Replies.firstElement(cursorAt);
            int digits = (int) Replies.number(cursorAt);
            long cursor = Long.parseUnsignedLong(Memory.toLatin1(digitsAt, digits));
            String next = Long.toUnsignedString(ScanCursor.after(cursor, shard, shards));
            long rest = digitsAt + digits + 2;
            return output.append(new Answer(false).array(2).bulk(next).bytes())
                    && output.append(rest, (int) (address + length - rest));
        }
    }
}
