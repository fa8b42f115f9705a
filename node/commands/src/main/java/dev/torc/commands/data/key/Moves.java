package dev.torc.commands.data.key;

import dev.torc.commands.call.Call;
import dev.torc.commands.call.CommandException;
import dev.torc.protocol.reply.Errors;
import dev.torc.store.EntryMoves;
import dev.torc.store.Partition.Access;
import dev.torc.store.hashing.Homes;
import dev.torc.store.hashing.Key;

/** RENAME, MOVE and COPY. */
final class Moves {
    private Moves() {}

    /** Returns the bytes of the value that will be stored a second time. */
    static long valueBytes(Call call) {
        return call.keyspace().valueLength(call.db(), call.key(1), call.nowMs());
    }

    /** RENAME and RENAMENX. */
    static void rename(Call call, boolean onlyIfNew) {
        Key from = call.key(1, new Key());
        Key to = call.key(2, new Key());
        long record = call.findView(from, Access.WRITE);
        if (record == 0) {
            throw new CommandException(Errors.NO_SUCH_KEY);
        }
        boolean same = call.areEqual(1, 2);
        if (!same) {
            // Looked up in any case: an old value whose time has passed expires, and counts as expired.
            if (call.findMetadata(to, Access.WRITE) != 0 && onlyIfNew) {
                call.reply().integer(0);
                return;
            }
            // As in Redis, eviction does not remember how the old key was used.
            EntryMoves.move(call.partition(from), call.db(), from, record, call.db(), to, call.nowMs());
        }
        if (onlyIfNew) {
            call.reply().integer(same ? 0 : 1);
        } else {
            call.reply().ok();
        }
    }

    /**
     * Runs MOVE. It is locked like a command with several keys, because its two effects are one group of the journal.
     */
    static void move(Call call) {
        if (isClusterWithOneDatabase(call)) {
            throw new CommandException(Errors.notInCluster("MOVE"));
        }
        Key key = call.key(1, new Key());
        int target = database(call, 2, 1);
        if (target == call.db()) {
            throw new CommandException(KeyErrors.SAME_OBJECT);
        }
        long record = call.findView(key, Access.WRITE);
        if (record == 0 || call.partition(key).find(target, key, call.nowMs(), Access.WRITE) != 0) {
            call.reply().integer(0);
            return;
        }
        EntryMoves.move(call.partition(key), call.db(), key, record, target, key, call.nowMs());
        call.reply().integer(1);
    }

    private static boolean isClusterWithOneDatabase(Call call) {
        return call.server().cluster() != null && call.server().databases() == 1;
    }

    /** Returns the database in argument {@code i}, which is to get the key in argument {@code key}. */
    private static int database(Call call, int i, int key) {
        int db = call.requireInt(i);
        // Where there is only database 0, the caller says so.
        int databases = isClusterWithOneDatabase(call)
                ? call.keyspace().databases()
                : call.server().databases();
        if (db < 0 || db >= databases) {
            throw new CommandException(Errors.DB_OUT_OF_RANGE);
        }
        Homes homes = call.keyspace().homes();
        if (call.server().areApart(call.db(), db)
                && (homes.pinned().areApart(call.db(), db)
                        || homes.of(db, call.key(key)) != homes.of(call.db(), call.key(key)))) {
            throw new CommandException(Errors.CROSS_SLOT.text()
                    + " (expected: a key that is under no placement rule in either database, and no pinned database)."
                    + " Use DUMP and RESTORE, or find the rule with: torc cluster placement list");
        }
        return db;
    }

    static void copy(Call call) {
        int target = call.db();
        boolean replace = false;
        for (int i = 3; i < call.count(); i++) {
            if (call.is(i, "replace")) {
                replace = true;
            } else if (call.is(i, "db") && i + 1 < call.count()) {
                target = database(call, ++i, 2);
            } else {
                throw new CommandException(Errors.SYNTAX);
            }
        }
        if (target != 0 && isClusterWithOneDatabase(call)) {
            throw new CommandException(Errors.notInCluster("Copying to another database"));
        }
        Key from = call.key(1, new Key());
        Key to = call.key(2, new Key());
        boolean same = call.areEqual(1, 2);
        if (same && target == call.db()) {
            throw new CommandException(KeyErrors.SAME_OBJECT);
        }
        long record = call.findView(from);
        if (record == 0 || call.partition(to).find(target, to, call.nowMs(), Access.WRITE) != 0 && !replace) {
            call.reply().integer(0);
            return;
        }
        EntryMoves.copy(call.partition(from), record, target, to, call.nowMs());
        call.reply().integer(1);
    }
}
