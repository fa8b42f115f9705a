package dev.torc.commands.feature.blocking;

import dev.torc.commands.call.OpaqueValues;
import dev.torc.store.Change.Cause;
import dev.torc.store.Partition;
import dev.torc.store.Record;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The commands that wait for one key, in the order in which they came. Commands that wait for the same thing form a
 * line, and a change of the key visits each line only as far as it can serve it. Guarded by the lock of the key's
 * partition.
 */
public final class WaitQueue implements KeyObserver {
    /**
     * What the commands of a line wait for.
     *
     * @param needsKey whether they end when the key goes
     * @param part see {@link dev.torc.commands.call.KeyWaiter#awaited}
     */
    private record Wish(
            int type, boolean needsKey, @Nullable Object part) {
        boolean concerns(int typeOfKey) {
            return isMetBy(typeOfKey) || needsKey;
        }

        /** Only FETCH waits for a string, and it takes a JSON document too. */
        boolean isMetBy(int typeOfKey) {
            return type == typeOfKey || type == Record.STRING && OpaqueValues.isDocument(typeOfKey);
        }
    }

    private record Place(BlockedCommand command, Wish wish) {}

    private final ObservedKey key;
    private final PartitionWaits waits;
    private final TreeMap<Long, Place> commands = new TreeMap<>();
    private final Map<Wish, TreeMap<Long, Place>> lines = new LinkedHashMap<>();

    /** Whether {@link PartitionWaits} has the key as ready. */
    private boolean isReady;

    /** How many of the commands end when the key goes. */
    private int needing;

    private WaitQueue(ObservedKey key, PartitionWaits waits) {
        this.key = key;
        this.waits = waits;
    }

    /** Returns the queue of a key, or null if no command waits for it. */
    public static @Nullable WaitQueue of(ObservedKey key) {
        return (WaitQueue) key.observer(WaitQueue.class);
    }

    /** Returns whether commands wait for a key with this hash. */
    public static boolean isAwaited(Partition partition, int db, long hash) {
        return ObservedKeys.isObserved(partition, db, hash, WaitQueue.class);
    }

    /**
     * Lets a command wait for a key, unless it does so already.
     *
     * @param argument the command's argument with the key's name
     */
    public static void add(BlockedCommand command, int argument, Partition partition, int db, long hash, byte[] name) {
        ObservedKey key = ObservedKeys.open(partition, db, hash, name);
        WaitQueue queue = of(key);
        if (queue == null) {
            queue = new WaitQueue(key, command.all.waitsOf(partition));
            key.add(WaitQueue.class, queue);
            command.all.keys.incrementAndGet();
        }
        Wish wish = new Wish(command.type, command.waiter.needsKey(), command.waiter.awaited(argument));
        Place place = new Place(command, wish);
        if (queue.commands.putIfAbsent(command.number, place) == null) {
            queue.lines.computeIfAbsent(wish, same -> new TreeMap<>()).put(command.number, place);
            command.entered(queue, argument);
            queue.waits.reach(command.locks, 1);
            if (wish.needsKey && queue.needing++ == 0) {
                command.all.neededKeys.incrementAndGet();
            }
        }
    }

    void remove(BlockedCommand command) {
        Wish wish = Objects.requireNonNull(commands.remove(command.number)).wish;
        TreeMap<Long, Place> line = Objects.requireNonNull(lines.get(wish));
        line.remove(command.number);
        if (line.isEmpty()) {
            lines.remove(wish);
        }
        waits.reach(command.locks, -1);
        if (wish.needsKey && --needing == 0) {
            command.all.neededKeys.decrementAndGet();
        }
        if (commands.isEmpty()) {
            command.all.keys.decrementAndGet();
            key.remove(WaitQueue.class);
            ObservedKeys.tidy(key);
        }
    }

    public ObservedKey key() {
        return key;
    }

    /** Returns the first command with a higher number, or null. */
    public @Nullable BlockedCommand after(long number) {
        Map.Entry<Long, Place> next = commands.higherEntry(number);
        return next == null ? null : next.getValue().command;
    }

    /** Runs a waiting command. */
    public interface Runner {
        /**
         * Returns false if the command was asked and is not ready.
         *
         * @param hasValue whether the key has a value of the command's type; otherwise it has lost it
         */
        boolean run(BlockedCommand command, boolean hasValue);
    }

    /** Runs the commands that the key concerns now, in the order in which they came. */
    public void serve(long nowMs, Runner runner) {
        isReady = false;
        TreeMap<Long, Place> heads = new TreeMap<>();
        lines.values()
                .forEach(line -> heads.put(line.firstKey(), line.firstEntry().getValue()));
        while (!heads.isEmpty()) {
            Place head = heads.pollFirstEntry().getValue();
            int type = key.typeNow(nowMs);
            if (!head.wish.concerns(type)) {
                continue;
            }
            boolean notReady = head.command.isWaiting() && !runner.run(head.command, head.wish.isMetBy(type));
            TreeMap<Long, Place> line = notReady && head.wish.part != null ? null : lines.get(head.wish);
            Map.Entry<Long, Place> next = line == null ? null : line.higherEntry(head.command.number);
            if (next != null) {
                heads.put(next.getKey(), next.getValue());
            }
        }
    }

    @Override
    public void changed(Cause cause) {
        noteValue();
    }

    @Override
    public void leaving() {
        noteValue();
    }

    @Override
    public void arrived(boolean isVolatile) {
        noteValue();
    }

    /** Marks the key as ready if it has a value that a command wants, or has lost one that a command needs. */
    private void noteValue() {
        if (!isReady) {
            int type = key.typeDeadOrAlive();
            isReady = lines.keySet().stream().anyMatch(wish -> wish.concerns(type));
            if (isReady) {
                waits.addReady(key);
            }
        }
    }
}
