package dev.torc.console;

import static dev.torc.console.RunningConsole.map;
import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.peers.Large;
import dev.torc.terminal.Json;
import java.io.IOException;
import java.net.URLEncoder;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** JSON documents and Bloom filters in the API. */
@Large
@SuppressWarnings("NullAway.Init")
class DocumentsTest {
    private static final String TEXT = "{\"2\":9007199254740993,\"1\":[-9223372036854775808,1.5,null],\"<b>\":\"é\"}";

    private static RunningConsole console;

    @BeforeAll
    static void start(@TempDir Path directory) throws IOException {
        console = new RunningConsole(directory, false);
    }

    @AfterAll
    static void stop() {
        console.close();
    }

    private static HttpResponse<String> put(String key, String value) throws Exception {
        String request = "{\"type\": \"ReJSON-RL\", \"ttl\": 1000, \"tags\": [\"t\"], \"value\": " + value + "}";
        return console.json("PUT", "/v1/keys/" + key, request);
    }

    private static Map<?, ?> at(String key, Object path) throws Exception {
        return console.get("/v1/keys/" + key + "?path=" + URLEncoder.encode(path.toString(), StandardCharsets.UTF_8));
    }

    @Test
    void aDocumentKeepsItsOrderAndDigitsAsTextAndAsJson() throws Exception {
        for (String value : List.of(Json.line(TEXT), TEXT)) {
            console.ask("SET", "whole", "of another type");
            map(put("whole", value));

            Map<?, ?> found = console.get("/v1/keys/whole");
            assertThat(List.of(found.get("type"), found.get("value"), found.get("tags")))
                    .isEqualTo(List.of("ReJSON-RL", TEXT, 1L));
            assertThat(((Number) found.get("ttl")).doubleValue()).isBetween(1.0, 1000.0);
            assertThat(console.send("GET", "/v1/keys/whole?raw", "").body()).isEqualTo(TEXT);
        }
    }

    @Test
    void whatAServerWouldRefuseLeavesTheOldDocument() throws Exception {
        console.ask("JSON.SET", "old", "$", TEXT);
        for (String wrong : List.of("{\"a\": }", "", "1e999", "[1] x", "[".repeat(5000) + "]".repeat(5000))) {
            HttpResponse<String> response = put("old", Json.line(wrong));
            assertThat(response.statusCode()).as(wrong).isEqualTo(400);
            assertThat(response.body()).contains("the value is not a JSON document: ");
        }
        assertThat(console.ask("JSON.GET", "old")).isEqualTo(TEXT);
        assertThat(console.ask("TTL", "old")).isEqualTo("-1");
    }

    @Test
    void aLargeDocumentIsReadByItsPaths() throws Exception {
        String text = "{\"a \\\"b\\\"\":[\"" + "x".repeat(2 << 20) + "\",7],\"n\":1}";
        console.ask("JSON.SET", "large", "$", text);

        Map<?, ?> whole = console.get("/v1/keys/large");
        assertThat(whole.get("cut")).isEqualTo(true);
        assertThat(whole.get("value")).isNull();
        assertThat(whole.get("paths")).isEqualTo(List.of("$[\"a \\\"b\\\"\"]", "$[\"n\"]"));
        List<?> elements =
                (List<?>) at("large", ((List<?>) whole.get("paths")).getFirst()).get("paths");
        assertThat(elements).hasSize(2);
        assertThat(at("large", elements.getFirst()).get("cut")).isEqualTo(true);
        assertThat(at("large", elements.getLast()).get("value")).isEqualTo("[7]");
        assertThat(at("large", "$.none").get("value")).isEqualTo("[]");
        assertThat(console.send("GET", "/v1/keys/large?raw", "").body()).isEqualTo(text);
    }

    @Test
    void aWrongPathIsRefused() throws Exception {
        console.ask("JSON.SET", "small", "$", "{}");
        console.ask("SET", "string", "{}");
        Map<String, Integer> statuses = Map.of("small?path=a", 400, "small?path=$%5B", 400, "string?path=$", 409);
        for (Map.Entry<String, Integer> wrong : statuses.entrySet()) {
            assertThat(console.send("GET", "/v1/keys/" + wrong.getKey(), "").statusCode())
                    .as(wrong.getKey())
                    .isEqualTo(wrong.getValue());
        }
    }

    /** A reader that asked as often would get an early miss in the last part of the key's life. */
    @Test
    void aLookAtAShieldedDocumentGetsNoEarlyMiss() throws Exception {
        console.ask("SHIELD", "ADD", "hot");
        console.ask("JSON.SET", "hot", "$", "1");
        console.ask("PEXPIRE", "hot", "1500");
        do {
            console.send("GET", "/v1/keys/hot", "");
        } while (console.send("GET", "/v1/keys/hot?raw", "").statusCode() == 200);
        Map<?, ?> rule = (Map<?, ?>) ((List<?>) console.get("/v1/shield").get("rules")).getFirst();
        assertThat(rule.get("earlyRefreshes")).hasToString("0");
    }

    @Test
    void aUserWithoutScriptsReadsDocuments() throws Exception {
        console.ask("JSON.SET", "read", "$", "[1]");
        console.setUser("reader", "~* +@read -@scripting");
        assertThat(map(console.as(RunningConsole.basic("reader", "secret"), "GET", "/v1/keys/read", ""))
                        .get("value"))
                .isEqualTo("[1]");
    }

    @Test
    void keysAreFoundByType() throws Exception {
        console.ask("JSON.SET", "found:document", "$", "1");
        console.ask("SET", "found:string", "1");
        List<?> keys =
                (List<?>) console.get("/v1/keys?prefix=found:&type=ReJSON-RL").get("keys");
        assertThat(keys).singleElement().asString().contains("found:document");
    }

    @Test
    void aBloomFilterShowsItsTypeAndSize() throws Exception {
        console.ask("BF.RESERVE", "filter", "0.01", "10000");

        Map<?, ?> found = console.get("/v1/keys/filter");
        assertThat(found.get("type")).isEqualTo("MBbloom--");
        assertThat(found.get("description")).isEqualTo("a Bloom filter");
        assertThat((Long) found.get("bytes")).isGreaterThan(10_000);
        assertThat(console.json("PUT", "/v1/keys/filter", "{\"type\": \"MBbloom--\", \"value\": 1}")
                        .statusCode())
                .isEqualTo(400);
    }
}
