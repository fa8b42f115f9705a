package dev.torc.store.types;

import dev.torc.values.Collection;
import dev.torc.values.Kind;
import java.io.IOException;

/** Sets whose members have scores. Geographic indexes are sorted sets too. */
public final class SortedSetType extends CollectionType {
    public static final SortedSetType TYPE = new SortedSetType();

    private SortedSetType() {
        super(Kind.SORTED_SET, "zset", "a sorted set", 3, "listpack", "skiplist");
    }

    @Override
    public void visit(Collection value, ValueVisitor visitor) {
        for (int i = 0; i < value.count(); i++) {
            long entry = value.entry(i);
            visitor.scored(value.name(entry), value.nameLength(entry), value.score(entry));
        }
    }

    @Override
    public void build(Collection value, BuildCommands to) throws IOException {
        for (int i = 0; i < value.count(); i++) {
            long entry = value.entry(i);
            double score = value.score(entry);
            String text = Double.isInfinite(score) ? score > 0 ? "inf" : "-inf" : Double.toString(score);
            to.add("ZADD", BuildCommands.word(text), value.nameToArray(entry));
        }
    }
}
