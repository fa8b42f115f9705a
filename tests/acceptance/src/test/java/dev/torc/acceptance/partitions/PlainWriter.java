package dev.torc.acceptance.partitions;

import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.peers.RespConnection;
import dev.torc.peers.RespReply;
import dev.torc.transport.thread.Joining;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.IntStream;

/**
 * A client without cluster mode that keeps writing, and moves on to the next machine when its connection fails. Its
 * writes are conditional, so none is a fill.
 */
final class PlainWriter implements AutoCloseable {
    private static final int TIMEOUT_MS = 3_000;

    private final List<String> addresses;
    private final String password;
    private final Thread thread;

    /** The time at which each key's write was sent, if it was acknowledged. */
    private final Map<String, Long> acknowledged = new ConcurrentHashMap<>();

    private volatile boolean isClosed;

    PlainWriter(List<String> addresses, String password) {
        this.addresses = addresses;
        this.password = password;
        thread = Thread.ofPlatform().daemon().start(this::write);
    }

    private void write() {
        for (int next = 0; !isClosed; next++) {
            try (RespConnection server = new RespConnection(addresses.get(next % addresses.size()), 6379, TIMEOUT_MS)) {
                boolean works = server.call("AUTH", password).text().equals("OK");
                while (works && !isClosed) {
                    long nowNs = Time.nowNs();
                    String key = addresses.getFirst() + ":" + nowNs;
                    works = server.call("SET", key, "value", "NX").text().equals("OK");
                    if (works) {
                        acknowledged.put(key, nowNs);
                    }
                    LockSupport.parkNanos(50_000_000);
                }
            } catch (IOException | UncheckedIOException _) {
                LockSupport.parkNanos(50_000_000);
            }
        }
    }

    int count() {
        return acknowledged.size();
    }

    /** Returns when the writes were sent that a server has lost since the last call. */
    List<Long> lost(RespConnection server) {
        List<String> keys = List.copyOf(acknowledged.keySet());
        List<RespReply> replies =
                server.callAll(keys.stream().map(key -> List.of("EXISTS", key)).toList());
        assertThat(replies).allMatch(reply -> reply.kind() == ':');
        return IntStream.range(0, keys.size())
                .filter(i -> replies.get(i).text().equals("0"))
                .mapToObj(i -> acknowledged.remove(keys.get(i)))
                .toList();
    }

    @Override
    public void close() {
        isClosed = true;
        Joining.await(thread);
    }
}
