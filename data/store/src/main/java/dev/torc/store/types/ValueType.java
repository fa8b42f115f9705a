package dev.torc.store.types;

import dev.torc.store.FormatLevel;
import dev.torc.store.Record;
import dev.torc.values.Kind;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A type of value: the string, or a {@link CollectionType}. Each type has one object, which any thread may use. */
public sealed interface ValueType permits StringType, CollectionType {
    /** Returns whether a number from a file or from the network stands for a type. */
    static boolean exists(int number) {
        return number == Record.STRING || Kind.exists(number);
    }

    /** @throws IllegalArgumentException if no type has this {@link #number} */
    static ValueType of(int number) {
        return number == Record.STRING ? StringType.TYPE : CollectionType.of(Kind.of(number));
    }

    static ValueType ofRecord(long record) {
        return of(Record.type(record));
    }

    /** Returns the plain type that has a {@link #name}, or null for one that Torc lacks, such as a module's. */
    static @Nullable ValueType named(String name) {
        for (int number = Record.STRING; exists(number); number++) {
            if (of(number).name().equals(name)) {
                return of(number).plain();
            }
        }
        return null;
    }

    /** Returns the first {@link FormatLevel} that can hold all types. */
    static int levelOfAll() {
        return Stream.of(Kind.values())
                .mapToInt(kind -> CollectionType.of(kind).formatLevel())
                .max()
                .orElseThrow();
    }

    /** Returns the number that records and effects have for this type. */
    int number();

    /** Returns the type's name in TYPE and SCAN. */
    String name();

    /** Returns the words for a value of this type in messages, such as {@code a stream}. */
    String description();

    /** Returns the first {@link FormatLevel} that can hold this type. */
    int formatLevel();

    /** Returns the number that Redis has for this type in memory. DEBUG DIGEST sums it up. */
    int redisNumber();

    /** Returns the type that users see. A hash is a hash, whether its fields expire or not. */
    default ValueType plain() {
        return this;
    }
}
