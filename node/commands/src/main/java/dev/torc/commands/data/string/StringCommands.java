package dev.torc.commands.data.string;

import dev.torc.commands.call.Call;
import dev.torc.commands.call.CommandException;
import dev.torc.commands.call.CommandRegistry;
import dev.torc.commands.call.Origins;
import dev.torc.commands.feature.shield.ProvisionalExpiry;
import dev.torc.commands.feature.shield.ShieldedStores;
import dev.torc.store.Record;
import dev.torc.store.hashing.Key;

/** Attaches the commands on strings, and has what their handlers share. */
public final class StringCommands {
    private StringCommands() {}

    public static void register(CommandRegistry.Builder commands) {
        commands.on("get", GetCommands::get)
                .on("getdel", GetCommands::getDel)
                .on("getex", GetCommands::getEx)
                .on("strlen", GetCommands::strlen)
                .on("set", SetCommand::set)
                .on("setnx", SetCommand::setNx)
                .on("setex", call -> SetCommand.setFor(call, ExpiryOption.EX))
                .on("psetex", call -> SetCommand.setFor(call, ExpiryOption.PX))
                .on("getset", SetCommand::getSet)
                .on("delex", Comparisons::delEx)
                .on("delifeq", Comparisons::delete)
                .on("digest", Comparisons::digest)
                .on("mget", SeveralKeys::mGet)
                .on("mset", SeveralKeys::mSet)
                .on("msetnx", SeveralKeys::mSetNx)
                .on("msetex", SeveralKeys::mSetEx)
                .on("increx", BoundedCounter::increment)
                .on("incr", call -> Counters.add(call, 1))
                .on("decr", call -> Counters.add(call, -1))
                .on("incrby", call -> Counters.add(call, call.requireInteger(2)))
                .on("decrby", Counters::decrBy)
                .on("incrbyfloat", Counters::incrByFloat)
                .on("append", Ranges::appendNeed, Ranges::append)
                .on("setrange", Ranges::setRangeNeed, Ranges::setRange)
                .on("getrange", Ranges::getRange)
                .on("substr", Ranges::getRange)
                .on("lcs", Lcs::lcs);
    }

    /** Replies with a string, or null for a missing key. */
    static void replyValue(Call call, long record) {
        if (record == 0) {
            call.reply().nullValue();
            return;
        }
        call.replyString(Call.requireString(record));
    }

    /** Stores argument {@code i} as the key's value, unless the shield takes it for an outdated load's. */
    static void offer(Call call, Key key, int i, long expireAtMs, boolean isConditional) {
        if (ShieldedStores.keeps(call, key, call.address(i), call.length(i), expireAtMs, null)) {
            long extension =
                    Origins.ofString(call, isConditional, call.length(i)).extension();
            ProvisionalExpiry.store(call, key, Record.STRING, call.address(i), call.length(i), expireAtMs, extension);
        }
    }

    /** Checks that a string may have {@code size + more} bytes. Both numbers are at least 0. */
    static void checkLength(Call call, long size, long more) {
        if (size > maxLength(call) - more) {
            throw new CommandException(StringErrors.STRING_TOO_LONG);
        }
    }

    /** Returns the longest string that Redis's setting and the store's record header allow. */
    public static long maxLength(Call call) {
        return Math.min(call.server().settings().network.maxBulkLength.longValue(), Record.VALUE_MAX);
    }
}
