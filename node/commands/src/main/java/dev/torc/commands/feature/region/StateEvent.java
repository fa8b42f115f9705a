package dev.torc.commands.feature.region;

import dev.torc.commands.feature.region.state.KeyState;
import dev.torc.commands.feature.region.state.StateFormat;
import org.jspecify.annotations.Nullable;

/**
 * What one region tells another of a key.
 *
 * @param isPart whether a large collection has more elements than these, which have changed lately
 */
record StateEvent(KeyState state, boolean isPart) {
    byte[] toEvent() {
        return StateFormat.write(state, isPart);
    }

    /** Reads an event. Returns null if the bytes are none. */
    static @Nullable StateEvent read(byte[] event) {
        KeyState state = StateFormat.read(event);
        return state == null ? null : new StateEvent(state, StateFormat.isPart(event));
    }
}
