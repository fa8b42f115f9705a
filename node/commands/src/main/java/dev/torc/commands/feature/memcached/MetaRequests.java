package dev.torc.commands.feature.memcached;

import static dev.torc.commands.feature.memcached.TextRequests.line;

import dev.torc.commands.feature.memcached.MemcachedState.Counter;
import dev.torc.protocol.memcached.MetaFlags;
import dev.torc.store.Extension;
import dev.torc.store.Partition;
import dev.torc.store.Partition.Access;
import dev.torc.store.Record;

/**
 * The meta commands mg, ms, md, ma and me. Replies have their flags in the order of the request's.
 *
 * <p>If many clients find a value missing (N), old (I) or about to expire (R), one wins (W) and loads it anew, and the
 * others are told so (Z). Winning is a lease as FETCH grants it: if the winner stores nothing in time, another client
 * wins.
 */
final class MetaRequests {
    private static final byte[] NO_VALUE = {};

    private static final byte[] HIT = line("HD");
    private static final byte[] MISS = line("EN");

    private MetaRequests() {}

    /** Runs a request that has no error. */
    static void run(Exchange x) {
        switch (x.request.verb()) {
            case META_GET -> get(x);
            case META_SET -> set(x);
            case META_DELETE -> delete(x);
            case META_ARITHMETIC -> add(x);
            case META_DEBUG -> debug(x);
            default -> x.answer.send(line("ERROR"));
        }
    }

    // ---- mg

    private static void get(Exchange x) {
        MetaFlags flags = x.request.flags();
        x.count(Counter.CMD_META);
        int use = flags.has('h') || flags.has('l')
                ? x.partition().evictionState(x.call().db(), x.key())
                : 0;
        if (!x.find(flags.has('u') ? Access.INSPECT : Access.READ)) {
            return;
        }
        // With N the client has a lease. With T, R or c it builds on what it finds.
        boolean isPlain = flags.has('v') && !flags.has('T') && !flags.has('R') && !flags.has('c') && !flags.has('u');
        if (!flags.has('N') && !x.shieldRead(isPlain)) {
            return;
        }
        boolean isDue = x.record != 0 && needsLoad(x, flags);
        if (isDue && x.leavesLeaseToPrimary()) {
            return;
        }
        x.count(x.record == 0 ? Counter.GET_MISSES : Counter.GET_HITS);
        boolean made = x.record == 0 && flags.has('N');
        if (made) {
            // A miss is no change, so other regions keep their value.
            x.partition().load(() -> x.store(x.call().scratch(), 0, 0, flags.vivify(), Extension.VACANT));
            x.record = x.call().findView(x.key(), Access.PEEK);
            numberAsAsked(x, flags);
        }
        boolean ends = flags.has('T') && x.isOver(flags.exptime());
        if (x.record == 0) {
            if (ends) {
                x.declareChange();
            }
            reply(x, flags.has('q') ? "" : "EN");
            return;
        }
        String load = whoLoads(x, made || isDue);
        long left = x.secondsLeft();
        if (flags.has('T') && !ends) {
            x.touch(flags.exptime());
            if (!load.isEmpty()) {
                x.lease(); // changing the key has ended the lease
            }
        }
        long unique = flags.has('c') ? x.unique() : 0;
        boolean used = flags.has('h') && isUsed(x, use);
        if (flags.has('h') && !used && !flags.has('u')) {
            x.askedFor();
        }
        boolean clientHasValue = flags.has('C') && x.has(flags.unique());
        boolean withValue = flags.has('v') && !clientHasValue;
        begin(x, withValue);
        for (int i = 0; i < flags.count(); i++) {
            switch (flags.letter(i)) {
                case 'f' -> x.answer.text(" f").number(x.clientFlags() & 0xFFFFFFFFL);
                case 's' -> x.answer.text(" s").number(x.valueLength());
                case 'T' -> left = x.secondsLeft(); // a "t" before it tells of the time before
                case 't' -> ttl(x, left);
                case 'c' -> x.answer.text(" c").number(unique);
                case 'h' -> x.answer.text(used ? " h1" : " h0");
                case 'l' -> x.answer.text(" l").number(idleSeconds(x, use));
                default -> name(x, flags, i);
            }
        }
        x.answer.text(load).end();
        end(x, withValue);
        if (ends) {
            x.delete();
        }
    }

