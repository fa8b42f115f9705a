package dev.torc.commands.data.stream;

import dev.torc.commands.call.Call;
import dev.torc.commands.call.KeyWaiter;
import dev.torc.store.Partition.Access;
import dev.torc.store.Record;
import dev.torc.values.stream.Stream;
import dev.torc.values.stream.StreamId;

/** XREAD: reads entries after an id from several streams, or with {@code +} the last one. It can wait for entries. */
final class Reading implements KeyWaiter {
    private final ReadOptions options;

    /** For each key, the id after which entries are wanted. */
    private final StreamId[] after;

    private Reading(ReadOptions options) {
        this.options = options;
        this.after = new StreamId[options.keys];
    }

    static void read(Call call) {
        ReadOptions options = ReadOptions.read(call, false);
        if (options == null) {
            return;
        }
        Reading reading = new Reading(options);
        if (reading.readIds(call) && !reading.reply(call)) {
            if (options.timeoutMs == ReadOptions.NO_WAIT) {
                call.reply().nullArray();
            } else {
                call.await(Record.STREAM, options.firstKey, options.keys, options.timeoutMs, reading);
            }
        }
    }

    private boolean readIds(Call call) {
        for (int i = 0; i < options.keys; i++) {
            Stream stream = call.openStream(call.key(options.firstKey + i), Access.READ);
            if (stream == null) {
                return false;
            }
            int argument = options.firstId() + i;
            if (call.is(argument, "$") || call.is(argument, "+")) {
                after[i] = call.is(argument, "$") ? stream.lastId() : StreamId.MIN;
                continue;
            }
            if (call.is(argument, ">")) {
                call.reply().error(StreamErrors.NEW_OF_XREAD);
                return false;
            }
            StreamId id = Ids.one(call, argument);
            if (id == null) {
                return false;
            }
            after[i] = id;
        }
        return true;
    }

    /** Replies with the entries of all streams that have any. Returns false if none has. */
    private boolean reply(Call call) {
        int found = 0;
        long begin = call.reply().beginDeferred();
        for (int i = 0; i < options.keys; i++) {
            int key = options.firstKey + i;
            Stream stream = call.openStream(call.key(key), Access.READ);
            if (stream != null && stream.topId().compareTo(after[i]) > 0) {
                ReadOptions.header(call, key);
                int from = call.is(options.firstId() + i, "+") ? stream.end() - 1 : stream.from(after[i].next());
                int n = (int) Math.min(stream.end() - from, options.count);
                call.reply().array(n);
                EntryReplies.entries(call.reply(), stream, from, from + n);
                found++;
            }
        }
        return ReadOptions.end(call, begin, found);
    }

    /**
     * As in Redis, the reply has all streams with new entries, and another key that is no stream any more is an error.
     */
    @Override
    public boolean ready(Call call, int key) {
        Stream changed = call.openStream(call.key(key), Access.PEEK);
        if (changed != null && changed.topId().compareTo(awaited(key)) <= 0) {
            return false;
        }
        for (int i = 0; changed != null && i < options.keys; i++) {
            changed = call.openStream(call.key(options.firstKey + i), Access.READ);
        }
        return changed == null || reply(call);
    }

    @Override
    public StreamId awaited(int key) {
        return after[key - options.firstKey];
    }
}
