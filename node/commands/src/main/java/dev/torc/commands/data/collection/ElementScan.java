package dev.torc.commands.data.collection;

import dev.torc.commands.call.Call;
import dev.torc.protocol.reply.Errors;
import dev.torc.protocol.reply.Reply;
import dev.torc.protocol.text.Glob;
import dev.torc.protocol.text.Numbers;
import dev.torc.store.Partition.Access;
import dev.torc.store.Record;
import dev.torc.values.Collection;

/** HSCAN, SSCAN and ZSCAN: replies with a cursor and some entries. */
public final class ElementScan {

    private ElementScan() {}

    /** Runs the command for a key of a type. */
    public static void scan(Call call, int type) {
        if (!Numbers.isCursor(call.address(2), call.lengthToZero(2))) {
            call.reply().error(Errors.BAD_CURSOR);
            return;
        }
        long cursor = Numbers.parseCursor(call.address(2), call.lengthToZero(2));
        Collection of = call.open(call.key(), type, Access.READ);
        if (of == null) {
            return;
        }
        Reply reply = call.reply();
        if (of.isEmpty()) {
            reply.array(2);
            reply.bulk("0");
            reply.array(0);
            return;
        }
        ScanOptions options = ScanOptions.parse(call, 3, false);
        if (options != null) {
            reply(call, of, type, cursor, options.count(), options.pattern());
        }
    }

    private static void reply(Call call, Collection of, int type, long cursor, long count, int pattern) {
        Reply reply = call.reply();
        reply.array(2);
        reply.bulkInteger(of.cursorAfter(cursor, count));
        long begin = reply.beginDeferred();
        int[] found = new int[1];
        of.scan(cursor, count, entry -> {
            long name = of.name(entry);
            int length = of.nameLength(entry);
            if (pattern != 0 && !Glob.matches(call.address(pattern), call.length(pattern), name, length, false)) {
                return;
            }
            reply.bulk(name, length);
            found[0]++;
            if (type == Record.HASH) {
                reply.bulk(of.value(entry), of.valueLength(entry));
                found[0]++;
            } else if (type == Record.SORTED_SET) {
                reply.bulk(Numbers.toString(of.score(entry)));
                found[0]++;
            }
        });
        reply.endArray(begin, found[0]);
    }
}
