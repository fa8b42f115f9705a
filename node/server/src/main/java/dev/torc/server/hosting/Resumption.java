package dev.torc.server.hosting;

import java.nio.ByteBuffer;

/**
 * What a session inherits from its predecessor, besides options and replayed commands.
 *
 * @param doubtful how many of the next requests may have run before
 * @param waitedMs how long the next request has been blocked
 * @param writeEpoch with {@code writePosition}, where the client's last write ended
 */
public record Resumption(int doubtful, long waitedMs, boolean wasWatching, long writeEpoch, long writePosition) {
    public byte[] encode() {
        return new Fields()
                .add(doubtful)
                .add(waitedMs)
                .add(wasWatching)
                .add(writeEpoch)
                .add(writePosition)
                .bytes();
    }

    public static Resumption decode(ByteBuffer from) {
        return new Resumption(Fields.integer(from), from.getLong(), Fields.flag(from), from.getLong(), from.getLong());
    }
}
