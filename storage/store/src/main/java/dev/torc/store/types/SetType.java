package dev.torc.store.types;

import dev.torc.values.Collection;
import dev.torc.values.Kind;
import java.io.IOException;

/** Sets of strings. */
public final class SetType extends CollectionType {
    public static final SetType TYPE = new SetType();

    private SetType() {
        super(Kind.SET, "set", "a set", 2, "listpack", "hashtable");
    }

    @Override
    public void visit(Collection value, ValueVisitor visitor) {
        for (int i = 0; i < value.count(); i++) {
            long entry = value.entry(i);
            visitor.member(value.name(entry), value.nameLength(entry));
        }
    }

    @Override
    public void build(Collection value, BuildCommands to) throws IOException {
        for (int i = 0; i < value.count(); i++) {
            long entry = value.entry(i);
            to.add("SADD", value.nameToArray(entry));
        }
    }
}
