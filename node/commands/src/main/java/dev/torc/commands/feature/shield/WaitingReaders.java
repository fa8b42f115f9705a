package dev.torc.commands.feature.shield;

import dev.torc.commands.call.client.Client;
import dev.torc.commands.call.client.Wait;
import dev.torc.commands.call.client.WaitList;
import org.jspecify.annotations.Nullable;

/**
 * Decides which readers of one key wait for another client's load. A mistake here costs a delay, or a load that would
 * also happen without a rule. Clients are identified by {@link Reader#idOf}.
 */
final class WaitingReaders {
    private static final long NOBODY = -1;

    /** The client that missed last. */
    private long loader;

    /** Until when a SET is expected; 0 if none is. */
    private long dueMs;

    /** Whether waiting has not helped since a value was last kept. The row may not exist. */
    private boolean isFruitless;

    private boolean hasReadTwice;

    /** Whether readers were woken so that one of them loads, and none has begun yet. */
    private boolean isHandingOver;

    /** The client whose value was dropped while no reader waited, until the next miss. */
    private long dropped = NOBODY;

    /** Whether a reader waits, here or at a proxy. */
    private boolean hasAny;

    private @Nullable WaitList waiting;

    /** Called when a value is kept, or the key is forgotten. */
    void release() {
        dueMs = 0;
        isFruitless = false;
        hasReadTwice = false;
        isHandingOver = false;
        dropped = NOBODY;
        wake();
    }

    /**
     * Nobody waits for a client whose value was just dropped. It may only be reading it back, as Django does.
     *
     * @param followsSet whether the miss comes within a load time of the last SET, which identifies a proxy's client
     */
    void missed(long client, boolean followsSet, ActiveRule rule, long nowMs) {
        boolean isReadBack = client == dropped && (client != 0 || followsSet);
        if (!isReadBack) {
            hasReadTwice = isRepeatedRead(client, rule.history, nowMs) || hasReadTwice && isUnderWay(nowMs);
            dueMs = nowMs + rule.patienceMs();
        }
        loader = client;
        dropped = NOBODY;
        isHandingOver = false;
    }

    /**
     * Gives the next load to a reader that has waited.
     *
     * @param isHopeless whether that load will probably be dropped too
     */
    void dropped(long client, boolean isHopeless, ActiveRule rule, long nowMs) {
        isFruitless |= isHopeless;
        isHandingOver = hasAny;
        dropped = hasAny ? NOBODY : client;
        dueMs = hasAny ? nowMs + rule.patienceMs() : 0;
        wake();
    }

    /** Many libraries take a lock after a miss and read again. That is assumed until the first load has ended. */
    private boolean isRepeatedRead(long client, LoadHistory history, long nowMs) {
        boolean readsTwice = history.readsTwice() || client != 0 && !history.hasSample();
        return readsTwice && client == loader && !hasReadTwice && isUnderWay(nowMs);
    }

    /** Returns whether the loader has read twice, or may have waited for itself. */
    boolean suggestsSecondRead() {
        return hasReadTwice || isFruitless;
    }

    boolean isLoader(long client) {
        return client != 0 && client == loader;
    }

    boolean hasBeenWoken() {
        return isHandingOver;
    }

    boolean isFruitless() {
        return isFruitless;
    }

    boolean isUnderWay(long nowMs) {
        return nowMs < dueMs && !isHandingOver;
    }

    boolean isOverdue(long nowMs) {
        return dueMs != 0 && nowMs >= dueMs && !isHandingOver;
    }

    long dueMs() {
        return dueMs;
    }

    boolean hasAny() {
        return hasAny;
    }

    boolean isWorthWaiting(long client, boolean hasWaited, LoadHistory history, long nowMs) {
        return nowMs < dueMs
                && !isFruitless
                && history.waitsPay()
                && (hasWaited ? !isHandingOver : !isRepeatedRead(client, history, nowMs));
    }

    /** Postpones a reader until the load ends. */
    Wait<?> add(Client client) {
        hasAny = true;
        waiting = waiting != null ? waiting : new WaitList();
        return waiting.add(client);
    }

    void addAtProxy() {
        hasAny = true;
    }

    void timedOut(LoadHistory history) {
        if (!isFruitless) {
            isFruitless = true;
            history.waitedInVain();
        }
        wake();
    }

    private void wake() {
        hasAny = false;
        if (waiting != null) {
            waiting.release();
            waiting = null;
        }
    }
}
