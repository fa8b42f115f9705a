package dev.torc.store.types;

import dev.torc.values.Collection;
import dev.torc.values.Kind;
import java.io.IOException;

/** Hashes whose fields have never had an expiry time. */
public final class HashType extends CollectionType {
    public static final HashType TYPE = new HashType();

    private HashType() {
        super(Kind.HASH, "hash", "a hash", 4, "listpack", "hashtable");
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
                    value.kind().isScored() ? value.score(entry) : Kind.NEVER);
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
