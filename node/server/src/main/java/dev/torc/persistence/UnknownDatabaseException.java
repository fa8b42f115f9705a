package dev.torc.persistence;

import dev.torc.journal.Effects;
import dev.torc.store.Change;
import dev.torc.store.Keyspace;

/** Thrown when a journal has more databases than this server. The journal is intact; the setting is too low. */
final class UnknownDatabaseException extends RuntimeException {
    private UnknownDatabaseException(int database, int databases, long position) {
        super("database, " + database + " (expected: below " + databases
                + ", see the setting databases), in the group at position " + position);
    }

    /**
     * Checks the databases of a group's effects.
     *
     * @param position the group's position
     */
    static void check(Effects group, int databases, long position) {
        while (group.hasNext()) {
            Change change = group.next();
            int database = change.effect() == Change.Effect.SWAP ? Math.max(change.db(), change.offset()) : change.db();
            if (database >= databases && database != Keyspace.HIDDEN) {
                throw new UnknownDatabaseException(database, databases, position);
            }
        }
    }
}
