package dev.torc.commands.feature.region;

import dev.torc.commands.feature.region.state.Stamp;
import dev.torc.protocol.text.Glob;
import dev.torc.store.Keyspace;
import dev.torc.store.hashing.Key;
import dev.torc.store.notes.Notes;
import java.nio.charset.StandardCharsets;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Remembers the patterns of INVALIDATE MATCH, because older replicated values may still be on their way. They are
 * {@link Notes}, with their time as the number, and are kept at least as long as deleted keys.
 *
 * <p>A note names the region that has told the pattern, or 0 for the own one. It spares that region's values: the older
 * ones have come ahead of it, and the times of that region's shards differ a little.
 */
final class PastPatterns {
    static final int OWN = 0;
    private static final int COUNT_MAX = 100;

    private final LocalRegion regions;
    private final Keyspace keyspace;

    PastPatterns(LocalRegion regions, Keyspace keyspace) {
        this.regions = regions;
        this.keyspace = keyspace;
    }

    private static String text(int origin, byte[] pattern) {
        return Notes.PAST_MATCH + origin + " " + NativeText.latin1(pattern);
    }

    /** Returns the patterns of this region's clients, with their times. */
    Map<String, Long> own() {
        String start = text(OWN, new byte[0]);
        Map<String, Long> own = new LinkedHashMap<>();
        keyspace.notes().of(start).forEach(note -> own.put(note.text().substring(start.length()), note.number()));
        return own;
    }

    /** Returns whether {@link #remember} would change something. Needs no lock. */
    boolean isNew(int origin, byte[] pattern, long asOfMs, long nowMs) {
        if (regions.config().replicated().isEmpty()
                || asOfMs < nowMs - regions.keptMs()
                || asOfMs <= keyspace.notes().numberOf(RegionCommands.DB, text(origin, pattern))) {
            return false;
        }
        List<Notes.Note> known = keyspace.notes().of(Notes.PAST_MATCH);
        return known.size() < COUNT_MAX || known.stream().anyMatch(note -> note.number() < asOfMs);
    }

    /** All partitions are locked. */
    void remember(int origin, byte[] pattern, long asOfMs, long nowMs) {
        if (!isNew(origin, pattern, asOfMs, nowMs)) {
            return;
        }
        if (!keyspace.note(RegionCommands.DB, text(origin, pattern), asOfMs)) {
            regions.figures().patternsForgotten.increment();
        }
        List<Notes.Note> newestFirst = keyspace.notes().of(Notes.PAST_MATCH).stream()
                .sorted(Comparator.comparingLong(Notes.Note::number).reversed())
                .toList();
        for (int i = 0; i < newestFirst.size(); i++) {
            Notes.Note note = newestFirst.get(i);
            boolean isOver = note.number() < nowMs - regions.keptMs();
            if (isOver || i >= COUNT_MAX) {
                keyspace.note(note.db(), note.text(), 0);
                regions.figures().patternsForgotten.add(isOver ? 0 : 1);
            }
        }
    }

    /** Returns the time of the last pattern that outdates a value with this stamp, or 0. */
    long lastAfter(Key key, long stamp) {
        long lastMs = 0;
        for (Notes.Note note : keyspace.notes().all()) {
            if (note.text().startsWith(Notes.PAST_MATCH)
                    && note.number() > lastMs
                    && MatchedKeys.stampBehind(note.number()) > stamp
                    && concerns(note.text().substring(Notes.PAST_MATCH.length()), key, stamp)) {
                lastMs = note.number();
            }
        }
        return lastMs;
    }

    private static boolean concerns(String originAndPattern, Key key, long stamp) {
        int blank = originAndPattern.indexOf(' ');
        byte[] pattern = originAndPattern.substring(blank + 1).getBytes(StandardCharsets.ISO_8859_1);
        boolean isSpared = Stamp.region(stamp) != OWN && originAndPattern.startsWith(Stamp.region(stamp) + " ");
        return !isSpared && Glob.matches(pattern, key.address(), key.length(), false);
    }
}
