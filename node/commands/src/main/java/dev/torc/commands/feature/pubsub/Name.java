package dev.torc.commands.feature.pubsub;

import java.util.Arrays;

/** The name of a channel, or a pattern. The bytes are never changed. */
record Name(byte[] bytes) {
    @Override
    public boolean equals(Object other) {
        return other instanceof Name(byte[] theirs) && Arrays.equals(bytes, theirs);
    }

    @Override
    public int hashCode() {
        return Arrays.hashCode(bytes);
    }
}
