package dev.torc.commands.call;

import dev.torc.protocol.reply.ErrorReply;
import org.jspecify.annotations.Nullable;

/**
 * Continues a command that waits for keys, see {@link Call#await}. All methods run with the partitions of all its keys
 * locked.
 */
public interface KeyWaiter {
    /**
     * Called when a key has got a value of the awaited type, before anybody else sees it.
     *
     * @param key the argument with the key's name
     * @return whether the command has replied. If false, it must have written and changed nothing, and it waits on
     */
    boolean ready(Call call, int key);

    /**
     * Returns what the client hears when a key was deleted, expired or got a value of another type; null: it waits on.
     * Expired keys are noticed within a second.
     */
    default @Nullable ErrorReply errorWithoutKey() {
        return null;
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

    /** Replies that there was nothing. Called when the time is over, and at once if the command may not wait. */
    default void timeOver(Call call) {
        call.reply().nullArray();
    }
}
