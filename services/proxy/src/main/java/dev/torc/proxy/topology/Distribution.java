package dev.torc.proxy.topology;

import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.function.IntUnaryOperator;
import java.util.stream.IntStream;

/** How a pool assigns a key's hash to a server, under twemproxy's names. */
public enum Distribution {
    KETAMA,
    /** The hash modulo the total weight. A change of the servers moves most keys. */
    MODULA;

    /** Returns a function from a hash to a server's index. */
    IntUnaryOperator over(List<PoolServer> servers) {
        if (this == KETAMA) {
            return new Ketama(servers)::server;
        }
        // twemproxy sorts its servers by name, shorter names first.
        Comparator<String> order = Comparator.comparingInt(String::length).thenComparing(Comparator.naturalOrder());
        int[] sorted = IntStream.range(0, servers.size())
                .boxed()
                .sorted(Comparator.comparing(index -> Ketama.name(servers.get(index)), order))
                .mapToInt(index -> index)
                .toArray();
        long[] ends = IntStream.of(sorted)
                .mapToLong(index -> servers.get(index).weight())
                .toArray();
        Arrays.parallelPrefix(ends, Long::sum);
        return hash -> {
            int found = Arrays.binarySearch(ends, Integer.toUnsignedLong(hash) % ends[ends.length - 1]);
            return sorted[Math.abs(found + 1)];
        };
    }
}
