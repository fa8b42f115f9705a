package dev.torc.commands.data.string;

import dev.torc.commands.call.Call;
import dev.torc.commands.call.CommandException;
import dev.torc.commands.call.Origins;
import dev.torc.commands.feature.shield.ProvisionalExpiry;
import dev.torc.commands.feature.shield.ShieldedReads;
import dev.torc.commands.feature.shield.ShieldedStores;
import dev.torc.store.Origin;
import dev.torc.store.Partition.Access;
import dev.torc.store.ProvisionalMark;
import dev.torc.store.Record;
import dev.torc.store.hashing.Key;

/** MGET, MSET, MSETNX and MSETEX. Each is atomic, because the partitions of all its keys are locked. */
final class SeveralKeys {
    private SeveralKeys() {}

    /** Runs MGET. Replies null for missing keys and for values that are no strings. */
    static void mGet(Call call) {
        if (call.count() > 2 && ShieldedReads.awaitsForcedLoad(call)) {
            return;
        }
        for (int i = 1; i < call.count(); i++) {
            Key key = call.key(i);
            long record = ShieldedReads.filter(call, key, call.findView(key), call.count() == 2);
            if (i == 1) {
                call.reply().array(call.count() - 1); // only now, since the shield may end the command with an error
            }
            if (record != 0 && Record.type(record) == Record.STRING) {
                StringCommands.replyValue(call, record);
            } else {
                call.reply().nullValue();
            }
        }
    }

    static void mSet(Call call) {
        requirePairs(call);
        storePairs(call, false);
        call.reply().ok();
    }

    /** Runs MSETNX, which sets all keys or none. */
    static void mSetNx(Call call) {
        requirePairs(call);
        for (int i = 1; i < call.count(); i += 2) {
            if (!isMissing(call, i)) {
                call.reply().integer(0);
                return;
            }
        }
        storePairs(call, true);
        call.reply().integer(1);
    }

    /** Runs MSETEX, which sets all keys or none, and gives them one expiry. */
    static void mSetEx(Call call) {
        if (!call.isInt(1) || call.integer(1) < 1) {
            throw new CommandException("ERR invalid numkeys value");
        }
        long end = 2 + 2 * call.integer(1);
        if (end > call.count()) {
            throw new CommandException("ERR wrong number of key-value pairs");
        }
        long options = Options.parse(call, (int) end, Options.OF_MSETEX);
        long expireAtMs = Options.expireAtMs(call, options);
        boolean mayStore = true;
        for (int i = 2; i < end && mayStore && Options.has(options, Options.CONDITIONS); i += 2) {
            mayStore = Options.has(options, Options.NX)
                    ? isMissing(call, i)
                    : call.findMetadata(call.key(i), Access.WRITE) != 0;
        }
        for (int i = 2; i < end && mayStore; i += 2) {
            Key key = call.key(i);
            long old = Options.has(options, Options.KEEP_TTL) ? call.findMetadata(key, Access.PEEK) : 0;
            long until = old == 0 ? expireAtMs : ProvisionalMark.clientExpireAtMs(old);
            long kept = SetCommand.keptExtension(old);
            long parts = kept == 0 ? 0 : SetCommand.keptParts(kept, options).write(call.scratch());
            Origin origin = Origins.ofString(call, Options.has(options, Options.CONDITIONS), call.length(i + 1));
            long extension = Origins.extension(call, parts, origin);
            if (ShieldedStores.keeps(call, key, call.address(i + 1), call.length(i + 1), until, null)) {
                ProvisionalExpiry.store(
                        call, key, Record.STRING, call.address(i + 1), call.length(i + 1), until, extension);
            }
        }
        call.reply().integer(mayStore ? 1 : 0);
    }

    private static boolean isMissing(Call call, int i) {
        Key key = call.key(i);
        return ShieldedStores.filter(call, key, call.findMetadata(key, Access.WRITE)) == 0;
    }

    private static void requirePairs(Call call) {
        if (call.count() % 2 == 0) {
            throw call.wrongArity();
        }
    }

    private static void storePairs(Call call, boolean isConditional) {
        for (int i = 1; i < call.count(); i += 2) {
            Key key = call.key(i);
            StringCommands.offer(call, key, i + 1, Record.NEVER, isConditional);
        }
    }
}
