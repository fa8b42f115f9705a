package dev.torc.sync;

import dev.torc.nodes.Owners;
import dev.torc.nodes.Work;
import dev.torc.store.Slots;
import dev.torc.topology.Node;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;

/** Copies and follows all primaries of a source at the same time, and stores the target's positions. */
final class SyncRun {
    private static final long SAVE_NANOS = TimeUnit.SECONDS.toNanos(1);

    private final Positions positions;
    private final Consumer<String> messages;

    /** The copy of each source, by the source's first slot. */
    private final Map<String, SourceSync> syncs = new LinkedHashMap<>();

    private long savedNanos = System.nanoTime();
    private String saveProblem = "";

    SyncRun(
            Sides.Side from,
            Sides.Side to,
            SourceSync.Job job,
            Positions positions,
            Progress progress,
            Consumer<String> messages)
            throws IOException {
        this.positions = positions;
        this.messages = messages;
        Owners.Table owners = from.owners().now();
        for (Node source : from.owners().primaries()) {
            IntPredicate slots = slot -> owners.primary(slot).equals(source);
            int slot = IntStream.range(0, Slots.COUNT).filter(slots).findFirst().orElse(0);
            String name = Integer.toString(slot);
            syncs.put(
                    name,
                    new SourceSync(
                            job,
                            from.access(),
                            from.newOwners(),
                            slot,
                            slots,
                            to.access(),
                            to.newOwners(),
                            positions.of(name),
                            progress,
                            syncs.size(),
                            messages));
        }
    }

    /**
     * Runs until the user stops it, or until everything is copied and {@link Progress#end} was called.
     *
     * @param look run ten times a second
     */
    void run(Runnable look) throws IOException {
        save();
        try {
            Work.together(
                    syncs.values().stream().toList(),
                    syncs.size(),
                    sync -> {
                        sync.run();
                        return true;
                    },
                    () -> {
                        look.run();
                        if (System.nanoTime() - savedNanos > SAVE_NANOS) {
                            saveOrTell();
                        }
                    });
        } finally {
            save();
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
                messages.accept(problem);
            }
        }
    }

    private void save() throws IOException {
        Map<String, Position> reached = new LinkedHashMap<>();
        syncs.forEach((slot, sync) -> reached.put(slot, sync.reached()));
        positions.save(reached);
    }
}
