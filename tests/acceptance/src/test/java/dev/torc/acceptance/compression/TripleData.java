package dev.torc.acceptance.compression;

import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.acceptance.ssd.SsdValues;
import dev.torc.peers.CachedRecords;
import dev.torc.peers.Effort;
import dev.torc.peers.RespConnection;
import dev.torc.peers.RespReply;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntFunction;
import java.util.stream.IntStream;

/** Keys whose plain values take more than three times {@link #MEMORY_BYTES}. */
public final class TripleData {
    public static final int MEMORY_BYTES = Effort.of(3 << 19, 6 << 20);
    public static final int KEYS = Effort.of(6_000, 24_000);

    private static final int BATCH = 500;
    private static final List<String> VALUES =
            IntStream.range(0, KEYS).mapToObj(i -> CachedRecords.json(i % 3, i)).toList();

    private TripleData() {}

    static String value(int number) {
        return VALUES.get(number);
    }

    /** Writes faster than the server compresses. It must make the writes wait, and not refuse them. */
    public static void fill(RespConnection server) {
        server.expect("CONFIG", "SET", "maxmemory-policy", "noeviction");
        assertThat(send(server, i -> List.of("SET", "record:" + i, value(i)))).noneMatch(RespReply::isError);
        settle(server);
        assertThat(SsdValues.figure(server, "compression_plain_bytes")).isGreaterThan(3L * MEMORY_BYTES);
        server.expect("CONFIG", "SET", "maxmemory-policy", "allkeys-lru");
    }

    static void settle(RespConnection server) {
        SsdValues.await("compression", () -> SsdValues.figure(server, "compression_in_progress") == 0);
    }

    static List<RespReply> send(RespConnection server, IntFunction<List<String>> command) {
        List<RespReply> replies = new ArrayList<>();
        for (int i = 0; i < KEYS; i += BATCH) {
            replies.addAll(server.callAll(
                    IntStream.range(i, i + BATCH).mapToObj(command).toList()));
        }
        return replies;
    }

    /** Returns how many keys have their right value, and checks that the server keeps its limit without evicting. */
    public static long intactKeys(RespConnection server) {
        List<RespReply> replies = send(server, i -> List.of("GET", "record:" + i));
        settle(server);
        assertThat(SsdValues.figure(server, "evicted_keys")).isZero();
        assertThat(SsdValues.figure(server, "used_memory")).isLessThan(SsdValues.figure(server, "maxmemory") * 21 / 20);
        return IntStream.range(0, KEYS)
                .filter(i -> replies.get(i).text().equals(value(i)))
                .count();
    }
}
