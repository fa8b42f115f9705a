package dev.torc.commands.call;

import dev.torc.commands.call.client.Client;
import dev.torc.commands.call.spec.Arguments;
import dev.torc.commands.call.spec.CommandSpec;
import org.jspecify.annotations.Nullable;

/**
 * Decides for a feature whether a client may run a command. Asked before each command runs or is queued by MULTI, again
 * when EXEC runs it or its wait ends, and for each command of a script. There is one per event loop, so it may reuse
 * objects.
 */
@FunctionalInterface
public interface AdmissionCheck {
    /** On what occasion a command is checked. */
    enum Context {
        COMMAND("toplevel"),
        /** EXEC runs what was allowed when it was queued. */
        EXEC("multi"),
        SCRIPT("lua"),
        /** A command that has waited for a key goes on, possibly on the thread of the client that wrote the key. */
        WAITED("toplevel"),
        /** Somebody only wants to know. */
        QUESTION("");

        private final String logName;

        Context(String logName) {
            this.logName = logName;
        }

        /** As ACL LOG shows it. */
        public String logName() {
            return logName;
        }
    }

    /**
     * Returns the error to reply, or null if the command may run. Partitions may be locked or not; it must not lock.
     *
     * @param spec the command, or the subcommand if it has any
     * @param arguments the command's words; {@link Arguments#keys} tells which are keys
     */
    @Nullable String refusal(Client client, CommandSpec spec, Arguments arguments, Context context);

    /** Whether a command on one key that this client may run now is allowed again, with any other arguments. */
    default boolean allowsRepeats(Client client) {
        return false;
    }

    /**
     * Whether a short command, whose only key is at {@link CommandSpec#firstKey}, is certainly allowed. Asked on the
     * fast path unless the check {@linkplain #allowsRepeats allows repeats}. It has no side effects, and false only
     * means that {@link #refusal} decides.
     */
    default boolean allowsShort(Client client, CommandSpec spec, Arguments arguments) {
        return false;
    }

    /** Returns the same check, declared to {@linkplain #allowsRepeats allow repeats} to all clients. */
    static AdmissionCheck allowingRepeats(AdmissionCheck check) {
        return new AdmissionCheck() {
            @Override
            public @Nullable String refusal(Client client, CommandSpec spec, Arguments arguments, Context context) {
                return check.refusal(client, spec, arguments, context);
            }

            @Override
            public boolean allowsRepeats(Client client) {
                return true;
            }
        };
    }
}
