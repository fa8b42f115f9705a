package dev.torc.commands.data.hyperloglog;

import dev.torc.commands.call.Call;
import dev.torc.commands.call.CommandException;
import dev.torc.commands.call.CommandRegistry;
import dev.torc.commands.call.Locking;
import dev.torc.memory.Memory;
import dev.torc.store.Partition.Access;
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

    /**
     * Finds the HyperLogLog of the key in argument {@code i}, to read all its registers. Returns 0 for a missing key.
     */
    private static long findWhole(Call call, int i) {
        long record = find(call, call.key(i), Access.READ);
        if (record != 0) {
            requireWhole(record);
        }
        return record;
    }

    /** Finds a string that has the header of a HyperLogLog. Returns 0 for a missing key. */
    static long find(Call call, Key key, Access access) {
        long record = call.findString(key, access);
        if (record != 0 && !Header.isValid(string(record), length(record))) {
            throw new CommandException(HyperLogLogErrors.NOT_A_HYPERLOGLOG);
        }
        return record;
    }

    /** Checks that a HyperLogLog has all registers. */
    static void requireWhole(long record) {
        if (Header.form(string(record)) == Header.SPARSE && !Sparse.isValid(string(record), length(record))) {
            throw new CommandException(HyperLogLogErrors.DAMAGED_HYPERLOGLOG);
        }
    }

    static long string(long record) {
        return Record.valueAddress(record, Record.layout(record));
    }

    static int length(long record) {
        return Record.valueLength(Record.layout(record));
    }

    // ---- PFADD

    private static void add(Call call) {
        Key key = call.key(1);
        long record = find(call, key, Access.WRITE);
        if (record != 0 && Header.form(string(record)) == Header.DENSE) {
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
            if (Dense.rank(string(record), register) < rank) {
                Dense.put(string(record), register, rank, call.scratch());
                record = write(call, key, record, Dense.offset(register), Dense.FOUR);
                changed = true;
            }
        }
        if (changed && Header.estimate(string(record)) >= 0) {
            Memory.putByte(call.scratch(), Header.STALE);
            write(call, key, record, Header.STALE_BYTE, 1);
        }
        return changed;
    }

    /** Writes bytes of the scratch memory into a HyperLogLog. Returns the record. */
    private static long write(Call call, Key key, long record, int offset, int length) {
        return call.partition(key)
                .strings()
                .setRange(call.db(), key, record, offset, call.scratch(), length, call.nowMs());
    }

    // ---- PFCOUNT

    private static void count(Call call) {
        if (call.count() > 2) {
            countTogether(call);
            return;
        }
        Key key = call.key(1);
        long record = findWhole(call, 1);
        long estimate = record == 0 ? 0 : Header.estimate(string(record));
        if (estimate < 0) {
            estimate = Cardinality.estimate(Registers.histogram(string(record), length(record)));
            if (call.keyspace().mayDelete()) {
                Memory.putLong(call.scratch(), estimate);
                write(call, key, record, Header.ESTIMATE, Long.BYTES);
            }
        }
        call.reply().integer(estimate);
    }

    private static void countTogether(Call call) {
        long registers = call.scratch();
        Registers.clear(registers);
        for (int i = 1; i < call.count(); i++) {
            long record = findWhole(call, i);
            if (record != 0) {
                Registers.raise(registers, string(record), length(record));
            }
        }
        call.reply().integer(Cardinality.estimate(Registers.histogram(registers)));
    }

    // ---- PFMERGE

    private static void merge(Call call) {
        long registers = call.scratch();
        Registers.clear(registers);
        boolean isDense = false;
        for (int i = 1; i < call.count(); i++) {
            long record = findWhole(call, i);
            if (record != 0) {
                isDense |= Header.form(string(record)) == Header.DENSE;
                Registers.raise(registers, string(record), length(record));
            }
        }
        Key key = call.key(1);
        long record = call.find(key, Access.WRITE);
        Draft draft = new Draft(call, record);
        if (isDense) {
            draft.makeDense();
        }
        for (int i = 0; i < Element.REGISTERS; i++) {
            int rank = Memory.getByte(registers + i);
            if (rank > 0) {
                draft.raise(i, rank);
            }
        }
        draft.makeStale();
        draft.store(key, record);
        call.reply().ok();
    }
}
