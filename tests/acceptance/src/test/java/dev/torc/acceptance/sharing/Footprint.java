package dev.torc.acceptance.sharing;

import java.util.ArrayList;
import java.util.List;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/** The places that one event loop has used in one round, and for which commands. */
final class Footprint {
    static final int LINE = 64;

    /** An offset in an object, or a cache line outside the heap. The sets have one bit for each command. */
    static final class Place {
        final @Nullable Object object;
        final long at;
        final @Nullable Place next;
        String name;
        long writers;
        long users;

        Place(@Nullable Object object, long at, String name, @Nullable Place next) {
            this.object = object;
            this.at = at;
            this.name = name;
            this.next = next;
        }

        /** An object may begin at any multiple of 8, so all words less than a line apart may be in one line. */
        boolean mayShareLineWith(Place other) {
            return object == other.object && Math.abs((at & -8) - (other.at & -8)) < LINE;
        }
    }

    /** A table of its own, because the JDK's are probed, and each access of the server comes here. */
    private final @Nullable Place[] buckets = new Place[1 << 13];

    private final List<Place> written = new ArrayList<>();

    void add(@Nullable Object object, long at, String name, int command, boolean writes) {
        int bucket = bucket(object, at);
        Place place = buckets[bucket];
        while (place != null && (place.object != object || place.at != at)) {
            place = place.next;
        }
        if (place == null) {
            place = new Place(object, at, name, buckets[bucket]);
            buckets[bucket] = place;
        }
        place.users |= 1L << command;
        if (writes) {
            if (place.writers == 0) {
                place.name = name;
                written.add(place);
            }
            place.writers |= 1L << command;
        }
    }

    /** Tells of each place written here, with each place of another loop that may be in the same cache line. */
    void meet(Footprint other, BiConsumer<Place, Place> conflicts) {
        for (Place place : written) {
            for (long near = place.at - LINE; near <= place.at + LINE; near += LINE) {
                for (Place used = other.buckets[bucket(place.object, near)]; used != null; used = used.next) {
                    if (place.mayShareLineWith(used)) {
                        conflicts.accept(place, used);
                    }
                }
            }
        }
    }

    private int bucket(@Nullable Object object, long at) {
        return System.identityHashCode(object) + (int) (at >> 6) & buckets.length - 1;
    }
}
