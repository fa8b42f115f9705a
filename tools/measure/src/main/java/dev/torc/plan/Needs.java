package dev.torc.plan;

/**
 * The resources that a demand takes of all machines together.
 *
 * @param cores number of fully busy cores
 * @param memoryBytes data on primaries and replicas
 * @param bitsPerSecond traffic in the busier direction
 * @param shards number of shards that are at their {@linkplain Ceilings ceiling}
 */
record Needs(double cores, double memoryBytes, double bitsPerSecond, double shards) {
    /** Bytes that each packet adds on the wire: Ethernet with its gaps, IP, TCP with time stamps. */
    private static final int HEADER_BYTES = 90;

    private static final int PACKET_BYTES = 1_448;

    /** Bytes of a request beside key and value: {@code *3 $3 SET $16 … $1000 …}. GET has fewer. */
    private static final int REQUEST_BYTES = 30;

    /** Bytes of a change in the journal beside key and value. */
    private static final int CHANGE_BYTES = 40;

    static Needs of(Demand demand, Costs costs, Tiering ssd) {
        double operations = demand.reads() + demand.writes();
        double copies = demand.writes() * demand.replicas();
        double micros =
                operations * (costs.packet() / demand.pipeline() + costs.kilobyte() * demand.valueBytes() / 1_000)
                        + demand.reads() * costs.read()
                        + ssd.neededReadsPerSecond(demand) * Tiering.READ_MICROS
                        + demand.compressionMicros()
                        + demand.writes() * costs.write()
                        + copies * (costs.send() + costs.apply());
        double entry = ssd.entryBytes(demand, costs);

        double packets = operations / demand.pipeline();
        double value = onTheWire(demand.valueBytes());
        double changes = copies * onTheWire(demand.keyBytes() + demand.valueBytes() + CHANGE_BYTES);
        double in = packets * HEADER_BYTES
                + operations * (REQUEST_BYTES + demand.keyBytes())
                + demand.writes() * value
                + changes;
        double out = packets * HEADER_BYTES + demand.reads() * value + changes;
        return new Needs(
                micros * costs.loops() / 1e6,
                demand.keys() * entry * (1 + demand.replicas()),
                8 * Math.max(in, out),
                costs.ceilings().shardsFor(demand));
    }

    private static double onTheWire(double bytes) {
        return bytes * (1 + (double) HEADER_BYTES / PACKET_BYTES);
    }
}
