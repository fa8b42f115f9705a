package dev.torc.commands.feature.shield;

import dev.torc.commands.call.client.Client;
import dev.torc.commands.call.client.Wait;
import dev.torc.commands.call.client.WaitList;
import dev.torc.store.Record;
import org.jspecify.annotations.Nullable;

/**
 * What the shield remembers of a key that is being loaded or is about to expire. {@link #loads} and {@link #budget}
 * decide what is kept, and {@link #value} for how long. The other fields only decide who waits and who refreshes, so a
 * mistake in them costs a load or a wait, never an old value. Guarded by the lock of the key's partition.
 */
final class ShieldedKey {
    final KeyLoads loads = new KeyLoads();
    final DropBudget budget = new DropBudget();
    final ProvisionalValue value = new ProvisionalValue();

    int db;
    long hash;
    ActiveRule rule;

    /** When the key was last asked for, on the shield's clock. */
    long usedMs;

    /** The number of the last invalidation of tags before the open loads began. */
    long invalidation;

    /** The client that missed last; 0 if others share its connection. */
    long loader;

    /** How many loads are probably under way. A miss that no SET follows soon is not among them. */
    private int underWay;

    private long lastMissMs;

    /** Whether the last miss was an early one. A client that reads twice starts no load after that. */
    private boolean wasEarly;

    /** When the first of the open loads began; 0 if its time would say nothing about other loads. */
    private long beganMs;

    /** Whether waiting has not helped since a value was last kept. The row may not exist. */
    private boolean isFruitless;

    private int dropsInARow;

    /** Whether the loader has confirmed its miss with a second read. */
    private boolean hasReadTwice;

    /** Whether readers were woken so that one of them loads, and none has begun yet. */
    private boolean isHandingOver;

    /** The client whose value was dropped, until the next miss; otherwise 0. */
    private long dropped;

    /** When a value was dropped while no reader waited, until the next miss; otherwise 0. */
    private long droppedMs;

    /** Whether a proxy has been told to ask again, and no reader has been woken since. */
    private boolean hasReadersAtProxy;

    /** The expiry time of the value that is to be refreshed, and when that begins, in Unix milliseconds. */
    long expireAtMs;

    long refreshAtMs;

    /** Whether a reader was told that the present value is missing. */
    boolean isRefreshing;

    private @Nullable WaitList waiting;

    ShieldedKey(ActiveRule rule) {
        this.rule = rule;
    }

    /** Makes this object stand for another key. */
    void reset(int itsDb, long itsHash) {
        wakeReaders();
        loads.clear();
        budget.clear();
        value.clear();
        db = itsDb;
        hash = itsHash;
        underWay = 0;
        beganMs = 0;
        isFruitless = false;
        dropsInARow = 0;
        hasReadTwice = false;
        dropped = 0;
        droppedMs = 0;
        isHandingOver = false;
        expireAtMs = 0;
        isRefreshing = false;
    }

    /**
     * Opens a load. A client whose value was just dropped may only be reading it back, as Django's {@code get_or_set}
     * does. Its miss is counted, but nobody waits for it, and its time teaches nothing. Behind a proxy, only the timing
     * tells that client from others.
     */
    void missed(long client, boolean isProxy, long lastInvalidation, long nowMs) {
        boolean isFirst = loads.open(nowMs) == 0;
        if (isFirst || rule.isAdaptive() && value.hasSetSinceMiss()) {

            invalidation = lastInvalidation;
        }
        boolean isReadBack = isProxy
                ? droppedMs != 0 && nowMs - droppedMs <= rule.history.usualMs()
                : client != 0 && client == dropped;
        if (!isReadBack) {
            if (isFirst || wasEarly || beganMs == 0 && !isUnderWay(nowMs)) {
                beganMs = nowMs;
            }
            boolean isRepeat = isRepeatedRead(client, nowMs);
            hasReadTwice = isRepeat || hasReadTwice && isUnderWay(nowMs);
            underWay = isUnderWay(nowMs) ? underWay + (isRepeat ? 0 : 1) : 1;
            lastMissMs = nowMs;
        }
        wasEarly = isRefreshing;
        budget.missed(rule, isRefreshing, nowMs);
        value.missed(rule, nowMs);
        dropped = 0;
        droppedMs = 0;
        isHandingOver = false;
        loader = client;
        loads.missed(nowMs + rule.windowMs(), nowMs);
        rule.history.missed();
        rule.count(ActiveRule.Counter.LOADS);
    }

    /** Notes that a client has found the key missing without reading it. That opens no load, but one may follow. */
    void probedInVain(long nowMs) {
        value.missed(rule, nowMs);
        budget.probedInVain(rule.history, nowMs);
    }

    void deleted(long nowMs) {
        loads.deleted(nowMs);
        budget.changed(rule.history);
        isRefreshing = false;
    }

