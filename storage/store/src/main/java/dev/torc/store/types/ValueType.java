package dev.torc.store.types;

import dev.torc.store.Record;
import dev.torc.values.Kind;
import org.jspecify.annotations.Nullable;

/**
 * A type of value: the string, a {@link CollectionType} or an {@link OpaqueType}. Each type has one object, which any
 * thread may use.
 *
 * <p>A type does not read or write RDB. Most of that code is for the encodings of other programs, of which hashes alone
 * have 13. The plain RDB form follows from a collection's {@code Kind}.
 */
public abstract sealed class ValueType permits StringType, CollectionType, OpaqueType {
    private final int number;
    private final String name;
    private final String description;
    private final int redisNumber;

    ValueType(int number, String name, String description, int redisNumber) {
        this.number = number;
        this.name = name;
        this.description = description;
        this.redisNumber = redisNumber;
    }

    /** Returns whether a number from a file or from the network stands for a type. */
    public static boolean exists(int number) {
        return number == Record.STRING || Kind.exists(number) || OpaqueTypes.exists(number);
    }

    /** @throws IllegalArgumentException if no type has this {@link #number} */
    public static ValueType of(int number) {
        if (number >= Record.FIRST_OPAQUE) {
            return OpaqueTypes.of(number);
        }
        return number == Record.STRING ? StringType.TYPE : CollectionType.of(Kind.of(number));
    }

    public static ValueType ofRecord(long record) {
        return of(Record.type(record));
    }

    /** Returns the plain type that has a {@link #name} in any case, or null for one that Torc lacks. */
    public static @Nullable ValueType named(String name) {
        for (int number = Record.STRING; exists(number); number++) {
            if (of(number).name().equalsIgnoreCase(name)) {
                return of(number).plain();
            }
        }
        return null;
    }

    /** Returns the number that records and effects have for this type. */
    public int number() {
        return number;
    }

    /** Returns the type's name in TYPE and SCAN. */
    public String name() {
        return name;
    }

    /** Returns the words for a value of this type in messages, such as {@code a stream}. */
    public String description() {
        return description;
    }

    /** Returns the number that Redis has for this type in memory. DEBUG DIGEST sums it up. */
    public int redisNumber() {
        return redisNumber;
    }

    /** Returns the type that users see. A hash is a hash, whether its fields expire or not. */
    public ValueType plain() {
        return this;
    }
}
