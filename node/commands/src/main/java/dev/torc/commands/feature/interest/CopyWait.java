package dev.torc.commands.feature.interest;

import dev.torc.commands.call.client.Client;
import dev.torc.commands.call.environment.WriteCopies;
import dev.torc.commands.call.state.StateKey;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/** A client's WAIT or WAITAOF while it waits. Any thread may end it early. */
public final class CopyWait {
    /** Why the command answers before its copies are there. */
    public enum Interruption {
        AS_TIMEOUT,
        WITH_ERROR
    }

    private static final StateKey<Client, CopyWait> KEY = new StateKey<>();

    private final WriteCopies copies;
    private final AtomicReference<@Nullable Interruption> interruption = new AtomicReference<>();

    private CopyWait(WriteCopies copies) {
        this.copies = copies;
    }

    /** Returns what a client waits for, or null. */
    public static @Nullable CopyWait of(Client client) {
        return client.states().find(KEY);
    }

    /** Whether a client waits for copies and nobody has interrupted it. */
    public static boolean holds(Client client) {
        CopyWait wait = of(client);
        return wait != null && wait.interruption() == null;
    }

    /** Begins a client's wait. Its command is not checked when it comes again, so it always reaches {@link #end}. */
    public static CopyWait begin(Client client, WriteCopies copies) {
        CopyWait wait = new CopyWait(copies);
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
        CopyWait wait = of(client);
        return wait != null
                && wait.interruption.compareAndSet(null, withError ? Interruption.WITH_ERROR : Interruption.AS_TIMEOUT);
    }

    public WriteCopies copies() {
        return copies;
    }

    public @Nullable Interruption interruption() {
        return interruption.get();
    }
}
