package dev.torc.commands.call.client;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;

/**
 * The commands that {@link Wait} for one kind of event, such as the end of a pause or the progress of replicas. A wait
 * leaves the list when it is woken or cancelled. Thread-safe.
 */
public final class WaitList {
    private static final BooleanSupplier ALWAYS = () -> true;

    private final Map<Wait<?>, BooleanSupplier> conditions = new ConcurrentHashMap<>();

    /**
     * Postpones a client's command until the next {@link #release}. The event may have happened just before, so test
     * for it again afterwards, and call {@link Wait#takeBack} if it has.
     */
    public Wait<?> add(Client client) {
        Wait<?> wait = Wait.begin(client, this);
        add(wait, ALWAYS);
        return wait;
    }

    private void add(Wait<?> wait, BooleanSupplier condition) {
        wait.enter(this);
        wait.postpone();
        conditions.put(wait, condition);
    }

    /**
     * Returns true if a condition holds or the wait was interrupted. Otherwise it postpones the command until a
     * {@link #release} finds that the condition holds.
     *
     * @param condition is tested on any thread
     */
    public boolean await(Wait<?> wait, BooleanSupplier condition) {
        if (wait.interruption() != null || condition.getAsBoolean()) {
            return true;
        }
        add(wait, condition);
        return (wait.interruption() != null || condition.getAsBoolean()) && wait.takeBack();
    }

    /**
     * Like {@link #await(Wait, BooleanSupplier)}, for a command that keeps no wait of its own.
     *
     * @param timeoutMs counts from the command's first run; 0 for none
     */
    public boolean await(Client client, BooleanSupplier condition, long timeoutMs, LongSupplier nanoTime) {
        Wait<?> wait = Wait.find(client, this);
        if (wait == null) {
            if (condition.getAsBoolean()) {
                return true;
            }
            wait = Wait.begin(client, this).timeout(timeoutMs, nanoTime);
        }
        boolean isOver = await(wait, condition);
        if (isOver) {
            wait.end();
        }
        return isOver;
    }

    /** Wakes the commands that have no condition, or whose condition holds. */
    public void release() {
        conditions.forEach((wait, condition) -> {
            if (condition.getAsBoolean()) {
                wait.wake();
            }
        });
    }

    void remove(Wait<?> wait) {
        conditions.remove(wait);
    }

    public boolean any() {
        return !conditions.isEmpty();
    }

    public int count() {
        return conditions.size();
    }
}
