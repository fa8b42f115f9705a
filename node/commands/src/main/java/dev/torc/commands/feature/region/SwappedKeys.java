package dev.torc.commands.feature.region;

import dev.torc.commands.call.Call;
import dev.torc.store.Keyspace;
import dev.torc.store.RangeWalk;
import dev.torc.store.Record;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashSet;
import java.util.Set;
import java.util.function.Consumer;

/** For replicated keys, SWAPDB of database 0 writes those that come, and deletes those that go. */
final class SwappedKeys {
    private static final int SLICE_BYTES = 256 << 10;
    private static final long LAST_HASH = -1;

    private SwappedKeys() {}

    /** Returns whether a command asks to swap database 0 with another one. */
    static boolean areAskedFor(Call call) {
        return call.spec().fullName().equals("swapdb")
                && call.isInteger(1)
                && call.isInteger(2)
                && (call.integer(1) == RegionCommands.DB) != (call.integer(2) == RegionCommands.DB);
    }

    /** Passes on a write for each replicated key of the two databases. All partitions are locked. */
    static void forEach(Call call, RegionConfig config, Consumer<UnstampedWrite> action) {
        Keyspace keyspace = call.keyspace();
        RangeWalk walk = new RangeWalk(keyspace);
        long next = 0;
        do {
            Set<String> names = new LinkedHashSet<>();
            next = 1
                    + walk.slice(next, LAST_HASH, SLICE_BYTES, SLICE_BYTES, (db, _, record) -> {
                        long layout = Record.layout(record);
                        if ((db == call.integer(1) || db == call.integer(2))
                                && config.isReplicated(Record.keyAddress(record, layout), Record.keyLength(layout))) {
                            names.add(NativeText.latin1(Record.keyToArray(record)));
                        }
                    });
            for (String name : names) {
                UnstampedWrite write = new UnstampedWrite(name.getBytes(StandardCharsets.ISO_8859_1));
                write.isWhole = true;
                action.accept(write);
            }
        } while (next != 0);
    }
}
