package dev.torc.commands.call;

import dev.torc.commands.call.client.Client;
import dev.torc.commands.call.environment.Successors;
import dev.torc.commands.call.spec.WriteKind;
import dev.torc.commands.call.state.StateKey;
import dev.torc.settings.ChoiceSetting;
import dev.torc.settings.PatternsSetting;

/**
 * Decides whether the replies of a client's turn wait for the {@link Successors}, by the kinds of its writes. A write
 * without effect counts too: a replica may still have the key that it did not find. One per event loop.
 */
public final class TurnWrites {
    private static final StateKey<Call, TurnWrites> KEY = new StateKey<>(TurnWrites::new);

    private final ChoiceSetting confirmed;
    private final PatternsSetting replicated;

    /** The first of the turn's kinds, in the order of {@link WriteKind}. */
    private WriteKind first = WriteKind.NONE;

    private TurnWrites(Call call) {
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

    /** Ends a client's turn, and returns whether its replies wait. */
    public boolean end(Client client) {
        WriteKind kind = first;
        first = WriteKind.NONE;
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
