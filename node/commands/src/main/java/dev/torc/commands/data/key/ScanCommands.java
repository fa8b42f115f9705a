package dev.torc.commands.data.key;

import dev.torc.commands.call.Call;
import dev.torc.commands.call.environment.Cluster;
import dev.torc.commands.data.collection.ScanOptions;
import dev.torc.commands.feature.hosting.ScanCursor;
import dev.torc.heap.SharedHeap;
import dev.torc.memory.Memory;
import dev.torc.protocol.reply.Reply;
import dev.torc.protocol.text.Glob;
import dev.torc.store.Keyspace;
import dev.torc.store.KeyspaceWalks;
import dev.torc.store.Record;
import dev.torc.store.hashing.Slots;
import dev.torc.store.types.ValueType;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;

/** SCAN, KEYS and RANDOMKEY. */
final class ScanCommands {

    /** Most bytes of keys that one SCAN collects, whatever its COUNT. The cursor continues from there. */
    private static final long COLLECTED_BYTES_MAX = 16 << 20;

    private static final int WALKED_AT_ONCE = 1000;

    /** How many random keys are tried until one may be shown. */
    private static final int DRAWS_MAX = 100;

    private static final int OBJECT_BYTES = 24;

    private ScanCommands() {}

    static void scan(Call call) {
        long cursor = ScanOptions.cursor(call, 1);
        ScanOptions options = ScanOptions.parse(call, 2, ScanOptions.KEYS);
        Found found = new Found(call, options);
        long left = options.count();
        boolean isPortable = call.client().hosted() != null;
        if (isPortable) {
            ScanCursor portable = ScanCursor.of(cursor);
            cursor = positionOf(portable, call);
            left = Math.max(left, portable.isRounded() ? ScanCursor.COUNT_IF_ROUNDED : 0);
        }
        do {
            long step = Math.min(left, WALKED_AT_ONCE);
            cursor = call.keyspace().walks().scan(call.db(), cursor, step, call.nowMs(), found);
            left -= step;
        } while (cursor != 0
                && left > 0
                && found.bytes < COLLECTED_BYTES_MAX
                && (found.bytes < SharedHeap.SMALL_BYTES || SharedHeap.PROCESS.hasRoom(0, found.bytes)));
        Reply reply = call.reply();
        reply.array(2);
        reply.bulk(Long.toUnsignedString(
                isPortable && cursor != 0 ? ScanCursor.number(true, shortProcess(call), cursor) : cursor));
        reply.bulks(found.keys);
    }

    /** Reads a proxy's cursor. Each process orders a slot's keys differently, so another's cursor repeats its slot. */
    private static long positionOf(ScanCursor cursor, Call call) {
        if (!cursor.bySlots()) {
            return 0;
        }
        return cursor.node() == shortProcess(call)
                ? cursor.position()
                : KeyspaceWalks.cursorOfSlot((int) KeyspaceWalks.slotOfCursor(cursor.position()));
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
                && (cluster == null || cluster.view().has(keyspace.whole().home(call.db(), Slots.of(key, length))))
                && !keyspace.isOutdated(call.db(), record, call.nowMs());
    }

    private static long keyAddress(long record) {
        return Record.keyAddress(record, Record.layout(record));
    }

    private static int keyLength(long record) {
        return Record.keyLength(Record.layout(record));
    }

    /** The keys that one SCAN collects. */
    private static final class Found implements KeyspaceWalks.Visitor {
        final List<byte[]> keys = new ArrayList<>();
        /** Bytes of the heap that the keys take. */
        long bytes;

        private final Call call;
        private final ScanOptions options;

        Found(Call call, ScanOptions options) {
            this.call = call;
            this.options = options;
        }

        @Override
        public void visit(long record) {
            if (isShown(call, record, options.pattern())
                    && (options.type() == null
                            || ValueType.ofRecord(record).name().equalsIgnoreCase(options.type()))) {
                byte[] key = Memory.toArray(keyAddress(record), keyLength(record));
                keys.add(key);
                bytes += key.length + OBJECT_BYTES;
            }
        }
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
