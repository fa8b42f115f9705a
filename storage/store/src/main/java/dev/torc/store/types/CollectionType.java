package dev.torc.store.types;

import dev.torc.values.Collection;
import dev.torc.values.Kind;
import java.io.IOException;

/** A type whose values are {@link Collection}s of one {@link Kind}. */
public abstract sealed class CollectionType extends ValueType
        permits ListType, SetType, SortedSetType, HashType, ExpiringHashType, StreamType {
    private final Kind kind;
    private final String compactEncoding;
    private final String largeEncoding;

    CollectionType(
            Kind kind, String name, String description, int redisNumber, String compactEncoding, String largeEncoding) {

        super(kind.number(), name, description, redisNumber);
        this.kind = kind;
        this.compactEncoding = compactEncoding;
        this.largeEncoding = largeEncoding;
    }

    public static CollectionType of(Kind kind) {
        return switch (kind) {
            case LIST -> ListType.TYPE;
            case SET -> SetType.TYPE;
            case SORTED_SET -> SortedSetType.TYPE;
            case HASH -> HashType.TYPE;
            case STREAM -> StreamType.TYPE;
            case EXPIRING_HASH -> ExpiringHashType.TYPE;
        };
    }

    public Kind kind() {
        return kind;
    }

    /** Returns the reply to OBJECT ENCODING for a value that Redis would keep in its compact form, or would not. */
    public String encodingName(boolean isCompact) {
        return isCompact ? compactEncoding : largeEncoding;
    }

    /**
     * Returns the first contradiction between a value's entries, or an empty string. Most types allow any entries that
     * their kind can hold.
     */
    public String problem(Collection value) {
        return "";
    }

    /** Passes all that users can see of a value to a visitor. */
    public abstract void visit(Collection value, ValueVisitor visitor);

    /** Writes the commands that build a value under a key that does not exist. */
    public abstract void build(Collection value, BuildCommands to) throws IOException;
}
