package dev.torc.commands.data.key;

import dev.torc.commands.call.Call;
import dev.torc.commands.call.CommandException;
import dev.torc.commands.call.Declaration;
import dev.torc.commands.call.Origins;
import dev.torc.commands.feature.shield.ProvisionalExpiry;
import dev.torc.commands.feature.shield.ShieldedReads;
import dev.torc.protocol.reply.Errors;
import dev.torc.store.Partition.Access;
import dev.torc.store.ProvisionalMark;
import dev.torc.store.Record;
import dev.torc.store.hashing.Key;

/** EXPIRE, TTL and similar commands. */
final class Expiry {
    private static final int NX = 1;
    private static final int XX = 1 << 1;
    private static final int GT = 1 << 2;
    private static final int LT = 1 << 3;

    private Expiry() {}

    /** EXPIRE, PEXPIRE, EXPIREAT and PEXPIREAT. */
    static void expire(Call call, boolean seconds, boolean relative) {
        int options = options(call);
        long value = call.requireInteger(2);
        long base = relative ? call.nowMs() : 0;
        boolean tooLarge = seconds && (value > Long.MAX_VALUE / 1000 || value < Long.MIN_VALUE / 1000);
        if (tooLarge || (seconds ? value * 1000 : value) > Long.MAX_VALUE - base) {
            throw new CommandException(Errors.badExpireTime(call.spec().fullName()));
        }
        long expireAtMs = (seconds ? value * 1000 : value) + base;
        call.reply().integer(expireAt(call, expireAtMs, options) ? 1 : 0);
    }

    /** Returns the options behind the time as bits. */
    private static int options(Call call) {
        int options = 0;
        for (int i = 3; i < call.count(); i++) {
            if (call.is(i, "nx")) {
                options |= NX;
            } else if (call.is(i, "xx")) {
                options |= XX;
            } else if (call.is(i, "gt")) {
                options |= GT;
            } else if (call.is(i, "lt")) {
                options |= LT;
            } else {
                throw new CommandException(KeyErrors.unsupportedOption(call.textToZero(i)));
            }
        }
        if ((options & NX) != 0 && (options & (XX | GT | LT)) != 0) {
            throw new CommandException(KeyErrors.EXPIRE_NX_AND_OTHERS);
        }
        if ((options & (GT | LT)) == (GT | LT)) {
            throw new CommandException(KeyErrors.EXPIRE_GT_AND_LT);
        }
        return options;
    }

    private static boolean expireAt(Call call, long expireAtMs, int options) {
        Key key = call.key();
        long record = call.findMetadata(key, Access.WRITE);
        if (record == 0 && expireAtMs <= call.nowMs()) {
            Declaration.of(call).keyChanged();
            call.partition(key).outdate(call.db(), key);
        }
        if (record == 0 || options != 0 && !applies(record, expireAtMs, options)) {
            return false;
        }
        if (expireAtMs <= call.nowMs()) {
            call.partition(key).delete(call.db(), key);
        } else {
            ProvisionalExpiry.set(call, key, Origins.beforeExpiry(call, key, record), expireAtMs);
        }
        return true;
    }

    /** Whether the options allow the new expiry. A key without one counts as expiring never. */
    private static boolean applies(long record, long expireAtMs, int options) {
        long now = ProvisionalMark.clientExpireAtMs(record);
        boolean none = now == Record.NEVER;
        return ((options & NX) == 0 || none)
                && ((options & XX) == 0 || !none)
                && ((options & GT) == 0 || !none && expireAtMs > now)
                && ((options & LT) == 0 || none || expireAtMs < now);
    }

    static void persist(Call call) {
        Key key = call.key();
        long record = call.findMetadata(key, Access.WRITE);
        if (record == 0 || ProvisionalMark.clientExpireAtMs(record) == Record.NEVER) {
            call.reply().integer(0);
            return;
        }
        ProvisionalExpiry.set(call, key, record, Record.NEVER);
        call.reply().integer(1);
    }

    /**
     * TTL, PTTL, EXPIRETIME and PEXPIRETIME. Replies -2 for a missing key and -1 for one without expiry; seconds are
     * rounded.
     */
    static void timeToLive(Call call, boolean seconds, boolean absolute) {
        long record = ShieldedReads.probe(call, call.key());
        if (record == 0) {
            call.reply().integer(-2);
            return;
        }
        long at = ShieldedReads.expireAtMs(call, record);
        if (at == Record.NEVER) {
            call.reply().integer(-1);
            return;
        }
        long ms = absolute ? at : Math.max(0, at - call.nowMs());
        // Unsigned, as EXPIRETIME of the last times there are rounds beyond the largest signed number.
        call.reply().integer(seconds ? Long.divideUnsigned(ms + 500, 1000) : ms);
    }
}
