package dev.torc.acceptance.clients;

import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.acceptance.Project;
import dev.torc.acceptance.TestedTorc;
import dev.torc.peers.Large;
import dev.torc.peers.Programs;
import dev.torc.server.RunningServer;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Types the sessions that the README and the manual show into redis-cli, as their reader does. */
@Large
@Timeout(value = 120, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class ReadmeTest {
    private static final String PROMPT = "> ";
    private static final Pattern SESSION = Pattern.compile("(?ms)^```\n(" + PROMPT + ".*?)^```");

    /** What a page says beside a reply. */
    private static final Pattern REMARK = Pattern.compile("(?<=\\S) {3,}.*");

    @ParameterizedTest
    @CsvSource({"README.md, GET", "docs/semantic-cache.md, FT.SEARCH"})
    void theServerRepliesAsThePageShows(String page, String oneOfItsCommands, @TempDir Path folder) throws Exception {
        Programs.require("redis-cli", "redis-tools");
        List<String> lines = SESSION.matcher(Files.readString(Project.ROOT.resolve(page)))
                .results()
                .flatMap(block -> block.group(1).lines())
                .toList();
        assertThat(lines).anyMatch(line -> line.startsWith(PROMPT + oneOfItsCommands));

        try (RunningServer server = TestedTorc.inThisJvm(folder, "search-timeout 60000")) {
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

    private static void play(List<String> lines, Writer keyboard, BufferedReader screen) throws IOException {
        for (String line : lines) {
            if (line.startsWith(PROMPT)) {
                keyboard.append(line.substring(PROMPT.length())).append('\n').flush();
            } else {
                assertThat(nextLine(screen)).isEqualTo(REMARK.matcher(line).replaceFirst(""));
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
}
