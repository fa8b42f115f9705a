package dev.torc.commands.data.stream;

import dev.torc.commands.call.Call;
import dev.torc.commands.call.CommandException;
import dev.torc.commands.call.KeyWaiter;
import dev.torc.store.Partition.Access;
import dev.torc.store.Record;
import dev.torc.values.Collection;
import dev.torc.values.stream.Stream;
import dev.torc.values.stream.StreamId;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * XREADGROUP. With {@code >} it delivers entries that no consumer of the group has got yet, and these become pending.
 * With CLAIM it first takes over pending entries that are idle. With an id it repeats the consumer's own pending
 * entries. It can wait for entries, and runs again from its start when one of its streams has some or has lost the
 * group.
 */
final class GroupReading implements KeyWaiter {
    private static final long NS_PER_MS = 1_000_000;

    private final ReadOptions options;

    /** For each key, the id after which pending entries are wanted, or null for new entries. */
    private final @Nullable StreamId[] after;

    /** The name of the group, once the command waits without CLAIM. */
    private @Nullable ByteBuffer awaitedGroup;

    private long waitingSinceNs;

    /** When CLAIM may take the next entry. The thread that changes a stream writes this, and the client's reads it. */
    private volatile long dueMs = Long.MAX_VALUE;

    private GroupReading(ReadOptions options) {
        this.options = options;
        this.after = new StreamId[options.keys];
    }

    static void read(Call call) {
        ReadOptions options = ReadOptions.read(call, true);
        GroupReading reading = new GroupReading(options);
        if (reading.run(call)) {
            return;
        }
        if (options.timeoutMs == ReadOptions.NO_WAIT) {
            call.reply().nullArray();
        } else {
            reading.awaitedGroup = options.claims() ? null : ByteBuffer.wrap(call.bytes(options.group));
            reading.waitingSinceNs = call.server().nanoTime();
            call.await(Record.STREAM, options.firstKey, options.keys, options.timeoutMs, reading);
        }
    }

    /** Replies with the entries of all streams that have any. Returns false if none has. */
    private boolean run(Call call) {
        Collection[] rows = new Collection[options.keys];
        Stream stream = openAll(call, rows);
        int found = 0;
        long firstDueMs = Long.MAX_VALUE;
        long begin = call.reply().beginDeferred();
        for (int i = 0; i < options.keys; i++) {
            int key = options.firstKey + i;
            if (options.keys > 1) {
                openGroup(call, stream.open(rows[i]));
            }
            rows[i].countAs(0);
            long consumer = Consumers.asking(call, key, stream, options.group + 1);
            StreamId behind = after[i];
            if (behind != null) {
                ReadOptions.header(call, key);
                Deliveries.history(call, stream, consumer, behind, options.count);
                found++;
                continue;
            }
            if (options.claims()) {
                stream.group().beginQueue(call.address(options.group), call.length(options.group));
            }
            long readyAtMs = readyAtMs(stream);
            firstDueMs = Math.min(firstDueMs, readyAtMs);
            if (readyAtMs <= call.nowMs()) {
                ReadOptions.header(call, key);
                Deliveries.deliver(call, stream, consumer, options);
                found++;
            }
        }
        if (options.claims()) {
            dueMs = firstDueMs;
        }
        return ReadOptions.end(call, begin, found);
    }

    /**
     * Opens all streams and reads their ids. A key that the command names twice is opened once, as both would write.
     *
     * @return the last stream, with its group open
     */
    private Stream openAll(Call call, Collection[] rows) {
        Map<Long, Integer> byHash = options.keys == 1 ? null : new HashMap<>();
        Stream stream = null;
        for (int i = 0; i < options.keys; i++) {
            int key = options.firstKey + i;
            Integer earlier = byHash == null ? null : byHash.putIfAbsent(call.hash(key), key);
            stream = stream != null && earlier != null && call.areEqual(earlier, key)
                    ? stream.open(rows[earlier - options.firstKey])
                    : call.openStream(call.key(key), Access.READ);
            if (!openGroup(call, stream)) {
                throw new CommandException("NOGROUP No such key '" + call.textToZero(key) + "' or consumer group '"
                        + call.textToZero(options.group) + "' in XREADGROUP with GROUP option");
            }
            readId(call, i);
            rows[i] = stream.rows();
        }
        return Objects.requireNonNull(stream);
    }

    private void readId(Call call, int i) {
        int argument = options.firstId() + i;
        if (call.is(argument, "$") || call.is(argument, "+")) {
            throw new CommandException(StreamErrors.meaninglessForGroup(call.text(argument)));
        }
        if (!call.is(argument, ">")) {
            after[i] = Ids.one(call, argument);
        }
    }

    private boolean openGroup(Call call, Stream stream) {
        return stream.exists() && stream.group().open(call.address(options.group), call.length(options.group));
    }

    /** Returns from when on the stream has entries for this command, or {@link Long#MAX_VALUE}. */
    private long readyAtMs(Stream stream) {
        if (Deliveries.hasNew(stream)) {
            return 0;
        }
        return options.claims() ? Deliveries.claimableAtMs(stream, options.minIdleMs) : Long.MAX_VALUE;
    }

    @Override
    public boolean ready(Call call, int key) {
        Stream stream = call.openStream(call.key(key), Access.PEEK);
        // A group without a queue has replaced the one that CLAIM waited for, so the command must look at it anew.
        if (openGroup(call, stream) && (!options.claims() || stream.group().hasQueue())) {
            long readyAtMs = readyAtMs(stream);
            if (readyAtMs > call.nowMs()) {
                dueMs = Math.min(dueMs, readyAtMs);
                return false;
            }
        }
        return run(call);
    }

    @Override
    public void again(Call call, boolean mayRun) {
        dueMs = mayRun ? Long.MAX_VALUE : 0;
        if (mayRun && run(call)) {
            return;
        }
        long leftMs = options.timeoutMs - (call.server().nanoTime() - waitingSinceNs) / NS_PER_MS;
        long timeoutMs = options.timeoutMs == 0 ? 0 : Math.max(1, leftMs);
        call.await(Record.STREAM, options.firstKey, options.keys, timeoutMs, this);
    }

    @Override
    public boolean needsKey() {
        return true;
    }

    @Override
    public long dueMs() {
        return dueMs;
    }

    @Override
    public boolean canBecomeDue() {
        return options.claims() || dueMs == 0;
    }

    /** A command with CLAIM names nothing, so each one learns of all changes, which can make it due earlier. */
    @Override
    public @Nullable ByteBuffer awaited(int key) {
        return awaitedGroup;
    }
}
