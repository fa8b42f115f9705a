package dev.torc.commands.data.key;

import dev.torc.commands.call.Call;
import dev.torc.commands.call.CommandException;
import dev.torc.commands.call.environment.Cluster;
import dev.torc.commands.data.collection.ScanOptions;
import dev.torc.memory.Memory;
import dev.torc.protocol.reply.Errors;
import dev.torc.protocol.reply.Reply;
import dev.torc.protocol.text.Glob;
import dev.torc.protocol.text.Numbers;
import dev.torc.store.Keyspace;
import dev.torc.store.KeyspaceWalks;
import dev.torc.store.Record;
import dev.torc.store.Slots;
import dev.torc.store.types.ValueType;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** SCAN, KEYS and RANDOMKEY. */
final class Walks {

    /** Most bytes of keys that one SCAN collects, whatever its COUNT. The cursor continues from there. */
    private static final long COLLECTED_BYTES_MAX = 16 << 20;

    private static final int WALKED_AT_ONCE = 1000;

    /** How many random keys are tried until one may be shown. */
    private static final int DRAWS_MAX = 100;

    private static final int OBJECT_BYTES = 24;

    private Walks() {}

    static void scan(Call call) {
        if (!Numbers.isCursor(call.address(1), call.lengthToZero(1))) {
            throw new CommandException(Errors.BAD_CURSOR);
        }
        ScanOptions options = ScanOptions.parse(call, 2, ScanOptions.KEYS);
        collect(call, Numbers.parseCursor(call.address(1), call.lengthToZero(1)), options);
    }

    private static void collect(Call call, long from, ScanOptions options) {
        Keyspace keyspace = call.keyspace();
        Found found = new Found(call, options.pattern(), options.type());
        long cursor = from;
        long left = options.count();
        do {
            long step = Math.min(left, WALKED_AT_ONCE);
            cursor = keyspace.walks().scan(call.db(), cursor, step, call.nowMs(), found);
            left -= step;
        } while (cursor != 0 && left > 0 && found.bytes < COLLECTED_BYTES_MAX);
        Reply reply = call.reply();
        reply.array(2);
        reply.bulk(Long.toUnsignedString(cursor));
        reply.array(found.keys.size());
        for (byte[] key : found.keys) {
            reply.bulk(key);
        }
    }

    /**
     * Whether a key may be shown. In a cluster a node may have keys of slots that are moving; only the slot's owner
     * shows them. Nobody shows the keys that INVALIDATE MATCH has yet to delete.
     */
    private static boolean isShown(Call call, long record, long key, int length) {
        Cluster cluster = call.server().cluster();
        Keyspace keyspace = call.keyspace();
        return (cluster == null || cluster.view().has(keyspace.whole().home(call.db(), Slots.of(key, length))))
                && !keyspace.isOutdated(call.db(), record, call.nowMs());
    }

    /** The keys that one SCAN collects. */
    private static final class Found implements KeyspaceWalks.Visitor {
        final List<byte[]> keys = new ArrayList<>();
        /** Bytes of the heap that the keys take. */
        long bytes;

        private final Call call;
        private final int pattern;
        private final @Nullable String type;

        Found(Call call, int pattern, @Nullable String type) {
            this.call = call;
            this.pattern = pattern;
            this.type = type;
        }

        @Override
        public void visit(long record) {
            if (!isMatched(record)) {
                return;
            }
            if (type == null || ValueType.ofRecord(record).name().equals(type)) {
                long layout = Record.layout(record);
                byte[] key = Memory.toArray(Record.keyAddress(record, layout), Record.keyLength(layout));
                keys.add(key);
                bytes += key.length + OBJECT_BYTES;
            }
        }

        private boolean isMatched(long record) {
            long layout = Record.layout(record);
            long key = Record.keyAddress(record, layout);
            int length = Record.keyLength(layout);
            return (pattern == 0 || matches(call, pattern, key, length)) && isShown(call, record, key, length);
        }
    }

    private static boolean matches(Call call, int pattern, long key, int length) {
        return Glob.matches(call.address(pattern), call.length(pattern), key, length, false);
    }

    /** Runs KEYS while other threads change keys. A key that exists all the time is replied once. */
    static void keys(Call call) {
        Reply reply = call.reply();
        long begin = reply.beginDeferred();
        long[] found = new long[1];
        boolean all = Glob.matchesEverything(call.address(1), call.length(1));
        call.keyspace().walks().forEach(call.db(), call.nowMs(), record -> {
            long layout = Record.layout(record);
            long address = Record.keyAddress(record, layout);
            int length = Record.keyLength(layout);
            if ((all || matches(call, 1, address, length)) && isShown(call, record, address, length)) {
                reply.bulk(address, length);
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
            long layout = Record.layout(record);
            long key = Record.keyAddress(record, layout);
            if (!hasReplied && isShown(call, record, key, Record.keyLength(layout))) {
                call.reply().bulk(key, Record.keyLength(layout));
                hasReplied = true;
            }
        }

        @Override
        public boolean hasEnough() {
            return hasReplied;
        }
    }
}