    /**
     * Returns the flags about loading: W if the client is to load the value, Z if another one does, and X if the value
     * is old.
     */
    private static String whoLoads(Exchange x, boolean wanted) {
        boolean stale = x.isStale();
        if (wanted && x.lease()) {
            return stale ? " X W" : " W";
        }
        boolean taken = wanted || x.isLeased();
        return !taken ? "" : stale ? " Z X" : " Z";
    }

    private static boolean needsLoad(Exchange x, MetaFlags flags) {
        long left = x.secondsLeft();
        return x.isStale() || x.isVacant() || flags.has('R') && left >= 0 && left < flags.recache();
    }

    private static boolean isUsed(Exchange x, int state) {
        return x.wasAskedFor() || state >= 0 && x.partition().evictor().frequency(state, x.nowMs()) > 0;
    }

    private static long idleSeconds(Exchange x, int state) {
        return state < 0 ? 0 : x.partition().evictor().idleMs(state, x.nowMs()) / 1000;
    }

    // ---- ms

    private static void set(Exchange x) {
        MetaFlags flags = x.request.flags();
        x.count(Counter.CMD_META);
        x.count(Counter.CMD_SET);
        char mode = flags.has('M') ? Character.toUpperCase(flags.mode()) : 'S';
        if (flags.has('M') && (flags.mode() != mode || "EARPS".indexOf(mode) < 0)) {
            x.answer.send(line("CLIENT_ERROR invalid mode for ms M token"));
            return;
        }
        if (!x.find(Access.WRITE)) {
            return;
        }
        if (mode == 'E') {
            x.shieldAdding();
        } else {
            x.declareChange();
        }
        boolean exists = x.record != 0;
        boolean extendsValue = mode == 'A' || mode == 'P';
        boolean compares = flags.has('C') && (flags.unique() != 0 || !extendsValue);
        boolean matches = exists && compares && x.has(flags.unique());
        boolean old =
                exists && compares && !matches && !extendsValue && flags.has('I') && x.isNewerThan(flags.unique());
        int size = x.call().length(3);
        String reply;
        if (extendsValue && !exists && flags.has('N')) {
            x.store(x.call().address(3), size, flags.clientFlags(), flags.vivify(), false);
            reply = "HD";
        } else if (mode == 'E' && exists || (extendsValue || mode == 'R') && !exists && !compares) {
            reply = "NS";
        } else if (compares && !exists && mode != 'E' && !extendsValue) {
            reply = "NF";
        } else if (compares && exists && !matches && !old) {
            reply = "EX";
        } else if (extendsValue) {
            reply = exists && x.extend(mode == 'P') ? "HD" : "NS";
            size = reply.equals("HD") ? x.valueLength() : size;
        } else {
            boolean taken = old && x.isLeased();
            long fresh = old ? Extension.STALE : Extension.ALWAYS;
            long expireAtMs = old ? x.expireAtMs() : x.expireAtMs(flags.exptime()); // an old value lives no longer
            if (compares || x.keepsData(expireAtMs)) {
                x.storeUntil(
                        x.call().address(3), size, flags.clientFlags(), expireAtMs, fresh, compares || mode != 'S');
            }
            if (taken) {
                x.lease(); // the client that won before is still loading
            }
            reply = "HD";
        }
        if (compares) {
            x.count(!exists ? Counter.CAS_MISSES : reply.equals("HD") ? Counter.CAS_HITS : Counter.CAS_BADVAL);
        }
        if (reply.equals("HD")) {
            numberAsAsked(x, flags);
        }
        replyOfChange(x, flags, reply, size);
    }

