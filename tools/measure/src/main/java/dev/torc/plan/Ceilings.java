package dev.torc.plan;

/**
 * The most requests a second that one shard serves, however many cores its nodes have. {@code bench/cores serial}
 * computes them from the work that event loops do not share. They are not measured on a large machine.
 *
 * @param reads GETs a second
 * @param alone SETs without a replica, which the journal limits
 * @param replicated SETs that a replica keeps up with. Each further replica has threads of its own
 */
record Ceilings(double reads, Writes alone, Writes replicated) {
    /** SETs a second with values of {@link #SMALL_BYTES}, and of {@link #LARGE_BYTES}. */
    record Writes(double small, double large) {
        static final int SMALL_BYTES = 100;
        static final int LARGE_BYTES = 2_000;

        /** Returns the serial time of one SET. Beyond the two sizes it errs on the long side. */
        double seconds(int valueBytes) {
            if (valueBytes > LARGE_BYTES) {
                return valueBytes / (LARGE_BYTES * large);
            }
            double forEachByte = Math.max(0, 1 / large - 1 / small) / (LARGE_BYTES - SMALL_BYTES);
            return 1 / small + forEachByte * Math.max(0, valueBytes - SMALL_BYTES);
        }
    }

    static Ceilings computed() {
        Figures figures = Figures.read("ceilings.properties");
        return new Ceilings(
                figures.number("get"),
                new Writes(figures.number("set-small"), figures.number("set-large")),
                new Writes(figures.number("replicated-set-small"), figures.number("replicated-set-large")));
    }

    /** Returns how many shards a demand keeps at their ceiling, not rounded. */
    double shardsFor(Demand demand) {
        Writes writes = demand.replicas() == 0 ? alone : replicated;
        return demand.reads() / reads + demand.writes() * writes.seconds(demand.valueBytes());
    }
}
