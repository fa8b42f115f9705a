package dev.torc.commands.data.key;

import dev.torc.commands.call.Call;
import dev.torc.commands.call.environment.Cluster;
import dev.torc.commands.data.collection.KeyPage;
import dev.torc.commands.data.collection.ScanOptions;
import dev.torc.commands.feature.hosting.ScanCursor;
import dev.torc.commands.feature.shield.ShieldedReads;
import dev.torc.protocol.reply.Reply;
import dev.torc.protocol.text.Glob;
import dev.torc.store.Keyspace;
import dev.torc.store.KeyspaceWalks;
import dev.torc.store.Record;
import java.util.HexFormat;

/** SCAN, KEYS and RANDOMKEY. */
final class ScanCommands {

    /** How many random keys are tried until one may be shown. */
    private static final int DRAWS_MAX = 100;

    private ScanCommands() {}

    static void scan(Call call) {
        long cursor = ScanOptions.cursor(call, 1);
        ScanOptions options = ScanOptions.parse(call, 2, ScanOptions.KEYS);
        KeyPage page = new KeyPage(call, options.type(), record -> isShown(call, record, options.pattern()));
        long count = options.count();
        boolean isPortable = hidesFailovers(call);
        if (isPortable) {
            ScanCursor portable = ScanCursor.of(cursor);
            cursor = positionOf(portable, call);
            count = Math.max(count, portable.isRounded() ? ScanCursor.COUNT_IF_ROUNDED : 0);
        }
        cursor = page.fill(cursor, count, _ -> false);
        ShieldedReads.listed(call, options.pattern());
        page.reply(Long.toUnsignedString(
                isPortable && cursor != 0 ? ScanCursor.number(true, shortProcess(call), cursor) : cursor));
    }

    /** Whether the cursor may go unchanged to a proxy's client, whose next call may reach another process. */
    private static boolean hidesFailovers(Call call) {
        return call.client().hosted() != null
                || call.inScript() && call.server().cluster() != null;
    }

    /** Reads a proxy's cursor. Each process orders a slot's keys differently, so another's cursor repeats its slot. */
    private static long positionOf(ScanCursor cursor, Call call) {
        if (!cursor.bySlots()) {
            return 0;
        }
        if (cursor.node() == shortProcess(call)) {
            return cursor.position();
        }
        return KeyspaceWalks.cursorOfSlot((int) KeyspaceWalks.slotOfCursor(cursor.position()));
    }

    private static int shortProcess(Call call) {
        return HexFormat.fromHexDigits(call.server().process().runId(), 0, 3);
    }

    /**
     * Whether a key may be shown. In a cluster a node may have keys of slots that are moving; only the slot's owner
     * shows them. Nobody shows the keys that INVALIDATE MATCH has yet to delete.
     *
     * @param pattern the argument with the pattern that the key must match, or 0
     */
    private static boolean isShown(Call call, long record, int pattern) {
        long key = keyAddress(record);
        int length = keyLength(record);
        Cluster cluster = call.server().cluster();
        Keyspace keyspace = call.keyspace();
        return (pattern == 0 || Glob.matches(call.address(pattern), call.length(pattern), key, length, false))
                && (cluster == null || cluster.view().has(keyspace.homeOf(call.db(), record)))
                && !keyspace.isOutdated(call.db(), record, call.nowMs());
    }

    private static long keyAddress(long record) {
        return Record.keyAddress(record, Record.layout(record));
    }

    private static int keyLength(long record) {
        return Record.keyLength(Record.layout(record));
    }

    /** Runs KEYS while other threads change keys. A key that exists all the time is replied once. */
    static void keys(Call call) {
        Reply reply = call.reply();
        long begin = reply.beginDeferred();
        long[] found = new long[1];
        int pattern = Glob.matchesEverything(call.address(1), call.length(1)) ? 0 : 1;
        call.keyspace().walks().forEach(call.db(), call.nowMs(), record -> {
            if (isShown(call, record, pattern)) {
                reply.bulk(keyAddress(record), keyLength(record));
                found[0]++;
            }
        });
        ShieldedReads.listed(call, pattern);
        reply.endArray(begin, found[0]);
    }

    static void randomKey(Call call) {
        KeyspaceWalks walks = call.keyspace().walks();
        FirstShown first = new FirstShown(call);
        boolean any = true;
        for (int draw = 0; any && !first.hasEnough() && draw < DRAWS_MAX; draw++) {
            any = walks.randomRecord(call.db(), call.nowMs(), call.server().random(), first);
        }
        if (any && !first.hasEnough()) { // nearly all keys are hidden
            walks.forEach(call.db(), call.nowMs(), first);
        }
        if (!first.hasEnough()) {
            call.reply().nullValue();
        }
    }

    /** Replies with the first visited key that may be shown. */
    private static final class FirstShown implements KeyspaceWalks.Visitor {
        private final Call call;
        private boolean hasReplied;

        FirstShown(Call call) {
            this.call = call;
        }

        @Override
        public void visit(long record) {
            if (!hasReplied && isShown(call, record, 0)) {
                call.reply().bulk(keyAddress(record), keyLength(record));
                hasReplied = true;
            }
        }

        @Override
        public boolean hasEnough() {
            return hasReplied;
        }
    }
}
