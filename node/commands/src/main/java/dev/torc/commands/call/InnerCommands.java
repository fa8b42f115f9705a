package dev.torc.commands.call;

import dev.torc.commands.call.spec.CommandSpec;
import dev.torc.protocol.reply.Output;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Runs nested commands, as scripts do. They use the outer command's locks and journal group, so they are isolated and
 * atomic. For handlers attached by {@link CommandRegistry.Builder#onScript}.
 */
public interface InnerCommands {
    enum Permission {
        GRANTED,
        DENIED,
        UNKNOWN_COMMAND,
        WRONG_ARITY
    }

    /**
     * Begins a script. Returns the error to reply if it must not run, or null.
     *
     * @param flags the flags that the script declares; null if it has no declaration
     * @param foreseen keyless commands that the source shows. If one would need other shards, all writes are refused
     */
    @Nullable String begin(@Nullable Set<ScriptFlag> flags, List<CommandSpec> foreseen);

    /**
     * Runs a command for the client of the outer one. A command that may not run here replies with an error. None waits
     * for keys. The outer command must have no collection open.
     *
     * @param addresses where the words stand, the command's name first
     * @param lengths their bytes
     * @param count how many words there are
     * @param reply where the reply goes
     * @param protocol RESP version of the reply: 2 or 3
     * @return whether a command ran that may have changed keys
     */
    boolean run(long[] addresses, int[] lengths, int count, Output reply, int protocol);

    /** Returns whether the outer command has locked all partitions. */
    boolean holdsAllLocks();

    /** Returns whether the script's last command, if there was one, is of those that cannot take long. */
    boolean wasShort();

    /** Replies with the error of an inner command. The outer command fails, but the error is not counted again. */
    void passOn(String error);

    /** Returns whether the client has the right to run a command. */
    Permission permission(long[] addresses, int[] lengths, int count);
}
