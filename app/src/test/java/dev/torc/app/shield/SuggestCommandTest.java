package dev.torc.app.shield;

import static dev.torc.nodes.LocalServers.ask;
import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.nodes.LocalServers;
import dev.torc.nodes.NodeClient;
import dev.torc.topology.Node;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

class SuggestCommandTest {
    private static String run(Node server, String... words) {
        StringWriter out = new StringWriter();
        new CommandLine(new ShieldCommand())
                .setOut(new PrintWriter(out))
                .setErr(new PrintWriter(out))
                .execute(Stream.concat(Stream.of(words), Stream.of("--server", server.address()))
                        .toArray(String[]::new));
        return out.toString().replaceAll(" +", " ");
    }

    /** Under {@code torc up}, the options file supplies the login only to commands that name no server. */
    @Test
    void thePrintedCommandLogsInLikeThisOne(@TempDir Path directory) throws IOException {
        try (LocalServers servers = new LocalServers(directory)) {
            Node server = servers.start();
            try (NodeClient reader = LocalServers.ACCESS.connect(server)) {
                reader.call("GET", "front");
            }
            ask(server, "DEL", "front");
            ask(server, "SET", "front", "old");
            ask(server, "CONFIG", "SET", "requirepass", "sesame");
            Path password = Files.writeString(directory.resolve("password"), "sesame");

            String advice = run(server, "suggest", "--password-file", password.toString());
            String arguments = advice.split("torc shield ", 2)[1].strip();
            assertThat(advice).doesNotContain("sesame");
            assertThat(new CommandLine(new ShieldCommand()).execute(arguments.split(" ")))
                    .isZero();
        }
    }

    @Test
    void itNamesKeysWithTheirFiguresAndTheCommand(@TempDir Path directory) throws IOException {
        try (LocalServers servers = new LocalServers(directory)) {
            Node server = servers.start();
            assertThat(run(server, "suggest")).startsWith("No SET has followed a miss yet");
            for (String key : List.of("größe:1", "session:1", "title:\u001b[2J")) {
                try (NodeClient readers = LocalServers.ACCESS.connect(server)) {
                    readers.call("MGET", key, key, key);
                }
                ask(server, "MSET", key, "v", key, "v");
                ask(server, "DEL", key);
                ask(server, "SET", key, "old");
            }
            assertThat(run(server, "suggest"))
                    .containsPattern("\ngröße:\\* 3 1 1 [0-9,]+ ms\n")
                    .contains("\n torc shield 'größe:*' --server " + server.address())
                    .contains("Not suggested:\n session:*[0-9] named like sessions")
                    .doesNotContain("\u001b");
            assertThat(run(server, "suggest", "--json")).contains("\"pattern\": \"title:*\"", "\"lateSets\": 1");

            run(server, "größe:*", "title:*");
            assertThat(run(server, "suggest"))
                    .startsWith("Nothing to suggest after 3 loads")
                    .contains("local-reads", "Shielded already:", "\ntitle:* 2000 ms 0");

            ask(server, "CONFIG", "SET", "hit-curve", "no");
            assertThat(run(server, "suggest")).contains("hit-curve no (expected: yes)");
        }
    }
}
