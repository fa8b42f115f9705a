package dev.torc.search.request;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The answer to a {@link Request}, with all numbers as texts.
 *
 * @param total how many entries match, or how many groups the last GROUPBY has
 * @param leadingNumber what a reply of RESP2 begins with. It is the total, except where Redis streams an aggregation's
 *     rows and tells how many it has read for the first one
 * @param bytes about how many bytes the reply has, rather more
 * @param usedKeys the entries that count as used
 */
public record Result(Shape shape, long total, long leadingNumber, List<Hit> hits, long bytes, List<String> usedKeys) {
    /** Which parts each hit has in a reply. */
    public record Shape(boolean hasKeys, boolean hasScores, boolean hasSortKeys, boolean hasFields) {
        static final Shape AGGREGATE = new Shape(false, false, false, true);
    }

    /**
     * An entry or a group.
     *
     * @param sortKey what WITHSORTKEYS shows
     * @param fields names and values in turn. A value is a text, a list of values, or null
     */
    public record Hit(String key, @Nullable String sortKey, List<@Nullable Object> fields) {}
}
