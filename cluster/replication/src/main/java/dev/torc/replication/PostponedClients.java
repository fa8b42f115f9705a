package dev.torc.replication;

import dev.torc.commands.call.client.Client;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;

/**
 * Clients whose command waits for a role, replicas or a position. A postponed client needs no thread. Its command comes
 * again when the wait is over. Thread-safe.
 */
final class PostponedClients {
    private record Wait(BooleanSupplier done, long deadlineNs, AtomicBoolean released) {}

    private final Map<Client, Wait> waits = new ConcurrentHashMap<>();
    private final LongSupplier nanoTime;

    PostponedClients(LongSupplier nanoTime) {
        this.nanoTime = nanoTime;
    }

    boolean any() {
        return !waits.isEmpty();
    }

    /**
     * Checks whether a command can be answered. Called each time that it comes.
     *
     * @param timeoutMs timeout, or 0 for none
     * @return false if the client is postponed
     */
    boolean isOver(Client client, BooleanSupplier done, long timeoutMs) {
        Wait before = waits.remove(client);
        if (done.getAsBoolean() || before != null && isLate(before)) {
            return true;
        }
        long deadlineNs = before != null
                ? before.deadlineNs
                : timeoutMs == 0 ? Long.MAX_VALUE : nanoTime.getAsLong() + TimeUnit.MILLISECONDS.toNanos(timeoutMs);
        Wait wait = new Wait(done, deadlineNs, new AtomicBoolean());
        client.postponed(true);
        waits.put(client, wait);
        // The condition may just have become true. Then the thread that releases the client first continues with it.
        if (done.getAsBoolean() && wait.released.compareAndSet(false, true)) {
            waits.remove(client);
            client.postponed(false);
            return true;
        }
        return false;
    }

    private boolean isLate(Wait wait) {
        return wait.deadlineNs != Long.MAX_VALUE && nanoTime.getAsLong() - wait.deadlineNs >= 0;
    }

    /** Lets clients continue whose wait is over. */
    void look() {
        waits.forEach((client, wait) -> {
            if ((wait.done.getAsBoolean() || isLate(wait)) && wait.released.compareAndSet(false, true)) {
                client.connection().resume();
            }
        });
    }

    void forget(Client client) {
        waits.remove(client);
    }
}
