package dev.torc.commands.data.collection;

import dev.torc.commands.call.Call;
import dev.torc.commands.call.CommandException;
import dev.torc.protocol.reply.Errors;
import dev.torc.protocol.reply.LongReply;
import dev.torc.protocol.reply.Output;
import dev.torc.protocol.reply.Reply;
import dev.torc.store.FrozenCollection;
import dev.torc.store.Partition.Access;
import dev.torc.store.Record;
import dev.torc.values.Collection;
import dev.torc.values.CollectionCursor;
import java.util.HashSet;
import java.util.Set;
import java.util.function.LongSupplier;

/**
 * HRANDFIELD, SRANDMEMBER and ZRANDMEMBER. A positive count returns different entries, a negative one entries that may
 * repeat.
 */
public final class RandomElements {
    private RandomElements() {}

    /** Runs the command for a key of a type. */
    public static void run(Call call, int type) {
        if (call.count() > 2) {
            checkArguments(call, type);
        }
        Collection from = call.open(call.key(), type, Access.READ);
        if (call.count() == 4) {
            reply(call, from, true, type == Record.HASH ? RandomElements::withValue : Elements::replyNameAndScore);
        } else if (call.count() == 3) {
            reply(call, from, false, Elements::replyName);
        } else if (from.isEmpty()) {
            call.reply().nullValue();
        } else {
            Elements.replyName(call.reply(), from, from.random(call.server().random()));
        }
    }

    private static void withValue(Reply to, Collection hash, long entry) {
        Elements.replyName(to, hash, entry);
        to.bulk(hash.value(entry), hash.valueLength(entry));
    }

    /** Checks the arguments behind the key: a count, and perhaps an option that adds each entry's value or score. */
    private static void checkArguments(Call call, int type) {
        if (type == Record.SET && call.count() > 3) {
            throw new CommandException(Errors.SYNTAX);
        }
        long count = call.requireInteger(2);
        if (count == Long.MIN_VALUE) {
            throw new CommandException(Errors.notBetween(-Long.MAX_VALUE, Long.MAX_VALUE));
        }
        if (call.count() > 4 || call.count() == 4 && !call.is(3, type == Record.HASH ? "withvalues" : "withscores")) {
            throw new CommandException(Errors.SYNTAX);
        }
        if (call.count() == 4 && (count < -Long.MAX_VALUE / 2 || count > Long.MAX_VALUE / 2)) {
            throw new CommandException(Errors.OUT_OF_RANGE);
        }
    }

    /**
     * Replies with as many random entries as argument 2 says. Many are chosen while the client reads.
     *
     * @param pairs whether an entry has two parts, which RESP3 gets as an array of two
     * @param writer must not keep the call, because it may run after the command
     */
    private static void reply(Call call, Collection from, boolean pairs, EntriesReply.EntryWriter writer) {
        Reply reply = call.reply();
        long wanted = from.isEmpty() ? 0 : call.integer(2);
        boolean nested = pairs && reply.isResp3();
        long n = wanted < 0 ? -wanted : Math.min(wanted, from.count());
        reply.array(pairs && !nested ? 2 * n : n);
        EntriesReply.EntryWriter each = !nested
                ? writer
                : (to, of, entry) -> {
                    to.array(2);
                    writer.write(to, of, entry);
                };
        LongSupplier random = call.server().random();
        if (EntriesReply.isLong(from, n) && !from.isHiding() && !call.isResumed()) {
            if (!reply.output().discarding()) {
                replyLater(call, from, n, wanted < 0, each);
            }
        } else if (wanted < 0) {
            for (long i = 0; i < n && !reply.output().discarding(); i++) {
                each.write(reply, from, from.random(random));
            }
        } else {
            distinct(from, (int) n, random, entry -> each.write(reply, from, entry));
        }
    }

    private static void replyLater(
            Call call, Collection from, long n, boolean mayRepeat, EntriesReply.EntryWriter writer) {
        Output output = call.reply().output();
        LongSupplier random = call.server().random();
        LongReply reply;
        if (from.isLarge()) {
            FrozenCollection entries = EntriesReply.freeze(call, call.key(), from, 0, from.count(), false);
            reply = mayRepeat
                    ? new RandomMembersReply.OfLarge(entries, n, random, writer)
                    : new SelectionReply(entries, new Selection(n, from.count(), random), writer);
        } else {
            long copy = output.acquire(from.space().length());
            if (copy == 0) {
                output.overflow();
                return;
            }
            reply = new RandomMembersReply.OfSmall(output, copy, from, n, random, writer);
        }
        output.append(reply, call.reply().isResp3() ? 3 : 2);
    }

    /** Visits {@code n} different entries, each choice equally likely. */
    static void distinct(Collection from, int n, LongSupplier random, CollectionCursor.Visitor to) {
        if (n > 0 && n < from.count() / 16) {
            few(from, n, random, to);
            return;
        }
        Selection selection = new Selection(n, from.count(), random);
        for (int i = from.next(0); i >= 0 && selection.isWanting(); i = from.next(i + 1)) {
            if (selection.takesNext()) {
                to.visit(from.entry(i));
            }
        }
    }

    /**
     * Selection sampling: visits all entries once, and takes each with the probability (entries still to take) /
     * (entries still to visit).
     */
    static final class Selection {
        private final LongSupplier random;
        private long wanted;
        private long left;

        Selection(long wanted, long of, LongSupplier random) {
            this.wanted = wanted;
            this.left = of;
            this.random = random;
        }

        boolean isWanting() {
            return wanted > 0;
        }

        boolean takesNext() {
            boolean taken = wanted == left || Long.remainderUnsigned(random.getAsLong(), left) < wanted;
            left--;
            wanted -= taken ? 1 : 0;
            return taken;
        }
    }

    /** Draws random entries until enough are different. For few of many entries, as then hardly any is drawn twice. */
    private static void few(Collection from, int n, LongSupplier random, CollectionCursor.Visitor to) {
        Set<Integer> seen = new HashSet<>();
        for (int taken = 0; taken < n; ) {
            int position = from.randomPosition(random);
            if (seen.add(position)) {
                to.visit(from.entry(position));
                taken++;
            }
        }
    }
}
