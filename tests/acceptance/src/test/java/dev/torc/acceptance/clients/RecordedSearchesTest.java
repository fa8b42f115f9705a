package dev.torc.acceptance.clients;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.torc.acceptance.TestedTorc;
import dev.torc.peers.Large;
import dev.torc.server.RunningServer;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.zip.GZIPInputStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.exceptions.JedisDataException;

/**
 * Plays searches whose replies the contributors of valkey-search have recorded from Redis Stack.
 * {@code TORC_SEARCH_CASES} names the file, packed by gzip. Each line is a JSON object: the {@code setup} commands of
 * an empty server, or a {@code command} with its {@code reply} or {@code error}. Bytes that are no UTF-8 stand as
 * {@code hex}.
 */
@Large
class RecordedSearchesTest {
    private static final String REFUSAL = "ERR Torc does not support ";

    /** What a query must have to be refused: fuzzy words, or a word that begins with a star. */
    private static final Pattern UNSUPPORTED_QUERY = Pattern.compile("(?<!\\\\)%|(^|[ (|])\\*\\w");

    /** How far distances may differ, as they are sums of floats. */
    private static final double DISTANCE_TOLERANCE = 1e-5;

    private record Failure(String error) {}

    @Test
    void agreesWithRedisOrRefusesByName(@TempDir Path directory) throws IOException {
        String file = System.getenv("TORC_SEARCH_CASES");
        assumeTrue(file != null, "TORC_SEARCH_CASES does not name the recorded replies");
        ObjectMapper json = new ObjectMapper();
        Map<String, Integer> verdicts = new TreeMap<>();
        Map<String, String> firstFaults = new TreeMap<>();
        try (RunningServer server = TestedTorc.inThisJvm(directory, "search-timeout 60000");
                Jedis jedis = PatientJedis.connect(server.port());
                BufferedReader lines = new BufferedReader(
                        new InputStreamReader(new GZIPInputStream(Files.newInputStream(Path.of(file))), UTF_8))) {
            for (String line = lines.readLine(); line != null; line = lines.readLine()) {
                JsonNode recorded = json.readTree(line);
                if (recorded.has("setup")) {
                    jedis.flushAll();
                    recorded.get("setup")
                            .forEach(command ->
                                    assertThat(send(jedis, words(command))).isNotInstanceOf(Failure.class));
                    continue;
                }
                List<String> command = words(recorded.get("command"));
                Object expected = recorded.has("reply") ? plain(recorded.get("reply")) : null;
                Object actual = send(jedis, command);
                String verdict = verdict(command, expected, actual);
                verdicts.merge(verdict, 1, Integer::sum);
                if (verdict.equals("wrong")) {
                    firstFaults.putIfAbsent(
                            recorded.get("kind").asText(), command + " gave " + actual + ", not " + expected + "\n");
                }
            }
        }
        System.out.println("recorded searches: " + verdicts);
        assertThat(firstFaults).isEmpty();
        assertThat(verdicts).containsKeys("equal", "refused");
    }

    /** @param expected null for an error */
    private static String verdict(List<String> command, @Nullable Object expected, Object actual) {
        List<String> words =
                command.stream().map(word -> word.toLowerCase(Locale.ROOT)).toList();
        if (actual instanceof Failure(String error)) {
            boolean mayRefuse = words.contains("apply")
                    || UNSUPPORTED_QUERY.matcher(command.get(2)).find();
            return error.startsWith(REFUSAL) && mayRefuse ? "refused" : expected == null ? "both fail" : "wrong";
        }
        return expected != null && areEqual("", comparable(words, expected), comparable(words, actual))
                ? "equal"
                : "wrong";
    }

    /** Returns a reply's first number, and its rows as maps. Their order counts only with SORTBY. */
    private static List<Object> comparable(List<String> words, Object reply) {
        List<?> parts = (List<?>) reply;
        List<Map<String, Object>> rows = new ArrayList<>();
        for (int i = 1; i < parts.size(); i++) {
            Map<String, Object> row = new TreeMap<>();
            for (int place = 0; !(parts.get(i) instanceof List); place++) {
                row.put(" " + place, parts.get(i++)); // the key, and its sort key
            }
            List<?> fields = (List<?>) parts.get(i);
            for (int at = 0; at < fields.size(); at += 2) {
                Object value = fields.get(at + 1);
                assertThat(row).doesNotContainKey((String) fields.get(at));
                row.put(
                        (String) fields.get(at),
                        value instanceof List<?> list
                                ? list.stream().map(String::valueOf).sorted().toList()
                                : value);
            }
            rows.add(row);
        }
        if (!words.contains("sortby")) {
            rows.sort(Comparator.comparing(row -> String.valueOf(row.getOrDefault("__key", row))));
        }
        return List.of(parts.getFirst(), rows);
    }

    private static boolean areEqual(String name, Object one, Object other) {
        if (one instanceof List<?> a && other instanceof List<?> b && a.size() == b.size()) {
            for (int i = 0; i < a.size(); i++) {
                if (!areEqual(name, a.get(i), b.get(i))) {
                    return false;
                }
            }
            return true;
        } else if (one instanceof Map<?, ?> a && other instanceof Map<?, ?> b) {
            return a.keySet().equals(b.keySet())
                    && a.keySet().stream().allMatch(key -> areEqual((String) key, a.get(key), b.get(key)));
        } else if (name.endsWith("_score")) {
            return Math.abs(Double.parseDouble((String) one) - Double.parseDouble((String) other)) < DISTANCE_TOLERANCE;
        }
        return one.equals(other);
    }

    private static Object send(Jedis jedis, List<String> words) {
        byte[][] arguments =
                words.stream().skip(1).map(word -> word.getBytes(ISO_8859_1)).toArray(byte[][]::new);
        try {
            return plain(jedis.sendCommand(() -> words.getFirst().getBytes(ISO_8859_1), arguments));
        } catch (JedisDataException e) {
            return new Failure(String.valueOf(e.getMessage()));
        }
    }

    private static List<String> words(JsonNode command) {
        return ((List<?>) plain(command)).stream().map(String::valueOf).toList();
    }

    /** Returns a recorded or received reply as lists, longs and texts with a character for each byte. */
    private static Object plain(@Nullable Object reply) {
        return switch (reply) {
            case null -> "(nil)";
            case byte[] bytes -> new String(bytes, ISO_8859_1);
            case JsonNode node when node.isNull() -> plain(null);
            case JsonNode node when node.isNumber() -> node.asLong();
            case JsonNode node when node.isTextual() -> plain(node.asText().getBytes(UTF_8));
            case JsonNode node
            when node.isObject() ->
                plain(HexFormat.of().parseHex(node.get("hex").asText()));
            case Iterable<?> elements -> {
                List<Object> list = new ArrayList<>();
                elements.forEach(element -> list.add(plain(element)));
                yield list;
            }
            default -> reply;
        };
    }
}
