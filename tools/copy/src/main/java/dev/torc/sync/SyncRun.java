package dev.torc.sync;

import dev.torc.copy.Audit;
import dev.torc.copy.CopyAgainException;
import dev.torc.copy.FatalException;
import dev.torc.copy.Loss;
import dev.torc.copy.StateFile;
import dev.torc.nodes.SlotMap;
import dev.torc.nodes.Work;
import dev.torc.topology.Node;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Copies and follows all primaries of a source at the same time, and stores the target's positions. */
final class SyncRun {
    private static final long SAVE_NANOS = TimeUnit.SECONDS.toNanos(1);
    private static final long AUDIT_MS = 1_000;

    /**
     * A line of the state file: a primary's first slot, which stays the same after a failover, and its
     * {@link Position}. While a copy runs, the file is written every second, with {@code or-later} after each position.
     */
    private static final Pattern LINE = Pattern.compile("([0-9]{1,5}) (\\S+) ([0-9]{1,18}) ([0-9]{1,9})( or-later)?");

    /** Work that runs beside the copy. */
    interface Companion {
        void run() throws IOException;
    }

    private final Job job;
    private final StateFile state;
    private final Progress progress;
    private final Audit audit;

    /** The copy of each primary, by its first slot. */
    private final Map<Integer, SourceSync> syncs = new LinkedHashMap<>();

    /** The reasons of losses and the problems that the user has been told. */
    private final Set<String> told = new HashSet<>();

    private long savedNanos = System.nanoTime();

    /** Why the audit has stopped the copy, whose positions are then worthless. */
    private volatile @Nullable IOException spoiled;

    /** @param lines those of the state file that count */
    SyncRun(Job job, StateFile state, List<Matcher> lines, Progress progress, Audit audit) throws IOException {
        this.job = job;
        this.state = state;
        this.progress = progress;
        this.audit = audit;
        Map<Integer, Position> stored = new HashMap<>();
        for (Matcher line : lines) {
            stored.put(
                    Integer.valueOf(line.group(1)),
                    new Position(
                            line.group(2),
                            Long.parseLong(line.group(3)),
                            Integer.parseInt(line.group(4)),
                            line.group(5) == null));
        }
        SlotMap map = job.from().map();
        for (Node primary : map.primaries()) {
            BitSet slots = map.slotsOf(primary);
            Position since = stored.getOrDefault(slots.nextSetBit(0), Position.NONE);
            syncs.put(slots.nextSetBit(0), new SourceSync(job, primary, slots, since, progress, syncs.size()));
        }
    }

    /** @param file null to store nothing */
    static StateFile state(@Nullable Path file, String job) throws IOException {
        return new StateFile(file, job, LINE, "a slot and a position");
    }

    /**
     * Runs until the user stops it, or until the target has caught up after {@link Progress#end}.
     *
     * @param show run ten times a second
     */
    void run(Runnable show, Companion companion) throws IOException {
        save();
        audit.run();
        Thread auditor = Thread.ofPlatform().daemon().name("sync-audit").start(this::audit);
        List<Companion> all = new ArrayList<>(List.of(companion));
        syncs.values().forEach(sync -> all.add(sync::run));
        try {
            Work.together(
                    all,
                    all.size(),
                    work -> {
                        try {
                            work.run();
                        } catch (IOException e) {
                            if (spoiled == null) { // otherwise all must end first, so that no write follows a new copy
                                throw e;
                            }
                        }
                        return true;
                    },
                    () -> look(show));
        } finally {
            auditor.interrupt();
            save();
        }
        if (spoiled != null) {
            throw spoiled;
        }
    }

    /** Runs in a thread of its own, so that a server that does not answer delays neither the copy nor its end. */
    private void audit() {
        try (audit) {
            while (spoiled == null && !Thread.currentThread().isInterrupted()) {
                try {
                    Work.pause(AUDIT_MS, TimeUnit.MILLISECONDS);
                    audit.run();
                } catch (FatalException | CopyAgainException e) {
                    spoiled = e;
                    progress.stop();
                } catch (IOException e) {
                    // The copy reports a server that does not answer, and a switch needs a last run that succeeds.
                }
            }
        }
    }

    /** Tells the first losses of each reason at once, and saves the positions when that is due. */
    private void look(Runnable show) {
        show.run();
        for (Loss reason : progress.losses().reasons()) {
            if (told.add(reason.name())) {
                job.messages().accept(progress.losses().line(reason));
            }
        }
        try {
            if (System.nanoTime() - savedNanos > SAVE_NANOS) {
                save();
            }
        } catch (IOException e) {
            if (told.add(e.toString())) {
                job.messages().accept("cannot save the progress: " + e);
            }
        }
    }

    private void save() throws IOException {
        savedNanos = System.nanoTime();
        List<String> lines = new ArrayList<>();
        syncs.forEach((slot, sync) -> {
            Position at = sync.reached();
            if (!at.equals(Position.NONE) && spoiled == null) {
                lines.add(slot + " " + at.history() + " " + at.offset() + " " + at.database()
                        + (at.isExact() ? "" : " or-later"));
            }
        });
        state.save(lines, progress.losses());
    }
}
