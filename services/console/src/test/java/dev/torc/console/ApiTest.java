package dev.torc.console;

import static dev.torc.console.RunningConsole.map;
import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.console.http.JsonReader;
import dev.torc.peers.Large;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

@Large
@SuppressWarnings("NullAway.Init")
class ApiTest {
    private RunningConsole console;

    @BeforeEach
    void start(@TempDir Path directory) throws IOException {
        console = new RunningConsole(directory, false);
    }

    @AfterEach
    void stop() {
        console.close();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "string | \"a\\nb \\u20ac\"",
                "string | {\"base64\": \"/wD+\"}",
                "list   | [\"b\", \"a\", {\"base64\": \"/w==\"}]",
                "set    | [\"only\"]",
                "hash   | {\"name\": \"Ann\", \"<b>\": \"&amp;\"}",
                "hash   | [[{\"base64\": \"/w==\"}, \"x\"]]",
                "zset   | [{\"member\": \"low\", \"score\": \"-inf\"}, {\"member\": \"a\", \"score\": 1.5}]",
                "stream | [{\"id\": \"5-1\", \"fields\": [[\"f\", \"v\"], [\"f\", \"w\"]]}]",
            })
    void everyTypeIsReadAsItWasWritten(String type, String value) throws Exception {
        String request =
                "{\"type\": \"" + type + "\", \"ttl\": 100, \"tags\": [\"t\", \"u\"], \"value\": " + value + "}";
        map(console.json("PUT", "/v1/keys/a%2Fb%FF", request));
        Map<?, ?> found = console.get("/v1/keys/a/b%FF");
        assertThat(found.get("type")).isEqualTo(type);
        assertThat(found.get("tags")).isEqualTo(2L);
        assertThat(((Number) found.get("ttl")).doubleValue()).isBetween(1.0, 100.0);
        assertThat(found.get("value")).isEqualTo(JsonReader.read(value));
    }

    @Test
    void aWrongValueLeavesTheOldOne() throws Exception {
        console.ask("SET", "k", "old");
        for (String wrong : List.of(
                "{\"type\": \"zset\", \"value\": [{\"member\": \"a\", \"score\": \"high\"}]}",
                "{\"type\": \"stream\", \"value\": [{\"id\": \"2-0\", \"fields\": {\"f\": 1}}, {\"id\": \"1-0\", \"fields\": {\"f\": 1}}]}",
                "{\"type\": \"zset\", \"value\": [{\"member\": \"a\", \"score\": \"1f\"}]}",
                "{\"type\": \"zset\", \"value\": [{\"member\": \"a\", \"score\": \"1e-999\"}]}",
                "{\"type\": \"stream\", \"value\": [{\"fields\": {\"f\": 1}}, {\"id\": \"1-0\", \"fields\": {\"f\": 1}}]}",
                "{\"value\": \"half of a pair: \\ud83d\"}",
                "{\"value\": {\"f\": 1, \"f\": 2}}",
                "{\"value\": \"x\", \"tags\": [null]}",
                "{\"value\": []}",
                "{\"value\": \"x\", \"ttl\": -1}",
                "{\"value\": \"x\", \"ttl\": \"10d\"}",
                "{\"value\": \"x\"",
                "{}")) {
            HttpResponse<String> response = console.json("PUT", "/v1/keys/k", wrong);
            assertThat(response.statusCode()).as(wrong).isEqualTo(400);
            assertThat(response.body()).contains("expected");
        }
        assertThat(console.ask("GET", "k")).isEqualTo("old");
    }

    @ParameterizedTest
    @ValueSource(strings = {"1234567890123456789", "123456789012345678901234567890", "1.10", "1e3", "-0", "0.00001"})
    void aNumberIsStoredAsItWasWritten(String number) throws Exception {
        map(console.json("PUT", "/v1/keys/n", "{\"value\": " + number + "}"));
        assertThat(console.ask("GET", "n")).isEqualTo(number);
        assertThat(map(console.json("POST", "/v1/command", "{\"command\": [\"ECHO\", " + number + "]}"))
                        .get("reply"))
                .isEqualTo(number);
    }

    @Test
    void tagsAndPatternsMayBeAnyBytes() throws Exception {
        map(console.send("PUT", "/v1/keys/a%FE?tag=%FE", "x"));
        map(console.json("PUT", "/v1/keys/a%FF", "{\"value\": \"x\", \"tags\": [{\"base64\": \"/w==\"}]}"));
        assertThat((List<?>) console.get("/v1/keys?prefix=a%FF").get("keys")).hasSize(1);
        map(console.json("POST", "/v1/invalidate", "{\"tags\": [{\"base64\": \"/g==\"}]}"));
        assertThat(console.send("GET", "/v1/keys/a%FE", "").statusCode()).isEqualTo(404);
        assertThat(console.send("GET", "/v1/keys/a%FF", "").statusCode()).isEqualTo(200);
    }

    @Test
    void aUserWithoutTransactionsLeavesTheOldCollection() throws Exception {
        console.ask("RPUSH", "jobs", "old");
        console.setUser("ann", "~* +del");
        assertThat(console.as(RunningConsole.basic("ann", "secret"), "PUT", "/v1/keys/jobs", "{\"value\": [1]}")
                        .statusCode())
                .isEqualTo(403);
        assertThat(console.ask("LLEN", "jobs")).isEqualTo("1");
    }

    @Test
    void aPreviewThatIsNotSpelledRightChangesNothing() throws Exception {
        console.ask("SET", "k", "v", "TAGS", "1", "t");
        assertThat(console.json("POST", "/v1/invalidate", "{\"tags\": [\"t\"], \"preview\": \"true\"}")
                        .statusCode())
                .isEqualTo(400);
        assertThat(console.ask("EXISTS", "k")).isEqualTo("1");
    }

    @Test
    void largeCollectionsComeInPages() throws Exception {
        for (int i = 0; i < 2_500; i++) {
            console.ask("ZADD", "z", Integer.toString(i), "m" + i);
        }
        int seen = 0;
        String from = "";
        while (true) {
            Map<?, ?> page = console.get("/v1/keys/z?count=1000" + from);
            seen += ((List<?>) page.get("value")).size();
            if (page.get("next") == null) {
                break;
            }
            from = "&from=" + page.get("next");
        }
        assertThat(seen).isEqualTo(2_500);
    }

    @Test
    void manyKeysAreCountedFirstAndThenInvalidated() throws Exception {
        for (int i = 0; i < 300; i++) {
            map(console.send("PUT", "/v1/keys/user:" + i + "?tag=" + (i % 3 == 0 ? "third" : "other"), "x"));
        }
        console.ask("SET", "user*", "literal");
        Map<?, ?> preview = map(console.json("POST", "/v1/invalidate", "{\"tags\": [\"third\"], \"preview\": true}"));
        assertThat(preview.get("keys")).isEqualTo(100L);
        assertThat(preview.get("exact")).isEqualTo(true);
        assertThat(console.ask("DBSIZE")).isEqualTo("301");
        map(console.json("POST", "/v1/invalidate", "{\"tags\": [\"third\"]}"));
        preview = map(console.json("POST", "/v1/invalidate", "{\"prefix\": \"user:\", \"preview\": true}"));
        assertThat(preview.get("keys")).isEqualTo(200L);
        preview = map(console.json("POST", "/v1/invalidate", "{\"prefix\": \"user*\", \"preview\": true}"));
        assertThat(preview.get("keys")).as("a prefix is no pattern").isEqualTo(1L);
    }

    @Test
    void prefixesCoverAllDatabasesAndOnlyWhatTheUserMayRead() throws Exception {
        for (int i = 0; i < 30; i++) {
            console.ask("SET", "user:" + i, "v");
            map(console.send("PUT", "/v1/keys/queue:" + i + "?db=5", "x".repeat(1_000)));
        }
        assertThat(console.get("/v1/prefixes").get("groups").toString())
                .containsSubsequence("prefix=queue:*, database=5, keys=30,", "prefix=user:*, database=0, keys=30,");

        console.setUser("ann", "~user:* +@read");
        assertThat(map(console.as(RunningConsole.basic("ann", "secret"), "GET", "/v1/prefixes", ""))
                        .toString())
                .contains("prefix=user:*, database=0, keys=30,")
                .doesNotContain("queue");
    }

    @Test
    void commandsThatNeedAConnectionAreRefused() throws Exception {
        Map<?, ?> reply = map(console.json("POST", "/v1/command", "{\"command\": [\"incr\", \"n\"]}"));
        assertThat(reply.get("reply")).isEqualTo(1L);
        for (String name : List.of("MULTI", "subscribe", "monitor", "select", "client\", \"reply", "torc\", \"feed")) {
            HttpResponse<String> response =
                    console.json("POST", "/v1/command", "{\"command\": [\"" + name + "\", \"1\"]}");
            assertThat(response.statusCode()).as(name).isEqualTo(400);
            assertThat(response.body()).contains("connection of its own");
        }
        HttpResponse<String> elsewhere =
                console.json("POST", "/v1/command", "{\"command\": [\"ping\"], \"node\": \"192.0.2.1:80\"}");
        assertThat(elsewhere.statusCode()).isEqualTo(400);
    }

    @Test
    void aTagNamedRegionsIsNotTakenForTheOption() throws Exception {
        map(console.json("PUT", "/v1/keys/k", "{\"type\": \"string\", \"tags\": [\"Regions\"], \"value\": \"v\"}"));

        map(console.json("POST", "/v1/invalidate", "{\"tags\": [\"a\", \"b\", \"Regions\"]}"));

        assertThat(console.ask("EXISTS", "k")).isEqualTo("0");
        assertThat(console.ask("INFO", "commandstats")).contains("invalidate|tag:calls=2,");
    }
}
