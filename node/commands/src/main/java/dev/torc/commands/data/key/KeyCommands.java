package dev.torc.commands.data.key;

import dev.torc.commands.call.Call;
import dev.torc.commands.call.CommandHandler;
import dev.torc.commands.call.CommandRegistry;
import dev.torc.commands.call.Locking;
import dev.torc.commands.call.spec.SortOptions;
import dev.torc.commands.feature.shield.ShieldedReads;
import dev.torc.commands.feature.survey.LoadSurvey;
import dev.torc.store.Partition.Access;
import dev.torc.store.hashing.Key;
import dev.torc.store.types.ValueType;

/** Attaches the commands on keys of any type, and runs the short ones. */
public final class KeyCommands {
    private KeyCommands() {}

    public static void register(CommandRegistry.Builder commands) {
        commands.on("del", KeyCommands::delete)
                .on("unlink", KeyCommands::delete)
                .on("exists", KeyCommands::exists)
                .on("touch", KeyCommands::touch)
                .on("type", KeyCommands::type)
                .on("expire", call -> Expiry.expire(call, true, true))
                .on("pexpire", call -> Expiry.expire(call, false, true))
                .on("expireat", call -> Expiry.expire(call, true, false))
                .on("pexpireat", call -> Expiry.expire(call, false, false))
                .on("persist", Expiry::persist)
                .on("ttl", call -> Expiry.timeToLive(call, true, false))
                .on("pttl", call -> Expiry.timeToLive(call, false, false))
                .on("expiretime", call -> Expiry.timeToLive(call, true, true))
                .on("pexpiretime", call -> Expiry.timeToLive(call, false, true))
                .on("rename", Locking.KEYS, Moves::valueBytes, call -> Moves.rename(call, false))
                .on("renamenx", Locking.KEYS, Moves::valueBytes, call -> Moves.rename(call, true))
                .on("move", Locking.KEYS, Moves::valueBytes, Moves::move)
                .on("copy", Locking.KEYS, Moves::valueBytes, Moves::copy)
                .onCollections("dump", Dumps::dump)
                .on("restore", Locking.KEY, Dumps::memoryNeed, CommandHandler.onCollections(Dumps::restore))
                .on("restore-asking", Locking.KEY, Dumps::memoryNeed, CommandHandler.onCollections(Dumps::restore))
                .on("entry|compressed", Locking.NONE, Entries::compressed)
                .on("entry|get", Entries::get)
                .on("entry|apply", Locking.KEYS, Entries::memoryNeed, CommandHandler.onCollections(Entries::apply))
                .on("scan", Locking.NONE, ScanCommands::scan)
                .on("keys", Locking.NONE, ScanCommands::keys)
                .on("randomkey", Locking.NONE, ScanCommands::randomKey)
                .on("object|encoding", ObjectCommand::encoding)
                .on("object|refcount", ObjectCommand::referenceCount)
                .on("object|idletime", ObjectCommand::idleTime)
                .on("object|freq", ObjectCommand::frequency)
                .on("torc|class", ObjectCommand::keyClass)
                .onAnyKey("sort", SortOptions::leadToOtherKeys, CommandHandler.onCollections(Sort::sort))
                .onAnyKey("sort_ro", SortOptions::leadToOtherKeys, CommandHandler.onCollections(Sort::sort));
    }

    private static void delete(Call call) {
        long deleted = 0;
        for (int i = 1; i < call.count(); i++) {
            deleted += call.delete(call.key(i)) ? 1 : 0;
        }
        call.reply().integer(deleted);
    }

    private static void exists(Call call) {
        Key key = call.key();
        long found = 0;
        for (int i = 1; i < call.count(); i++) {
            if (ShieldedReads.probe(call, call.key(i, key)) != 0) {
                found++;
            } else {
                LoadSurvey.askedInVain(call, key);
            }
        }
        call.reply().integer(found);
    }

    /** Counts as a use also for a client with CLIENT NO-TOUCH, as in Redis: it is what the command is for. */
    private static void touch(Call call) {
        Key key = call.key();
        long found = 0;
        for (int i = 1; i < call.count(); i++) {
            Key each = call.key(i, key);
            if (call.partition(each).find(call.db(), each, call.nowMs(), Access.READ) != 0) {
                found++;
            }
        }
        call.reply().integer(found);
    }

    private static void type(Call call) {
        long record = ShieldedReads.probe(call, call.key());
        call.reply().simple(record == 0 ? "none" : ValueType.ofRecord(record).name());
    }
}
