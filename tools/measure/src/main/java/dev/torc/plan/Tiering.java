package dev.torc.plan;

/**
 * How a cluster uses the SSDs of its machines.
 *
 * @param bytes of each machine's SSD
 * @param readsPerSecond that each machine's SSD serves at most
 * @param awayShare part of the values that lie on the SSD only
 * @param readShare part of the reads that need the SSD
 */
record Tiering(double bytes, double readsPerSecond, double awayShare, double readShare) {
    static final Tiering NONE = new Tiering(0, 0, 0, 0);

    // Lengths of the values that a server moves to its SSD by default.
    static final int VALUE_BYTES_MIN = 512;
    static final int VALUE_BYTES_MAX = (4 << 20) - 24;

    /**
     * Processor time in µs that a GET from the SSD takes above one from memory. {@code bench/ssd latency} measures it.
     */
    static final double READ_MICROS = 90;

    /** Part of an SSD that holds live values. The rest is the log's reserve, and values that were replaced. */
    private static final double USED = 0.7;

    /** Part of a node's memory that keys may take before they are evicted. */
    private static final double KEY_SHARE = 0.75;

    private static final int ADDRESS_BYTES = 12;
    private static final int HEADER_BYTES = 28;
    private static final double AMPLIFICATION = 1.2;
    private static final int SECONDS_A_DAY = 86_400;

    /** Memory of a node for the newest values of its log. */
    private static final int BUFFER_BYTES = 80 << 20;

    boolean isOn() {
        return bytes > 0;
    }

    /** Returns the mean memory of an entry, in bytes. */
    double entryBytes(Demand demand, Costs costs) {
        double key = demand.keyBytes() + costs.entryBytes();
        if (!isOn()) {
            return key + demand.storedValueBytes();
        }
        key += ADDRESS_BYTES;
        return Math.max(key + (1 - awayShare) * demand.storedValueBytes(), key / KEY_SHARE);
    }

    /** Returns the memory of a node's process without data, in bytes. */
    double processBytes(Costs costs) {
        return costs.processBytes() + (isOn() ? BUFFER_BYTES : 0);
    }

    /**
     * Returns the space on all SSDs. It counts values in memory too, because they keep their place when they come back.
     */
    double neededBytes(Demand demand) {
        return demand.keys() * copiesBytes(demand) / USED;
    }

    double neededReadsPerSecond(Demand demand) {
        return demand.reads() * readShare;
    }

    /** Returns the bytes that all SSDs write in a day if every written value reaches them. */
    double dailyBytes(Demand demand) {
        return demand.writes() * copiesBytes(demand) * AMPLIFICATION * SECONDS_A_DAY;
    }

    private static double copiesBytes(Demand demand) {
        return (1.0 + demand.replicas()) * (demand.valueBytes() + HEADER_BYTES);
    }
}
