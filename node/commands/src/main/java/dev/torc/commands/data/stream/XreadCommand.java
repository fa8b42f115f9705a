package dev.torc.commands.data.stream;

import dev.torc.commands.call.Call;
import dev.torc.commands.call.CommandException;
import dev.torc.commands.call.KeyWaiter;
import dev.torc.store.Partition.Access;
import dev.torc.store.Record;
import dev.torc.values.stream.Stream;
import dev.torc.values.stream.StreamId;
import java.util.HashMap;
import java.util.Map;

/** XREAD: reads entries after an id from several streams, or with {@code +} the last one. It can wait for entries. */
final class XreadCommand implements KeyWaiter {
    private final ReadOptions options;

    /** For each key, the id after which entries are wanted. */
    private final StreamId[] after;

    /** The id that each {@code $} stands for, by argument, once a hosted client is blocked. */
    private Map<Integer, String> resolved = Map.of();

    private XreadCommand(ReadOptions options) {
        this.options = options;
        this.after = new StreamId[options.keys];
    }

    static void read(Call call) {
        ReadOptions options = ReadOptions.read(call, false);
        XreadCommand command = new XreadCommand(options);
        command.readIds(call);
        if (!command.reply(call)) {
            if (options.timeoutMs == ReadOptions.NO_WAIT) {
                call.reply().nullArray();
            } else {
                if (call.client().hosted() != null) {
                    command.resolveIds(call);
                }
                call.await(Record.STREAM, options.firstKey, options.keys, options.timeoutMs, command);
            }
        }
    }

    private void readIds(Call call) {
        for (int i = 0; i < options.keys; i++) {
            Stream stream = call.openStream(call.key(options.firstKey + i), Access.READ);
            int argument = options.firstId() + i;
            if (call.is(argument, "$") || call.is(argument, "+")) {
                after[i] = call.is(argument, "$") ? stream.lastId() : StreamId.MIN;
            } else if (call.is(argument, ">")) {
                throw new CommandException(StreamErrors.NEW_OF_XREAD);
            } else {
                after[i] = Ids.one(call, argument);
            }
        }
    }

    private void resolveIds(Call call) {
        resolved = new HashMap<>();
        for (int i = 0; i < options.keys; i++) {
            if (call.is(options.firstId() + i, "$")) {
                resolved.put(options.firstId() + i, after[i].toString());
            }
        }
    }

    /** Replies with the entries of all streams that have any. Returns false if none has. */
    private boolean reply(Call call) {
        int found = 0;
        long begin = call.reply().beginDeferred();
        for (int i = 0; i < options.keys; i++) {
            int key = options.firstKey + i;
            Stream stream = call.openStream(call.key(key), Access.READ);
            if (stream.topId().compareTo(after[i]) > 0) {
                ReadOptions.header(call, key);
                int from = call.is(options.firstId() + i, "+") ? stream.end() - 1 : stream.from(after[i].next());
                int n = (int) Math.min(stream.end() - from, options.count);
                call.reply().array(n);
                StreamReply.write(call.reply(), stream, from, from + n, false);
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
        if (changed.topId().compareTo(awaited(key)) <= 0) {
            return false;
        }
        for (int i = 0; i < options.keys; i++) {
            call.openStream(call.key(options.firstKey + i), Access.READ); // fails before the reply begins
        }
        return reply(call);
    }

    @Override
    public Map<Integer, String> resolvedArguments() {
        return resolved;
    }

    @Override
    public StreamId awaited(int key) {
        return after[key - options.firstKey];
    }
}
