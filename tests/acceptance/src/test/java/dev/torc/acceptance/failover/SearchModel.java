package dev.torc.acceptance.failover;

import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.peers.RespReply;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * The hashes of an index as a plain map, with random changes, and searches whose replies a scan of the map predicts.
 */
final class SearchModel {
    static final List<String> CREATE = words(
            "FT.CREATE docs PREFIX 1 doc: SCHEMA color TAG rank NUMERIC v VECTOR FLAT 6 TYPE FLOAT32 DIM 2 DISTANCE_METRIC L2");

    static final int KEYS = 400;

    private static final List<String> COLORS = List.of("red", "green", "blue");
    private static final int SOURCES = 40;
    private static final int SIDE = 1_000;

    /** No two have the same rank. Their coordinates are so small that all distances are exact. */
    private record Doc(String key, String color, long rank, int x, int y, String source) {
        int distance(int fromX, int fromY) {
            return (x - fromX) * (x - fromX) + (y - fromY) * (y - fromY);
        }
    }

    /** @param check asserts that a reply is right */
    record Search(List<String> words, Consumer<RespReply> check) {}

    /** Runs a command until it succeeds. Each of the model's commands may run twice. */
    interface Writer {
        RespReply run(List<String> words);
    }

    private final Map<String, Doc> docs = new TreeMap<>();
    private final Random random;
    private final Writer writer;
    private long lastRank;

    SearchModel(Random random, Writer writer) {
        this.random = random;
        this.writer = writer;
    }

    static List<String> words(String line) {
        return List.of(line.split(" ", -1));
    }

    int size() {
        return docs.size();
    }

    /** Makes one change, in the cluster and here. */
    void change() {
        String key = "doc:" + random.nextInt(KEYS);
        int kind = random.nextInt(100);
        if (kind < 84) {
            store(key);
        } else if (kind < 90) {
            writer.run(List.of("DEL", key));
            docs.remove(key);
        } else if (kind < 96) {
            expire(key);
        } else if (kind < 99) {
            String source = source();
            writer.run(List.of("INVALIDATE", "TAG", source));
            docs.values().removeIf(doc -> doc.source.equals(source));
        } else {
            String prefix = "doc:" + (10 + random.nextInt(30));
            writer.run(List.of("INVALIDATE", "MATCH", prefix + "*"));
            docs.keySet().removeIf(each -> each.startsWith(prefix));
        }
    }

    void store(String key) {
        Doc before = docs.get(key);
        String source = before == null ? source() : before.source;
        Doc doc = new Doc(key, color(), ++lastRank, random.nextInt(SIDE), random.nextInt(SIDE), source);
        writer.run(List.of("HSET", key, "color", doc.color, "rank", "" + doc.rank, "v", vector(doc.x, doc.y)));
        writer.run(List.of("TAG", key, source));
        docs.put(key, doc);
    }

    /** Only the clock ends the key: a command on it could free it. */
    private void expire(String key) {
        writer.run(List.of("PEXPIRE", key, "2"));
        long endMs = System.currentTimeMillis() + 2;
        while (System.currentTimeMillis() <= endMs) {
            Thread.yield();
        }
        docs.remove(key);
    }

    /** Forgets the keys that the cluster has evicted. */
    void forgetEvicted() {
        docs.keySet().removeIf(key -> writer.run(List.of("EXISTS", key)).text().equals("0"));
    }

    private String color() {
        return COLORS.get(random.nextInt(COLORS.size()));
    }

    private String source() {
        return "source-" + random.nextInt(SOURCES);
    }

    private static String vector(int x, int y) {
        return RespReply.latin1(ByteBuffer.allocate(2 * Float.BYTES)
                .order(ByteOrder.LITTLE_ENDIAN)
                .putFloat(x)
                .putFloat(y)
                .array());
    }

    /** Returns a random search, whose check holds until the next change. */
    Search search() {
        return switch (random.nextInt(5)) {
            case 0 -> all();
            case 1 -> page(color(), random.nextInt(20));
            case 2 -> nearest(color(), random.nextInt(SIDE), random.nextInt(SIDE));
            case 3 -> groups();
            default -> count();
        };
    }

    Search all() {
        return new Search(words("FT.SEARCH docs * NOCONTENT LIMIT 0 " + 2 * KEYS), reply -> {
            assertThat(keys(reply)).containsExactlyInAnyOrderElementsOf(docs.keySet());
            assertThat(total(reply)).isEqualTo(docs.size());
        });
    }

    private Search page(String color, int offset) {
        String command = "FT.SEARCH docs @color:{" + color + "} NOCONTENT SORTBY rank DESC LIMIT " + offset + " 10";
        return new Search(words(command), reply -> {
            List<String> sorted = of(color).stream()
                    .sorted(Comparator.comparingLong(Doc::rank).reversed())
                    .map(Doc::key)
                    .toList();
            assertThat(keys(reply))
                    .isEqualTo(sorted.stream().skip(offset).limit(10).toList());
            assertThat(total(reply)).isEqualTo(sorted.size());
        });
    }

    /** Compares distances, because two documents may be equally near. */
    private Search nearest(String color, int x, int y) {
        String query = "@color:{" + color + "}=>[KNN 7 @v $q]";
        List<String> command =
                List.of("FT.SEARCH", "docs", query, "NOCONTENT", "PARAMS", "2", "q", vector(x, y), "DIALECT", "2");
        return new Search(command, reply -> {
            Map<String, Integer> distances =
                    of(color).stream().collect(Collectors.toMap(Doc::key, doc -> doc.distance(x, y)));
            assertThat(keys(reply)).doesNotHaveDuplicates();
            assertThat(keys(reply).stream().map(distances::get).toList())
                    .isEqualTo(distances.values().stream().sorted().limit(7).toList());
        });
    }

    private Search groups() {
        String command = "FT.AGGREGATE docs * GROUPBY 1 @color REDUCE COUNT 0 AS n REDUCE SUM 1 @rank AS ranks";
        return new Search(words(command), reply -> {
            Map<String, Map<String, String>> expected = new HashMap<>();
            for (String color : COLORS) {
                long ranks = of(color).stream().mapToLong(Doc::rank).sum();
                if (ranks > 0) {
                    expected.put(
                            color, Map.of("color", color, "n", "" + of(color).size(), "ranks", "" + ranks));
                }
            }
            assertThat(reply.items().stream().skip(1).map(SearchModel::pairs))
                    .containsExactlyInAnyOrderElementsOf(expected.values());
        });
    }

    private Search count() {
        return new Search(
                words("FT.INFO docs"), reply -> assertThat(pairs(reply)).containsEntry("num_docs", "" + docs.size()));
    }

    private List<Doc> of(String color) {
        return docs.values().stream().filter(doc -> doc.color.equals(color)).toList();
    }

    private static int total(RespReply reply) {
        return Integer.parseInt(reply.items().getFirst().text());
    }

    static List<String> keys(RespReply reply) {
        return reply.items().stream().skip(1).map(RespReply::text).toList();
    }

    private static Map<String, String> pairs(RespReply row) {
        List<RespReply> items = row.items();
        return IntStream.range(0, items.size() / 2)
                .boxed()
                .collect(Collectors.toMap(
                        i -> items.get(2 * i).text(), i -> items.get(2 * i + 1).text()));
    }
}
