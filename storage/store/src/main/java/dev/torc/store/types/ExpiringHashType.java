package dev.torc.store.types;

import dev.torc.values.Collection;
import dev.torc.values.Kind;
import java.io.IOException;

/** Hashes of which some fields expire or did. */
public final class ExpiringHashType extends CollectionType {
    public static final ExpiringHashType TYPE = new ExpiringHashType();

    /** The words for what a server without such hashes does not get. */
    public static final String TIMES = "the expiry times of a hash's fields";

    private ExpiringHashType() {
        super(
                Kind.EXPIRING_HASH,
                "hash",
                "a hash whose fields expire",
                HashType.TYPE.redisNumber(),
                "listpackex",
                "hashtable");
    }

    @Override
    public void visit(Collection value, ValueVisitor visitor) {
        HashType.TYPE.visit(value, visitor);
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