    /** Gives a value that was just changed the number that the client has chosen by the flag E, if any. */
    private static void numberAsAsked(Exchange x, MetaFlags flags) {
        if (flags.has('E')) {
            x.record = x.call().findView(x.key(), Access.PEEK);
            if (x.record != 0 && Record.type(x.record) == Record.STRING) {
                x.number(flags.newUnique());
            }
        }
    }

    // ---- md

    private static void delete(Exchange x) {
        MetaFlags flags = x.request.flags();
        x.count(Counter.CMD_META);
        x.record = x.call().findView(x.key(), Access.PEEK);
        boolean exists = x.record != 0;
        x.declareDelete();
        x.count(exists ? Counter.DELETE_HITS : Counter.DELETE_MISSES);
        if (exists && flags.has('C') && !x.has(flags.unique())) {
            reply(x, "EX");
            return;
        }
        if (exists && flags.has('x')) {
            long freshUntilMs = flags.has('I') ? Extension.STALE : Extension.ALWAYS;
            x.store(x.call().scratch(), 0, flags.clientFlags(), flags.exptime(), freshUntilMs);
        } else if (!exists || !flags.has('I')) {
            x.delete();
        } else {
            x.markStale();
            if (x.record != 0 && flags.has('T')) {
                x.touch(flags.exptime());
            }
        }
        if (x.record != 0) {
            x.partition().outdate(x.call().db(), x.key()); // the entry stays, but loads that have begun are old
        }
        numberAsAsked(x, flags);
        reply(x, !exists ? "NF" : flags.has('q') ? "" : "HD");
    }

    // ---- ma

    private static void add(Exchange x) {
        MetaFlags flags = x.request.flags();
        x.count(Counter.CMD_META);
        char mode = flags.mode();
        boolean down = mode == 'D' || mode == 'd' || mode == '-';
        if (flags.has('M') && !down && mode != 'I' && mode != 'i' && mode != '+') {
            x.answer.send(line("CLIENT_ERROR invalid mode for ma M token"));
            return;
        }
        if (!x.find(Access.WRITE)) {
            return;
        }
        x.declareChange();
        long sum;
        long left;
        if (x.record == 0) {
            x.count(down ? Counter.DECR_MISSES : Counter.INCR_MISSES);
            if (!flags.has('N')) {
                reply(x, "NF");
                return;
            }
            sum = flags.initial();
            x.store(x.call().scratch(), TextRequests.putDigits(x, sum), 0, flags.vivify(), true);
            x.record = x.call().findView(x.key(), Access.PEEK);
            left = x.record == 0 ? 0 : x.secondsLeft();
        } else if (x.valueLength() > 0 && flags.has('C') && flags.unique() != 0 && !x.has(flags.unique())) {
            reply(x, "EX");
            return;
        } else if (!x.request.readValue(x.value(), x.valueLength())) {
            x.answer.send(TextRequests.NOT_A_NUMBER);
            return;
        } else {
            sum = TextRequests.add(x, x.request.valueNumber(), flags.delta(), !down);
            left = x.secondsLeft();
            if (flags.has('T')) {
                x.touch(flags.exptime());
            }
        }
        numberAsAsked(x, flags);
        replyOfSum(x, flags, sum, left);
    }

