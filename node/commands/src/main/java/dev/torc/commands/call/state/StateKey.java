package dev.torc.commands.call.state;

import java.util.function.Function;

/**
 * Identifies a feature's state for each owner, and creates it. A feature has its keys as constants, and usually a
 * method {@code of(owner)} that returns its state.
 *
 * @param <O> the owner: a server, a client or an event loop's call
 * @param <T> the state
 */
public final class StateKey<O, T> {
    private final Function<? super O, ? extends T> factory;

    /** @param factory creates the state when it is first asked for; may ask for other states of the same owner */
    public StateKey(Function<? super O, ? extends T> factory) {
        this.factory = factory;
    }

    /** Creates a key for a state that is set explicitly: {@link States#set} must come before {@link States#get}. */
    public StateKey() {
        this(owner -> {
            throw new IllegalStateException("a state of " + owner + " is used before it is set");
        });
    }

    T make(O owner) {
        return factory.apply(owner);
    }
}
