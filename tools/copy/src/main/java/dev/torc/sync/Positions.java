package dev.torc.sync;

import dev.torc.text.TextFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Stores the position up to which a target has each source's changes, so that a restarted command can continue. The
 * first line of the file describes the copy. One line for each source follows: its first slot, which stays the same
 * after a failover, and its {@link Position}.
 *
 * <p>While a copy runs, the file is written every second, with {@code or-later} after each position. Without positions
 * everything is copied again. That is allowed only if the target has no other keys.
 */
final class Positions {
    private static final Pattern LINE = Pattern.compile("([0-9]{1,5}) (\\S+) ([0-9]{1,18}) ([0-9]{1,9})( or-later)?");

    private final @Nullable Path file;
    private final String job;
    private final boolean isKnown;
    private final Map<String, Position> bySlot = new HashMap<>();

    /**
     * @param file null to store nothing
     * @param job description of the copy in one line; it must be the same when the copy continues
     * @throws IOException if the file belongs to another copy
     */
    Positions(@Nullable Path file, String job) throws IOException {
        this.file = file;
        this.job = job;
        this.isKnown = file != null && Files.exists(file);
        if (file == null || !isKnown) {
            return;
        }
        List<String> lines = TextFile.read(file).utf8().lines().toList();
        if (lines.isEmpty() || !lines.getFirst().equals(job)) {
            throw new IOException(file + " is of another copy (expected: '" + job + "'). Delete it to begin anew");
        }
        for (String line : lines.subList(1, lines.size())) {
            Matcher matcher = LINE.matcher(line);
            if (!matcher.matches()) {
                throw new IOException(file + ": '" + line + "' (expected: a slot and a position)");
            }
            bySlot.put(
                    matcher.group(1),
                    new Position(
                            matcher.group(2),
                            Long.parseLong(matcher.group(3)),
                            Integer.parseInt(matcher.group(4)),
                            matcher.group(5) == null));
        }
    }

    /** Returns whether the target's keys come from this copy. */
    boolean isKnown() {
        return isKnown;
    }

    Position of(String slot) {
        return bySlot.getOrDefault(slot, Position.NONE);
    }

    /** Forgets all positions, so that everything is copied again. */
    void forget() {
        bySlot.clear();
    }

    /** Stores the positions up to which the target has everything, or {@link Position#NONE} if one is unknown. */
    void save(Map<String, Position> reached) throws IOException {
        if (file == null) {
            return;
        }
        List<String> lines = new ArrayList<>(List.of(job));
        reached.forEach((slot, position) -> {
            if (!position.equals(Position.NONE)) {
                lines.add(slot + " " + position.history() + " " + position.offset() + " " + position.database()
                        + (position.isExact() ? "" : " or-later"));
            }
        });
        Path draft = Path.of(file + ".part");
        Files.write(draft, lines);
        Files.move(draft, file, StandardCopyOption.REPLACE_EXISTING);
    }

    /** Deletes the file, because the target is independent from now on. */
    void end() throws IOException {
        if (file != null) {
            Files.deleteIfExists(file);
        }
    }
}
