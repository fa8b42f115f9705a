package dev.torc.manager;

import dev.torc.topology.Clocks;

/** This machine's clocks. */
final class SystemClocks implements Clocks {
    /** System time at which this clock shows 1. The system's own zero may be anywhere, even in the future. */
    private final long origin = System.nanoTime() - 1;

    @Override
    public long nanos() {
        return System.nanoTime() - origin;
    }

    @Override
    public long wallMillis() {
        return System.currentTimeMillis();
    }
}
