package dev.torc.search.index;

import dev.torc.store.Keyspace;
import java.util.function.LongSupplier;

/**
 * What all indexes of a server share.
 *
 * @param wallMs returns Unix milliseconds
 */
record IndexContext(
        Keyspace keyspace, MaintenanceThreads upkeep, LongSupplier wallMs, LongSupplier random, Pressure pressure) {
    long nowMs() {
        return wallMs.getAsLong();
    }
}
