package dev.torc.commands.call.client;

import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * The one way to postpone a command. No thread blocks: the request stays in the connection's input, and runs again from
 * the start after {@link #wake}. The command finds its wait again by a <i>topic</i>, and may keep a value in it.
 *
 * <ul>
 *   <li>A command passes all checks each time that it runs, unless its wait {@link #skipChecks skips} them. A revoked
 *       permission or a failover therefore refuses it like a new command.
 *   <li>A command may run again for any reason, so it must test whether its wait is really over.
 *   <li>No wait outlives its command. When the command is answered or refused, or its client disconnects, its open
 *       waits are cancelled.
 * </ul>
 *
 * <p>Only the client's event loop may call a method, unless the method says otherwise. Commands that block on a key,
 * such as BLPOP, are not postponed: the writer serves them under its own locks, see {@link PendingCommand}.
 *
 * @param <T> the type of the value
 */
public final class Wait<T> {
    /** Why a command has to answer without what it waited for. */
    public enum Interruption {
        /** The deadline has passed, or CLIENT UNBLOCK has said to act as if it had. */
        TIMEOUT,
        /** CLIENT UNBLOCK ERROR. */
        ERROR
    }

    /** Timers cannot be cancelled, so a long timeout is a chain of short ones that stops when the wait has ended. */
    private static final long MAX_TIMER_NS = TimeUnit.SECONDS.toNanos(1);

    private final Client client;
    private final Object topic;
    private final AtomicBoolean isAsleep = new AtomicBoolean();
    private final AtomicReference<@Nullable Interruption> interruption = new AtomicReference<>();
    private volatile @Nullable T value;
    private volatile @Nullable WaitList list;

    /** The next open wait of the same command. For example, a pause may hold back an answer that has been found. */
    private volatile @Nullable Wait<?> next;

    private volatile boolean isBlocking;
    private boolean skipsChecks;
    private boolean endsOnHangUp;
    private boolean hasEnded;
    private @Nullable Runnable onCancel;
    private @Nullable Runnable onInput;

    private Wait(Client client, Object topic) {
        this.client = client;
        this.topic = topic;
    }

    // ---- beginning and ending

    /** Opens a wait, and cancels an earlier one with an equal topic. The command is not yet postponed. */
    public static <T> Wait<T> begin(Client client, Object topic) {
        return begin(client, topic, null);
    }

    /** Opens a wait that keeps what the command needs when it runs again. */
    public static <T> Wait<T> begin(Client client, Object topic, @Nullable T state) {
        if (find(client, topic) instanceof Wait<?> earlier) {
            earlier.cancel();
        }
        Wait<T> wait = new Wait<>(client, topic);
        wait.value = state;
        wait.next = client.waits;
        client.waits = wait;
        return wait;
    }

    /** Returns the open wait with an equal topic, or null. Any thread may call it. */
    @SuppressWarnings("unchecked") // equal topics have values of the same type
    public static <T> @Nullable Wait<T> find(Client client, Object topic) {
        Wait<?> wait = client.waits;
        while (wait != null && !wait.topic.equals(topic)) {
            wait = wait.next;
        }
        return (Wait<T>) wait;
    }

    /**
     * Returns the answer that another thread has found, or postpones the command and returns null.
     *
     * @param search runs the first time, and arranges for a call of {@link #answer}
     */
    public static <T> @Nullable T ask(Client client, Object topic, Consumer<Wait<T>> search) {
        Wait<T> wait = find(client, topic);
        if (wait == null) {
            Wait.<T>begin(client, topic).postponeFor(search);
            return null;
        }
        T answer = wait.awaitAnswer();
        if (answer != null) {
            wait.end();
        }
        return answer;
    }

    private void postponeFor(Consumer<Wait<T>> search) {
        postpone();
        try {
            search.accept(this);
        } catch (RuntimeException e) {
            client.resumed();
            cancel();
            throw e;
        }
    }

    /** Closes a wait whose command has taken the result. */
    @SuppressWarnings("ReferenceEquality")
    public void end() {
        hasEnded = true;
        stopSleeping();
        leaveList();
        if (client.waits == this) {
            client.waits = next;
        }
        for (Wait<?> other = client.waits; other != null; other = other.next) {
            if (other.next == this) {
                other.next = next;
            }
        }
    }

    void cancel() {
        end();
        if (onCancel != null) {
            onCancel.run();
        }
    }

    // ---- options

    /** Lets the command run again without any check, because its work has begun. */
    public Wait<T> skipChecks() {
        skipsChecks = true;
        return this;
    }

    /** Makes the client a blocked one in Redis's sense: it is not checked again, and CLIENT UNBLOCK interrupts it. */
    public Wait<T> blocking() {
        return skipChecks().blockingWithChecks();
    }

    /** Does the same as {@link #blocking}, except that the command is checked whenever it runs again. */
    public Wait<T> blockingWithChecks() {
        isBlocking = true;
        return endOnHangUp();
    }

    /** Drops the command if its client closes its side of the connection. Otherwise that client still gets a reply. */
    public Wait<T> endOnHangUp() {
        endsOnHangUp = true;
        return this;
    }

    /** Interrupts the wait after a time, or never if that is 0. */
    public Wait<T> timeout(long timeoutMs, LongSupplier nanoTime) {
        if (timeoutMs != 0) {
            long timeoutNs = TimeUnit.MILLISECONDS.toNanos(timeoutMs);
            startTimer(timeoutNs, nanoTime.getAsLong() + timeoutNs, nanoTime);
        }
        return this;
    }

    private void startTimer(long leftNs, long deadlineNs, LongSupplier nanoTime) {
        client.connection().schedule(() -> checkDeadline(deadlineNs, nanoTime), Math.min(leftNs, MAX_TIMER_NS));
    }

    private void checkDeadline(long deadlineNs, LongSupplier nanoTime) {
        long leftNs = deadlineNs - nanoTime.getAsLong();
        if (leftNs <= 0) {
            interrupt(Interruption.TIMEOUT);
        } else if (!hasEnded) {
            startTimer(leftNs, deadlineNs, nanoTime);
        }
    }

    /** Sets what runs if the wait is cancelled, so that nobody will take its result. */
    public void onCancel(Runnable action) {
        onCancel = action;
    }

    /** Keeps the connection reading. If another request arrives, the action runs and the command is woken. */
    public Wait<T> wakeOnInput(Runnable action) {
        onInput = action;
        return this;
    }

    // ---- sleeping and waking

    /** Postpones the running command until {@link #wake}. Whatever it has replied so far is discarded. */
    public Wait<T> postpone() {
        client.postponedBy(this);
        isAsleep.set(true);
        return this;
    }

    /**
     * Undoes {@link #postpone}, because the event happened just before it.
     *
     * @return false if the command has been woken meanwhile, so that it stays postponed until its loop runs it again
     */
    public boolean takeBack() {
        boolean wasAsleep = stopSleeping();
        if (wasAsleep) {
            client.resumed();
        }
        return wasAsleep;
    }

    /** Runs the command again, if this wait has postponed it. Any thread may call it, at any time. */
    public void wake() {
        if (stopSleeping()) {
            client.connection().resume();
        }
    }

    /** Stores the value and wakes the command. Any thread may call it. */
    public void answer(T found) {
        value = found;
        wake();
    }

    /** Returns the value, or postpones the command until {@link #answer} and returns null. */
    public @Nullable T awaitAnswer() {
        if (value != null) {
            return value;
        }
        postpone();
        return value != null && takeBack() ? value : null;
    }

    /** Returns false if the wait was interrupted before. Any thread may call it. */
    boolean interrupt(Interruption reason) {
        boolean isFirst = interruption.compareAndSet(null, reason);
        wake();
        return isFirst;
    }

    /** Tells a wait that {@link #wantsInput} that another request has arrived. */
    public void inputArrived() {
        if (onInput != null) {
            onInput.run();
            wake();
        }
    }

    private boolean stopSleeping() {
        boolean wasAsleep = isAsleep.compareAndSet(true, false);
        if (wasAsleep) {
            leaveList();
        }
        return wasAsleep;
    }

    void enter(WaitList entered) {
        list = entered;
    }

    private void leaveList() {
        if (list instanceof WaitList entered) {
            entered.remove(this);
        }
    }

    // ---- state

    /** Returns the state that the wait began with. Any thread may call it. */
    public T state() {
        return Objects.requireNonNull(value);
    }

    /** Any thread may call it. */
    public @Nullable Interruption interruption() {
        return interruption.get();
    }

    public boolean wantsInput() {
        return onInput != null && isAsleep.get();
    }

    /** Whether a client that has closed its side of the connection still gets the command's reply. */
    public boolean owesReply() {
        return !endsOnHangUp || !isAsleep.get();
    }

    boolean skipsChecks() {
        return skipsChecks;
    }

    boolean isBlocking() {
        return isBlocking && interruption.get() == null;
    }
}
