package dev.torc.acceptance.matrix;

import static dev.torc.acceptance.matrix.Exemption.Outcome.LEFT_BEHIND;
import static dev.torc.acceptance.matrix.Exemption.Outcome.MAY_BE_STATE;
import static dev.torc.acceptance.matrix.Exemption.Outcome.STAYS;
import static dev.torc.acceptance.matrix.Exemption.Outcome.WITHOUT_CAS;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Cells in which an attribute by its meaning does not travel the path, and what must happen there instead. All other
 * cells must arrive whole.
 *
 * @param types a regular expression for names of types
 * @param attributes a regular expression for names of attributes
 * @param paths a regular expression for names of paths
 */
record Exemption(String types, String attributes, String paths, Outcome outcome, String reason) {
    Exemption(String attributes, String paths, Outcome outcome, String reason) {
        this(".*", attributes, paths, outcome, reason);
    }

    enum Outcome {
        /** The row looks as on the server without a path. */
        STAYS,
        /** The row looks as on an empty server. */
        LEFT_BEHIND,
        /** The row is there whole, but has no number for memcached's cas. */
        WITHOUT_CAS,
        /** The row is there whole, but may be state instead of a cache entry. */
        MAY_BE_STATE;

        /** Returns how the replies differ from what this outcome expects, or null. */
        @Nullable String difference(Replies got, Replies withoutPath) {
            return switch (this) {
                case STAYS, LEFT_BEHIND -> got.differenceFrom(withoutPath);
                case WITHOUT_CAS -> got.differenceFrom(replaced(withoutPath, "cas=\\d+", "cas=0"));
                case MAY_BE_STATE ->
                    got.differenceFrom(withoutPath) == null
                            ? null
                            : got.differenceFrom(replaced(withoutPath, "cache-entry", "state"));
            };
        }

        private static Replies replaced(Replies replies, String regex, String by) {
            return new Replies(replies.lines().stream()
                    .map(line -> line.replaceAll(regex, by))
                    .toList());
        }

        boolean mayArrive() {
            return this != LEFT_BEHIND;
        }
    }

    static final List<Exemption> ALL = List.of(
            new Exemption(
                    "(function|user|shield|index).*|marks",
                    "COPY|RENAME",
                    STAYS,
                    "they belong to the server, and have no key"),
            new Exemption(
                    "(function|user|shield|index).*|marks", "DUMP|ENTRY", LEFT_BEHIND, "the commands carry one key"),
            new Exemption("user.*", "reload", STAYS, "a single server's users are settings, and no data"),
            new Exemption(
                    "user.*",
                    "save|journal|.*rewrite|replica|parallel copy|catch-up|promotion|diverged writes",
                    LEFT_BEHIND,
                    "a single server's users are settings, which only ACL SAVE and CONFIG REWRITE keep"),
            new Exemption(
                    "(function|user|shield|index).*|marks",
                    "regions",
                    LEFT_BEHIND,
                    "each region's cluster has its own"),
            new Exemption(
                    "marks",
                    "sync|warm|.*backup|diverged writes",
                    LEFT_BEHIND,
                    "marks vouch for all of a shard's data, and the target may have other data too"),
            new Exemption(
                    "integer",
                    "none|database|.* meanwhile.*",
                    "DUMP|warm",
                    MAY_BE_STATE,
                    "the payload of an integer is the same as Redis's, so without a TTL it may be a counter"),
            new Exemption("cas|all of a string", "regions", WITHOUT_CAS, "each region numbers its values itself"),
            new Exemption(".*database", "regions", LEFT_BEHIND, "only database 0 is kept in step"));

    static Outcome of(Row row, DataPath path) {
        return ALL.stream()
                .filter(exemption -> exemption.covers(row, path))
                .map(Exemption::outcome)
                .findFirst()
                .orElse(STAYS);
    }

    private boolean covers(Row row, DataPath path) {
        return (row.type == null || row.type.name().matches(types))
                && row.attribute.name.matches(attributes)
                && path.name().matches(paths);
    }
}
