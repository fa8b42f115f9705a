package dev.torc.topology.simulation;

import dev.torc.topology.Patch;
import dev.torc.topology.Topology;
import dev.torc.topology.TopologyFormat;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;
import java.util.function.Supplier;

/** Patches and decodes each topology once for all nodes. They all get the same arrays from the coordination service. */
final class SharedReads {
    private static final int KEPT = 100;

    private record Result<T>(byte[] input, T output) {}

    private final Deque<Result<byte[]>> texts = new ArrayDeque<>();
    private final Deque<Result<Topology>> topologies = new ArrayDeque<>();

    byte[] apply(byte[] before, byte[] patch) {
        return once(texts, patch, () -> Patch.apply(before, patch));
    }

    Topology decode(byte[] value) {
        return once(topologies, value, () -> TopologyFormat.decode(value));
    }

    private static <T> T once(Deque<Result<T>> results, byte[] input, Supplier<T> work) {
        for (Result<T> result : results) {
            if (Arrays.equals(result.input, input)) {
                return result.output;
            }
        }
        if (results.size() == KEPT) {
            results.removeLast();
        }
        results.addFirst(new Result<>(input, work.get()));
        return results.getFirst().output;
    }
}
