package dev.torc.store;

import dev.torc.store.ssd.Place;
import java.util.Queue;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.function.Consumer;

/**
 * Values that came back from the SSD although memory had no room for them. They are still on the SSD, so they can leave
 * again without a write, and must do so before any key is evicted. Thread-safe.
 */
final class SsdOverdraft {
    private static final int MAX_VALUES = 16_384;

    private final Queue<Place> places = new ArrayBlockingQueue<>(MAX_VALUES);
    private volatile boolean isOpen;

    /** The oldest entry makes way, since memory has long had room for its value unless one command fetched them all. */
    void add(Place place) {
        while (!places.offer(place)) {
            places.poll();
        }
        isOpen = true;
    }

    /**
     * Hands each value to an action that frees its memory. Returns only after other threads' actions have ended too.
     */
    void repay(Consumer<Place> action) {
        if (!isOpen) {
            return;
        }
        synchronized (this) {
            for (int left = places.size(); left > 0 && places.poll() instanceof Place next; left--) {
                action.accept(next);
            }
            isOpen = false;
            if (!places.isEmpty()) {
                isOpen = true;
            }
        }
    }
}
