package dev.torc.store.types;

import dev.torc.store.FormatLevel;
import dev.torc.values.Collection;
import dev.torc.values.Kind;
import java.io.IOException;

/** Lists of strings. */
public final class ListType implements CollectionType {
    public static final ListType TYPE = new ListType();

    private ListType() {}

    @Override
    public Kind kind() {
        return Kind.LIST;
    }

    @Override
    public String name() {
        return "list";
    }

    @Override
    public String description() {
        return "a list";
    }

    @Override
    public int formatLevel() {
        return FormatLevel.FIRST;
    }

    @Override
    public int redisNumber() {
        return 1;
    }

    @Override
    public String encodingName(boolean isCompact) {
        return "quicklist";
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
