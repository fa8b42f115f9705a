package dev.torc.commands.feature.events;

import dev.torc.commands.call.spec.Arguments;
import dev.torc.memory.Memory;
import dev.torc.memory.NativeBuffer;
import dev.torc.protocol.text.Numbers;
import dev.torc.settings.KeyspaceEventsSetting;
import dev.torc.store.Hasher;
import dev.torc.store.Key;
import dev.torc.store.Partition;
import dev.torc.store.Record;
import dev.torc.store.types.ValueType;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;

/** Publishes the events of one command, for its {@link EventNames.Rule}. */
final class CommandEvents {
    private final KeyEvents events;
    final CommandRun run;
    final Arguments arguments;
    final List<ChangedKey> changed;

    CommandEvents(KeyEvents events, CommandRun run) {
        this.events = events;
        this.run = run;
        this.arguments = run.arguments();
        this.changed = run.changed();
    }

    void publish(int ofClass, String event, ChangedKey key) {
        events.publish(ofClass, event, key.db(), key.name());
    }

    /** Publishes an event of the key in argument {@code i}, if the command has changed it. */
    void publish(int ofClass, String event, int i) {
        for (ChangedKey key : changed) {
            if (isArgument(key, i)) {
                publish(ofClass, event, key);
                return;
            }
        }
    }

    /** Publishes an event of a hash whose arguments from 2 on are pairs of a field and a value. */
    void publishOfHash(String event, ChangedKey key) {
        List<byte[]> fields = new ArrayList<>();
        for (int i = 2; events.wantsFields() && i < arguments.count(); i += 2) {
            fields.add(Memory.toArray(arguments.address(i), arguments.length(i)));
        }
        events.publishOfHash(event, key.db(), key.name(), fields);
    }

    /** Publishes that the new value of a key has replaced another, if there was one. */
    void overwritten(ChangedKey key) {
        FormerTypes types = run.formerTypes();
        long record = types == null ? 0 : find(key);
        if (types == null || record == 0) {
            return;
        }
        String type = ValueType.ofRecord(record).name();
        String before = types.replace(key.name(), type);
        if (before != null) {
            publish(KeyspaceEventsSetting.OVERWRITTEN, "overwritten", key);
            if (!before.equals(type)) {
                publish(KeyspaceEventsSetting.TYPE_CHANGED, "type_changed", key);
            }
        }
    }

    /** Publishes the same for the key in argument {@code i}, if the command has changed it. */
    void overwritten(int i) {
        changed.stream().filter(key -> isArgument(key, i)).forEach(this::overwritten);
    }

    boolean isArgument(ChangedKey key, int i) {
        return Arrays.equals(key.name(), Memory.toArray(arguments.address(i), arguments.length(i)));
    }

    /** Publishes "del" unless the key still exists. */
    void deletedIfGone(ChangedKey key) {
        if (isGone(key)) {
            publish(KeyspaceEventsSetting.GENERIC, "del", key);
        }
    }

    boolean isGone(ChangedKey key) {
        return find(key) == 0;
    }

    boolean hasExpiry(ChangedKey key) {
        long record = find(key);
        return record != 0 && Record.hasExpiry(record);
    }

    /** Returns the key's record, or 0. */
    private long find(ChangedKey changedKey) {
        byte[] name = changedKey.name();
        try (NativeBuffer copy = NativeBuffer.copyOf(name)) {
            Hasher hasher = run.keyspace().hasher();
            Key key = new Key().set(copy.address(), name.length, hasher);
            return run.keyspace().partitionOf(key).find(changedKey.db(), key, run.nowMs(), Partition.Access.OBSERVE);
        }
    }

    /** Returns argument {@code i} as a number. */
    int integer(int i) {
        return (int) Numbers.parseLong(arguments.address(i), arguments.length(i));
    }

    /** Whether argument {@code i} is one of these words. */
    boolean isWord(int i, String... words) {
        return i < arguments.count() && Arrays.stream(words).anyMatch(word -> arguments.is(i, word));
    }

    /** Whether an argument from {@code i} on is one of these words. */
    boolean hasWord(int i, String... words) {
        return IntStream.range(i, arguments.count()).anyMatch(at -> isWord(at, words));
    }
}
