package dev.torc.commands.call;

import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Continues a command that waits for keys, see {@link Call#await}. All methods run with the partitions of all its keys
 * locked.
 */
public interface KeyWaiter {
    /**
     * Called when a key has got a value of the awaited type, before anybody else sees it. If the command
     * {@link #needsKey}, it is also called when the value has gone.
     *
     * @param key the argument with the key's name
     * @return whether the command has replied. If false, it must have written and changed nothing, and it waits on
     */
    boolean ready(Call call, int key);

    /**
     * Returns whether the command ends when a key is deleted, expires or gets a value of another type. Expired keys are
     * noticed within a second.
     */
    default boolean needsKey() {
        return false;
    }

    /** Returns whether time alone can make the command ready, see {@link #dueMs}. */
    default boolean canBecomeDue() {
        return false;
    }

    /** Returns when the command must be {@linkplain #again tried again}, in Unix milliseconds. Needs no lock. */
    default long dueMs() {
        return Long.MAX_VALUE;
    }

    /**
     * Called when the command is due, or a key that it needs has expired. It replies, or begins to wait again.
     *
     * @param mayRun false while writes are held back; the command must then wait again, and be due at once
     */
    default void again(Call call, boolean mayRun) {
        timeOver(call);
    }

    /**
     * Returns what the command waits for in a key's value, or null if it cannot say. If a command is not
     * {@link #ready}, the commands behind it that wait for an equal thing are not asked.
     *
     * @param key the argument with the key's name
     */
    default @Nullable Object awaited(int key) {
        return null;
    }

    /** Returns, by index, what the arguments stood for whose meaning depends on when the command began. */
    default Map<Integer, String> resolvedArguments() {
        return Map.of();
    }

    /** Replies that there was nothing. Called when the time is over, and at once if the command may not wait. */
    default void timeOver(Call call) {
        call.reply().nullArray();
    }
}
