package dev.torc.backup;

import dev.torc.objects.ObjectStore;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeParseException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Backups of one server or cluster in one place. Each has a folder that is named by its time, {@code 20261217T110900Z}.
 * Everything else in the place is somebody else's and stays.
 */
public final class BackupSeries {
    /** A backup that is still without its manifest after this time has failed. */
    private static final Duration UNFINISHED = Duration.ofDays(1);

    private static final DateTimeFormatter NAMES =
            DateTimeFormatter.ofPattern("uuuuMMdd'T'HHmmss'Z'").withZone(ZoneOffset.UTC);

    /** @param isWhole whether it has its manifest; without one it is still being written, or has failed */
    public record Item(String name, Instant taken, long bytes, boolean isWhole) {}

    private final ObjectStore place;

    public BackupSeries(ObjectStore place) {
        this.place = place;
    }

    /** Returns the folder for a backup that is taken now. */
    public ObjectStore folder(Instant now) {
        return place.folder(NAMES.format(now));
    }

    /** Returns all backups, the oldest first. */
    public List<Item> list() throws IOException {
        Map<String, Item> found = new TreeMap<>();
        for (ObjectStore.Item object : place.list()) {
            int slash = object.name().indexOf('/');
            String name = object.name().substring(0, Math.max(0, slash));
            Instant taken = taken(name);
            if (taken != null) {
                boolean isManifest = object.name().substring(slash + 1).equals(Manifest.NAME);
                found.merge(
                        name,
                        new Item(name, taken, object.bytes(), isManifest),
                        (one, other) ->
                                new Item(name, taken, one.bytes() + other.bytes(), one.isWhole() || other.isWhole()));
            }
        }
        return List.copyOf(found.values());
    }

    private static @Nullable Instant taken(String name) {
        try {
            return NAMES.parse(name, Instant::from);
        } catch (DateTimeParseException e) {
            return null;
        }
    }

    /** Returns the newest whole backup, or null if there is none. */
    public @Nullable Item newest() throws IOException {
        return list().stream().filter(Item::isWhole).reduce((_, later) -> later).orElse(null);
    }

    /**
     * Deletes old backups, and what failed ones have left. The newest whole backup stays, however old it is.
     *
     * @return the names of those deleted
     */
    public List<String> expire(Instant now, Duration keep) throws IOException {
        Item newest = newest();
        List<String> deleted = new ArrayList<>();
        for (Item item : list()) {
            Duration age = Duration.between(item.taken(), now);
            boolean isOld = item.isWhole()
                    ? newest != null && item.taken().isBefore(newest.taken()) && age.compareTo(keep) > 0
                    : age.compareTo(UNFINISHED) > 0;
            if (isOld) {
                delete(item);
                deleted.add(item.name());
            }
        }
        return deleted;
    }

    /** Deletes the manifest first, so that half a backup never looks like a whole one. */
    private void delete(Item item) throws IOException {
        ObjectStore folder = place.folder(item.name());
        folder.delete(Manifest.NAME);
        folder.deleteAll();
    }
}
