package dev.torc.commands.call.spec;

import java.util.List;

/** How a command ends old values. The setting {@code replicas-confirm} names a kind, and means those before it too. */
public enum WriteKind {
    /** The command is INVALIDATE. */
    INVALIDATION,
    /** The command removes keys, or parts of their values. */
    DELETE,
    /** The command writes in any other way. */
    CHANGE,
    /** The command changes no value. */
    NONE;

    static WriteKind of(CommandSpec spec) {
        List<KeySpec> keys = spec.keySpecs();
        if (!spec.isWrite()) {
            return NONE;
        }
        if (spec.has(Trait.INVALIDATES)) {
            return INVALIDATION;
        }
        if (keys.isEmpty()) {
            return spec.in(AclCategory.KEYSPACE) ? DELETE : CHANGE;
        }
        if (keys.stream().anyMatch(key -> key.has(KeyFlag.DELETE))) {
            return DELETE;
        }
        // FETCH counts as a write because it grants leases. Redis declares the keys of XREADGROUP read-only.
        boolean changes = keys.stream().anyMatch(key -> key.has(KeyFlag.UPDATE) || key.has(KeyFlag.INSERT));
        return changes || spec.in(AclCategory.STREAM) ? CHANGE : NONE;
    }
}
