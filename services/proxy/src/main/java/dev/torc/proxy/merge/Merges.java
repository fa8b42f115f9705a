package dev.torc.proxy.merge;

import static dev.torc.proxy.merge.PartReplies.orError;
import static dev.torc.proxy.resp.Resp.firstElement;
import static dev.torc.proxy.resp.Resp.lengthOf;
import static dev.torc.proxy.resp.Resp.number;
import static dev.torc.proxy.resp.Resp.writeLine;

import dev.torc.commands.call.spec.CommandSpec;
import dev.torc.memory.Memory;
import dev.torc.protocol.reply.BufferPool;
import dev.torc.protocol.reply.Bytes;
import dev.torc.proxy.resp.Answer;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;

/**
 * Merges the replies of several nodes by a command's {@code response_policy}. If one node replies with an error, the
 * client gets that error.
 */
public final class Merges {
    private Merges() {}

    /**
     * Whether a cluster's node passes a command on: INVALIDATE that deletes keys, or a change of the shield's rules.
     */
    public static boolean isPassedOn(CommandSpec spec) {
        String name = spec.fullName();
        return name.equals("shield|add")
                || name.equals("shield|remove")
                || name.startsWith("invalidate|") && !name.endsWith("|status") && !name.endsWith("|help");
    }

    /** Whether a command is one of PUBSUB that lists or counts subscriptions. */
    public static boolean isPubSub(CommandSpec spec) {
        return spec.fullName().startsWith("pubsub|") && !spec.fullName().endsWith("|help");
    }

    /** Returns the merge for a command that goes to several shards. */
    public static Merge of(CommandSpec spec, BufferPool pool, int parts) {
        return new PartReplies(pool, parts, ruleOf(spec));
    }

    /**
     * Returns the merge for a command that is split by its keys.
     *
     * @param partOfKey for each key the index of its part; read when the last reply is added
     */
    public static Merge ofKeys(CommandSpec spec, BufferPool pool, int parts, int[] partOfKey) {
        return switch (spec.name()) {
            case "mget", "json.mget" ->
                new PartReplies(pool, parts, (replies, to) -> inOrder(replies, partOfKey, 1, to));
            case "mfetch" -> new PartReplies(pool, parts, (replies, to) -> inOrder(replies, partOfKey, 2, to));
            case "watch" -> new PartReplies(pool, parts, Merges::okIfAll);
            case "json.mset" -> new PartReplies(pool, parts, orError(true, Merges::okIfAll));
            default -> of(spec, pool, parts);
        };
    }

    /**
     * Returns the merge for the replies to EXEC of a transaction that is split by its keys.
     *
     * @param partOfCommand for each command the index of its part
     */
    public static Merge ofTransaction(BufferPool pool, int parts, int[] partOfCommand, boolean writes) {
        return new PartReplies(pool, parts, orError(writes, (replies, to) -> inOrder(replies, partOfCommand, 1, to)));
    }

    /** Returns the merge that makes the reply to INFO NODES from each primary's INFO. */
    public static Merge ofNodesInfo(BufferPool pool, int parts, boolean resp3) {
        return new PartReplies(pool, parts, orError(false, (replies, to) -> NodesInfo.merge(replies, resp3, to)));
    }

    private static PartReplies.Rule ruleOf(CommandSpec spec) {
        if (spec.name().equals("randomkey")) {
            return Merges::oneOf;
        }
        if (isPassedOn(spec) || spec.fullName().equals("config|set")) {
            return orError(true, Merges::first);
        }
        if (isPubSub(spec)) {
            return orError(false, spec.fullName().endsWith("|numpat") ? Merges::sum : PubSubMerges.of(spec));
        }
        List<String> tips = spec.tips();
        if (tips.contains("response_policy:agg_sum")) {
            return orError(spec.isWrite(), Merges::sum);
        }
        if (tips.contains("response_policy:agg_min") || tips.contains("response_policy:agg_logical_and")) {
            return orError(false, Merges::least);
        }
        if (tips.contains("response_policy:all_succeeded")) {
            return orError(spec.isWrite(), Merges::first);
        }
        if (tips.contains("response_policy:one_succeeded")) {
            return Merges::oneSucceeded;
        }
        return orError(false, Merges::allElements);
    }

