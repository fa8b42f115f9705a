package dev.torc.commands.data.hash;

import dev.torc.commands.call.Call;
import dev.torc.commands.call.CommandRegistry;
import dev.torc.commands.call.Origins;
import dev.torc.commands.data.collection.ElementScan;
import dev.torc.commands.data.collection.Elements;
import dev.torc.commands.data.collection.EntriesReply;
import dev.torc.commands.data.collection.RandomElements;
import dev.torc.commands.feature.events.ChangedFields;
import dev.torc.store.Partition.Access;
import dev.torc.store.Record;
import dev.torc.values.Collection;

/** Attaches the commands on hashes, and runs the short ones. */
public final class HashCommands {
    private HashCommands() {}

    public static void register(CommandRegistry.Builder commands) {
        commands.onCollections("hset", call -> set(call, false))
                .onCollections("hmset", call -> set(call, true))
                .onCollections("hsetnx", HashCommands::setNx)
                .onCollections("hget", HashCommands::get)
                .onCollections("hmget", HashCommands::getSeveral)
                .onCollections("hdel", HashCommands::delete)
                .onCollections("hlen", call -> Elements.count(call, Record.HASH))
                .onCollections("hexists", call -> Elements.contains(call, Record.HASH))
                .onCollections("hstrlen", HashCommands::valueLength)
                .onCollections("hkeys", call -> all(call, true, false))
                .onCollections("hvals", call -> all(call, false, true))
                .onCollections("hgetall", call -> all(call, true, true))
                .onCollections("hincrby", FieldCounters::incrBy)
                .onCollections("hincrbyfloat", FieldCounters::incrByFloat)
                .onCollections("hrandfield", call -> RandomElements.run(call, Record.HASH))
                .onCollections("hexpire", call -> FieldExpiry.expire(call, true, true))
                .onCollections("hpexpire", call -> FieldExpiry.expire(call, false, true))
                .onCollections("hexpireat", call -> FieldExpiry.expire(call, true, false))
                .onCollections("hpexpireat", call -> FieldExpiry.expire(call, false, false))
                .onCollections("hpersist", FieldExpiry::persist)
                .onCollections("httl", call -> FieldExpiry.timeToLive(call, true, false))
                .onCollections("hpttl", call -> FieldExpiry.timeToLive(call, false, false))
                .onCollections("hexpiretime", call -> FieldExpiry.timeToLive(call, true, true))
                .onCollections("hpexpiretime", call -> FieldExpiry.timeToLive(call, false, true))
                .onCollections("hgetex", FieldsWithExpiry::get)
                .onCollections("hsetex", FieldsWithExpiry::set)
                .onCollections("hgetdel", FieldsWithExpiry::getAndDelete)
                .onCollections("hscan", call -> ElementScan.scan(call, Record.HASH));
    }

    static Collection read(Call call) {
        return call.open(call.key(), Record.HASH, Access.READ);
    }

    static Collection write(Call call) {
        return call.open(call.key(), Record.HASH, Access.WRITE);
    }

    /** Runs HSET, which replies with the number of new fields, or HMSET, which replies OK. */
    private static void set(Call call, boolean saysOk) {
        if (call.count() % 2 != 0) {
            throw call.wrongArity();
        }
        Collection hash = write(call);
        int added = 0;
        for (int i = 2; i < call.count(); i += 2) {
            added += hash.put(call.address(i), call.length(i), call.address(i + 1), call.length(i + 1)) ? 1 : 0;
        }
        if (saysOk) {
            call.reply().ok();
        } else {
            call.reply().integer(added);
        }
    }

    private static void setNx(Call call) {
        Collection hash = write(call);
        boolean isNewKey = hash.isEmpty();
        boolean isNew = !hash.contains(call.address(2), call.length(2));
        if (isNew) {
            hash.put(call.address(2), call.length(2), call.address(3), call.length(3));
        }
        call.reply().integer(isNew ? 1 : 0);
        if (isNewKey) {
            Origins.builtHash(call);
        }
    }

    private static void delete(Call call) {
        Collection hash = write(call);
        ChangedFields fields = ChangedFields.of(call);
        int removed = 0;
        for (int i = 2; i < call.count() && !hash.isEmpty(); i++) {
            if (hash.remove(call.address(i), call.length(i))) {
                fields.add(call, i);
                removed++;
            }
        }
        if (removed > 0) {
            ExpiringFields.tellDeleted(call, hash, fields);
        }
        call.reply().integer(removed);
    }

    private static void get(Call call) {
        Collection hash = read(call);
        replyValue(call, hash, 2);
    }

    private static void getSeveral(Call call) {
        Collection hash = read(call);
        call.reply().array(call.count() - 2);
        for (int i = 2; i < call.count(); i++) {
            replyValue(call, hash, i);
        }
    }

    /** Replies with the value of the field in argument {@code i}, or null. */
    static void replyValue(Call call, Collection hash, int i) {
        long entry = hash.find(call.address(i), call.length(i));
        if (entry == 0) {
            call.reply().nullValue();
        } else {
            call.reply().bulk(hash.value(entry), hash.valueLength(entry));
        }
    }

    private static void valueLength(Call call) {
        Collection hash = read(call);
        long entry = hash.find(call.address(2), call.length(2));
        call.reply().integer(entry == 0 ? 0 : hash.valueLength(entry));
    }

    private static void all(Call call, boolean fields, boolean values) {
        if (values) {
            call.values().expectWholeRead();
        }
        Collection hash = read(call);
        if (fields && values) {
            call.reply().map(hash.count());
        } else {
            call.reply().array(hash.count());
        }
        EntriesReply.write(call, call.key(), hash, (to, from, entry) -> {
            if (fields) {
                to.bulk(from.name(entry), from.nameLength(entry));
            }
            if (values) {
                to.bulk(from.value(entry), from.valueLength(entry));
            }
        });
    }
}
