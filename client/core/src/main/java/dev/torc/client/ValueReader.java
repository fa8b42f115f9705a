package dev.torc.client;

import dev.torc.client.near.NearCache;
import dev.torc.client.near.NearCache.Read;
import dev.torc.client.value.Envelope;
import dev.torc.client.value.Envelope.OtherVersionException;
import dev.torc.client.value.Envelope.UnreadableException;
import dev.torc.client.value.ValueCodec;
import org.jspecify.annotations.Nullable;

/** Turns the bytes that a server has sent into values of one cache, and puts them into its near cache. */
final class ValueReader<V> {
    private final Envelope envelope;
    private final ValueCodec<V> codec;
    private final CodecFailures codecFailures;
    private final Times times;
    private final NearCache<V> near;

    ValueReader(Envelope envelope, ValueCodec<V> codec, CodecFailures codecFailures, Times times, NearCache<V> near) {
        this.envelope = envelope;
        this.codec = codec;
        this.codecFailures = codecFailures;
        this.times = times;
        this.near = near;
    }

    /** Decodes a value that came without a token. {@code leftMs} is the result of PTTL. */
    Fetched<V> decode(byte @Nullable [] bytes, long leftMs) {
        return decode(bytes, times.isExpired(leftMs), null);
    }

    Fetched<V> decode(byte @Nullable [] bytes, boolean expired, byte @Nullable [] token) {
        if (bytes == null) {
            return new Fetched<>(null, false, null, false, token);
        }
        try {
            byte[] value = envelope.unwrap(bytes);
            return new Fetched<>(bytes, true, value == null ? null : codec.decode(value), expired, token);
        } catch (UnreadableException | RuntimeException e) {
            if (!(e instanceof OtherVersionException)) {
                codecFailures.unreadable(e);
            }
            return new Fetched<>(bytes, false, null, false, token);
        }
    }

    /** Puts a value into the near cache, unless it is time to load it again. {@code leftMs} is the result of PTTL. */
    void keep(String key, Read read, Fetched<V> found, long leftMs) {
        long lifeMs = times.nearLifeMs(leftMs);
        if (found.readable() && found.token() == null && lifeMs > 0) {
            near.keep(key, read, found.value(), lifeMs * 1_000_000);
        }
    }
}
