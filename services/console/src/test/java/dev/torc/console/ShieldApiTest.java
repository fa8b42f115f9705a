package dev.torc.console;

import static dev.torc.console.RunningConsole.basic;
import static dev.torc.console.RunningConsole.map;
import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.peers.Large;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Large
class ShieldApiTest {
    private final RunningConsole console;

    ShieldApiTest(@TempDir Path directory) throws IOException {
        console = new RunningConsole(directory, false);
    }

    @AfterEach
    void stop() {
        console.close();
    }

    private Map<?, ?> rule() throws Exception {
        return (Map<?, ?>) ((List<?>) console.get("/v1/shield").get("rules")).getFirst();
    }

    @Test
    void aUserDoesWhatItsRightsAllow() throws Exception {
        console.setUser("reader", "~* +@read");
        console.setUser("watcher", "+shield|list +shield|suggest");
        String watcher = basic("watcher", "secret");
        console.ask("SHIELD", "ADD", "views/*");

        assertThat(console.as(basic("reader", "secret"), "GET", "/v1/shield", "")
                        .statusCode())
                .isEqualTo(403);
        assertThat(map(console.as(watcher, "GET", "/v1/shield?rights", "")).get("mayChange"))
                .isEqualTo(false);
        assertThat(console.as(watcher, "DELETE", "/v1/shield/views%2F*", "").statusCode())
                .isEqualTo(403);
        assertThat(console.get("/v1/shield?rights").get("mayChange")).isEqualTo(true);
        assertThat(rule().get("pattern")).isEqualTo("views/*");
        assertThat(map(console.send("DELETE", "/v1/shield/views%2F*", "")).get("removed"))
                .isEqualTo(true);
        assertThat(console.get("/v1/shield").get("rules")).isEqualTo(List.of());
    }

    @Test
    void aSuggestedCommandLogsIn() throws Exception {
        console.setUser("watcher", "+shield|list +shield|suggest");
        for (String key : List.of("product:1", "product:2")) {
            console.ask("GET", key);
            console.ask("GET", key);
            console.ask("SET", key, "v", "EX", "60");
            console.ask("SET", key, "v", "EX", "60");
        }

        assertThat(console.get("/v1/shield").toString())
                .contains("torc shield 'product:*'")
                .doesNotContain("--password-file");
        assertThat(map(console.as(basic("watcher", "secret"), "GET", "/v1/shield", ""))
                        .toString())
                .contains(" --user watcher --password-file FILE")
                .doesNotContain("secret");
    }

    @Test
    void aWrongRuleIsRefused() throws Exception {
        for (String wrong : List.of("{}", "{\"pattern\": \"\"}", "{\"pattern\": \"p\", \"withinMs\": 1}")) {
            assertThat(console.json("POST", "/v1/shield", wrong).statusCode())
                    .as(wrong)
                    .isEqualTo(400);
        }
        assertThat(console.get("/v1/shield").get("rules")).isEqualTo(List.of());
    }

    /** A reader that asked as often would get an early miss in the last part of the key's life. */
    @Test
    void aLookAtAKeyGetsNoEarlyMiss() throws Exception {
        console.ask("SHIELD", "ADD", "hot");
        console.ask("SET", "hot", "v", "PX", "1500");
        do {
            console.send("GET", "/v1/keys/hot", "");
        } while (console.send("GET", "/v1/keys/hot?raw", "").statusCode() == 200);
        assertThat(rule().get("earlyRefreshes")).hasToString("0");
    }

    @Test
    void aKeyIsShownWhileAReaderRefreshesIt() throws Exception {
        console.ask("SHIELD", "ADD", "hot");
        console.ask("GET", "hot");
        Thread.sleep(1_000); // a slow load, so that the refresh begins seconds before the key expires
        console.ask("SET", "hot", "v", "PX", "6000");
        Awaitility.await().until(() -> console.ask("GET", "hot").equals("(nil)"));

        assertThat(console.ask("TYPE", "hot")).isEqualTo("none");
        assertThat(console.get("/v1/keys/hot").get("value")).isEqualTo("v");
    }
}
