package dev.torc.client.value;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.torc.client.error.ValueException;
import java.lang.reflect.Type;

/**
 * Converts values to bytes and back. Must be thread-safe.
 *
 * <p>If {@link #decode} throws, the value counts as missing and is loaded again. So a new version of a class that
 * cannot read old values causes loads, but no errors.
 *
 * @param <V> the type of the values
 */
public interface ValueCodec<V> {
    /** @return the value's bytes, which the caller does not change */
    byte[] encode(V value);

    /** @param bytes exactly what {@link #encode} returned, perhaps in another version of the program */
    V decode(byte[] bytes);

    /** Returns a codec for the same values that writes equal ones as equal text, so that they can be keys. */
    default ValueCodec<V> forKeys() {
        return this;
    }

    /**
     * Returns a codec of two functions, for example those of Protobuf or Kryo:
     *
     * <pre>{@code ValueCodec.of(User::toByteArray, User::parseFrom)}</pre>
     */
    static <V> ValueCodec<V> of(Step<? super V, byte[]> encode, Step<byte[], ? extends V> decode) {
        return new ValueCodec<>() {
            @Override
            public byte[] encode(V value) {
                return apply(encode, value);
            }

            @Override
            public V decode(byte[] bytes) {
                return apply(decode, bytes);
            }

            private <A, B> B apply(Step<A, B> step, A to) {
                try {
                    return step.apply(to);
                } catch (RuntimeException e) {
                    throw e;
                } catch (Exception e) {
                    throw new IllegalArgumentException("the codec failed: " + e, e);
                }
            }
        };
    }

    /** A function of a codec, which may throw. */
    @FunctionalInterface
    interface Step<A, B> {
        B apply(A from) throws Exception;
    }

    /**
     * Returns a codec for JSON by Jackson. Unknown fields are ignored, and missing ones are null or zero.
     * {@link #encode} refuses a value that would change by this.
     *
     * @throws IllegalArgumentException if values of this type cannot be read from JSON, for example because it is an
     *     interface
     */
    static <V> ValueCodec<V> json(Class<V> type) {
        return new RoundTrip<>(new JsonCodec<>(type));
    }

    /**
     * Returns a codec for JSON of a type with parameters, for example {@code List<User>}. Jackson's
     * {@code TypeReference.getType()} returns such a type.
     *
     * @throws IllegalArgumentException as for a class
     */
    static <V> ValueCodec<V> json(Type type) {
        return new RoundTrip<>(new JsonCodec<>(type));
    }

    /** Returns a codec that stores byte arrays unchanged. */
    static ValueCodec<byte[]> bytes() {
        return of(value -> value, bytes -> bytes);
    }

    /** Returns a codec for text in UTF-8, like that of Redis clients in other languages. */
    static ValueCodec<String> strings() {
        return of(ValueCodec::utf8, bytes -> new String(bytes, UTF_8));
    }

    private static byte[] utf8(String value) {
        if (hasLoneSurrogate(value)) {
            throw new ValueException("a text with half of a surrogate pair is not stored, as UTF-8 would change it."
                    + " Cut texts between characters, or give the cache a codec of your own (ValueCodec.of)");
        }
        return value.getBytes(UTF_8);
    }

    private static boolean hasLoneSurrogate(String text) {
        for (int i = 0; i < text.length(); i++) {
            if (Character.isSurrogate(text.charAt(i))) {
                if (Character.isBmpCodePoint(text.codePointAt(i))) {
                    return true;
                }
                i++; // the second half of the pair
            }
        }
        return false;
    }
}
