package dev.torc.commands.data.collection;

import dev.torc.commands.call.Call;
import dev.torc.protocol.reply.Reply;
import dev.torc.store.Partition.Access;
import dev.torc.values.Collection;

/** Commands that are the same for several types of collections. Each takes the type that its key must have. */
public final class Elements {
    private Elements() {}

    /** HLEN, LLEN, SCARD and ZCARD. */
    public static void count(Call call, int type) {
        Collection of = call.open(call.key(), type, Access.READ);
        call.reply().integer(of.count());
    }

    /** HEXISTS and SISMEMBER. */
    public static void contains(Call call, int type) {
        Collection of = call.open(call.key(), type, Access.READ);
        call.reply().integer(of.contains(call.address(2), call.length(2)) ? 1 : 0);
    }

    /** SREM and ZREM. */
    public static void remove(Call call, int type) {
        Collection from = call.open(call.key(), type, Access.WRITE);
        int removed = 0;
        for (int i = 2; i < call.count() && !from.isEmpty(); i++) {
            removed += from.remove(call.address(i), call.length(i)) ? 1 : 0;
        }
        call.reply().integer(removed);
    }

    /** Writes a list's element, a set's member or a hash's field. */
    public static void replyName(Reply to, Collection from, long entry) {
        to.bulk(from.name(entry), from.nameLength(entry));
    }

    public static void replyNameAndScore(Reply to, Collection set, long entry) {
        replyName(to, set, entry);
        to.doubleValue(set.score(entry));
    }
}
