package dev.torc.commands.data.string;

import dev.torc.commands.call.Call;
import dev.torc.commands.call.Declaration;
import dev.torc.commands.feature.shield.ProvisionalExpiry;
import dev.torc.commands.feature.shield.ShieldedReads;
import dev.torc.store.Partition.Access;
import dev.torc.store.ProvisionalMark;
import dev.torc.store.Record;
import dev.torc.store.hashing.Key;

/** GET, GETDEL, GETEX and STRLEN. */
final class GetCommands {
    private GetCommands() {}

    static void get(Call call) {
        Key key = call.key();
        StringCommands.replyValue(call, ShieldedReads.filter(call, key, call.findView(key), true));
    }

    static void getDel(Call call) {
        Key key = call.key();
        long record = call.findView(key);
        StringCommands.replyValue(call, record);
        if (record != 0) {
            call.partition(key).delete(call.db(), key);
        } else {
            call.partition(key).outdate(call.db(), key);
        }
    }

    /** Runs GETEX. A wrong option is always an error, a wrong time only if the key exists. */
    static void getEx(Call call) {
        long options = Options.parse(call, 2, Options.OF_GETEX);
        Key key = call.key();
        long record = call.findView(key);
        if (record == 0) {
            if (Options.isPast(call, options)) {
                Declaration.of(call).keyChanged();
                call.partition(key).outdate(call.db(), key);
            } else {
                ShieldedReads.missed(call, key);
            }
            call.reply().nullValue();
            return;
        }
        Call.requireString(record);
        long expireAtMs = Options.expireAtMs(call, options);
        StringCommands.replyValue(call, record);
        if (Options.has(options, Options.EXAT | Options.PXAT) && expireAtMs <= call.nowMs()) {
            call.partition(key).delete(call.db(), key);
        } else if (expireAtMs != Record.NEVER
                || Options.has(options, Options.PERSIST) && ProvisionalMark.clientExpireAtMs(record) != Record.NEVER) {
            ProvisionalExpiry.set(call, key, record, expireAtMs);
        }
    }

    static void strlen(Call call) {
        call.reply().integer(Record.stringLength(Call.requireString(call.findMetadata(call.key(), Access.READ))));
    }
}
