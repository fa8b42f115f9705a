package dev.torc.commands.feature.server.info;

import dev.torc.commands.call.ServerState;
import dev.torc.commands.call.environment.ServerProcess;
import dev.torc.commands.feature.stats.Activity;
import dev.torc.memory.Heap;
import dev.torc.store.Keyspace;

/**
 * The server's memory in bytes at one moment.
 *
 * @param used live data with its index, which {@code maxmemory} limits
 * @param peak the most that {@code used} has been
 * @param index the index's part of {@code used}
 * @param records the part of {@code used} that is keys and values
 * @param held pages that hold data; {@code held / used} is the fragmentation
 * @param resident pages that the system backs with memory, idle ones and network buffers included
 * @param process resident bytes of the process, with the Java heap and the JVM
 * @param network incomplete requests and unsent replies
 */
public record MemoryFigures(
        long used, long peak, long index, long records, long held, long resident, long process, long network) {
    /** Measures the memory now. */
    public static MemoryFigures of(ServerState server) {
        Keyspace keyspace = server.keyspace();
        ServerProcess process = server.process();
        long used = Math.max(0, keyspace.memory().usedBytesNow());
        return new MemoryFigures(
                used,
                Activity.of(server).peakUsedBytes(used),
                keyspace.memory().usedBytes(Heap.INDEX),
                keyspace.memory().usedBytes(Heap.RECORDS),
                keyspace.memory().heldBytes(),
                process.pageBytesResident(),
                process.residentBytes(),
                process.networkBytes());
    }

    /** Returns the bytes that are neither keys nor values. */
    public long overhead() {
        return Math.max(0, used - records);
    }

    /** Returns the fragmentation of the data's pages; 1 if there is no data. */
    public double fragmentation() {
        return ratio(held, used);
    }

    /** Returns the ratio, or 1 if there is nothing to compare. */
    static double ratio(long larger, long smaller) {
        return smaller <= 0 ? 1 : (double) larger / smaller;
    }
}
