package dev.torc.app.up;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import dev.torc.app.process.ArgumentFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;

class UpOptionsTest {
    @ParameterizedTest
    @ValueSource(
            strings = {
                " a,b,c",
                " a, b, c",
                "=a, b, c",
                " a , b ,c,",
                " 'a, b, c'",
                " a,\r\n  b,\r\n  c",
                " a --peers b,c"
            })
    void thePeerListMayHaveSpaces(String list, @TempDir Path directory) throws IOException {
        Path file = Files.writeString(directory.resolve("up.options"), "--peers" + list + "\n--port 7000\n");

        UpOptions options = CommandLine.populateCommand(new UpOptions(), ArgumentFiles.expanded("@" + file));

        assertThat(options.check().current()).map(Peer::toString).containsExactly("a:7000", "b:7000", "c:7000");
    }

    @Test
    void anOptionWithoutItsDashesAddsNoPeers() {
        assertThatIOException()
                .isThrownBy(() -> OptionsFile.parse("file", "--peers", "a,b,c", "memory", "8gb"))
                .withMessageContaining("memory");
    }

    @Test
    void toolsTakeTheLastOfARepeatedOption() throws IOException {
        assertThat(OptionsFile.parse("file", "--port=7000", "--port=8000").port).isEqualTo(8000);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            memcached-port 11211          | true
            tenant default, clients=10    | true
            hot-keys 0                    | true
            sessions                      | true
            sessions false                | false
            tenant batch,password-file=/p | false
            hot-keys 100                  | false
            zone a                        | false
            node-user proxy               | false
            pool old=a:6379               | false
            next-region a:6380            | false
            redis-version 7.2.4           | false
            threads 2                     | false
            node-tls-keys /keys           | false
            """)
    void sessionsAreOnUnlessAnOptionNeedsASeparateProxy(String line, boolean expected, @TempDir Path directory)
            throws IOException {
        for (String option : List.of(line, "config " + Files.writeString(directory.resolve("proxy.conf"), line))) {
            assertThat(OptionsFile.parse("file", "--proxy", option).proxyNeeds().hostsSessions())
                    .isEqualTo(expected);
        }
    }
}
