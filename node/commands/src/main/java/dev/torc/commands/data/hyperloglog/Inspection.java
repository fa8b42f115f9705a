package dev.torc.commands.data.hyperloglog;

import dev.torc.commands.call.Call;
import dev.torc.commands.call.CommandException;
import dev.torc.store.Partition.Access;
import dev.torc.store.Record;
import dev.torc.store.hashing.Key;

/** PFDEBUG: shows how a HyperLogLog is stored. */
final class Inspection {
    private Inspection() {}

    static void debug(Call call) {
        Key key = call.key(2);
        long record = HyperLogLogCommands.findToModify(call, key);
        if (record == 0) {
            throw new CommandException(HyperLogLogErrors.KEY_MISSING);
        }
        long string = Record.valueAddress(record);
        boolean isSparse = Header.form(string) == Header.SPARSE;
        if (call.is(1, "getreg")) {
            HyperLogLogCommands.openWhole(call, record);
            replyRegisters(call, makeDense(call, key, record));
        } else if (call.is(1, "decode")) {
            if (isSparse) {
                call.reply().bulk(runs(string, Record.stringLength(record)));
            } else {
                call.reply().error(HyperLogLogErrors.HYPERLOGLOG_NOT_SPARSE);
            }
        } else if (call.is(1, "encoding")) {
            call.reply().simple(isSparse ? "sparse" : "dense");
        } else if (call.is(1, "todense")) {
            HyperLogLogCommands.openWhole(call, record);
            makeDense(call, key, record);
            call.reply().integer(isSparse ? 1 : 0);
        } else {
            call.reply().error("ERR Unknown PFDEBUG subcommand '" + call.textToZero(1) + "'");
        }
    }

    /** Converts a sparse HyperLogLog to the dense form. Returns the record. */
    private static long makeDense(Call call, Key key, long record) {
        if (Header.form(Record.valueAddress(record)) == Header.DENSE) {
            return record;
        }
        Draft draft = new Draft(call, record);
        draft.makeDense();
        draft.store(key, record);
        return call.findView(key, Access.PEEK);
    }

    private static void replyRegisters(Call call, long record) {
        call.reply().array(Element.REGISTERS);
        for (int i = 0; i < Element.REGISTERS; i++) {
            call.reply().integer(Dense.rank(Record.valueAddress(record), i));
        }
    }

    /**
     * Returns the runs as text, also damaged ones: {@code z} or {@code Z} and a number of empty registers; {@code v}, a
     * rank and a number of registers that have it.
     */
    private static String runs(long string, int length) {
        StringBuilder text = new StringBuilder();
        long end = string + length;
        for (long at = string + Header.LENGTH; at < end && at + Sparse.size(at) <= end; at += Sparse.size(at)) {
            int rank = Sparse.rank(at);
            text.append(text.isEmpty() ? "" : " ")
                    .append(rank > 0 ? "v:" + rank + "," : Sparse.size(at) == 1 ? "z:" : "Z:")
                    .append(Sparse.run(at));
        }
        return text.toString();
    }
}
