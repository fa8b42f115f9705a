package dev.torc.commands.feature.caching;

import dev.torc.commands.call.Call;
import dev.torc.commands.call.CommandException;
import dev.torc.commands.call.OpaqueValues;
import dev.torc.commands.call.Options;
import dev.torc.commands.feature.blocking.Leases;
import dev.torc.commands.feature.blocking.ValueLoader;
import dev.torc.protocol.reply.Errors;
import dev.torc.store.Extension;
import dev.torc.store.Partition.Access;
import dev.torc.store.ProvisionalMark;
import dev.torc.store.Record;
import dev.torc.store.hashing.Key;

/**
 * FETCH key [WAIT ms] [LEASE ms]: GET for values that are loaded from elsewhere. Replies with a value and a token, each
 * of which may be nil. The value of a JSON document is its text.
 *
 * <pre>
 * value  nil    here it is
 * nil    token  load it, and store it with SET … LEASE token
 * value  token  the same, but use this one meanwhile: it is not fresh any more
 * nil    nil    somebody loads it, but has not come back in time
 * </pre>
 */
final class Fetch implements ValueLoader {
    private static final long LEASE_MS = 10_000;
    private static final long LEASE_MS_MAX = 600_000;
    private static final long WAIT_MS = 10_000;

    /** How far the clock for waiting clients and the clock for leases may be apart. */
    private static final long CLOCKS_MS = 50;

    private final long giveUpMs;
    private final long leaseMs;

    /** When to look again for the client that has the lease, Unix milliseconds. */
    private long lookAgainMs;

    private volatile boolean mayLoad;

    private Fetch(long giveUpMs, long leaseMs) {
        this.giveUpMs = giveUpMs;
        this.leaseMs = leaseMs;
    }

    static void fetch(Call call) {
        long waitMs = WAIT_MS;
        long leaseMs = LEASE_MS;
        for (int i = 2; i < call.count(); i += 2) {
            boolean wait = call.is(i, "wait");
            if (i + 1 == call.count() || !wait && !call.is(i, "lease")) {
                throw new CommandException(Errors.SYNTAX);
            }
            if (wait) {
                waitMs = Options.between(call, i + 1, 0, LEASE_MS_MAX, CachingErrors.BAD_WAIT);
            } else {
                leaseMs = Options.between(call, i + 1, 1, LEASE_MS_MAX, CachingErrors.BAD_LEASE);
            }
        }
        long record = find(call, call.key(), Access.READ);
        if (!replyIfFresh(call, record)) {
            new Fetch(call.nowMs() + waitMs, leaseMs).loadOrWait(call, record);
        }
    }

    /**
     * Returns the key's record. It is 0 if there is none, and also if memcached's clients have reserved the key without
     * a value.
     */
    private static long find(Call call, Key key, Access access) {
        long record = call.findView(key, access);
        boolean vacant = record != 0 && Extension.freshUntil(Record.extension(record)) == Extension.VACANT;
        return vacant ? 0 : record;
    }

    /** Replies if there is an error or a fresh value. Returns whether it has replied. */
    private static boolean replyIfFresh(Call call, long record) {
        if (record == 0) {
            return false;
        }
        if (Record.type(record) != Record.STRING && !OpaqueValues.isDocument(Record.type(record))) {
            call.reply().error(Errors.WRONG_TYPE);
            return true;
        }
        if (!isFresh(call, record)) {
            return false;
        }
        reply(call, record, 0);
        return true;
    }

    static boolean isFresh(Call call, long record) {
        return call.nowMs() <= ProvisionalMark.freshUntilMs(record);
    }

    private void loadOrWait(Call call, long record) {
        Leases leases = Leases.of(call.server());
        Key key = call.key();
        long token = leases.grant(call, key, leaseMs);
        if (token != 0 || record != 0 || call.nowMs() >= giveUpMs || !call.mayWait()) {
            reply(call, record, token);
            return;
        }
        lookAgainMs = Math.min(giveUpMs, leases.endMs(call, key) + 1);
        call.await(Record.STRING, 1, 1, lookAgainMs - call.nowMs(), this);
    }

    private static void reply(Call call, long record, long token) {
        call.reply().array(2);
        if (record == 0) {
            call.reply().nullValue();
        } else if (Record.isOpaque(record)) {
            OpaqueValues.of(call).replyText(record);
        } else {
            call.replyString(record);
        }
        call.reply().bulkOrNull(token == 0 ? null : Long.toString(token));
    }

    @Override
    public boolean ready(Call call, int argument) {
        long record = find(call, call.key(argument), Access.READ);
        if (record == 0) {
            return false;
        }
        reply(call, record, 0);
        return true;
    }

    @Override
    public void mayLoad() {
        mayLoad = true;
    }

    /** Replies when the other client's lease or this client's wait has ended, or after CLIENT UNBLOCK. */
    @Override
    public void timeOver(Call call) {
        long record = find(call, call.key(1), Access.PEEK);
        if (replyIfFresh(call, record)) {
            return;
        }
        if (mayLoad || call.nowMs() >= lookAgainMs - CLOCKS_MS) {
            mayLoad = false;
            loadOrWait(call, record);
        } else {
            reply(call, record, 0);
        }
    }

    /** RELEASE key token: ends a lease without a value. */
    static void release(Call call) {
        boolean released = Leases.of(call.server()).release(call, call.key(), 2);
        call.reply().integer(released ? 1 : 0);
    }
}
