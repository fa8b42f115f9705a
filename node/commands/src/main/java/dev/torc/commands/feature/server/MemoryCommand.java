package dev.torc.commands.feature.server;

import dev.torc.commands.call.Call;
import dev.torc.commands.call.CommandException;
import dev.torc.commands.call.environment.ServerProcess;
import dev.torc.commands.feature.scripting.ScriptFigures;
import dev.torc.commands.feature.server.info.InfoText;
import dev.torc.commands.feature.server.info.MemoryFigures;
import dev.torc.commands.feature.users.User;
import dev.torc.commands.feature.users.Users;
import dev.torc.memory.Heap;
import dev.torc.protocol.reply.Errors;
import dev.torc.protocol.reply.Reply;
import dev.torc.store.Keyspace;
import dev.torc.store.Partition;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.stream.IntStream;

/** MEMORY: shows what uses memory. */
final class MemoryCommand {
    /** How many fields MEMORY STATS has besides those of databases. */
    private static final int FIELDS = 35;

    /** The most index bytes that a key is charged with, so that keys in a nearly empty index do not look large. */
    private static final long INDEX_SHARE_MAX = 64;

    private MemoryCommand() {}

    /** Runs MEMORY USAGE: the record's chunk, and its share of its partition's index. */
    static void usage(Call call) {
        for (int i = 3; i < call.count(); i += 2) {
            if (!call.is(i, "samples") || i + 1 >= call.count() || call.requireInteger(i + 1) < 0) {
                throw new CommandException(Errors.SYNTAX);
            }
        }
        Partition partition = call.partition(call.key());
        long record = partition.findDeadOrAlive(call.db(), call.key());
        if (record == 0) {
            call.reply().nullValue();
            return;
        }
        // A compressed size says how much the value resembles those of other users.
        boolean seesAll =
                Users.of(call.server()).find(call.client().user()) instanceof User user && user.isUnrestricted();
        long bytes = seesAll
                ? partition.memory().chunkBytes(record)
                : partition.memory().plainBytes(record);
        call.reply().integer(bytes + indexShare(partition, call.keyspace()));
    }

    private static long indexShare(Partition partition, Keyspace keyspace) {
        long keys = 0;
        for (int db = 0; db < keyspace.databases(); db++) {
            keys += partition.size(db);
        }
        return Math.min(INDEX_SHARE_MAX, partition.memory().usedBytes(Heap.INDEX) / Math.max(1, keys));
    }

    static void stats(Call call) {
        Reply reply = call.reply();
        Keyspace keyspace = call.keyspace();
        MemoryFigures memory = MemoryFigures.of(call.server());
        // Other loops go on writing, so the number of fields and the fields must come from one reading.
        long[] sizes = IntStream.range(0, keyspace.databases())
                .mapToLong(keyspace::size)
                .toArray();
        long keys = Arrays.stream(sizes).sum();
        long databases = Arrays.stream(sizes).filter(size -> size > 0).count();
        reply.map(FIELDS + databases);
        reply.field("peak.allocated", memory.peak());
        reply.field("total.allocated", memory.used());
        reply.field("startup.allocated", 0);
        reply.field("replication.backlog", 0);
        reply.field("replica.fullsync.buffer", 0);
        reply.field("clients.slaves", 0);
        reply.field("clients.normal", memory.network());
        reply.field("clients.normal.shared", 0);
        reply.field("clients.normal.unshared", 0);
        reply.field("cluster.links", 0);
        reply.field("aof.buffer", 0);
        ScriptFigures scripts = ScriptFigures.of(call.server());
        reply.field("lua.caches", scripts.cachedBytes());
        reply.field("functions.caches", scripts.libraryBytes());
        reply.field("script.VMs", 0);
        for (int db = 0; db < keyspace.databases(); db++) {
            if (sizes[db] > 0) {
                reply.bulk("db." + db);
                reply.map(3);
                // The index is one for all databases and for expiry: each is shown its keys' part of it.
                reply.field("overhead.hashtable.main", memory.index() * sizes[db] / Math.max(1, keys));
                reply.field("overhead.hashtable.expires", 0);
                reply.field("overhead.hashtable.slot-to-keys", 0);
            }
        }
        reply.field("overhead.db.hashtable.lut", memory.index());
        reply.field("overhead.db.hashtable.rehashing", 0);
        reply.field("overhead.total", memory.overhead());
        reply.field("db.dict.rehashing.count", 0);
        reply.field("keys.count", keys);
        reply.field("keys.bytes-per-key", keys == 0 ? 0 : memory.used() / keys);
        reply.field("dataset.bytes", memory.records());
        ratio(reply, "dataset.percentage", memory.used() == 0 ? 0 : 100.0 * memory.records() / memory.used());
        ratio(reply, "peak.percentage", memory.peak() == 0 ? 0 : 100.0 * memory.used() / memory.peak());
        reply.field("allocator.allocated", memory.used());
        reply.field("allocator.active", memory.held());
        reply.field("allocator.resident", memory.resident());
        reply.field("allocator.muzzy", 0);
        compare(reply, "allocator-fragmentation", memory.held(), memory.used());
        compare(reply, "allocator-rss", memory.resident(), memory.held());
        compare(reply, "rss-overhead", memory.process(), memory.resident());
        ratio(reply, "fragmentation", memory.fragmentation());
        reply.field("fragmentation.bytes", memory.held() - memory.used());
    }

    private static void ratio(Reply reply, String name, double value) {
        reply.bulk(name);
        reply.doubleValue(value);
    }

    private static void compare(Reply reply, String name, long larger, long smaller) {
        ratio(reply, name + ".ratio", smaller <= 0 ? 1 : (double) larger / smaller);
        reply.field(name + ".bytes", larger - smaller);
    }

    static void doctor(Call call) {
        String report = MemoryReport.write(
                MemoryFigures.of(call.server()), call.server().clients().count());
        call.reply().verbatim("txt", report.getBytes(StandardCharsets.ISO_8859_1));
    }

    static void purge(Call call) {
        call.server().process().purgeMemory();
        call.reply().ok();
    }

    /** Runs MEMORY MALLOC-STATS: chunks by kind, and the pages that hold them. */
    static void mallocStats(Call call) {
        Keyspace keyspace = call.keyspace();
        ServerProcess process = call.server().process();
        StringBuilder out = new StringBuilder("___ Begin torc statistics ___\n");
        line(out, "index", keyspace.memory().usedBytes(Heap.INDEX));
        line(out, "records", keyspace.memory().usedBytes(Heap.RECORDS));
        line(out, "structures", keyspace.memory().usedBytes(Heap.STRUCTURES));
        line(out, "used", keyspace.memory().usedBytesNow());
        line(out, "pages held", keyspace.memory().heldBytes());
        line(out, "network buffers", process.networkBytes());
        line(out, "pages resident", process.pageBytesResident());
        out.append("partitions (used, held):\n");
        for (int i = 0; i < keyspace.partitions(); i++) {
            Partition partition = keyspace.partition(i);
            out.append("  ").append(i).append(": ").append(partition.memory().usedBytes());
            out.append(", ").append(partition.memory().heldBytes()).append('\n');
        }
        out.append("--- End torc statistics ---\n");
        call.reply().verbatim("txt", out.toString().getBytes(StandardCharsets.ISO_8859_1));
    }

    private static void line(StringBuilder out, String name, long bytes) {
        out.append(name).append(": ").append(bytes);
        out.append(" (").append(InfoText.human(bytes)).append(")\n");
    }
}
