package dev.torc.commands.call.spec;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/** Redis's ACL categories in the order of COMMAND INFO, which shows them with an {@code @} before the name. */
public enum AclCategory {
    KEYSPACE,
    READ,
    WRITE,
    SET,
    SORTEDSET,
    LIST,
    HASH,
    STRING,
    /** Has no commands here. Rules may name it, so that Redis's files load. */
    ARRAY,
    BITMAP,
    HYPERLOGLOG,
    GEO,
    STREAM,
    PUBSUB,
    ADMIN,
    FAST,
    SLOW,
    BLOCKING,
    DANGEROUS,
    CONNECTION,
    TRANSACTION,
    SCRIPTING,
    JSON,
    BLOOM,
    SEARCH;

    private static final AclCategory[] VALUES = values();

    private final String wireName = name().toLowerCase(Locale.ROOT);

    /** Returns the category's name without the {@code @}. */
    public String wireName() {
        return wireName;
    }

    @SuppressWarnings("EnumOrdinal") // The bits never leave the process.
    int bit() {
        return 1 << ordinal();
    }

    /** Returns names with their {@code @}. */
    static List<String> names(int bits) {
        List<String> names = new ArrayList<>();
        for (AclCategory category : VALUES) {
            if ((bits & category.bit()) != 0) {
                names.add("@" + category.wireName);
            }
        }
        return names;
    }

    /** Returns the category of a name in any case, without {@code @}, or null. */
    public static @Nullable AclCategory of(String name) {
        String wireName = name.toLowerCase(Locale.ROOT);
        for (AclCategory category : VALUES) {
            if (category.wireName.equals(wireName)) {
                return category;
            }
        }
        return null;
    }

    /** Adds the categories that follow from a command's flags to those that it names. */
    static int withImplied(int named, long flags) {
        int all = named | (has(flags, CommandFlag.FAST) ? FAST.bit() : SLOW.bit());
        if (has(flags, CommandFlag.WRITE)) {
            all |= WRITE.bit();
        }
        if (has(flags, CommandFlag.READONLY) && (named & SCRIPTING.bit()) == 0) {
            all |= READ.bit();
        }
        if (has(flags, CommandFlag.ADMIN)) {
            all |= ADMIN.bit() | DANGEROUS.bit();
        }
        if (has(flags, CommandFlag.PUBSUB)) {
            all |= PUBSUB.bit();
        }
        if (has(flags, CommandFlag.BLOCKING)) {
            all |= BLOCKING.bit();
        }
        return all;
    }

    private static boolean has(long flags, CommandFlag flag) {
        return (flags & flag.bit()) != 0;
    }
}
