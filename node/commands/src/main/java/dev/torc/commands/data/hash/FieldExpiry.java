package dev.torc.commands.data.hash;

import dev.torc.commands.call.Call;
import dev.torc.commands.call.CommandException;
import dev.torc.commands.call.Declaration;
import dev.torc.commands.call.Options;
import dev.torc.commands.feature.events.ChangedFields;
import dev.torc.store.Record;
import dev.torc.values.Collection;
import dev.torc.values.Kind;
import java.util.List;

/** HEXPIRE, HTTL, HPERSIST and the like. They reply with a number for each field; -2 means that it is missing. */
final class FieldExpiry {
    private static final List<String> CONDITIONS = List.of("nx", "xx", "gt", "lt");
    private static final int MISSING = -2;
    private static final int WITHOUT_TIME = -1;

    private FieldExpiry() {}

    /** HEXPIRE, HPEXPIRE, HEXPIREAT and HPEXPIREAT. Fields whose time has passed are deleted. */
    static void expire(Call call, boolean seconds, boolean relative) {
        Collection opened = HashCommands.write(call);
        long expireAtMs = FieldOptions.timeMs(call, 2, seconds, relative);
        FieldOptions options = new FieldOptions();
        options.parseConditions(call, CONDITIONS);
        Collection hash = opened;
        boolean deletes = expireAtMs <= call.nowMs();
        if (deletes) {
            Declaration.of(call).elementsChanged(options.first, options.count);
        }
        int changed = 0;
        ChangedFields fields = ChangedFields.of(call);
        call.reply().array(options.count);
        for (int i = options.first; i < options.first + options.count; i++) {
            long entry = hash.find(call.address(i), call.length(i));
            if (entry == 0) {
                call.reply().integer(MISSING);
            } else if (!holds(options.condition, ExpiringFields.expireAtMs(hash, entry), expireAtMs)) {
                call.reply().integer(0);
            } else {
                changed++;
                fields.add(call, i);
                if (deletes) {
                    hash.remove(call.address(i), call.length(i));
                } else {
                    hash = ExpiringFields.expireAt(call, hash, entry, i, expireAtMs);
                }
                call.reply().integer(deletes ? 2 : 1);
            }
        }
        if (changed > 0 && deletes) {
            ExpiringFields.tellDeleted(call, hash, fields);
        } else if (changed > 0) {
            ExpiringFields.store(call, opened, hash);
            fields.tell(call, "hexpire");
        }
    }

    /** Whether a condition allows another time. A field that never expires has the last time of all. */
    private static boolean holds(String condition, long before, long after) {
        return switch (condition) {
            case "nx" -> before == Record.NEVER;
            case "xx" -> before != Record.NEVER;
            case "gt" -> before != Record.NEVER && after > before;
            case "lt" -> before == Record.NEVER || after < before;
            default -> true;
        };
    }

    static void persist(Call call) {
        Collection hash = HashCommands.write(call);
        requireFields(call);
        boolean changed = false;
        ChangedFields fields = ChangedFields.of(call);
        call.reply().array(call.count() - 4L);
        for (int i = 4; i < call.count(); i++) {
            long entry = hash.find(call.address(i), call.length(i));
            if (entry == 0 || ExpiringFields.expireAtMs(hash, entry) == Record.NEVER) {
                call.reply().integer(entry == 0 ? MISSING : WITHOUT_TIME);
            } else {
                hash.expireAt(entry, call.address(i), call.length(i), Kind.NEVER);
                changed = true;
                fields.add(call, i);
                call.reply().integer(1);
            }
        }
        if (changed) {
            fields.tell(call, "hpersist");
        }
    }

    /** HTTL, HPTTL, HEXPIRETIME and HPEXPIRETIME. Seconds are rounded up. */
    static void timeToLive(Call call, boolean seconds, boolean absolute) {
        Collection hash = HashCommands.read(call);
        requireFields(call);
        call.reply().array(call.count() - 4L);
        for (int i = 4; i < call.count(); i++) {
            long entry = hash.find(call.address(i), call.length(i));
            long at = entry == 0 ? Record.NEVER : ExpiringFields.expireAtMs(hash, entry);
            if (at == Record.NEVER) {
                call.reply().integer(entry == 0 ? MISSING : WITHOUT_TIME);
            } else {
                long ms = absolute ? at : at - call.nowMs();
                call.reply().integer(seconds ? (ms + 999) / 1000 : ms);
            }
        }
    }

    /** Checks that the arguments are the word FIELDS, a number, and so many fields. */
    static void requireFields(Call call) {
        if (!call.is(2, "fields")) {
            throw new CommandException(HashErrors.FIELDS_MISPLACED);
        }
        if (Options.atLeast(call, 3, 1, HashErrors.FIELDS_NUMBER_NOT_POSITIVE) != call.count() - 4) {
            throw new CommandException(HashErrors.FIELDS_NUMBER_DIFFERS);
        }
    }
}
