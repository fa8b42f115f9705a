package dev.torc.app;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.torc.settings.CommandLine;
import dev.torc.settings.Settings;
import dev.torc.settings.SettingsException;
import dev.torc.settings.ShieldRule;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ServerConfigurationTest {
    @TempDir
    Path directory;

    private static ServerConfiguration read(String arguments) throws IOException {
        return ServerConfiguration.read(
                CommandLine.parse(List.of(arguments.split(" "))), InputStream.nullInputStream());
    }

    private static Settings load(String arguments) throws IOException {
        ServerConfiguration configuration = read(arguments);
        Settings settings = new Settings("/");
        settings.load(configuration.text(), configuration.options(), new IncludedFiles(), _ -> true);
        return settings;
    }

    private static List<String> values(Settings settings, String... names) {
        return settings.get(List.of(names)).stream().map(Settings.Pair::value).toList();
    }

    private String file(String name, String text) throws IOException {
        return Files.writeString(directory.resolve(name), text).toString();
    }

    @ParameterizedTest
    @ValueSource(strings = {"UTF-8", "UTF-16LE", "UTF-16BE"})
    void noEditorHidesAPassword(String encoding) throws IOException {
        for (String end : List.of("\n", "\r\n", "\r")) {
            Path file = Files.writeString(
                    directory.resolve("torc.conf"),
                    "\uFEFF# für alle" + end + "requirepass sü" + end,
                    Charset.forName(encoding));
            assertThat(values(load(file.toString()), "requirepass"))
                    .isEqualTo(values(load("--requirepass sü"), "requirepass"));
        }
    }

    @Test
    void aPasswordKeepsBytesThatAreNoUtf8() throws IOException {
        Path part =
                Files.write(directory.resolve("part"), "requirepass s\u00FC\u0085\u00FF\r\n".getBytes("ISO-8859-1"));
        assertThat(values(load(file("torc.conf", "include " + part)), "requirepass"))
                .containsExactly("s\u00FC\u0085\u00FF");
    }

    @Test
    void aWrongLineOfAnIncludedFileIsNamedWithThatFile() throws IOException {
        file("a.part", "hz 10\nhz 11\n");
        String wrong = file("b.part", "\nhz x");
        assertThatThrownBy(() -> load(file("torc.conf", "include " + directory + "/*.part")))
                .hasMessageContaining(wrong + ": Line 2: hz x\n");
    }

    @Test
    void aCommentEndsWithItsFile() throws IOException {
        file("a.part", "# no line end");
        file("b.part", "requirepass secret");
        assertThat(values(load(file("torc.conf", "include " + directory + "/*.part")), "requirepass"))
                .containsExactly("secret");
    }

    @Test
    void aFileOfMemcachedMakesACacheAndIsNeverRewritten() throws IOException {
        String file = file("memcached.conf", """
                # our cache
                -d
                logfile /var/log/cache.log
                -m 128 # MB
                -p 11212
                -u cache
                -l 127.0.0.1
                -l ::1
                --max-item-size=2m
                """);
        assertThat(values(
                        load(file),
                        "memcached-port",
                        "port",
                        "save",
                        "maxmemory",
                        "maxmemory-policy",
                        "bind",
                        "memcached-item-size-max"))
                .containsExactly("11212", "0", "", "134217728", "volatile-cache", "127.0.0.1 ::1", "2097152");
        assertThat(values(load(file + " -p 1 --port 2"), "memcached-port", "port"))
                .containsExactly("1", "2");
        assertThat(read(file).file()).isEmpty();
        assertThat(read(file).warnings())
                .singleElement()
                .asString()
                .endsWith("-d, logfile /var/log/cache.log, -u cache");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            -m 8                          | memcached-port     | 11211
            -m8m                          | maxmemory          | 8388608
            -vvM                          | maxmemory-policy   | noeviction
            -s /run/cache                 | memcached-port     | 0
            -s /run/cache                 | unixsocketperm     | 700
            -Z -p 1                       | memcached-port     | 0
            -Z -p 1                       | memcached-tls-port | 1
            -Z                            | tls-auth-clients   | no
            -o ssl_verify_mode=2 -Z       | tls-auth-clients   | yes
            -o ssl_key=k,ssl_chain_cert=c | tls-key-file       | k
            -o modern,idle_timeout=60     | timeout            | 60
            """)
    void anOptionOfMemcachedBecomesASetting(String arguments, String name, String value) throws IOException {
        assertThat(values(load(arguments), name)).containsExactly(value);
    }

    @Test
    void whatMemcachedForbidsStaysForbidden() throws IOException {
        assertThat(load("-F -X").renamedCommands()).containsOnlyKeys("flushdb", "keys");
    }

    @ParameterizedTest
    @ValueSource(strings = {"-S", "-Y users", "-U 11211", "-B binary", "-l 127.0.0.1:1", "-m", "-m 1g", "-q", "--none"})
    void anOptionThatCannotBeKeptIsRefusedWithItsLine(String option) throws IOException {
        String file = file("memcached.conf", "-d\n" + option);
        assertThatThrownBy(() -> load(file))
                .isInstanceOf(SettingsException.class)
                .hasMessageContaining("Line 2: -");
    }

    @Test
    void aShortOptionDoesNotTurnADatabaseIntoACache() throws IOException {
        String file = file("redis.conf", "save 60 1");
        assertThatThrownBy(() -> load(file + " -p 7000")).hasMessageContaining("--port 7000");
    }

    @Test
    void rulesOfTheShieldAddUpAndOutlastARewrite() throws IOException {
        String text = "shield a:* b:* WITHIN 50\nshield c:* strict\nshield b:* within 70\n";
        Settings settings = load(file("torc.conf", text) + " --shield d:* e:* --shield f:* strict");
        assertThat(values(settings, "shield")).containsExactly("a:* c:* strict b:* within 70 d:* e:* f:* strict");

        assertThat(settings.set(List.of("shield", "g:* within 5"), true)).contains("expected: 10 to 600000");
        assertThat(settings.set(List.of("shield", "g\"'\\[:* STRICT within 500 c:*"), true))
                .isNull();
        assertThat(values(load(file("new.conf", settings.rewrite(text))), "shield"))
                .containsExactly("g\"'\\[:* within 500 strict c:*");
        assertThat(settings.set(List.of("shield", ""), true)).isNull();
        assertThat(values(load(file("new.conf", settings.rewrite(text))), "shield"))
                .containsExactly("");

        assertThatThrownBy(() -> load("--shield strict")).hasMessageContaining("expected: a pattern before it");
    }

    @Test
    void aRewriteKeepsAPatternWithASpace() throws IOException {
        String text = "shield \"a b:*\" within 2000\n";
        Settings settings = load(file("torc.conf", text));
        assertThat(load(file("new.conf", settings.rewrite(text))).memory.shield.value())
                .containsExactly(new ShieldRule("a b:*", 2_000, false));
    }
}
