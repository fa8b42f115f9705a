package dev.torc.plan;

/**
 * One of a cluster's machines. All of them are alike.
 *
 * @param bitsPerSecond of its network, in each direction
 * @param headroom part of processor and network that stays free in normal times
 */
record Machine(double cores, double memoryBytes, double bitsPerSecond, double headroom, Tiering ssd) {
    /**
     * Share of a machine's memory that may hold data. The rest is for the system, clients' buffers and copies for new
     * replicas.
     */
    static final double MEMORY_USED = 0.8;
}
