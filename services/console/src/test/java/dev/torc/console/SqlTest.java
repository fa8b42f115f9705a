package dev.torc.console;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.peers.Large;
import dev.torc.terminal.Json;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Large
class SqlTest {
    @Test
    void aQueryHasTheRightsOfItsUser(@TempDir Path directory) throws Exception {
        try (RunningConsole console = new RunningConsole(directory, true)) {
            console.ask("HSET", "secret:1", "pin", "1234");
            console.ask("SET", "open:1", "hello");
            console.ask("ACL", "SETUSER", "ann", "on", ">pw", "~open:*", "+@read", "+@connection");

            assertThat(query(console, "default:", "select * from \"secret:*\"").body())
                    .contains("pin", "1234");
            assertThat(query(console, "ann:pw", "select value from keys where key like 'open:%'")
                            .body())
                    .contains("hello");
            for (String sql : List.of("select * from \"secret:*\" limit 0", "select value from keys")) {
                HttpResponse<String> refused = query(console, "ann:pw", sql);
                assertThat(refused.statusCode()).isEqualTo(403);
                assertThat(refused.body()).contains("NOPERM").doesNotContain("pin", "1234");
            }
            assertThat(query(console, "default:", "delete from keys").statusCode())
                    .isEqualTo(400);
            assertThat(console.json("POST", "/v1/sql", "{\"query\": \"select 1\", \"rate\": 9999999}")
                            .body())
                    .contains("from 1 to 100000");
        }
    }

    @Test
    void quotesAreSuggestedOnlyWhereTheyHelp(@TempDir Path directory) throws Exception {
        try (RunningConsole console = new RunningConsole(directory, true)) {
            for (String sql : List.of("select * from item:*", "select count from keys")) {
                assertThat(query(console, "default:", sql).body()).as(sql).contains("need double quotes");
            }
            for (String sql : List.of("selec 1", "show tables", "select (1 from keys")) {
                HttpResponse<String> refused = query(console, "default:", sql);
                assertThat(refused.statusCode()).as(refused.body()).isEqualTo(400);
                assertThat(refused.body()).doesNotContain("quotes");
            }
        }
    }

    private static HttpResponse<String> query(RunningConsole console, String login, String sql) throws Exception {
        return console.send(
                "POST",
                "/v1/sql",
                new Json().put("query", sql).put("timeout", 300).toString(),
                "Content-Type",
                "application/json",
                "Authorization",
                "Basic " + Base64.getEncoder().encodeToString(login.getBytes(UTF_8)));
    }
}
