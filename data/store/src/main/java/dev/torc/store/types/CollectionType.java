package dev.torc.store.types;

import dev.torc.values.Collection;
import dev.torc.values.Kind;
import java.io.IOException;

/** A type whose values are {@link Collection}s of one {@link Kind}. */
public sealed interface CollectionType extends ValueType
        permits ListType, SetType, SortedSetType, HashType, ExpiringHashType, StreamType {
    static CollectionType of(Kind kind) {
        return switch (kind) {
            case LIST -> ListType.TYPE;
            case SET -> SetType.TYPE;
            case SORTED_SET -> SortedSetType.TYPE;
            case HASH -> HashType.TYPE;
            case STREAM -> StreamType.TYPE;
            case EXPIRING_HASH -> ExpiringHashType.TYPE;
        };
    }

    Kind kind();

    @Override
    default int number() {
        return kind().number();
    }

    /** Returns the reply to OBJECT ENCODING for a value that Redis would keep in its compact form, or would not. */
    String encodingName(boolean isCompact);

    /**
     * Returns the first contradiction between a value's entries, or an empty string. Most types allow any entries that
     * their kind can hold.
     */
    default String problem(Collection value) {
        return "";
    }

    /** Passes all that users can see of a value to a visitor. */
    void visit(Collection value, ValueVisitor visitor);

    /** Writes the commands that build a value under a key that does not exist. */
    void build(Collection value, BuildCommands to) throws IOException;
}
