package dev.torc.commands.data.hash;

import dev.torc.commands.call.Call;
import dev.torc.commands.data.collection.RandomElements;
import dev.torc.protocol.reply.Reply;
import dev.torc.values.Collection;

final class RandomFields {
    private RandomFields() {}

    static void randomField(Call call) {
        if (!RandomElements.hasGoodArguments(call, "withvalues")) {
            return;
        }
        Collection hash = HashCommands.read(call);
        if (hash == null) {
            return;
        }
        Reply reply = call.reply();
        if (call.count() == 2) {
            if (hash.isEmpty()) {
                reply.nullValue();
            } else {
                long entry = hash.random(call.server().random());
                reply.bulk(hash.name(entry), hash.nameLength(entry));
            }
            return;
        }
        boolean withValues = call.count() == 4;
        RandomElements.reply(call, hash, withValues, (to, from, entry) -> {
            to.bulk(from.name(entry), from.nameLength(entry));
            if (withValues) {
                to.bulk(from.value(entry), from.valueLength(entry));
            }
        });
    }
}
