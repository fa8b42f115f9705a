package dev.torc.store.types;

import dev.torc.store.FormatLevel;
import dev.torc.values.Collection;
import dev.torc.values.Kind;
import java.io.IOException;

/** Hashes whose fields have never had an expiry time. */
public final class HashType implements CollectionType {
    public static final HashType TYPE = new HashType();

    private HashType() {}

    @Override
    public Kind kind() {
        return Kind.HASH;
    }

    @Override
    public String name() {
        return "hash";
    }

    @Override
    public String description() {
        return "a hash";
    }

    @Override
    public int formatLevel() {
        return FormatLevel.FIRST;
    }

    @Override
    public int redisNumber() {
        return 4;
    }

    @Override
    public String encodingName(boolean isCompact) {
        return isCompact ? "listpack" : "hashtable";
    }

    @Override
    public void visit(Collection value, ValueVisitor visitor) {
        for (int i = 0; i < value.count(); i++) {
            long entry = value.entry(i);
            visitor.field(
                    value.name(entry),
                    value.nameLength(entry),
                    value.value(entry),
                    value.valueLength(entry),
                    Kind.NEVER);
        }
    }

    @Override
    public void build(Collection value, BuildCommands to) throws IOException {
        for (int i = 0; i < value.count(); i++) {
            long entry = value.entry(i);
            to.add("HSET", value.nameToArray(entry), value.valueToArray(entry));
        }
    }
}