    private static boolean sum(PartReplies replies, Bytes output) {
        long sum = 0;
        for (int i = 0; i < replies.parts(); i++) {
            sum += number(replies.address(i));
        }
        return writeLine(output, ':', sum);
    }

    /** Returns the least number, or for arrays the least number at each index. */
    private static boolean least(PartReplies replies, Bytes output) {
        boolean array = Memory.getByte(replies.address(0)) == '*';
        long count = array ? number(replies.address(0)) : 1;
        for (int i = 1; i < replies.parts(); i++) {
            boolean same = Memory.getByte(replies.address(i)) == Memory.getByte(replies.address(0));
            if (!same || array && number(replies.address(i)) != count) {
                return output.append(Answer.error("ERR the nodes' replies are inconsistent"));
            }
        }
        boolean written = !array || writeLine(output, '*', count);
        long[] at = new long[replies.parts()];
        for (int i = 0; i < at.length; i++) {
            at[i] = array ? firstElement(replies.address(i)) : replies.address(i);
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

    private static boolean first(PartReplies replies, Bytes output) {
        return replies.writePart(0, output);
    }

    /** Returns OK if each part is OK, and otherwise the first other reply. */
    private static boolean okIfAll(PartReplies replies, Bytes output) {
        int part = 0;
        while (part < replies.parts() - 1 && Memory.getByte(replies.address(part)) == '+') {
            part++;
        }
        return replies.writePart(part, output);
    }

    /** Returns a success if there is one. Of the errors, UNKILLABLE says more than another shard's NOTBUSY. */
    private static boolean oneSucceeded(PartReplies replies, Bytes output) {
        int error = 0;
        for (int i = 0; i < replies.parts(); i++) {
            if (!replies.isError(i)) {
                return replies.writePart(i, output);
            }
            if (!Memory.toLatin1(replies.address(i), replies.length(i)).startsWith("-NOTBUSY")) {
                error = i;
            }
        }
        return replies.writePart(error, output);
    }

    /** Returns any reply that is not null. */
    private static boolean oneOf(PartReplies replies, Bytes output) {
        int from = ThreadLocalRandom.current().nextInt(replies.parts());
        for (int i = 0; i < replies.parts(); i++) {
            int part = (from + i) % replies.parts();
            if (Memory.getByte(replies.address(part)) == '$' && Memory.getByte(replies.address(part) + 1) != '-') {
                return replies.writePart(part, output);
            }
        }
        return replies.writePart(Math.max(0, replies.firstError()), output);
    }

    /** Returns one array with the elements of all. */
    private static boolean allElements(PartReplies replies, Bytes output) {
        long count = 0;
        for (int i = 0; i < replies.parts(); i++) {
            count += Math.max(0, number(replies.address(i)));
        }
        boolean written = writeLine(output, (char) Memory.getByte(replies.address(0)), count);
        for (int i = 0; i < replies.parts(); i++) {
            long from = firstElement(replies.address(i));
            written &= output.append(from, (int) (replies.end(i) - from));
        }
        return written;
    }

    /**
     * Returns the elements of MGET or MFETCH in the order of its keys, or those of EXEC in that of its commands.
     *
     * @param partOfKey for each key the index of its part; a part has its keys in their original order
     * @param width number of elements for each key
     */
    private static boolean inOrder(PartReplies replies, int[] partOfKey, int width, Bytes output) {
        if (replies.firstError() >= 0) {
            return replies.writePart(replies.firstError(), output);
        }
        long[] at = new long[replies.parts()];
        for (int i = 0; i < at.length; i++) {
            at[i] = firstElement(replies.address(i));
        }
        boolean written = writeLine(output, '*', (long) width * partOfKey.length);
        for (int part : partOfKey) {
            for (int i = 0; i < width; i++) {
                int length = lengthOf(at[part], replies.end(part));
                written &= output.append(at[part], length);
                at[part] += length;
            }
        }
        return written;
    }
}
