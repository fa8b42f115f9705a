package dev.torc.plan;

/**
 * The measured costs of one operation on a node. {@code bench/capacity} measures them and prints the file that they are
 * read from.
 *
 * <p>Processor times are in µs on one core, of all threads of the process together. All requests in a packet share its
 * cost.
 *
 * @param packet for each packet of requests: system calls and wake-ups
 * @param read for each GET, beside its packet
 * @param write for each SET, beside its packet
 * @param kilobyte for each 1000 bytes of a value, read or written
 * @param send additional cost of a SET on its primary, for each replica
 * @param apply cost of a SET on a replica
 * @param loops factor for all costs if a node has several event loops; 1 for no difference
 * @param entryBytes memory of an entry beside key and value
 * @param processBytes memory of a node's process without data
 * @param ceilings of one shard
 */
record Costs(
        double packet,
        double read,
        double write,
        double kilobyte,
        double send,
        double apply,
        double loops,
        double entryBytes,
        double processBytes,
        Ceilings ceilings) {
    static Costs measured() {
        Figures figures = Figures.read("costs.properties");
        return new Costs(
                figures.number("packet-us"),
                figures.number("read-us"),
                figures.number("write-us"),
                figures.number("kilobyte-us"),
                figures.number("send-us"),
                figures.number("apply-us"),
                figures.number("loops-factor"),
                figures.number("entry-bytes"),
                figures.number("process-bytes"),
                Ceilings.computed());
    }
}
