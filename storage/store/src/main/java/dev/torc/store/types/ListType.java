package dev.torc.store.types;

import dev.torc.values.Collection;
import dev.torc.values.Kind;
import java.io.IOException;

/** Lists of strings. */
public final class ListType extends CollectionType {
    public static final ListType TYPE = new ListType();

    private ListType() {
        super(Kind.LIST, "list", "a list", 1, "listpack", "quicklist");
    }

    @Override
    public void visit(Collection value, ValueVisitor visitor) {
        for (int i = 0; i < value.count(); i++) {
            long entry = value.entry(i);
            visitor.element(value.name(entry), value.nameLength(entry));
        }
    }

    @Override
    public void build(Collection value, BuildCommands to) throws IOException {
        for (int i = 0; i < value.count(); i++) {
            long entry = value.entry(i);
            to.add("RPUSH", value.nameToArray(entry));
        }
    }
}
