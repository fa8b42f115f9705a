package dev.torc.store;

import dev.torc.store.ssd.Place;

/**
 * Ends a command that has changed nothing yet, because a value that it needs is on the SSD. The command comes again
 * when the value is in memory.
 */
public final class ValueOffloadedException extends RuntimeException {
    private final transient Place place;

    ValueOffloadedException(Place place) {
        super("a value is on the SSD", null, false, false);
        this.place = place;
    }

    public Place place() {
        return place;
    }
}
