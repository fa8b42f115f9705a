package dev.torc.commands.feature.memcached;

import dev.torc.commands.call.Call;
import dev.torc.commands.feature.memcached.MemcachedState.Counter;
import dev.torc.commands.feature.shield.ShieldedStores;
import dev.torc.commands.feature.survey.EditSampler;
import dev.torc.memory.Memory;
import dev.torc.protocol.memcached.Verb;
import dev.torc.protocol.text.Numbers;
import dev.torc.store.Partition.Access;
import java.nio.charset.StandardCharsets;

/** The classic commands: get, set, incr and so on. */
final class TextRequests {
    static final byte[] END = line("END");
    static final byte[] NOT_FOUND = line("NOT_FOUND");
    static final byte[] NOT_A_NUMBER = line("CLIENT_ERROR cannot increment or decrement non-numeric value");
    private static final byte[] STORED = line("STORED");
    private static final byte[] NOT_STORED = line("NOT_STORED");
    private static final byte[] EXISTS = line("EXISTS");
    private static final byte[] DELETED = line("DELETED");
    private static final byte[] TOUCHED = line("TOUCHED");

    private TextRequests() {}

    static byte[] line(String text) {
        return (text + "\r\n").getBytes(StandardCharsets.US_ASCII);
    }

    /** Runs a request that has no error. */
    static void run(Exchange x) {
        switch (x.request.verb()) {
            case GET, GETS, GAT, GATS -> get(x);
            case SET, ADD, REPLACE, APPEND, PREPEND, CAS -> store(x);
            case INCR, DECR -> add(x);
            case TOUCH -> touch(x);
            case DELETE -> delete(x);
            default -> x.answer.send(line("ERROR"));
        }
    }

    private static void reply(Exchange x, byte[] line) {
        x.answer.send(x.request.noReply() ? Exchange.NOTHING : line);
    }

    private static void get(Exchange x) {
        Verb verb = x.request.verb();
        if (!x.find(Access.READ) || !x.shieldRead(verb == Verb.GET)) {
            return;
        }
        boolean touches = verb == Verb.GAT || verb == Verb.GATS;
        x.count(x.record == 0 ? Counter.GET_MISSES : Counter.GET_HITS);
        if (touches) {
            x.count(x.record == 0 ? Counter.TOUCH_MISSES : Counter.TOUCH_HITS);
        }
        if (x.record == 0) {
            if (touches && x.isOver(x.request.exptime())) {
                x.declareChange();
            }
            x.answer.send(END);
            return;
        }
        long unique = verb == Verb.GETS || verb == Verb.GATS ? x.unique() : 0;
        x.answer.text("VALUE ").bytes(x.key().address(), x.key().length()).text(" ");
        x.answer.number(x.clientFlags() & 0xFFFFFFFFL).text(" ").number(x.valueLength());
        if (unique != 0) {
            x.answer.text(" ").number(unique);
        }
        x.answer.end().send(x.value(), x.valueLength(), END);
        if (touches) {
            x.touch(x.request.exptime());
        }
    }

    private static void store(Exchange x) {
        Verb verb = x.request.verb();
        x.count(Counter.CMD_SET);
        if (verb != Verb.ADD) {
            x.declareChange();
        }
        if (verb != Verb.SET && !x.find(Access.WRITE)) {
            return;
        }
        if (verb == Verb.ADD) {
            x.shieldAdding();
        }
        boolean exists = x.record != 0;
        boolean stored = switch (verb) {
            case SET -> true;
            case ADD -> !exists;
            case REPLACE -> exists;
            case APPEND, PREPEND -> exists && x.extend(verb == Verb.PREPEND);
            default -> exists && x.has(x.request.number());
        };
        if (verb == Verb.CAS) {
            x.count(!exists ? Counter.CAS_MISSES : stored ? Counter.CAS_HITS : Counter.CAS_BADVAL);
        }
        if (stored
                && verb != Verb.APPEND
                && verb != Verb.PREPEND
                && (verb == Verb.CAS || x.keepsData(x.expireAtMs(x.request.exptime())))) {
            x.store(
                    x.call().address(3),
                    x.call().length(3),
                    x.request.clientFlags(),
                    x.request.exptime(),
                    verb != Verb.SET);
        } else if (!stored && !exists) {
            ShieldedStores.foundNothing(x.call(), x.key());
        }
        reply(x, stored ? STORED : verb != Verb.CAS ? NOT_STORED : exists ? EXISTS : NOT_FOUND);
    }

    private static void add(Exchange x) {
        boolean up = x.request.verb() == Verb.INCR;
        x.declareChange();
        if (!x.find(Access.WRITE)) {
            return;
        }
        if (x.record == 0) {
            x.count(up ? Counter.INCR_MISSES : Counter.DECR_MISSES);
            reply(x, NOT_FOUND);
        } else if (!x.request.readValue(x.value(), x.valueLength())) {
            reply(x, NOT_A_NUMBER);
        } else {
            long sum = add(x, x.request.valueNumber(), x.request.number(), up);
            if (x.request.noReply()) {
                x.answer.send(Exchange.NOTHING);
            } else {
                x.answer.number(sum).end().send();
            }
        }
    }

    /**
     * Increments or decrements the entry's number. Incrementing wraps around to 0; decrementing stops at 0. A shorter
     * result keeps the value's length, with blanks behind it.
     */
    static long add(Exchange x, long value, long by, boolean up) {
        x.count(up ? Counter.INCR_HITS : Counter.DECR_HITS);
        EditSampler.of(x.call()).edited(x.key());
        long sum = up ? value + by : Long.compareUnsigned(value, by) < 0 ? 0 : value - by;
        long digits = x.call().scratch();
        int length = putDigits(x, sum);
        int before = x.valueLength();
        if (before > length && before <= Call.SCRATCH_BYTES) {
            Memory.fill(digits + length, before - length, ' ');
            length = before;
        }
        x.replaceCount(digits, length);
        return sum;
    }

    /** Writes an unsigned number to scratch memory. Returns its length. */
    static int putDigits(Exchange x, long number) {
        long to = x.call().scratch();
        if (number >= 0) {
            return Numbers.putLong(to, number);
        }
        return Memory.putLatin1(to, Long.toUnsignedString(number));
    }

    private static void touch(Exchange x) {
        x.record = x.call().findView(x.key(), Access.WRITE);
        x.count(x.record == 0 ? Counter.TOUCH_MISSES : Counter.TOUCH_HITS);
        if (x.record == 0) {
            if (x.isOver(x.request.exptime())) {
                x.declareChange();
            }
            reply(x, NOT_FOUND);
        } else {
            x.touch(x.request.exptime());
            reply(x, TOUCHED);
        }
    }

    private static void delete(Exchange x) {
        // The look-up deletes an expired key, which then does not count.
        x.record = x.call().findView(x.key(), Access.PEEK);
        boolean deleted = x.record != 0;
        x.declareDelete();
        x.delete();
        x.count(deleted ? Counter.DELETE_HITS : Counter.DELETE_MISSES);
        reply(x, deleted ? DELETED : NOT_FOUND);
    }
}
