package dev.torc.follow.rules;

import java.util.List;
import java.util.Objects;
import java.util.SortedSet;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * What the changes of one table invalidate.
 *
 * @param table a table's name, or a schema's and a table's with a dot between them
 * @param keys the keys of a row, also those in caches of the Java client and Spring
 * @param tags the tags of a row
 * @param tableTags end the values of all rows, together with {@code tablePatterns} and the {@link #tagFamilies}
 * @param query reads what a key's value should be, for the inspector
 * @param database the cache's database that has the keys, or {@link #DEFAULT_DATABASE}
 */
public record Rule(
        String table,
        List<Template> keys,
        List<Template> tags,
        List<String> tableTags,
        List<String> tablePatterns,
        @Nullable Template query,
        int database) {

    /** Stands for the database that the server's address names. */
    public static final int DEFAULT_DATABASE = -1;

    /** For INVALIDATE FAMILY, this stands for all tags. */
    public static final String ALL_FAMILIES = "*";

    /** Returns the families that have the tags of all rows, as INVALIDATE FAMILY takes them. */
    public List<String> tagFamilies() {
        return tags.stream()
                .filter(tag -> !tag.columns().isEmpty())
                .map(tag -> Objects.requireNonNullElse(tag.family(), ALL_FAMILIES))
                .distinct()
                .toList();
    }

    /** Returns the columns that keys and tags are made of. */
    public SortedSet<String> columns() {
        SortedSet<String> columns = new TreeSet<>();
        keys.forEach(key -> columns.addAll(key.columns()));
        tags.forEach(tag -> columns.addAll(tag.columns()));
        return columns;
    }

    /** Returns a text that changes whenever the rule invalidates something else. Source offsets store its digest. */
    public String meaning() {
        return List.of(table, keys, tags, tableTags, tablePatterns)
                + (database == DEFAULT_DATABASE ? "" : " in database " + database);
    }
}
