package dev.torc.commands.feature.blocking;

import dev.torc.memory.Memory;
import dev.torc.memory.NativeBuffer;
import dev.torc.store.Change.Cause;
import dev.torc.store.Keyspace;
import dev.torc.store.Partition;
import dev.torc.store.Record;
import dev.torc.store.hashing.Hasher;
import dev.torc.store.hashing.Key;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;

/**
 * A key, existing or not, with its observers. {@link ObservedKeys} creates and removes it. Guarded by its partition's
 * lock.
 */
public final class ObservedKey {
    private static final KeyObserver[] NONE = {};

    final Partition partition;
    final int db;
    public final long hash;
    final byte[] name;

    /** The next key with the same hash. */
    @Nullable ObservedKey next;

    /** How many clients watch the key. */
    int watchers;

    private final Map<Object, KeyObserver> observers = new LinkedHashMap<>();

    ObservedKey(Partition partition, int db, long hash, byte[] name, @Nullable ObservedKey next) {
        this.partition = partition;
        this.db = db;
        this.hash = hash;
        this.name = name;
        this.next = next;
    }

    /** Returns the slot whose shard owns the key. */
    public int homeSlot(Keyspace keyspace) {
        return keyspace.whole().home(db, Hasher.slot(hash));
    }

    boolean is(int inDb, byte[] itsName) {
        return db == inDb && Arrays.equals(name, itsName);
    }

    boolean is(int inDb, long address, int length) {
        return db == inDb && name.length == length && Memory.startsWith(address, name);
    }

    // ---- observers

    /** @param owner identifies the observer; each owner has at most one */
    void add(Object owner, KeyObserver observer) {
        observers.put(owner, observer);
    }

    /** Removes an observer. The caller then calls {@link ObservedKeys#tidy}. */
    void remove(Object owner) {
        observers.remove(owner);
    }

    /** Returns the observer of an owner, or null. */
    @Nullable KeyObserver observer(Object owner) {
        return observers.get(owner);
    }

    boolean isEmpty() {
        return observers.isEmpty();
    }

    void changed(Cause cause) {
        tell(observer -> observer.changed(cause));
    }

    void outdated() {
        tell(KeyObserver::outdated);
    }

    void leaving() {
        tell(KeyObserver::leaving);
    }

    void arrived() {
        long record = record();
        boolean isVolatile = Record.expireAtMs(record, Record.layout(record)) != Record.NEVER;
        tell(observer -> observer.arrived(isVolatile));
    }

    private void tell(Consumer<KeyObserver> event) {
        for (KeyObserver observer : observers.values().toArray(NONE)) { // an observer may remove itself
            event.accept(observer);
        }
    }

    // ---- the key

    /** Returns whether the key has a record, expired or not. */
    boolean isPresent() {
        return record() != 0;
    }

    /** Returns whether the key exists now. An expired key does not. */
    boolean isAlive(long nowMs) {
        return typeNow(nowMs) != 0;
    }

    /** Returns the type of the key's record, or 0 if the key does not exist. */
    public int typeNow(long nowMs) {
        return type(onKey(key -> partition.find(db, key, nowMs, Partition.Access.OBSERVE)));
    }

    /** Returns the type of the key's record even if it has expired, or 0 if there is none. */
    int typeDeadOrAlive() {
        return type(record());
    }

    private long record() {
        return onKey(key -> partition.findDeadOrAlive(db, key));
    }

    private static int type(long record) {
        return record == 0 ? 0 : Record.type(record);
    }

    private long onKey(ToLongFunction<Key> question) {
        try (NativeBuffer copy = NativeBuffer.copyOf(name)) {
            return question.applyAsLong(new Key().set(copy.address(), name.length, hash));
        }
    }
}
