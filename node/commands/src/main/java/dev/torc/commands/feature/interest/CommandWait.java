package dev.torc.commands.feature.interest;

import dev.torc.commands.call.client.Client;
import dev.torc.commands.call.state.StateKey;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/** A client's WAIT, WAITAOF or REGION WAIT while it waits. Any thread may end it early. */
public final class CommandWait {
    /** Why the command answers before it has what it waits for. */
    public enum Interruption {
        AS_TIMEOUT,
        WITH_ERROR
    }

    private static final StateKey<Client, CommandWait> KEY = new StateKey<>();

    private final Object awaited;
    private final AtomicReference<@Nullable Interruption> interruption = new AtomicReference<>();

    private CommandWait(Object awaited) {
        this.awaited = awaited;
    }

    /** Returns what a client waits for, or null. */
    public static @Nullable CommandWait of(Client client) {
        return client.states().find(KEY);
    }

    /** Whether a client waits and nobody has interrupted it. */
    public static boolean holds(Client client) {
        CommandWait wait = of(client);
        return wait != null && wait.interruption() == null;
    }

    /** Begins a client's wait. Its command is not checked when it comes again, so it always reaches {@link #end}. */
    public static CommandWait begin(Client client, Object awaited) {
        CommandWait wait = new CommandWait(awaited);
        client.states().set(KEY, wait);
        client.admitted(true);
        return wait;
    }

    public static void end(Client client) {
        client.states().set(KEY, null);
        client.admitted(false);
    }

    /** Ends a client's wait for CLIENT UNBLOCK. Returns whether it was waiting. */
    public static boolean interrupt(Client client, boolean withError) {
        CommandWait wait = of(client);
        return wait != null
                && wait.interruption.compareAndSet(null, withError ? Interruption.WITH_ERROR : Interruption.AS_TIMEOUT);
    }

    /** Returns what the command gave to {@link #begin}. */
    public <T> T awaited(Class<T> type) {
        return type.cast(awaited);
    }

    public @Nullable Interruption interruption() {
        return interruption.get();
    }
}
