package dev.torc.commands.data.collection;

import dev.torc.commands.call.Call;
import dev.torc.commands.call.CommandException;
import dev.torc.protocol.reply.Reply;
import dev.torc.protocol.text.Glob;
import dev.torc.protocol.text.Numbers;
import dev.torc.store.Partition.Access;
import dev.torc.store.Record;
import dev.torc.values.Collection;

/** HSCAN, SSCAN and ZSCAN: replies with a cursor and some entries. */
public final class ElementScan {
    /** The largest collection that a scan returns in one page, beyond its COUNT, instead of restarting again. */
    static final int LAST_PAGE_MAX = 10_000;

    private final Call call;
    private final Collection of;
    private final int type;
    private final ScanOptions options;
    private int written;

    private ElementScan(Call call, Collection of, int type, ScanOptions options) {
        this.call = call;
        this.of = of;
        this.type = type;
        this.options = options;
    }

    /** Runs the command for a key of a type. */
    public static void scan(Call call, int type) {
        long cursor = ScanOptions.cursor(call, 2);
        Collection of = call.open(call.key(), type, Access.READ);
        Reply reply = call.reply();
        if (of.isEmpty()) {
            reply.array(2);
            reply.bulk("0");
            reply.array(0);
            return;
        }
        new ElementScan(call, of, type, ScanOptions.parse(call, 3, type)).reply(cursor);
    }

    /** Replies with a page. A collection that Redis keeps in a compact form comes whole, as it does there. */
    private void reply(long number) {
        boolean hasPages = Record.encoding(call.findMetadata(call.key(), Access.OBSERVE)) == Record.LARGE;
        ElementCursor cursor = ElementCursor.resume(number, of.scanOrder());
        if (hasPages && cursor.mustFinish() && of.count() > Math.max(LAST_PAGE_MAX, options.count())) {
            throw new CommandException("ERR this scan has moved between nodes too often to finish."
                    + " Start again with cursor 0, and send all of its pages to one node");
        }
        long count = cursor.mustFinish() ? Long.MAX_VALUE : options.count();
        Reply reply = call.reply();
        reply.array(2);
        long next = hasPages ? of.cursorAfter(cursor.position(), count) : 0;
        reply.bulkInteger(hasPages ? cursor.numberAt(next) : 0);
        long begin = reply.beginDeferred();
        if (hasPages) {
            of.scan(cursor.position(), next, this::write);
        } else if (type == Record.SET) {
            SetOrder.forEach(of, this::write);
        } else {
            for (int i = 0; i < of.count(); i++) {
                write(of.entry(i));
            }
        }
        reply.endArray(begin, written);
    }

    private void write(long entry) {
        long name = of.name(entry);
        int length = of.nameLength(entry);
        int pattern = options.pattern();
        if (pattern != 0 && !Glob.matches(call.address(pattern), call.length(pattern), name, length, false)) {
            return;
        }
        call.reply().bulk(name, length);
        written++;
        if (type == Record.SET || options.onlyNames()) {
            return;
        }
        if (type == Record.HASH) {
            call.reply().bulk(of.value(entry), of.valueLength(entry));
        } else {
            call.reply().bulk(call.scratch(), Numbers.putDouble(call.scratch(), of.score(entry)));
        }
        written++;
    }
}
