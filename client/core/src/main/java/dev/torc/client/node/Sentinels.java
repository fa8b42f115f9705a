package dev.torc.client.node;

import dev.torc.client.error.UnavailableException;
import io.lettuce.core.RedisURI;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ThreadLocalRandom;

/** The Sentinels of a {@code redis-sentinel://} address, which name its primary. */
final class Sentinels implements AutoCloseable {
    private final RedisURI uri;
    private final List<Connector> connectors;

    Sentinels(Connector.Context context, RedisURI uri) {
        this.uri = uri;
        connectors = uri.getSentinels().stream()
                .map(sentinel -> new Connector(context, sentinel, link -> {}))
                .toList();
    }

    /** Asks one of them at random. */
    CompletableFuture<InetSocketAddress> primary() {
        Connector asked = connectors.get(ThreadLocalRandom.current().nextInt(connectors.size()));
        Request question = Request.of("SENTINEL", "GET-MASTER-ADDR-BY-NAME", uri.getSentinelMasterId());
        return asked.link()
                .thenCompose(link -> link.send(List.of(question)).get(0))
                .thenApply(reply -> {
                    List<?> words = reply.size() == 1 && reply.get(0) instanceof List<?> nested ? nested : reply;
                    if (words.size() != 2) {
                        throw new UnavailableException(asked + " knows no master named " + uri.getSentinelMasterId());
                    }
                    return InetSocketAddress.createUnresolved(text(words.get(0)), Integer.parseInt(text(words.get(1))));
                });
    }

    private static String text(Object word) {
        return new String((byte[]) word, StandardCharsets.UTF_8);
    }

    @Override
    public String toString() {
        return connectors.toString();
    }

    @Override
    public void close() {
        connectors.forEach(Connector::close);
    }
}
