package dev.torc.acceptance.differential;

import java.util.Set;

/**
 * The families that still play against Redis 7.0. A family leaves this list when it answers as Redis 8.8 does. A word
 * is the name of a file of scripts, or a group of commands in the random sequences.
 */
final class OlderFamilies {
    private static final Set<String> NAMES = Set.of("""
            connection client protocol config server info debug persistence replication users tracking command
            """.strip().split("\\s+"));

    private OlderFamilies() {}

    static Oracle oracleOf(String name) {
        return NAMES.contains(name) ? Oracle.REDIS_7 : Oracle.REDIS;
    }
}
