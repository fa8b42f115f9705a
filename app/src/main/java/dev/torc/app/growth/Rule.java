package dev.torc.app.growth;

import static java.util.stream.Collectors.joining;

import dev.torc.commands.feature.combinations.Combination;
import dev.torc.commands.feature.combinations.NamePattern;
import java.util.List;
import java.util.stream.Stream;

/**
 * Names and prefixes that stay on one shard.
 *
 * @param causes empty for a rule that the cluster has already
 */
record Rule(int db, List<NamePattern> keys, List<Combination> causes) {
    private static final int SHOWN_KEYS = 6;

    Rule {
        keys = NamePattern.minimal(keys);
        causes = List.copyOf(causes);
    }

    static Rule existing(int db, List<NamePattern> keys) {
        return new Rule(db, keys, List.of());
    }

    boolean covers(Combination combination) {
        return db == combination.db() && combination.isWithin(keys);
    }

    boolean overlaps(Rule other) {
        return db == other.db
                && keys.stream().anyMatch(key -> other.keys.stream().anyMatch(key::overlaps));
    }

    Rule join(Rule other) {
        return new Rule(
                db,
                Stream.concat(keys.stream(), other.keys.stream()).toList(),
                Stream.concat(causes.stream(), other.causes.stream()).toList());
    }

    /** Returns a short list of keys for people. */
    static String describe(List<NamePattern> keys) {
        return keys.stream().limit(SHOWN_KEYS).map(NamePattern::toString).collect(joining(", "))
                + (keys.size() > SHOWN_KEYS ? " and " + (keys.size() - SHOWN_KEYS) + " more" : "");
    }
}
