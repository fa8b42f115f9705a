package dev.torc.acceptance.clients;

import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.acceptance.Project;
import dev.torc.peers.Large;
import dev.torc.peers.Programs;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Types the README's examples into redis-cli, as its reader does. */
@Large
@Timeout(value = 120, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class ReadmeTest {
    private static final String PROMPT = "> ";
    private static final Pattern SESSION = Pattern.compile("(?ms)^```\n(" + PROMPT + ".*?)^```");
    private static final Pattern TOKEN = Pattern.compile("\\d{10,}");

    /** For each token that the README prints, the one that this server gave. */
    private final Map<String, String> tokens = new HashMap<>();

    @Test
    void theServerRepliesAsTheReadmeShows(@TempDir Path folder) throws Exception {
        Programs.require("redis-cli", "redis-tools");
        List<String> lines = SESSION.matcher(Files.readString(Project.ROOT.resolve("README.md")))
                .results()
                .flatMap(block -> block.group(1).lines())
                .toList();
        assertThat(lines).anyMatch(line -> line.startsWith(PROMPT + "FETCH"));

        try (LocalServer server = new LocalServer(folder)) {
            Process cli = new ProcessBuilder("redis-cli", "--no-raw", "-h", "127.0.0.1", "-p", "" + server.port())
                    .redirectErrorStream(true)
                    .start();
            try {
                play(lines, cli.outputWriter(), cli.inputReader());
            } finally {
                cli.destroy();
            }
        }
    }

    private void play(List<String> lines, Writer keyboard, BufferedReader screen) throws IOException {
        for (String line : lines) {
            if (line.startsWith(PROMPT)) {
                keyboard.append(withRealTokens(line.substring(PROMPT.length())))
                        .append('\n')
                        .flush();
            } else {
                String reply = nextLine(screen);
                learnToken(line, reply);
                assertThat(reply).isEqualTo(withRealTokens(line));
            }
        }
        keyboard.close();
        assertThat(nextLine(screen)).isEmpty();
    }

    /** Returns "" at the end. Skips the time that redis-cli prints after a slow reply. */
    private static String nextLine(BufferedReader screen) throws IOException {
        String line = screen.readLine();
        if (line == null) {
            return "";
        }
        return line.matches("\\([\\d.]+s\\)") ? nextLine(screen) : line;
    }

    private void learnToken(String shown, String reply) {
        Matcher printed = TOKEN.matcher(shown);
        Matcher given = TOKEN.matcher(reply);
        if (printed.find() && given.find()) {
            tokens.putIfAbsent(printed.group(), given.group());
        }
    }

    private String withRealTokens(String line) {
        return TOKEN.matcher(line).replaceAll(token -> tokens.getOrDefault(token.group(), token.group()));
    }
}