    /** @param before seconds that the entry had left before its time to live was changed */
    private static void replyOfSum(Exchange x, MetaFlags flags, long sum, long before) {
        if (flags.has('q')) {
            x.answer.send(Exchange.NOTHING);
            return;
        }
        long unique = flags.has('c') ? x.unique() : 0;
        long left = before;
        int digits = TextRequests.putDigits(x, sum);
        if (flags.has('v')) {
            x.answer.text("VA ").number(digits);
        } else {
            x.answer.text("HD");
        }
        for (int i = 0; i < flags.count(); i++) {
            switch (flags.letter(i)) {
                case 'T' -> left = x.record == 0 ? 0 : x.secondsLeft();
                case 't' -> ttl(x, left);
                case 'c' -> x.answer.text(" c").number(unique);
                default -> name(x, flags, i);
            }
        }
        x.answer.end();
        if (flags.has('v')) {
            x.answer.send(x.call().scratch(), digits, NO_VALUE);
        } else {
            x.answer.send();
        }
    }

    // ---- me

    private static void debug(Exchange x) {
        Partition partition = x.partition();
        int use = partition.evictionState(x.call().db(), x.key());
        if (!x.find(Access.PEEK)) {
            return;
        }
        if (x.record == 0) {
            x.answer.send(MISS);
            return;
        }
        x.answer.text("ME ");
        if (x.request.flags().has('b')) {
            x.answer.base64(x.key().address(), x.key().length());
        } else {
            x.answer.bytes(x.key().address(), x.key().length());
        }
        x.answer.text(" exp=").text(Long.toString(x.secondsLeft())).text(" la=").number(idleSeconds(x, use));
        x.answer.text(" cas=").number(x.knownUnique()).text(isUsed(x, use) ? " fetch=yes" : " fetch=no");
        x.answer
                .text(" cls=1 size=")
                .number(partition.memory().chunkBytes(x.record))
                .end()
                .send();
    }

    // ---- replies

    private static void begin(Exchange x, boolean withValue) {
        if (withValue) {
            x.answer.text("VA ").number(x.valueLength());
        } else {
            x.answer.text("HD");
        }
    }

    private static void end(Exchange x, boolean withValue) {
        if (withValue) {
            x.answer.send(x.value(), x.valueLength(), NO_VALUE);
        } else {
            x.answer.send();
        }
    }

    /** Appends the seconds to live, or -1 for no expiry. */
    private static void ttl(Exchange x, long left) {
        x.answer.text(" t").text(Long.toString(left));
    }

    private static void replyOfChange(Exchange x, MetaFlags flags, String code, int size) {
        boolean done = code.equals("HD");
        if (done && flags.has('q')) {
            x.answer.send(Exchange.NOTHING);
            return;
        }
        long unique = 0;
        if (done && flags.has('c')) {
            x.record = x.call().findView(x.key(), Access.PEEK);
            unique = x.unique();
        }
        x.answer.text(code);
        for (int i = 0; i < flags.count(); i++) {
            switch (flags.letter(i)) {
                case 'c' -> x.answer.text(" c").number(unique);
                case 's' -> x.answer.text(" s").number(size);
                default -> name(x, flags, i);
            }
        }
        x.answer.end().send();
    }

    /** Replies with a code and the flags that identify the request. "" sends no reply. */
    private static void reply(Exchange x, String code) {
        MetaFlags flags = x.request.flags();
        if (code.isEmpty()) {
            x.answer.send(Exchange.NOTHING);
        } else if (flags.count() == 0) {
            x.answer.send(code.equals("HD") ? HIT : code.equals("EN") ? MISS : line(code));
        } else {
            x.answer.text(code);
            for (int i = 0; i < flags.count(); i++) {
                name(x, flags, i);
            }
            x.answer.end().send();
        }
    }

    /** Appends the flags that all replies repeat: k and O. */
    private static void name(Exchange x, MetaFlags flags, int i) {
        if (flags.letter(i) == 'O') {
            x.answer.text(" ").bytes(flags.address(i), flags.length(i));
        } else if (flags.letter(i) == 'k') {
            x.answer.text(" k");
            if (flags.has('b')) {
                x.answer.base64(x.key().address(), x.key().length()).text(" b");
            } else {
                x.answer.bytes(x.key().address(), x.key().length());
            }
        }
    }
}
