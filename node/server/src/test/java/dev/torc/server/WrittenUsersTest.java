package dev.torc.server;

import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.commands.feature.users.Users;
import dev.torc.peers.FreePort;
import dev.torc.settings.Settings;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** After CONFIG REWRITE or ACL SAVE has said OK, the next start has the same users. */
class WrittenUsersTest {
    private static final List<String> ODD =
            List.of("a", "b*", "\"", "'", "\\", "#", "(", ")", "\u00ff", "\u00c3\u00a4", "\u0085", "\u0001", "=", "|");

    @TempDir
    Path directory;

    private final class Started implements AutoCloseable, TorcServer.Surroundings {
        private final TorcServer server;
        private final TestClient client;

        Started(String options) throws IOException {
            Settings settings = new Settings(directory.toString());
            settings.load(
                    read("torc.conf"),
                    "bind 127.0.0.1\nport " + FreePort.find() + "\nevent-loops 1\nsave \"\"\n" + options,
                    WrittenUsersTest.this::read,
                    _ -> true);
            server = new TorcServer(settings, RunningServer.COMMANDS, this);
            try {
                server.start();
            } catch (IOException e) {
                server.close();
                throw e;
            }
            client = new TestClient(server.port());
        }

        @Override
        public String configFile() {
            return directory.resolve("torc.conf").toString();
        }

        String ask(String... words) throws IOException {
            StringBuilder request = new StringBuilder("*" + words.length + "\r\n");
            for (String word : words) {
                request.append("$" + word.length() + "\r\n" + word + "\r\n");
            }
            client.send(request.toString());
            return client.reply();
        }

        List<String> users() {
            return Users.of(server.state()).lines();
        }

        @Override
        public void close() throws IOException {
            client.close();
            server.close();
        }
    }

    private String read(String name) {
        try {
            return Files.readString(directory.resolve(name), StandardCharsets.ISO_8859_1);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void write(String name, String text) throws IOException {
        Files.writeString(directory.resolve(name), text, StandardCharsets.ISO_8859_1);
    }

    private static String odd(Random random) {
        return ODD.get(random.nextInt(ODD.size())) + ODD.get(random.nextInt(ODD.size()));
    }

    private static String right(Random random) {
        return switch (random.nextInt(8)) {
            case 0, 1 -> "~" + odd(random);
            case 2 -> "%R~" + odd(random);
            case 3 -> "&" + odd(random);
            case 4 -> "+select|" + odd(random).replace('|', 'x');
            case 5 -> "+@read";
            case 6 -> "+config|get";
            default -> "-get";
        };
    }

    private static String[] randomUser(Random random) {
        List<String> words = new ArrayList<>(List.of("acl", "setuser", odd(random)));
        for (int i = random.nextInt(5); i > 0; i--) {
            words.add(
                    switch (random.nextInt(6)) {
                        case 0 -> "on";
                        case 1 -> ">" + odd(random) + " \n";
                        case 2 -> "(" + right(random) + " " + right(random) + ")";
                        default -> right(random);
                    });
        }
        return words.toArray(String[]::new);
    }

    @ParameterizedTest
    @ValueSource(strings = {"config rewrite", "acl save"})
    void oddUsersComeBack(String command) throws IOException {
        long seed = Long.getLong("torc.seed", 1);
        Random random = new Random(seed);
        boolean apart = command.equals("acl save");
        write("more.conf", "user shop on >secret ~shop:* +get\n");
        write("users.acl", "");
        write("torc.conf", apart ? "aclfile users.acl\n" : "include more.conf\nuser own on nopass\n");
        List<String> before = null;
        for (int start = 0; start < 4; start++) {
            try (Started running = new Started(apart ? "" : "user option on nopass +ping")) {
                if (before != null) {
                    assertThat(running.users()).as("-Dtorc.seed=" + seed).isEqualTo(before);
                }
                for (int i = 0; i < 150; i++) {
                    running.ask(randomUser(random));
                }
                before = running.users();
                assertThat(before).hasSizeGreaterThan(50);
                assertThat(running.ask(command.split(" ", -1))).isEqualTo("+OK");
            }
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"acl deluser shop", "acl setuser shop off"})
    void aChangedUserOfAnIncludedFileMustBeChangedThere(String change) throws IOException {
        write("more.conf", "user shop on >secret ~shop:* +get\n");
        write("torc.conf", "include more.conf\n");
        List<String> before;
        try (Started running = new Started("")) {
            running.ask(change.split(" ", -1));
            before = running.users();
            assertThat(running.ask("config", "rewrite")).startsWith("-ERR").contains("'shop'", "included file");
            assertThat(read("torc.conf")).isEqualTo("include more.conf\n");

            write("more.conf", change.endsWith("off") ? "user shop off >secret ~shop:* +get\n" : "");
            assertThat(running.ask("config", "rewrite")).isEqualTo("+OK");
        }
        try (Started running = new Started("")) {
            assertThat(running.users()).isEqualTo(before);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"config rewrite", "acl save"})
    void aUserThatNoLineCanHoldIsNotWritten(String command) throws IOException {
        write("users.acl", "");
        write("torc.conf", command.equals("acl save") ? "aclfile users.acl\n" : "");
        try (Started running = new Started("")) {
            if (running.ask("acl", "setuser", "", "on", "nopass", "+@all").equals("+OK")) {
                assertThat(running.ask(command.split(" ", -1))).startsWith("-ERR");
            }
            assertThat(read("users.acl") + read("torc.conf")).doesNotContain("nopass");
        }
    }

    @Test
    void aDirectoryWithoutTheFileOfUsersIsNotWritten() throws IOException {
        write("users.acl", "");
        write("torc.conf", "aclfile users.acl\nenable-protected-configs yes\n");
        try (Started running = new Started("")) {
            Path other = Files.createDirectory(directory.resolve("other"));
            assertThat(running.ask("config", "set", "dir", other.toString())).isEqualTo("+OK");
            assertThat(running.ask("config", "rewrite")).startsWith("-ERR").contains("ACL SAVE");
            assertThat(running.ask("acl", "save")).isEqualTo("+OK");
            assertThat(running.ask("config", "rewrite")).isEqualTo("+OK");
        }
        new Started("").close();
    }

    @Test
    void aLinkedFileStaysLinked() throws IOException {
        write("real.conf", "timeout 5\n");
        Files.createSymbolicLink(directory.resolve("torc.conf"), directory.resolve("real.conf"));
        try (Started running = new Started("")) {
            running.ask("config", "set", "timeout", "600");
            assertThat(running.ask("config", "rewrite")).isEqualTo("+OK");
        }
        assertThat(read("real.conf")).contains("timeout 600");
    }
}
