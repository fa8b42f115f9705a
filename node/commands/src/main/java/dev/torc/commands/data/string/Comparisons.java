package dev.torc.commands.data.string;

import dev.torc.commands.call.Call;
import dev.torc.commands.call.CommandException;
import dev.torc.memory.Memory;
import dev.torc.store.Partition.Access;
import dev.torc.store.Record;
import dev.torc.store.hashing.Key;
import dev.torc.store.hashing.Xxh3;

/**
 * Compare and set: the conditions IFEQ, IFNE, IFDEQ and IFDNE of SET and DELEX, and DIGEST. Names, replies and errors
 * are those of Redis 8.4.
 */
final class Comparisons {
    /** Hexadecimal digits of a digest. */
    private static final int DIGITS = 16;

    private Comparisons() {}

    /**
     * Returns whether a string meets a condition.
     *
     * @param condition one of {@link Options#COMPARISONS}
     * @param at the argument to compare it with
     */
    static boolean holds(Call call, long record, int condition, int at) {
        long value = call.values().address(record);
        int length = Record.stringLength(record);
        boolean same;
        if ((condition & (Options.IFEQ | Options.IFNE)) != 0) {
            same = length == call.length(at) && Memory.equal(value, call.address(at), length);
        } else if (call.length(at) == DIGITS) {
            same = isDigest(call.address(at), Xxh3.hash(value, length));
        } else {
            throw new CommandException(StringErrors.BAD_DIGEST);
        }
        boolean wantsSame = (condition & (Options.IFEQ | Options.IFDEQ)) != 0;
        return same == wantsSame;
    }

    private static boolean isDigest(long digits, long hash) {
        for (int i = 0; i < DIGITS; i++) {
            if (Character.digit(Memory.getByte(digits + i), 16) != (hash >>> 60 - 4 * i & 15)) {
                return false;
            }
        }
        return true;
    }

    static void digest(Call call) {
        long record = Call.requireString(call.findView(call.key()));
        if (record == 0) {
            call.reply().nullValue();
        } else {
            long hash = Xxh3.hash(call.values().address(record), Record.stringLength(record));
            long text = call.scratch();
            for (int i = 0; i < DIGITS; i++) {
                Memory.putByte(text + i, Character.forDigit((int) (hash >>> 60 - 4 * i) & 15, 16));
            }
            call.reply().bulk(text, DIGITS);
        }
    }

    /** DELEX. Without a condition it deletes a value of any type. */
    static void delEx(Call call) {
        if (call.count() != 2 && call.count() != 4) {
            throw call.wrongArity();
        }
        delete(call);
    }

    /** Runs DELEX, or Valkey's DELIFEQ, which is DELEX with IFEQ and has three words. */
    static void delete(Call call) {
        Key key = call.key();
        long record = call.count() == 2 ? call.findMetadata(key, Access.PEEK) : call.findView(key, Access.PEEK);
        if (record == 0) {
            call.partition(key).outdate(call.db(), key);
            call.reply().integer(0);
            return;
        }
        boolean deletes = call.count() == 2 || allowsDeletion(call, record);
        if (deletes) {
            call.partition(key).delete(call.db(), key);
        }
        call.reply().integer(deletes ? 1 : 0);
    }

    private static boolean allowsDeletion(Call call, long record) {
        if (call.count() == 3) {
            Call.requireString(record);
            return holds(call, record, Options.IFEQ, 2);
        }
        int condition = Options.comparison(call, 2);
        if (Record.type(record) != Record.STRING) {
            throw new CommandException(StringErrors.COMPARES_STRINGS);
        }
        if (condition == 0) {
            throw new CommandException(StringErrors.BAD_COMPARISON);
        }
        return holds(call, record, condition, 3);
    }
}
