package dev.torc.savings;

import dev.torc.nodes.NodeClient;
import dev.torc.nodes.RefusedException;
import dev.torc.protocol.client.InfoReply;
import dev.torc.protocol.client.RespValue;
import dev.torc.store.compression.Dictionary;
import dev.torc.store.compression.Samples;
import dev.torc.topology.Node;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.IntConsumer;
import java.util.stream.Collectors;

/** Draws random keys from all databases of some primaries, in proportion to their sizes. It only reads. */
public final class SavingsEstimator {
    public static final int DEFAULT_SAMPLES = 10_000;

    static final int KEYS_PER_ROUND = 100;

    /** Sends a pipeline to a database of a node, and returns all replies, including errors. */
    @FunctionalInterface
    public interface Servers {
        List<RespValue> ask(Node node, int database, List<byte[][]> commands) throws IOException;
    }

    private record Database(Node node, int number) {}

    private final Servers servers;

    /** Each database, by the number of keys that it and all earlier ones have. */
    private final NavigableMap<Long, Database> byEnd = new TreeMap<>();

    private final Set<List<Object>> seen = new HashSet<>();
    private long keys;
    private long usedBytes;
    private long unreadableKeys;
    private boolean isOn;
    private int dictionaryBytes = Dictionary.MAX_BYTES;

    private SavingsEstimator(Servers servers) {
        this.servers = servers;
    }

    /** @param progress receives the number of keys sampled so far */
    public static Savings estimate(List<Node> primaries, Servers servers, int samples, IntConsumer progress)
            throws IOException {
        SavingsEstimator estimator = new SavingsEstimator(servers);
        for (Node node : primaries) {
            estimator.count(node);
        }
        try {
            return estimator.sample(samples, progress);
        } catch (UnsatisfiedLinkError | NoClassDefFoundError | ExceptionInInitializerError e) {
            throw new IOException("cannot load zstd; the temporary directory must be writable and allow execution", e);
        }
    }

    private void count(Node node) throws IOException {
        String text = RefusedException.check(
                        node.address(),
                        servers.ask(node, 0, List.<byte[][]>of(NodeClient.words("INFO")))
                                .getFirst())
                .text();
        InfoReply info = InfoReply.parse(text);
        if (info.text("torc_role").equals("proxy") && !text.contains("# Keyspace")) {
            throw new IOException(
                    "the proxy at " + node.address() + " cannot reach all primaries; try again when they are back");
        }
        usedBytes += info.number("used_memory")
                + info.number("ssd_value_bytes")
                + info.number("compression_plain_bytes")
                - info.number("compression_stored_bytes");
        dictionaryBytes = Math.min(dictionaryBytes, Dictionary.maxBytes(info.number("maxmemory")));
        isOn |= info.number("compression_enabled") == 1;
        NodeClient.databasesIn(text).forEach((number, size) -> {
            keys += size;
            byEnd.putIfAbsent(keys, new Database(node, number));
        });
    }

    private Savings sample(int samples, IntConsumer progress) throws IOException {
        Random random = new Random();
        try (SampledValues values = new SampledValues()) {
            for (long left = Math.min(samples, 10 * keys); left > 0 && !values.isFull(); left -= KEYS_PER_ROUND) {
                Map<Database, Long> draws = random.longs(Math.min(left, KEYS_PER_ROUND), 0, keys)
                        .mapToObj(at ->
                                Objects.requireNonNull(byEnd.higherEntry(at)).getValue())
                        .collect(Collectors.groupingBy(each -> each, Collectors.counting()));
                for (Map.Entry<Database, Long> draw : draws.entrySet()) {
                    read(draw.getKey(), draw.getValue().intValue(), values);
                }
                progress.accept(seen.size());
            }
            return new Savings(
                    keys,
                    seen.size(),
                    unreadableKeys,
                    usedBytes,
                    isOn,
                    values.compress((double) keys / Math.max(1, seen.size()), dictionaryBytes));
        }
    }

    private void read(Database from, int count, SampledValues into) throws IOException {
        List<byte[][]> reads = new ArrayList<>();
        for (RespValue drawn :
                servers.ask(from.node, from.number, Collections.nCopies(count, NodeClient.words("RANDOMKEY")))) {
            if (RefusedException.check(from.node.address(), drawn).bytes() instanceof byte[] key) {
                reads.add(NodeClient.words("STRLEN", key));
                reads.add(NodeClient.words("GETRANGE", key, 0, Samples.MAX_LENGTH - 1));
            }
        }
        List<byte[]> others = new ArrayList<>();
        List<RespValue> replies = servers.ask(from.node, from.number, reads);
        for (int i = 0; i < reads.size(); i += 2) {
            byte[] key = reads.get(i)[1];
            RespValue last = replies.get(i).isError() ? replies.get(i) : replies.get(i + 1);
            if (!seen.add(List.of(from, ByteBuffer.wrap(key)))) {
                continue;
            }
            if (last.isError() && last.text().startsWith("WRONGTYPE")) {
                others.add(key);
            } else if (last.isError()) {
                unreadableKeys++;
            } else if (last.bytes() instanceof byte[] start) {
                into.add(key, replies.get(i).integer(), start);
            }
        }
        unreadableKeys +=
                new StructuredValues(commands -> servers.ask(from.node, from.number, commands)).read(others, into);
    }
}
