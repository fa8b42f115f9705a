package dev.torc.acceptance.failover;

import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.peers.RespConnection;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;

/** Sends random writes to the same keys in several regions, and knows what they must add up to. */
final class RegionWrites {
    private static final int KEYS = 20;

    private final Random random = new Random(Long.getLong("torc.seed", 36));
    private final List<Integer> ports;
    private final long[] sums = new long[KEYS];

    /** @param ports of one server in each region */
    RegionWrites(List<Integer> ports) {
        this.ports = ports;
    }

    void write(int rounds) throws IOException {
        for (int round = 0; round < rounds; round++) {
            try (RespConnection region =
                    new RespConnection(TestCluster.HOST, ports.get(random.nextInt(ports.size())))) {
                for (int i = 0; i < 10; i++) {
                    region.expect(next().split(" ", -1));
                }
            }
        }
    }

    private String next() {
        int key = random.nextInt(KEYS);
        int value = random.nextInt(10);
        return switch (random.nextInt(8)) {
            case 0 -> "SET string" + key + " " + value;
            case 1 -> "DEL " + List.of("string", "set", "hash").get(value % 3) + key;
            case 2, 3 -> "SADD set" + key + " " + value;
            case 4 -> "SREM set" + key + " " + value;
            case 5 -> "HSET hash" + key + " f" + value % 2 + " " + value;
            default -> {
                sums[key] += value;
                yield "INCRBY counter" + key + " " + value;
            }
        };
    }

    /** Checks that all regions have the same values, and that each increment counts once. */
    void assertAgreement() throws IOException {
        List<String> first = values(ports.getFirst());
        for (int port : ports) {
            assertThat(values(port)).isEqualTo(first);
        }
    }

    private List<String> values(int port) throws IOException {
        List<String> values = new ArrayList<>();
        try (RespConnection region = new RespConnection(TestCluster.HOST, port)) {
            for (int key = 0; key < KEYS; key++) {
                assertThat(region.expect("GET", "counter" + key).text()).isEqualTo(Long.toString(sums[key]));
                values.add(region.expect("GET", "string" + key).toString());
                values.add(region.expect("SORT_RO", "set" + key).toString());
                values.add(region.expect("HMGET", "hash" + key, "f0", "f1").toString());
            }
        }
        return values;
    }
}
