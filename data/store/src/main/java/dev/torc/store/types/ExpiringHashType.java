package dev.torc.store.types;

import dev.torc.store.FormatLevel;
import dev.torc.values.Collection;
import dev.torc.values.Kind;
import java.io.IOException;

/** Hashes of which some fields expire or did. */
public final class ExpiringHashType implements CollectionType {
    public static final ExpiringHashType TYPE = new ExpiringHashType();

    /** The words for what a server without such hashes does not get. */
    public static final String TIMES = "the expiry times of a hash's fields";

    private ExpiringHashType() {}

    @Override
    public Kind kind() {
        return Kind.EXPIRING_HASH;
    }

    @Override
    public String name() {
        return "hash";
    }

    @Override
    public String description() {
        return "a hash whose fields expire";
    }

    @Override
    public int formatLevel() {
        return FormatLevel.STREAMS;
    }

    @Override
    public int redisNumber() {
        return HashType.TYPE.redisNumber();
    }

    @Override
    public String encodingName(boolean isCompact) {
        return isCompact ? "listpackex" : "hashtable";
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
                    value.score(entry));
        }
    }

    @Override
    public void build(Collection value, BuildCommands to) throws IOException {
        HashType.TYPE.build(value, to);
        for (int i = 0; i < value.count() && value.score(value.entry(i)) != Kind.NEVER; i++) {
            if (!to.dialect().hasFieldExpiry()) {
                to.leaveOut(TIMES);
                return;
            }
            long entry = value.entry(i);
            to.command("HPEXPIREAT", (long) value.score(entry), "FIELDS", 1, value.nameToArray(entry));
        }
    }

    @Override
    public ValueType plain() {
        return HashType.TYPE;
    }
}
