package dev.torc.commands.feature.caching;

import dev.torc.commands.call.Call;
import dev.torc.commands.call.CommandException;
import dev.torc.commands.call.OpaqueValues;
import dev.torc.commands.feature.shield.ShieldedReads;
import dev.torc.protocol.reply.Errors;
import dev.torc.store.Partition.Access;
import dev.torc.store.Record;
import dev.torc.store.hashing.Key;

/**
 * MFETCH FRESH|ANY key [key ...]: the quick answers of many FETCH (FRESH) or GET (ANY) commands. The reply has two
 * elements for each key: what GET and PTTL would reply, or two nils if the client must ask for this key alone.
 *
 * <p>A key that gets two nils counts neither as hit or miss nor as a use, because the client's next command counts it.
 * Leases, waiting, errors of single keys and the SSD are left to that command too.
 *
 * <p>A missing value thus takes a second round trip, which costs far less than its load, and MFETCH only reads. The
 * reply is flat because nested pairs take a third of the time of the Java client's {@code getAll} to parse.
 */
final class MultiFetch {
    /** The most bytes of values in one reply. They are copied while the partitions of all keys are locked. */
    static final int VALUE_BYTES_MAX = 1 << 20;

    private static final int FIRST_KEY = 2;

    private MultiFetch() {}

    static void run(Call call) {
        boolean any = call.is(1, "any");
        if (!any && !call.is(1, "fresh")) {
            throw new CommandException(Errors.SYNTAX);
        }
        call.reply().array(2L * (call.count() - FIRST_KEY));
        int room = VALUE_BYTES_MAX;
        for (int i = FIRST_KEY; i < call.count(); i++) {
            Key key = call.key(i);
            long record = call.findMetadata(key, Access.PEEK);
            if (record == 0 ? any : isQuick(record, room) && (any || Fetch.isFresh(call, record))) {
                long found = call.findView(key);
                int type = found == 0 ? Record.STRING : Record.type(found);
                room -= reply(call, any ? ShieldedReads.filter(call, key, found, type, false) : found);
            } else {
                call.reply().nullValue();
                call.reply().nullValue();
            }
        }
    }

    private static boolean isQuick(long record, int room) {
        return (Record.type(record) == Record.STRING || OpaqueValues.isDocument(Record.type(record)))
                && !Record.isOffloaded(record)
                && Record.stringLength(record) <= room;
    }

    /** Replies with a value and its time to live. Returns the value's length. */
    private static int reply(Call call, long record) {
        if (record == 0) {
            call.reply().nullValue();
            call.reply().integer(-2);
            return 0;
        }
        long expireAtMs = Record.expireAtMs(record);
        int length = Record.stringLength(record);
        if (Record.isOpaque(record)) {
            length = OpaqueValues.of(call).replyText(record);
        } else {
            call.reply().bulk(call.values().address(record), length);
        }
        call.reply().integer(expireAtMs == Record.NEVER ? -1 : Math.max(0, expireAtMs - call.nowMs()));
        return length;
    }
}
