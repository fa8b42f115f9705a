package dev.torc.client.value;

import dev.torc.client.error.ValueException;
import org.jspecify.annotations.Nullable;

/**
 * A codec that tests itself. It reads each value back, and refuses it if it has changed. So what JSON cannot represent
 * is noticed when it is stored, and not when it is used. No value vouches for the next one of its type: any field may
 * hold a map with a comparator.
 */
final class RoundTrip<V> implements ValueCodec<V> {
    private final ValueCodec<V> codec;
    private final boolean writesAllFields;

    RoundTrip(ValueCodec<V> codec) {
        this.codec = codec;
        writesAllFields = !(codec instanceof JsonCodec);
    }

    @Override
    public byte[] encode(V value) {
        byte[] bytes;
        try {
            bytes = codec.encode(value);
        } catch (RuntimeException | StackOverflowError e) {
            throw refused(value, reason(e), e);
        }
        String difference;
        try {
            difference = Difference.of(value, codec.decode(bytes), writesAllFields);
        } catch (RuntimeException | StackOverflowError e) {
            throw refused(value, "it cannot be read back: " + reason(e), e);
        }
        if (difference != null) {
            throw refused(value, difference, null);
        }
        return bytes;
    }

    private static ValueException refused(Object value, String why, @Nullable Throwable cause) {
        return new ValueException(
                "a value of " + value.getClass().getName() + " is not stored, as JSON would change it: " + why
                        + ". Declare the type (ValueCodec.json), or give the cache a codec of your own (ValueCodec.of)",
                cause);
    }

    /** Only the first line matters, because Jackson adds the position in the text. */
    private static String reason(Throwable failure) {
        String message = failure.getMessage();
        return message == null
                ? failure.getClass().getSimpleName()
                : message.lines().findFirst().orElse("");
    }

    @Override
    public V decode(byte[] bytes) {
        return codec.decode(bytes);
    }

    @Override
    public ValueCodec<V> forKeys() {
        return codec.forKeys();
    }
}
