package dev.torc.commands.feature.stats;

import dev.torc.commands.call.Call;
import dev.torc.commands.call.spec.KeyPositions;
import dev.torc.protocol.reply.Output;
import dev.torc.store.hashing.Slots;
import org.jspecify.annotations.Nullable;

/**
 * The time and the bytes of one event loop's commands by home slot, while {@code cluster-slot-stats-enabled} asks for
 * them. Only the loop adds; any thread may read slightly old values.
 */
public final class SlotCosts {
    /** What is added up for each slot. */
    public enum Kind {
        NANOSECONDS,
        REQUEST_BYTES,
        REPLY_BYTES
    }

    private static final int KINDS = Kind.values().length;

    /** Null until the first command is added, and after a reset. */
    private volatile long @Nullable [] sums;

    /**
     * Adds a command that has run to the slot of its first key or shard channel. A script counts as a whole, and a
     * transaction by its commands.
     *
     * @param replyMark the output's mark before the reply
     */
    public void add(Call call, long ns, long replyMark) {
        int slot = call.inScript() || call.spec().runsQueued() ? -1 : slotOf(call);
        if (slot < 0) {
            return;
        }
        add(slot, Kind.NANOSECONDS, ns);
        add(slot, Kind.REQUEST_BYTES, RequestSize.of(call));
        if (replyMark >= 0) {
            Output output = call.reply().output();
            add(slot, Kind.REPLY_BYTES, Math.max(0, output.mark() - replyMark));
            if (output.hasLongReplyBehind(replyMark)) {
                output.whenLongReplyEnds(rest -> add(slot, Kind.REPLY_BYTES, rest));
            }
        }
    }

    private static int slotOf(Call call) {
        if (call.spec().group().equals("pubsub")) {
            boolean hasShardChannel = !call.spec().keySpecs().isEmpty() && call.count() > 1;
            return hasShardChannel ? Slots.of(call.address(1), call.length(1)) : -1;
        }
        KeyPositions keys = call.keys();
        return keys.count() == 0 ? -1 : call.home(keys.position(0));
    }

    private void add(int slot, Kind kind, long amount) {
        long[] all = sums;
        if (all == null) {
            all = new long[Slots.COUNT * KINDS];
            sums = all;
        }
        all[place(slot, kind)] += amount;
    }

    public long of(int slot, Kind kind) {
        long[] all = sums;
        return all == null ? 0 : all[place(slot, kind)];
    }

    @SuppressWarnings("EnumOrdinal") // the array is never stored
    private static int place(int slot, Kind kind) {
        return slot * KINDS + kind.ordinal();
    }

    /** Forgets all sums (CONFIG RESETSTAT). */
    void reset() {
        sums = null;
    }
}
