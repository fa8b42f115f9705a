package dev.torc.commands.data.key;

import dev.torc.commands.call.Call;
import dev.torc.commands.call.CommandException;
import dev.torc.protocol.reply.Errors;
import dev.torc.store.CollectionView;
import dev.torc.store.Partition;
import dev.torc.store.Partition.Access;
import dev.torc.store.Record;
import dev.torc.store.hashing.Key;
import dev.torc.values.Collection;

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
        long record = call.findStored(from, Access.WRITE);
        if (record == 0) {
            throw new CommandException(Errors.NO_SUCH_KEY);
        }
        boolean same = call.areEqual(1, 2);
        if (!same) {
            // Looked up in any case: an old value whose time has passed expires, and counts as expired.
            if (call.findKey(to, Access.WRITE) != 0 && onlyIfNew) {
                call.reply().integer(0);
                return;
            }
            moveTo(call, from, record, to, call.db());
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
        int target = database(call, 2);
        if (target == call.db()) {
            throw new CommandException(KeyErrors.SAME_OBJECT);
        }
        long record = call.findStored(key, Access.WRITE);
        if (record == 0 || call.partition(key).find(target, key, call.nowMs(), Access.WRITE) != 0) {
            call.reply().integer(0);
            return;
        }
        moveTo(call, key, record, key, target);
        call.reply().integer(1);
    }

    private static boolean isClusterWithOneDatabase(Call call) {
        return call.server().cluster() != null && call.server().databases() == 1;
    }

    /** Returns the database in argument {@code i}. */
    private static int database(Call call, int i) {
        int db = call.requireInt(i);
        // Where there is only database 0, the caller says so.
        int databases = isClusterWithOneDatabase(call)
                ? call.keyspace().databases()
                : call.server().databases();
        if (db < 0 || db >= databases) {
            throw new CommandException(Errors.DB_OUT_OF_RANGE);
        }
        if (call.server().areApart(call.db(), db)) {
            throw new CommandException(Errors.CROSS_SLOT);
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
                target = database(call, ++i);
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
        long record = call.findStored(from, Access.READ);
        if (record == 0 || call.partition(to).find(target, to, call.nowMs(), Access.WRITE) != 0 && !replace) {
            call.reply().integer(0);
            return;
        }
        copyTo(call, from, record, to, target);
        call.reply().integer(1);
    }

    /** Stores the value under another key. As in Redis, eviction does not remember how the old key was used. */
    private static void moveTo(Call call, Key from, long record, Key to, int db) {
        Partition source = call.partition(from);
        Partition target = call.partition(to);
        if (source.number() == target.number()) {
            source.move(call.db(), from, record, db, to, call.nowMs());
        } else {
            copyTo(call, from, record, to, db);
            source.delete(call.db(), from);
        }
    }

    /** Copies a value. Both partitions are locked, so the source's record does not move. */
    private static void copyTo(Call call, Key from, long record, Key to, int db) {
        int encoding = Record.encoding(record);
        long layout = Record.layout(record);
        int type = Record.type(record);
        long expireAtMs = Record.expireAtMs(record, layout);
        long extension = Record.extension(record, layout);
        Partition target = call.partition(to);
        if (Record.isCompressed(record)) {
            target.compressed().setCopy(db, to, record, call.nowMs());
        } else if (!Record.hasCollection(record)) {
            long value = Record.valueAddress(record, layout);
            int length = Record.valueLength(layout);
            target.setExtended(db, to, type, encoding, value, length, expireAtMs, extension, call.nowMs());
        } else {
            Collection value = new CollectionView().open(call.partition(from), record);
            target.setCollection(db, to, type, encoding, value, expireAtMs, extension, call.nowMs());
        }
    }
}
