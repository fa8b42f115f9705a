package dev.torc.search.schema;

import java.util.Set;

/**
 * One field of a {@link Schema}. Redis also calls it an attribute.
 *
 * @param number its place in the schema, from 0
 * @param identifier the hash's field, or a JSONPath
 * @param name what queries call it: the word after AS, or else the identifier
 */
public record Field(int number, String identifier, String name, FieldType type, Set<Flag> flags) {
    /** The options of FT.CREATE that have no argument. */
    public enum Flag {
        SORTABLE,
        UNF,
        NOINDEX,
        NOSTEM,
        CASESENSITIVE,
        WITHSUFFIXTRIE,
        INDEXEMPTY,
        INDEXMISSING
    }

    public boolean has(Flag flag) {
        return flags.contains(flag);
    }
}
