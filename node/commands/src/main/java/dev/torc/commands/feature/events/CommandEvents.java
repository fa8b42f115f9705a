package dev.torc.commands.feature.events;

import dev.torc.commands.call.Call;
import dev.torc.memory.Memory;
import dev.torc.memory.NativeBuffer;
import dev.torc.settings.KeyspaceEventsSetting;
import dev.torc.store.Partition;
import dev.torc.store.ProvisionalMark;
import dev.torc.store.Record;
import dev.torc.store.hashing.Hasher;
import dev.torc.store.hashing.Key;
import dev.torc.store.types.ValueType;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.SequencedSet;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Publishes the events of a command that has run and changed keys, for its {@link EventNames.Rule}.
 *
 * @param changed the keys in the order of their first changes; at least one
 * @param formerTypes null unless somebody wants to hear of overwritten keys
 */
record CommandEvents(
        KeyEvents events,
        Call call,
        SequencedSet<ChangedKey> changed,
        @Nullable FormerTypes formerTypes) {

    void publish(int ofClass, String event, ChangedKey key) {
        events.publish(ofClass, event, key.db(), key.name());
    }

    /** Publishes an event of the key in argument {@code i}, if the command has changed it. */
    void publish(int ofClass, String event, int i) {
        changedAt(i).ifPresent(key -> publish(ofClass, event, key));
    }

    /** Publishes an event of a hash whose arguments from 2 on are pairs of a field and a value. */
    void publishOfHash(String event, ChangedKey key) {
        List<byte[]> fields = new ArrayList<>();
        for (int i = 2; events.wantsFields() && i < call.count(); i += 2) {
            fields.add(Memory.toArray(call.address(i), call.length(i)));
        }
        events.publishOfHash(event, key.db(), key.name(), fields);
    }

    /** Publishes that the new value of a key has replaced another, if there was one. */
    void overwritten(ChangedKey key) {
        long record = formerTypes == null ? 0 : find(key);
        if (formerTypes == null || record == 0) {
            return;
        }
        String type = ValueType.ofRecord(record).name();
        String before = formerTypes.replace(key.name(), type);
        if (before != null) {
            publish(KeyspaceEventsSetting.OVERWRITTEN, "overwritten", key);
            if (!before.equals(type)) {
                publish(KeyspaceEventsSetting.TYPE_CHANGED, "type_changed", key);
            }
        }
    }

    /** Publishes the same for the key in argument {@code i}, if the command has changed it. */
    void overwritten(int i) {
        changedAt(i).ifPresent(this::overwritten);
    }

    /** Returns the key in argument {@code i}, if the command has changed it in the client's database. */
    Optional<ChangedKey> changedAt(int i) {
        ChangedKey key = new ChangedKey(call.db(), Memory.toArray(call.address(i), call.length(i)));
        return Optional.of(key).filter(changed::contains);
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
        return record != 0 && ProvisionalMark.clientExpireAtMs(record) != Record.NEVER;
    }

    /** Returns the key's record, or 0. */
    private long find(ChangedKey changedKey) {
        byte[] name = changedKey.name();
        try (NativeBuffer copy = NativeBuffer.copyOf(name)) {
            Hasher hasher = call.keyspace().hasher();
            Key key = new Key().set(copy.address(), name.length, hasher);
            return call.keyspace().partitionOf(key).find(changedKey.db(), key, call.nowMs(), Partition.Access.OBSERVE);
        }
    }

    /** Whether argument {@code i} is one of these words. */
    boolean isWord(int i, String... words) {
        return i < call.count() && Arrays.stream(words).anyMatch(word -> call.is(i, word));
    }

    /** Whether an argument from {@code i} on is one of these words. */
    boolean hasWord(int i, String... words) {
        return IntStream.range(i, call.count()).anyMatch(at -> isWord(at, words));
    }
}
