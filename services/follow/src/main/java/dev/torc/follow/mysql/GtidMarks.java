package dev.torc.follow.mysql;

import dev.torc.follow.apply.Digest;
import dev.torc.store.marks.Marks;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Writes a set of GTIDs as source offsets, and reads it back. Offsets are numbers, and the follower takes the lowest of
 * each partition over all shards. So each run of GTIDs has a partition, and the lowest offsets are the common part.
 *
 * <p>An origin's name does not fit into a number. A digest of it chooses the partition, and five more digits of the
 * digest end the offset. The server knows the names. Offsets that fit none of its runs are of transactions that it has
 * lost. Partition 0 has the watermark, and tells whether the replicas may still show rows from before a gap.
 */
final class GtidMarks {
    private static final long CHECKS = 100_000;
    private static final long LAST_MAX = 9_999_999_999_999L;
    private static final int PLACES_TRIED = 16;
    private static final long REPLICAS_BEHIND = 1;
    private static final long REPLICAS_PAST = 2;

    private record Place(int partition, long check) {}

    private final Marks heard;
    private final Map<Gtids.Run, Place> places = new HashMap<>();
    private final Set<Integer> taken = new HashSet<>();

    GtidMarks(Marks heard) {
        this.heard = heard;
    }

    /** Whether whole tables were invalidated for a gap, and that is due again when the replicas have passed it. */
    boolean owesTables() {
        return heard.of(0).offset() == REPLICAS_BEHIND;
    }

    /** Returns the transactions that the shards have, or null if they have none or some that the server lacks. */
    @Nullable Gtids read(Gtids ofServer) {
        Gtids gtids = new Gtids();
        for (Gtids.Run run : ofServer.runs()) {
            for (Place place : candidates(run)) {
                long offset = heard.of(place.partition).offset();
                if (offset != 0 && offset % CHECKS == place.check && taken.add(place.partition)) {
                    places.put(keyOf(run), place);
                    gtids.add(new Gtids.Run(run.origin(), run.first(), offset / CHECKS));
                    break;
                }
            }
        }
        boolean isAllRead = heard.byPartition().entrySet().stream()
                .allMatch(mark -> mark.getKey() == 0 || mark.getValue().offset() == 0 || taken.contains(mark.getKey()));
        return heard.of(0).offset() != 0 && isAllRead && ofServer.containsAll(gtids) ? gtids : null;
    }

    /** A run that finds no place is left out. It would be read again, which is safe. */
    Marks write(String log, Gtids gtids, long timeMs, boolean owesTables) {
        SortedMap<Integer, Marks.Mark> marks = new TreeMap<>();
        for (Gtids.Run run : gtids.runs()) {
            Place place = places.computeIfAbsent(keyOf(run), this::freePlace);
            if (place != null && run.first() <= LAST_MAX) {
                long offset = Math.min(run.last(), LAST_MAX) * CHECKS + place.check;
                marks.put(place.partition, new Marks.Mark(offset, timeMs, false));
            }
        }
        // A shard keeps the partitions that it is not given.
        Stream.concat(heard.byPartition().keySet().stream(), taken.stream())
                .forEach(partition -> marks.putIfAbsent(partition, new Marks.Mark(0, timeMs, false)));
        marks.put(0, new Marks.Mark(owesTables ? REPLICAS_BEHIND : REPLICAS_PAST, timeMs, false));
        return new Marks(log, 1, marks);
    }

    private @Nullable Place freePlace(Gtids.Run run) {
        for (Place place : candidates(run)) {
            if (taken.add(place.partition)) {
                return place;
            }
        }
        return null;
    }

    private static Gtids.Run keyOf(Gtids.Run run) {
        return new Gtids.Run(run.origin(), run.first(), run.first());
    }

    private static List<Place> candidates(Gtids.Run run) {
        Digest digest = Digest.of(run.origin() + ":" + run.first());
        int count = Marks.PARTITIONS_MAX - 1;
        int home = Math.floorMod(digest.high(), count);
        return IntStream.range(home, home + PLACES_TRIED)
                .mapToObj(at -> new Place(1 + at % count, Math.floorMod(digest.low(), CHECKS)))
                .toList();
    }
}