    /** Ends a load whose client has sent its value. */
    void ended(long client, boolean isKept, long nowMs) {
        learnWhetherClientsReadTwice(nowMs);
        value.loadEnded();
        budget.ended(isKept, rule.history, nowMs);
        if (isKept && value.hasSetSinceMiss() && loads.open(nowMs) > 0) {
            value.concurrentLoadEnded();
        }
        if (beganMs != 0 && nowMs - beganMs <= rule.windowMs()) {
            long ms = nowMs - beganMs;
            if (ms <= rule.history.longestMs() && underWay > 2 && !isFruitless) {
                rule.history.waitsSaved(underWay - 2); // two misses may be one client's, which asks again under a lock
            }
            rule.history.loaded(ms, nowMs);
        }
        loads.ended(client != 0 && client == loader, nowMs);
        beganMs = 0;
        dropped = isKept ? 0 : client;
        underWay = isUnderWay(nowMs) ? underWay - 1 : 0;
        if (isKept) {
            isRefreshing = false;
            dropsInARow = 0;
            isFruitless = false;
        } else if (underWay == 0 && loads.isOutdated(nowMs) && !rule.isAdaptive()) {
            isFruitless |= ++dropsInARow > 1; // the values differ each time, so only time ends the outdated loads
        }
        isHandingOver = !isKept && underWay == 0 && (waiting != null || hasReadersAtProxy);
        droppedMs = isKept || isHandingOver ? 0 : nowMs;
        if (isHandingOver) {
            lastMissMs = nowMs;
        }
        if (isKept || underWay == 0) {
            wakeReaders();
        }
    }

    /** Many libraries take a lock after a miss and read again. That read must not wait for its own load. */
    private boolean isRepeatedRead(long client, long nowMs) {
        // Assumed until the first load has ended: a loader that waits for itself stalls all readers, which then
        // stampede.
        boolean readsTwice = rule.history.readsTwice() || client != 0 && !rule.history.hasSample();
        return readsTwice && client == loader && !hasReadTwice && isUnderWay(nowMs);
    }

    /** Called for a SET. Clients read twice if it follows a second read, or a wait that has timed out. */
    private void learnWhetherClientsReadTwice(long nowMs) {
        if (beganMs != 0 && (isFruitless || hasReadTwice)) {
            rule.history.readsTwice(true);
        } else if (hasReadTwice ? underWay == 0 && nowMs < expectedUntilMs() : beganMs != 0 && underWay == 1) {
            rule.history.readsTwice(false); // both reads have loaded, or there was only one
        }
    }

    /** Looks at the sender of a SET. If its wait has held that up, the load's time would teach ever longer waits. */
    void checkForHoldUp(@Nullable Reader sender, long nowMs) {
        long longestMs = rule.history.longestMs();
        if (sender != null
                && beganMs != 0
                && (isFruitless || nowMs - beganMs >= longestMs)
                && sender.hasHeldUpSet(hash, rule.history.tooShortMs(), nowMs)) {
            beganMs = 0;
        }
    }

    /** Returns whether this object can stand for another key without any loss. */
    boolean isIdle(long nowMs) {
        return nowMs - usedMs > rule.windowMs()
                && nowMs - value.expiresMs() > rule.windowMs()
                && !budget.expectsSet(nowMs);
    }

    /** Returns whether a reader was told that this record's value is missing. */
    boolean isRefreshing(long record) {
        return isRefreshing && expireAtMs == Record.expireAtMs(record, Record.layout(record));
    }

    // ---- readers that wait

    /** Returns whether a SET is expected soon. */
    boolean isUnderWay(long nowMs) {
        return underWay > 0 && nowMs < expectedUntilMs();
    }

    /** Returns whether a SET was expected, and has not come. */
    boolean isOverdue(long nowMs) {
        return underWay > 0 && !isUnderWay(nowMs);
    }

    long expectedUntilMs() {
        return lastMissMs + Math.min(rule.history.longestMs(), rule.windowMs());
    }

    /**
     * After a dropped value, the next load belongs to a reader that has waited. A newcomer may only be reading that
     * value back, and its miss would count as a load that never ends.
     */
    boolean isWorthWaiting(long client, boolean hasWaited, long nowMs) {
        boolean isAboutToBegin = isHandingOver && !hasWaited && nowMs < expectedUntilMs();
        return (isUnderWay(nowMs) || isAboutToBegin)
                && !isFruitless
                && rule.history.waitsPay()
                && (hasWaited || !isRepeatedRead(client, nowMs));
    }

    /** Postpones a reader until the load ends. */
    Wait<?> addReader(Client client) {
        waiting = waiting != null ? waiting : new WaitList();
        return waiting.add(client);
    }

    void addReaderAtProxy() {
        hasReadersAtProxy = true;
    }

    /** Notes that the SET for which a reader has waited did not come in time. */
    void waitedInVain() {
        if (!isFruitless) {
            isFruitless = true;
            beganMs = 0; // the waiting reader may have been the loader
            rule.history.waitedInVain();
        }
        wakeReaders();
    }

    private void wakeReaders() {
        hasReadersAtProxy = false;
        if (waiting != null) {
            waiting.release();
            waiting = null;
        }
    }
}
