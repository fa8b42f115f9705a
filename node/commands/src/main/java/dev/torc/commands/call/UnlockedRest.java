package dev.torc.commands.call;

import dev.torc.memory.MemoryExhaustedException;
import dev.torc.store.CollectionBuffer;
import dev.torc.values.Collection;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Work on large collections that a command leaves until its partitions are unlocked. The work reads copies.
 *
 * <p>A command that only reads ends with this work ({@link Call#finish}). A command that stores its result then runs a
 * second time under its locks ({@link Call#build}). It uses the result only if its inputs still equal the copies. So it
 * acts as if all of it had happened in the second run.
 *
 * <p>The inputs are compared with their copies so that no write has to keep a version.
 */
final class UnlockedRest {
    /** With fewer entries the work takes a few milliseconds and is done under the locks. */
    private static final int ENTRIES_MIN = 10_000;

    /** How many times cheaper it is to copy an entry than to visit it. */
    private static final int COPY_GAIN = 8;

    private final OpenCollections buffers;
    private boolean frees;
    private @Nullable Runnable waiting;
    private boolean repeats;
    private @Nullable Built built;

    /** A result, and the copies that it was built from. */
    private record Built(CollectionBuffer result, List<Collection> inputs) {
        boolean isResultOf(Collection[] current) {
            return IntStream.range(0, current.length).allMatch(i -> current[i].hasSameBlocks(inputs.get(i)));
        }
    }

    UnlockedRest(OpenCollections buffers) {
        this.buffers = buffers;
    }

    void begin(boolean locksAreFreed) {
        frees = locksAreFreed;
        waiting = null;
    }

    /** Whether the partitions are unlocked after the handler. */
    boolean frees() {
        return frees;
    }

    boolean isWaiting() {
        return waiting != null;
    }

    void run() {
        Runnable work = waiting;
        waiting = null;
        if (work != null) {
            work.run();
        }
    }

    /** Whether the handler has to run a second time, or does so now. */
    boolean repeats() {
        return repeats;
    }

    /** Frees copies and results. */
    void end() {
        repeats = false;
        built = null;
        buffers.closeBuffers();
    }

    void finishUnlocked(Runnable work) {
        waiting = work;
    }

    void finish(Collection[] from, long visited, Consumer<Collection[]> work) {
        Collection[] copies = copies(from, visited);
        if (copies == null) {
            work.accept(from);
        } else {
            waiting = () -> work.accept(copies);
        }
    }

    @Nullable CollectionBuffer build(Collection[] from, long visited, Function<Collection[], CollectionBuffer> work) {
        if (built != null && built.isResultOf(from)) {
            return built.result;
        }
        Collection[] copies = repeats ? null : copies(from, visited);
        if (copies == null) {
            buffers.closeBuffers();
            return work.apply(from);
        }
        waiting = () -> {
            try {
                built = new Built(work.apply(copies), List.of(copies));
                repeats = true;
            } catch (MemoryExhaustedException e) {
                repeats = true; // the second run needs no memory for copies
            }
        };
        return null;
    }

    /** Copies the collections. Returns null if that does not pay off, or if there is no memory. */
    private Collection @Nullable [] copies(Collection[] from, long visited) {
        long entries = 0;
        for (Collection each : from) {
            entries += each.count();
        }
        if (!frees || visited < ENTRIES_MIN || visited <= entries / COPY_GAIN) {
            return null;
        }
        Collection[] copies = new Collection[from.length];
        try {
            for (int i = 0; i < from.length; i++) {
                copies[i] = buffers.buffer().copy(from[i]);
            }
        } catch (MemoryExhaustedException e) {
            return null;
        }
        return copies;
    }
}
