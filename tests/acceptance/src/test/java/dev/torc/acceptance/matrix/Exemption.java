package dev.torc.acceptance.matrix;

import static dev.torc.acceptance.matrix.Exemption.Outcome.LEFT_BEHIND;
import static dev.torc.acceptance.matrix.Exemption.Outcome.STAYS;
import static dev.torc.acceptance.matrix.Exemption.Outcome.WITHOUT_CAS;

import java.util.List;

/**
 * Cells in which an attribute by its meaning does not travel the path, and what must happen there instead. All other
 * cells must arrive whole.
 *
 * @param attributes a regular expression for names of attributes
 * @param paths a regular expression for names of paths
 */
record Exemption(String attributes, String paths, Outcome outcome, String reason) {
    enum Outcome {
        /** The row looks as on the server without a path. */
        STAYS,
        /** The row looks as on an empty server. */
        LEFT_BEHIND,
        /** The row is there whole, but has no number for memcached's cas. */
        WITHOUT_CAS;

        Replies expected(Replies withoutPath) {
            return this != WITHOUT_CAS
                    ? withoutPath
                    : new Replies(withoutPath.lines().stream()
                            .map(line -> line.replaceAll("cas=\\d+", "cas=0"))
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
            new Exemption("cas|all of a string", "regions", WITHOUT_CAS, "each region numbers its values itself"),
            new Exemption(".*database", "regions", LEFT_BEHIND, "only database 0 is kept in step"));

    static Outcome of(Attribute attribute, DataPath path) {
        return ALL.stream()
                .filter(exemption -> exemption.covers(attribute, path))
                .map(Exemption::outcome)
                .findFirst()
                .orElse(STAYS);
    }

    private boolean covers(Attribute attribute, DataPath path) {
        return attribute.name.matches(attributes) && path.name().matches(paths);
    }
}
