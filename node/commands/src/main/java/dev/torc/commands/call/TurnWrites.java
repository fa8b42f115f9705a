package dev.torc.commands.call;

import dev.torc.commands.call.client.Client;
import dev.torc.commands.call.environment.Successors;
import dev.torc.commands.call.spec.WriteKind;
import dev.torc.commands.call.state.StateKey;
import dev.torc.settings.ChoiceSetting;
import dev.torc.settings.PatternsSetting;

/**
 * Applies {@code replicas-confirm} to a client's turn: decides by the kinds of its writes whether its replies wait for
 * the {@link Successors}. A write without effect counts too, because a replica may still have the key that it did not
 * find. One per event loop.
 */
public final class TurnWrites {
    private static final StateKey<Call, TurnWrites> KEY = new StateKey<>(TurnWrites::new);

    private final ServerState server;
    private final ChoiceSetting confirmed;
    private final PatternsSetting replicated;

    /** The first of the turn's kinds, in the order of {@link WriteKind}. */
    private WriteKind first = WriteKind.NONE;

    private boolean excludesFills;

    private TurnWrites(Call call) {
        this.server = call.server();
        this.confirmed = call.server().settings().replication.replicasConfirm;
        this.replicated = call.server().settings().regions.replicated;
    }

    public static TurnWrites of(Call call) {
        return call.states().get(KEY);
    }

    public void add(WriteKind kind) {
        if (kind.compareTo(first) < 0) {
            first = kind;
        }
    }

    /**
     * Notes that a reply tells a relay of writes. If values are replicated, it waits like an invalidation. So other
     * regions get no value that a failover takes away from this one.
     */
    public void addTelling() {
        if (!replicated.value().isEmpty()) {
            add(WriteKind.INVALIDATION);
        }
    }

    /**
     * Notes that none of the turn's writes is a fill, because their loss would not look like an eviction: a client acts
     * on having met a condition, or subscribers were told.
     */
    public void excludeFills() {
        excludesFills = true;
    }

    /** Whether the turn has writes that {@link #excludeFills} applies to. Ask before {@link #end}. */
    public boolean excludesFills() {
        return excludesFills && first != WriteKind.NONE;
    }

    /** Whether every write except a fill waits, whatever its kind. */
    public boolean confirmsAllButFills() {
        return server.replication().gate().isManaged() && is("auto");
    }

    /** Ends a client's turn, and returns whether its replies wait for all changes so far. */
    public boolean end(Client client) {
        WriteKind kind = first;
        first = WriteKind.NONE;
        excludesFills = false;
        return switch (kind) {
            case INVALIDATION -> !is("none");
            case DELETE -> is("deletes") || is("writes") || client.confirmsDeletes() && !is("none");
            case CHANGE -> is("writes");
            case NONE -> false;
        };
    }

    private boolean is(String choice) {
        return confirmed.choice().equals(choice);
    }
}
