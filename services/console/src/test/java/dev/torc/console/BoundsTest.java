package dev.torc.console;

import static dev.torc.console.RunningConsole.map;
import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.torc.console.http.HeapBudget;
import dev.torc.peers.Large;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Requests take a bounded part of the heap, which a server shares with the console on its admin port. */
@SuppressWarnings("NullAway.Init")
class BoundsTest {
    private RunningConsole console;

    @BeforeEach
    void start(@TempDir Path directory) throws IOException {
        console = new RunningConsole(directory, false);
    }

    @AfterEach
    void stop() {
        console.close();
    }

    @Test
    void aLoginIsSmall() throws Exception {
        console.ask("CONFIG", "SET", "requirepass", "secret");
        RemoteExchange login = new RemoteExchange("POST", "/v1/session")
                .with(("{\"user\": [" + "{},".repeat(100_000) + "{}]}").getBytes(US_ASCII));
        console.handler.handle(login);
        assertThat(login.bytesRead()).isLessThan(10_000);
        assertThat(login.getResponseCode()).isEqualTo(413);
    }

    @Test
    void headersAreSmall() throws Exception {
        map(console.send("GET", "/v1/session", "", "X-Filler", "x".repeat(20_000)));
        assertThatThrownBy(() -> console.send("GET", "/v1/session", "", "X-Filler", "x".repeat(100_000)))
                .isInstanceOf(IOException.class);
    }

    @Large
    @Test
    void jsonOfMillionsOfValuesIsRefusedAndItsMemoryComesBack() throws Exception {
        HttpResponse<String> refused =
                console.json("PUT", "/v1/keys/k", "{\"value\": [" + "0,".repeat(2_000_000) + "0]}");
        assertThat(refused.statusCode()).as(refused.body()).isEqualTo(413);

        String longest = "x".repeat((32 << 20) - 20);
        map(console.json("PUT", "/v1/keys/k", "{\"value\": \"" + longest + "\"}"));
        assertThat(console.send("GET", "/v1/keys/k?raw", "").body().length()).isEqualTo(longest.length());
    }

    @Test
    void aReplyThatIsTooLargeAsJsonIsRefusedAndComesRaw() throws Exception {
        console.ask("SETRANGE", "k", Integer.toString(60 << 20), "x");
        HttpResponse<String> refused = console.json("POST", "/v1/command", "{\"command\": [\"GET\", \"k\"]}");
        assertThat(refused.statusCode()).isEqualTo(502);
        assertThat(refused.body()).contains("the command has run");
        assertThat(console.send("HEAD", "/v1/keys/k?raw", "").statusCode()).isEqualTo(200);
    }

    @Test
    void allRequestsShareOneBudget() throws Exception {
        AtomicLong ofAll = new AtomicLong();
        try (HeapBudget second = new HeapBudget(ofAll)) {
            try (HeapBudget first = new HeapBudget(ofAll)) {
                first.take(200 << 20);
                assertThatThrownBy(() -> second.take(200 << 20)).hasMessageContaining("try again");
            }
            second.take(200 << 20);
        }
        assertThat(ofAll).hasValue(0);
    }

    @Test
    void anErrorRepeatsOnlyTheBeginningOfWhatWasWrong() throws Exception {
        String name = "x".repeat(100_000);
        assertThat(console.json("PUT", "/v1/keys/k", "{\"value\": 1, \"type\": \"" + name + "\"}")
                        .body())
                .hasSizeLessThan(2_000)
                .contains("expected: string");
    }
}
