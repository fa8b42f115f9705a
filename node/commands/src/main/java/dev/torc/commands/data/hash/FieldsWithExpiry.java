package dev.torc.commands.data.hash;

import dev.torc.commands.call.Call;
import dev.torc.commands.call.Declaration;
import dev.torc.commands.feature.events.ChangedFields;
import dev.torc.store.Record;
import dev.torc.values.Collection;
import dev.torc.values.Kind;
import java.util.List;

/** HGETEX, HSETEX and HGETDEL. */
final class FieldsWithExpiry {
    private FieldsWithExpiry() {}

    /** Replies with values, and gives their fields a time or takes it away. */
    static void get(Call call) {
        FieldOptions options = new FieldOptions();
        Collection opened = HashCommands.write(call);
        options.parse(call, "persist", List.of(), 1);
        Collection hash = opened;
        boolean hasTime = options.expireAtMs != Record.NEVER;
        boolean deletes = hasTime && options.expireAtMs <= call.nowMs();
        if (deletes) {
            Declaration.of(call).elementsChanged(options.first, options.count);
        }
        int changed = 0;
        ChangedFields fields = ChangedFields.of(call);
        call.reply().array(options.count);
        for (int i = options.first; i < options.first + options.count; i++) {
            long entry = hash.find(call.address(i), call.length(i));
            if (entry == 0) {
                call.reply().nullValue();
                continue;
            }
            call.reply().bulk(hash.value(entry), hash.valueLength(entry));
            if (deletes) {
                hash.remove(call.address(i), call.length(i));
                changed++;
                fields.add(call, i);
            } else if (hasTime || options.keeps && ExpiringFields.expireAtMs(hash, entry) != Record.NEVER) {
                hash = ExpiringFields.expireAt(call, hash, entry, i, hasTime ? options.expireAtMs : Kind.NEVER);
                changed++;
                fields.add(call, i);
            }
        }
        if (changed > 0 && deletes) {
            ExpiringFields.tellDeleted(call, hash, fields);
        } else if (changed > 0) {
            ExpiringFields.store(call, opened, hash);
            fields.tell(call, hasTime ? "hexpire" : "hpersist");
        }
    }

    static void getAndDelete(Call call) {
        Collection hash = HashCommands.write(call);
        FieldExpiry.requireFields(call);
        ChangedFields fields = ChangedFields.of(call);
        call.reply().array(call.count() - 4L);
        for (int i = 4; i < call.count(); i++) {
            HashCommands.replyValue(call, hash, i);
            if (hash.remove(call.address(i), call.length(i))) {
                fields.add(call, i);
            }
        }
        if (hash.changes() > 0) {
            ExpiringFields.tellDeleted(call, hash, fields);
        }
    }

    /** Sets all fields or, if the condition does not hold for one of them, none. */
    static void set(Call call) {
        FieldOptions options = new FieldOptions();
        options.parse(call, "keepttl", List.of("fnx", "fxx"), 2);
        Collection opened = HashCommands.write(call);
        Collection hash = opened;
        if (!options.keyCondition.isEmpty() && hash.isEmpty() != options.keyCondition.equals("nx")) {
            call.reply().integer(0);
            return;
        }
        int end = options.first + 2 * options.count;
        for (int i = options.first; i < end && !options.condition.isEmpty(); i += 2) {
            if (hash.contains(call.address(i), call.length(i)) != options.condition.equals("fxx")) {
                call.reply().integer(0);
                return;
            }
        }
        boolean hasTime = options.expireAtMs != Record.NEVER;
        boolean deletes = hasTime && options.expireAtMs <= call.nowMs();
        if (hasTime && !deletes) {
            hash = ExpiringFields.of(call, hash);
        }
        ChangedFields fields = ChangedFields.of(call);
        for (int i = options.first; i < end; i += 2) {
            fields.add(call, i);
            set(call, hash, i, options, deletes);
        }
        ExpiringFields.store(call, opened, hash);
        fields.tell(call, "hset");
        if (deletes) {
            ExpiringFields.tellDeleted(call, hash, fields);
        } else if (hasTime) {
            fields.tell(call, "hexpire");
        }
        call.reply().integer(1);
    }

    private static void set(Call call, Collection hash, int i, FieldOptions options, boolean deletes) {
        long field = call.address(i);
        int length = call.length(i);
        if (deletes) {
            hash.remove(field, length);
        } else if (options.keeps) {
            hash.update(field, length, call.address(i + 1), call.length(i + 1));
        } else if (options.expireAtMs == Record.NEVER) {
            hash.put(field, length, call.address(i + 1), call.length(i + 1));
        } else {
            hash.put(field, length, options.expireAtMs, call.address(i + 1), call.length(i + 1));
        }
    }
}
