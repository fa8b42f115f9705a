package dev.torc.slots;

import dev.torc.persistence.LoopLog;
import dev.torc.store.Keyspace;
import dev.torc.store.hashing.Homes;
import dev.torc.store.hashing.SlotSet;
import dev.torc.store.hashing.WholeDatabases;
import dev.torc.text.Plural;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CancellationException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import org.slf4j.Logger;

/**
 * Deletes keys of slots that a shard neither has nor fetches. It waits some seconds first, because a replica that does
 * not know the new owner yet may still answer reads.
 *
 * <p>A key may also seem foreign because {@code cluster-whole-databases} has changed. Such keys stay, and the log says
 * so. A note tells a setting under which there were none, so that a later process deletes what has moved away.
 */
final class SlotCleaner implements AutoCloseable {
    private static final String SETTING_NOTE = "whole databases";

    private final Keyspace keyspace;
    private final LoopLog log;
    private final Logger logger;
    private final Consumer<String> steps;
    private final long delayMs;
    private final ScheduledExecutorService thread = Executors.newSingleThreadScheduledExecutor(
            task -> Thread.ofPlatform().name("torc-slots-clean").daemon().unstarted(task));

    /** Slots whose data may be deleted now. */
    private volatile SlotSet foreign = SlotSet.NONE;

    /** Counts the changes of placement rules. Each ends the cleaning that was scheduled before it. */
    private final AtomicLong placements = new AtomicLong();

    /** Databases whose keys may be foreign because of a change of placement rules. */
    private final Set<Integer> ruled = ConcurrentHashMap.newKeySet();

    /** Slots without any data left. Only the cleaner's thread uses it. */
    private SlotSet clean = SlotSet.NONE;

    /** Slots that this server has ever been told to keep. Only the cleaner's thread uses it. */
    private SlotSet once = SlotSet.NONE;

    /** Whether keys were found that another setting has put here. Only the cleaner's thread uses it. */
    private boolean hasMisplaced;

    SlotCleaner(Keyspace keyspace, LoopLog log, Logger logger, Consumer<String> steps, long delayMs) {
        this.keyspace = keyspace;
        this.log = log;
        this.logger = logger;
        this.steps = steps;
        this.delayMs = delayMs;
    }

    /** Keeps the data of these slots from now on, and deletes that of all others soon. */
    void keep(SlotSet slots) {
        SlotSet others = SlotSet.ALL.without(slots);
        foreign = others;
        thread.execute(() -> {
            clean = clean.without(slots);
            once = once.with(slots);
        });
        schedule(others);
    }

    /** Looks through all foreign slots again soon, because placement rules have given keys other homes. */
    void startOver(Homes before) {
        for (int db = 0; db < keyspace.databases(); db++) {
            if (!before.pinned().has(db)
                    && (before.hasRules(db) || keyspace.homes().hasRules(db))) {
                ruled.add(db);
            }
        }
        placements.incrementAndGet();
        thread.execute(() -> clean = SlotSet.NONE);
        schedule(foreign);
    }

    private void schedule(SlotSet slots) {
        long placement = placements.get();
        Runnable task = () -> {
            if (placement == placements.get()) {
                clean(slots, placement);
            }
        };
        thread.schedule(task, delayMs, TimeUnit.MILLISECONDS);
    }

    /** Stops all deletion. */
    void rest() {
        foreign = SlotSet.NONE;
        thread.execute(() -> clean = SlotSet.NONE);
    }

    private void clean(SlotSet slots, long placement) {
        SlotSet due = slots.without(clean);
        try (SlotWriter writer =
                new SlotWriter(keyspace, log, () -> placement == placements.get() ? foreign : SlotSet.NONE)) {
            Set<Integer> misplaced = new TreeSet<>();
            int setting = keyspace.homes().pinned().count();
            long noted = keyspace.notes().numberOf(0, SETTING_NOTE);
            boolean mayHaveChanged = noted == 0 || noted != setting;
            long deleted = writer.delete(due, (db, slot, home) -> {
                boolean stays = mayHaveChanged && isOfOtherSetting(db, slot, home, slots);
                if (stays) {
                    misplaced.add(db);
                }
                return !stays;
            });
            if (!misplaced.isEmpty()) {
                logger.warn(
                        "Databases {} have keys here that this shard does not serve. They stay until their slots move"
                                + " here, or until FLUSHDB (expected: cluster-whole-databases as it was when they were"
                                + " written)",
                        misplaced);
            }
            hasMisplaced |= !misplaced.isEmpty();
            int confirmed = hasMisplaced ? 0 : setting;
            if (noted != confirmed && slots.equals(foreign)) {
                writer.note(slots, () -> note(confirmed));
            }
            if (deleted > 0) {
                steps.accept("source-cleaned");
                logger.info("Deleted {} in slots owned by another shard", Plural.of(deleted, "key"));
            }
            clean = clean.with(due).without(SlotSet.ALL.without(foreign));
        } catch (CancellationException _) {
            logger.debug("The slots have changed; they are cleaned again");
        } catch (RuntimeException | Error e) {
            logger.error("Cannot delete the keys in slots owned by another shard", e);
        }
    }

    private void note(int setting) {
        if (!keyspace.isHeld(Keyspace.Hold.REPLICA)) {
            keyspace.note(0, SETTING_NOTE, setting);
        }
    }

    /** Whether a foreign key has not moved away in this process, and another setting would make it this shard's. */
    private boolean isOfOtherSetting(int db, int hashSlot, int home, SlotSet others) {
        return WholeDatabases.canHave(db)
                && !ruled.contains(db)
                && !once.contains(home)
                && !(others.contains(hashSlot) && others.contains(WholeDatabases.homeOf(db)));
    }

    @Override
    public void close() {
        rest();
        thread.shutdownNow();
        thread.close(); // waits, because the thread may still write
    }
}
