package dev.torc.commands.feature.server;

import dev.torc.commands.call.Call;
import dev.torc.commands.call.CommandException;
import dev.torc.commands.call.Options;
import dev.torc.commands.feature.stats.BigKeys;
import dev.torc.commands.feature.stats.CommandStats;
import dev.torc.commands.feature.stats.HotKeys;
import dev.torc.commands.feature.stats.LoopStats;
import dev.torc.memory.NativeBuffer;
import dev.torc.protocol.reply.Errors;
import dev.torc.protocol.reply.Reply;
import dev.torc.store.Keyspace;
import dev.torc.store.Partition;
import dev.torc.store.Partition.Access;
import dev.torc.store.SlotCounts;
import dev.torc.store.hashing.Key;
import dev.torc.store.hashing.Slots;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/** TORC: commands that Redis does not have. */
final class TorcCommand {
    private static final long SHOWN_BY_DEFAULT = 10;

    private TorcCommand() {}

    /** Returns how many entries are asked for. */
    private static long count(Call call) {
        if (call.count() == 2) {
            return SHOWN_BY_DEFAULT;
        }
        if (call.count() != 4 || !call.is(2, "count")) {
            throw new CommandException(Errors.SYNTAX);
        }
        return Options.requireAtLeast(call, 3, 1, Errors.COUNT_NOT_POSITIVE);
    }

    // ---- HOTKEYS

    /**
     * TORC HOTKEYS [COUNT n] [MIN usesPerSecond]. A key is shown by its guaranteed uses, without the possible error.
     */
    static void hotKeys(Call call) {
        long count = SHOWN_BY_DEFAULT;
        long min = 0;
        for (int i = 2; i < call.count(); i += 2) {
            boolean hasOperand = i + 1 < call.count();
            if (hasOperand && call.is(i, "count")) {
                count = Options.requireAtLeast(call, i + 1, 1, Errors.COUNT_NOT_POSITIVE);
            } else if (hasOperand && call.is(i, "min")) {
                min = Options.requireAtLeast(call, i + 1, 1, ServerErrors.MIN_NOT_POSITIVE);
            } else {
                throw new CommandException(Errors.SYNTAX);
            }
        }
        long least = min;
        List<HotKeys.Entry> hottest = HotKeys.hottest(LoopStats.of(call.server()).all().stream()
                        .map(loop -> loop.keys().hotKeys()))
                .filter(entry -> entry.atLeast() >= least)
                .limit(count)
                .toList();
        Reply reply = call.reply();
        reply.array(hottest.size());
        for (HotKeys.Entry entry : hottest) {
            reply.map(5);
            keyFields(call, entry.key(), entry.db());
            reply.field("uses-per-second", Math.round(entry.perSecond()));
            reply.field("uses-per-second-at-least", Math.round(entry.atLeast()));
        }
    }

    private static void keyFields(Call call, String key, int db) {
        Reply reply = call.reply();
        reply.field("key", key);
        reply.field("db", db);
        reply.field("slot", call.keyspace().homes().ofLatin1(db, key));
    }

    // ---- BIGKEYS

    static void bigKeys(Call call) {
        long count = count(call);
        Map<Long, BigKeys.Entry> byId = new HashMap<>();
        List<BigKeys> tables = BigKeys.all(call.server());
        for (BigKeys table : tables) {
            for (BigKeys.Entry entry : table.entries()) {
                if (!byId.containsKey(entry.id())) {
                    BigKeys.Entry now = new BigKeys.Entry(entry.id(), entry.db(), entry.key(), bytesNow(call, entry));
                    byId.put(entry.id(), now);
                }
            }
        }
        List<BigKeys.Entry> largest = new ArrayList<>();
        for (BigKeys.Entry entry : byId.values()) {
            if (entry.bytes() >= BigKeys.BYTES_MIN) {
                largest.add(entry);
            } else {
                tables.forEach(table -> table.forget(entry.id()));
            }
        }
        largest.sort(Comparator.comparingLong(BigKeys.Entry::bytes).reversed());
        largest = largest.subList(0, (int) Math.min(count, largest.size()));
        Reply reply = call.reply();
        reply.array(largest.size());
        for (BigKeys.Entry entry : largest) {
            reply.map(4);
            keyFields(call, entry.key(), entry.db());
            reply.field("bytes", entry.bytes());
        }
    }

    /** Returns the bytes of the entry's chunk now, or 0 if the entry has gone. */
    private static long bytesNow(Call call, BigKeys.Entry entry) {
        try (NativeBuffer name = NativeBuffer.copyOf(entry.key())) {
            Keyspace keyspace = call.keyspace();
            Key key = new Key().set(name.address(), entry.key().length(), keyspace.hasher());
            Partition partition = keyspace.partitionOf(key);
            return partition.callLocked(() -> {
                long record = partition.find(entry.db(), key, call.nowMs(), Access.OBSERVE);
                return record == 0 ? 0 : partition.memory().plainBytes(record);
            });
        }
    }

    // ---- SLOTS

    static void slots(Call call) {
        long count = count(call);
        long[] operations = operationsBySlot(call);
        int[] busiest = IntStream.range(0, Slots.COUNT)
                .filter(slot -> operations[slot] > 0)
                .boxed()
                .sorted(Comparator.comparingLong((Integer slot) -> operations[slot])
                        .reversed())
                .limit(count)
                .mapToInt(Integer::intValue)
                .toArray();
        long[] keys = SlotCounts.of(call.keyspace(), 0, Slots.COUNT - 1);
        Reply reply = call.reply();
        reply.array(busiest.length);
        for (int slot : busiest) {
            reply.map(3);
            reply.field("slot", slot);
            reply.field("operations", operations[slot]);
            reply.field("keys", keys[slot]);
        }
    }

    private static long[] operationsBySlot(Call call) {
        long[] operations = new long[Slots.COUNT];
        for (CommandStats loop : LoopStats.of(call.server()).all()) {
            for (int slot = 0; slot < Slots.COUNT; slot++) {
                operations[slot] += loop.keys().slotOperations(slot);
            }
        }
        return operations;
    }

    // ---- LOAD

    /** TORC LOAD. Reads no keys, so it can be used while the server is busy. */
    static void load(Call call) {
        long[] operations = operationsBySlot(call);
        long used = Arrays.stream(operations).filter(count -> count > 0).count();
        Reply reply = call.reply();
        reply.array(2L * used);
        for (int slot = 0; slot < operations.length; slot++) {
            if (operations[slot] > 0) {
                reply.integer(slot);
                reply.integer(operations[slot]);
            }
        }
    }
}
