package dev.torc.sync;

import dev.torc.copy.Audit;
import dev.torc.copy.Loss;
import dev.torc.copy.StateFile;
import dev.torc.nodes.SlotMap;
import dev.torc.nodes.Work;
import dev.torc.topology.Node;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.EnumSet;
import java.util.HashMap;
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
    private static final String MOVED = "slots of the source have moved. Start again when they rest";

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

    private final Set<Loss> told = EnumSet.noneOf(Loss.class);
    private long savedNanos = System.nanoTime();
    private String saveProblem = "";
    private volatile boolean haveSlotsMoved;

    /** @param goesOn whether the positions in the state file count */
    SyncRun(Job job, StateFile state, boolean goesOn, Progress progress, Audit audit) throws IOException {
        this.job = job;
        this.state = state;
        this.progress = progress;
        this.audit = audit;
        Map<Integer, Position> stored = new HashMap<>();
        for (Matcher line : goesOn ? state.lines() : List.<Matcher>of()) {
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
     * @param look run ten times a second
     */
    void run(Runnable look, Companion companion) throws IOException {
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
                        work.run();
                        return true;
                    },
                    () -> {
                        look.run();
                        tellLosses();
                        if (System.nanoTime() - savedNanos > SAVE_NANOS) {
                            saveOrTell();
                        }
                    });
        } catch (IOException e) {
            throw haveSlotsMoved ? new FatalException(MOVED) : e;
        } finally {
            auditor.interrupt();
            save();
        }
        if (haveSlotsMoved) {
            throw new FatalException(MOVED);
        }
    }

    /**
     * Stops the copy and drops its positions if slots have moved. One primary then deletes keys that another one
     * writes, and the target gets the two in any order.
     */
    void requireSameSlots() throws IOException {
        SlotMap map = job.from().now();
        if (!syncs.values().stream().allMatch(sync -> sync.hasSameSlots(map))) {
            haveSlotsMoved = true;
            progress.stop();
            save();
            throw new FatalException(MOVED);
        }
    }

    /** Runs in a thread of its own, so that a server that does not answer delays neither the copy nor its end. */
    private void audit() {
        try (audit) {
            while (!Thread.currentThread().isInterrupted()) {
                try {
                    Progress.pause(AUDIT_MS);
                    requireSameSlots();
                    audit.run();
                } catch (IOException e) {
                    // The copy reports a server that does not answer, and a switch needs a last run that succeeds.
                }
            }
        }
    }

    /** Tells the first losses of each reason at once. The report at the end has all. */
    private void tellLosses() {
        for (Loss reason : progress.losses().reasons()) {
            if (told.add(reason)) {
                job.messages().accept(progress.losses().line(reason));
            }
        }
    }

    private void saveOrTell() {
        savedNanos = System.nanoTime();
        try {
            save();
            saveProblem = "";
        } catch (IOException e) {
            String problem = "how far the target is cannot be stored: " + e;
            if (!problem.equals(saveProblem)) {
                saveProblem = problem;
                job.messages().accept(problem);
            }
        }
    }

    private synchronized void save() throws IOException {
        List<String> lines = new ArrayList<>();
        syncs.forEach((slot, sync) -> {
            Position at = sync.reached();
            if (!at.equals(Position.NONE) && !haveSlotsMoved) {
                lines.add(slot + " " + at.history() + " " + at.offset() + " " + at.database()
                        + (at.isExact() ? "" : " or-later"));
            }
        });
        state.save(lines);
    }
}
