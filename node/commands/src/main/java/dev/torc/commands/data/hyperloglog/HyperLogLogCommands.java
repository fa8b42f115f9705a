package dev.torc.commands.data.hyperloglog;

import dev.torc.commands.call.Call;
import dev.torc.commands.call.CommandException;
import dev.torc.commands.call.CommandRegistry;
import dev.torc.commands.call.Locking;
import dev.torc.memory.Memory;
import dev.torc.store.Record;
import dev.torc.store.hashing.Key;

/** PFADD, PFCOUNT and PFMERGE. */
public final class HyperLogLogCommands {
    private HyperLogLogCommands() {}

    public static void register(CommandRegistry.Builder commands) {
        commands.on("pfadd", Locking.KEYS, _ -> Dense.LENGTH, HyperLogLogCommands::add)
                .on("pfcount", HyperLogLogCommands::count)
                .on("pfmerge", Locking.KEYS, _ -> Dense.LENGTH, HyperLogLogCommands::merge)
                .on("pfdebug", Locking.KEYS, _ -> Dense.LENGTH, Inspection::debug)
                .on("pfselftest", SelfTest::run);
    }

    /** Finds a HyperLogLog to modify. Returns 0 for a missing key. */
    static long findToModify(Call call, Key key) {
        long record = call.findToModify(key, Record.STRING);
        if (record != 0) {
            open(call, record);
        }
        return record;
    }

    /** Returns the address of a value's bytes, which must have the header of a HyperLogLog. */
    private static long open(Call call, long record) {
        long string = call.values().address(Call.requireString(record));
        if (!Header.isValid(string, Record.stringLength(record))) {
            throw new CommandException(HyperLogLogErrors.NOT_A_HYPERLOGLOG);
        }
        return string;
    }

    /** Like {@link #open}, and checks that the HyperLogLog has all registers. */
    static long openWhole(Call call, long record) {
        long string = open(call, record);
        if (Header.form(string) == Header.SPARSE && !Sparse.isValid(string, Record.stringLength(record))) {
            throw new CommandException(HyperLogLogErrors.DAMAGED_HYPERLOGLOG);
        }
        return string;
    }

    /** Merges the registers of all the command's keys into the scratch memory. Returns whether any value was dense. */
    private static boolean union(Call call) {
        Registers.clear(call.scratch());
        boolean isDense = false;
        for (int i = 1; i < call.count(); i++) {
            long view = call.findView(call.key(i));
            if (view != 0) {
                long string = openWhole(call, view);
                isDense |= Header.form(string) == Header.DENSE;
                Registers.raise(call.scratch(), string, Record.stringLength(view));
            }
        }
        return isDense;
    }

    // ---- PFADD

    private static void add(Call call) {
        Key key = call.key(1);
        long record = findToModify(call, key);
        if (record != 0 && Header.form(Record.valueAddress(record)) == Header.DENSE) {
            call.reply().integer(addInPlace(call, key, record) ? 1 : 0);
        } else {
            addToDraft(call, key, record);
        }
    }

    private static void addToDraft(Call call, Key key, long record) {
        Draft draft = new Draft(call, record);
        boolean changed = record == 0;
        for (int i = 2; i < call.count(); i++) {
            long hash = Element.hash(call.address(i), call.length(i));
            changed |= draft.raise(Element.register(hash), Element.rank(hash));
        }
        if (changed) {
            draft.makeStale();
            draft.store(key, record);
        }
        call.reply().integer(changed ? 1 : 0);
    }

    /** Adds elements to a dense HyperLogLog. Only the registers that change are written and journaled. */
    private static boolean addInPlace(Call call, Key key, long found) {
        long record = found;
        boolean changed = false;
        for (int i = 2; i < call.count(); i++) {
            long hash = Element.hash(call.address(i), call.length(i));
            int register = Element.register(hash);
            int rank = Element.rank(hash);
            if (Dense.rank(Record.valueAddress(record), register) < rank) {
                Dense.put(Record.valueAddress(record), register, rank, call.scratch());
                record = call.setRange(key, record, Dense.offset(register), call.scratch(), Dense.FOUR);
                changed = true;
            }
        }
        if (changed && Header.estimate(Record.valueAddress(record)) >= 0) {
            Memory.putByte(call.scratch(), Header.STALE);
            call.setRange(key, record, Header.STALE_BYTE, call.scratch(), 1);
        }
        return changed;
    }

    // ---- PFCOUNT

    private static void count(Call call) {
        if (call.count() > 2) {
            union(call);
            call.reply().integer(Cardinality.estimate(Registers.histogram(call.scratch())));
            return;
        }
        Key key = call.key(1);
        call.values().expectPartialRead(); // usually only the cached cardinality
        long record = call.findView(key);
        long string = record == 0 ? 0 : openWhole(call, record);
        long estimate = record == 0 ? 0 : Header.estimate(string);
        if (estimate < 0) {
            estimate = Cardinality.estimate(Registers.histogram(string, Record.stringLength(record)));
            if (call.values().mayCacheIn(record)) {
                Memory.putLong(call.scratch(), estimate);
                call.setRange(key, record, Header.ESTIMATE, call.scratch(), Long.BYTES);
            }
        }
        call.reply().integer(estimate);
    }

    // ---- PFMERGE

    private static void merge(Call call) {
        long registers = call.scratch();
        boolean isDense = union(call);
        Key key = call.key(1);
        long record = call.findToModify(key, Record.STRING);
        Draft draft = new Draft(call, record);
        if (isDense) {
            draft.makeDense();
        }
        draft.raiseAll(registers);
        draft.makeStale();
        draft.store(key, record);
        call.reply().ok();
    }
}
