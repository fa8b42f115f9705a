package dev.torc.settings;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.torc.peers.Large;
import dev.torc.peers.Programs;
import dev.torc.peers.RedisServer;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Compares files and command lines with redis-server, and checks Torc's additional messages. */
class SettingsLoadTest {
    private static final List<String> COMMANDS = List.of("get", "set", "config", "debug", "flushall");

    /** Settings whose defaults differ from Redis's on purpose: see docs/differences.md. */
    private static final Set<String> OWN_DEFAULTS = Set.of("repl-backlog-size");

    private static final Pattern REDISS_LINE = Pattern.compile("at line (\\d+)\n>>> '(.*)'\n");
    private static final Pattern OUR_LINE = Pattern.compile("\nLine (\\d+: .*)\n");

    @TempDir
    private Path directory;

    private Settings settings = new Settings("/work");

    @Large
    @Test
    void refusesLinesAsRedisDoes() throws IOException {
        SoftAssertions softly = new SoftAssertions();
        for (String text : List.of(
                "port abc\n",
                "# c\n\n   \n\tmaxmemory 1 2  \r\n",
                "save \"900 1\n",
                "save \"a\"b\n",
                "save 'a'b\n",
                "save 'a\n",
                "maxmemory\n",
                "  port   'a\\'b'  \n",
                "port \"\\x41\\n\\t\\\\\\q\"\n",
                "hz \"1\\x3\"\n",
                "hz 1\\x31\n",
                "hz a\"b c\"\n",
                "hz \"\\x31\\x30\"\nhz \"x\\x31\"",
                "unixsocketperm 999\n",
                "unixsocketperm 7777\n",
                "unixsocketperm -1\n",
                "replicaof a b\n",
                "replicaof a 65536\n",
                "replicaof a\n",
                "slaveof no one x\n",
                "replicaof a 1\ncluster-enabled yes\n",
                "appendfilename a/b\n",
                "appendfilename \"\"\n",
                "appenddirname a/b\n",
                "appenddirname ''\n",
                "dbfilename a/b\n",
                "dir a b\n",
                "notify-keyspace-events a b\n",
                "save 900 1\nsave 300\n",
                "save 900 x\n",
                "client-output-buffer-limit normal\n",
                "client-output-buffer-limit normal 1 2 3 nobody 1 2 3\n",
                "oom-score-adj-values 1 2\n",
                "oom-score-adj-values 1 2 3000\n",
                "enable-debug-command maybe\n",
                "socket-mark-id 4294967296\n",
                "shutdown-on-sigint\n",
                "shutdown-on-sigint save nosave\n",
                "supervised maybe\n",
                "syslog-facility x\n",
                "rename-command nope x\n",
                "rename-command GET set\n",
                "rename-command GET \"\"\nrename-command GET x\n",
                "rename-command GET x\nrename-command X y\nrename-command x z\n",
                "rename-command GET\n",
                "include\n",
                "include a b\n",
                "user\n",
                "loadmodule\n",
                "sentinel monitor x\n",
                "some.thing\n",
                "list-max-ziplist-entries 1\nlist-max-ziplist-entries 1 2\n",
                "lua-replicate-commands yes\nlua-replicate-commands\n",
                "\"\" x\n",
                "hz x\0hz y\n",
                "tls-port 65536\n",
                "databases 0\n",
                "bind 1 2 3 4 5 6 7 8 9 10 11 12 13 14 15 16 17\n",
                "latency-tracking-info-percentiles 50 a\n",
                "LOGLEVEL X\n")) {
            String theirs = refusal(text);
            softly.assertThat(ours(text)).as("%s", text).isEqualTo(theirs);
        }
        softly.assertAll();
    }

    @Large
    @Test
    void readsOptionsAsRedisDoes() throws IOException {
        Files.writeString(directory.resolve("a.conf"), "timeout 1");
        Files.writeString(directory.resolve("b.conf"), "timeout 1\nhz 20\n\n");
        SoftAssertions softly = new SoftAssertions();
        for (List<String> arguments : List.of(
                List.of("--port"),
                List.of("--port", "abc"),
                List.of("--port abc"),
                List.of("--port abc", "--nope"),
                List.of("--port", "1", "2"),
                List.of("--port", "--nope"),
                List.of("--save", "--port", "abc"),
                List.of("--SAVE", "--port", "abc"),
                List.of("--port", "abc", "--save"),
                List.of("--save", "900", "1", "300", "--port", "0"),
                List.of("--save", "900", "1", "--save", "60", "x"),
                List.of("--port", "x", "--save", ""),
                List.of("--port", ""),
                List.of("--port ", "x"),
                List.of("--port", "a\"b'c\u00e9\n"),
                List.of("--port \"a", "b"),
                List.of("--maxmemory", "1gb --nope"),
                List.of("--bind", "-::*", "--port", "x"),
                List.of("--logfile", "--port", "x"),
                List.of("--port", "0", "--port", "--save", "", "--hz", "x"),
                List.of("-", "--port", "abc"),
                List.of("--port", "abc", "-"),
                List.of("--bind", "-", "1", "--port", "abc"),
                List.of("a.conf", "--port", "abc"),
                List.of("b.conf", "--port", "abc", "--timeout", "1"),
                List.of("b.conf", "--timeout", "1", "--port", "x", "y"),
                List.of("--user"),
                List.of("--rename-command", "CONFIG", "", "--port", "x"),
                List.of("--replicaof", "127.0.0.1", "1", "--cluster-enabled", "yes"),
                List.of("--shutdown-on-sigterm", "now", "later"))) {
            CommandLine line = CommandLine.parse(arguments);
            String file = line.file() == null ? "" : Files.readString(directory.resolve(line.file()));
            softly.assertThat(ours(file + "\n" + line.options()))
                    .as("%s", arguments)
                    .isEqualTo(refusal(arguments));
        }
        softly.assertAll();
    }

    @Test
    void namesTheNearestSettingForAnUnknownOne() {
        assertThatThrownBy(() -> load("\nmaxmemroy 1gb\n"))
                .isInstanceOf(SettingsException.class)
                .hasMessage("""
                        Torc cannot start with these settings.
                        Line 2: maxmemroy 1gb
                        there is no setting 'maxmemroy' (the nearest is 'maxmemory')""");
        assertThatThrownBy(() -> load("includ x")).hasMessageContaining("'include'");
        assertThatThrownBy(() -> load("port=1")).hasMessageContaining("'port'; a space separates it");
        assertThatThrownBy(() -> load("event-lops 1")).hasMessageContaining("'event-loops'");
    }

    /** Redis leaves out all that follows, a password for example. */
    @Test
    void refusesANulByte() {
        assertThatThrownBy(() -> load("hz 20\nport 1\0\nrequirepass secret\n"))
                .hasMessageContaining("Line 2: port 1\na NUL byte");
        load("# from a broken editor \0\nrequirepass secret\n");
        assertThat(settings.security.requirePass.value()).isEqualTo("secret");
    }

    @Test
    void listsAllWrongLinesAtOnce() {
        assertThatThrownBy(() -> load("hz 20\nsome-new-switch yes\nport abc\nanother-new-one 1\n"))
                .hasMessageContaining("Line 2: some-new-switch yes\nthere is no setting 'some-new-switch'\n")
                .hasMessageContaining("Line 3: port abc\n")
                .hasMessageContaining("Line 4: another-new-one 1\n");
    }

    /** Names and defaults as redis-server 8.6 and valkey-server 9.0 show them. */
    @Test
    void takesWhatNewerServersTuneAndNothingThatTheyPromise() {
        load("""
                locale-collate ""
                set-max-listpack-entries 128
                hide-user-data-from-log yes
                server-cpulist 0-7:2
                primaryauth secret
                commandlog-execution-slower-than 5
                tls-auth-clients-user off
                """);
        assertThat(settings.replication.password.value()).isEqualTo("secret");
        assertThat(settings.observability.slowlogSlowerThan.longValue()).isEqualTo(5);
        assertThat(settings.get(List.of("primaryauth"))).containsExactly(new Settings.Pair("primaryauth", "secret"));

        assertThatThrownBy(() -> load("import-mode yes")).hasMessageContaining("does not support this value");
        assertThatThrownBy(() -> load("rdma-port 6379")).hasMessageContaining("does not support this value");
    }

    @Test
    void refusesAClusterWhoseLinksWouldNotBeEncrypted() {
        assertThatThrownBy(() -> load("tls-cluster yes")).hasMessageContaining("tls-replication yes");
        load("tls-cluster yes\ntls-replication yes");
    }

    @Test
    void takesAnEqualsSignBetweenAnOptionAndItsValue() {
        CommandLine line =
                CommandLine.parse(List.of("--port=7000", "--save=", "--timeout", "5", "--requirepass=a b=c"));
        settings.load("", line.options(), path -> "", COMMANDS::contains);
        assertThat(settings.network.port.value()).isEqualTo(7000);
        assertThat(line.options()).contains("save \"\"").contains("requirepass \"a b=c\"");
    }

    @Test
    void namesAWrongOptionAsItWasGiven() {
        CommandLine line = CommandLine.parse(List.of("--hz", "20", "--port", "abc"));
        assertThatThrownBy(() -> settings.load("timeout 1", line.options(), path -> "", COMMANDS::contains))
                .hasMessageStartingWith("Torc cannot start with these settings.\n--port \"abc\"\n");
    }

    @Large
    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "save 900 1\nsave \"\"\n",
                "save \"\"\nsave 60 7\n",
                "save 900 1 300 10\nsave 60 7\n",
                "save\n",
                "save \"900 1 300 10\"\nsave ' 60 7'\n",
                "save 900 1\nsave\n",
                "bind\n",
                "bind \"\"\n",
                "maxmemory 1gb\nMaxMemory 2GB\n",
                "maxmemory-clients 5%\nclient-output-buffer-limit normal 1gb 0 0 pubsub 1 2 3\nclient-output-buffer-limit replica 1kb 2k 3\n",
                "hz 1000\nunixsocketperm 0700\nnotify-keyspace-events \"KEA\"\nlatency-tracking-info-percentiles\n",
                "requirepass \"\"\nmasterauth 'x y'\nslave-priority 5\nlua-time-limit 7\nhash-max-ziplist-entries 3\n",
                "shutdown-on-sigterm force save\noom-score-adj-values 1 2 3\nlogfile ''\nproc-title-template '{title} x'\n",
                "list-max-ziplist-entries 1\nlua-replicate-commands yes\nrename-command FLUSHALL \"\"\nuser bob on nopass\n",
                "tls-protocols 'TLSv1.2 TLSv1.3'\ncluster-announce-hostname a.b\ndatabases 3\nio-threads 2\nmaxclients 50\n"
            })
    void comesToTheSameValuesAsRedis(String text) throws IOException {
        Path file = Files.writeString(directory.resolve("a.conf"), text);
        compareWithRedis(text, file);
    }

    @Large
    @Test
    void readsDebiansFile() throws IOException {
        Path debians = Path.of("/etc/redis/redis.conf");
        Programs.require(debians, "redis-server");
        String text = Files.readString(debians, StandardCharsets.ISO_8859_1);
        compareWithRedis(
                text,
                debians,
                "--daemonize",
                "no",
                "--supervised",
                "no",
                "--logfile",
                "",
                "--pidfile",
                "",
                "--unixsocket",
                "");
        assertThat(settings.warnings())
                .hasSize(1)
                .anyMatch(line -> line.startsWith("Settings accepted without effect, at their defaults: ")
                        && line.contains("lazyfree-lazy-eviction"));
    }

    private void compareWithRedis(String text, Path file, String... options) {
        List<String> arguments = new ArrayList<>(List.of(file.toString()));
        arguments.addAll(List.of(options));
        try (RedisServer redis = RedisServer.start(directory, arguments.toArray(String[]::new))) {
            load(text + "\n" + CommandLine.parse(redis.arguments()).options());
            List<String> flat = redis.list("CONFIG", "GET", "*");
            Map<String, String> theirs = new TreeMap<>();
            Map<String, String> ours = new TreeMap<>();
            for (int i = 0; i < flat.size(); i += 2) {
                theirs.put(flat.get(i), flat.get(i + 1));
                settings.get(List.of(flat.get(i))).forEach(pair -> ours.put(pair.name(), pair.value()));
            }
            ours.keySet().removeAll(OWN_DEFAULTS);
            theirs.keySet().removeAll(OWN_DEFAULTS);
            assertThat(ours).isEqualTo(theirs);
        }
    }

    @Test
    void followsIncludes() {
        Map<String, String> files = Map.of(
                "a.conf", "hz 20\ninclude b.conf\nmaxmemory 1gb",
                "b.conf", "maxmemory 2gb\ntimeout 5\n",
                "c*.conf", "",
                "/data/d.conf", "timeout 6\n",
                "bad.conf", "\nhz x\n",
                "self.conf", "include self.conf\n");
        Includes includes = path -> {
            String text = files.get(path);
            if (text == null) {
                throw new SettingsException("no file " + path);
            }
            return text;
        };
        settings.load("include a.conf\nInclude c*.conf\ndir /data\ninclude d.conf", includes, COMMANDS::contains);
        assertThat(settings.memory.maxMemory.longValue()).isEqualTo(1L << 30);
        assertThat(settings.network.timeout.intValue()).isEqualTo(6);
        assertThat(settings.server.hz.intValue()).isEqualTo(20);

        assertThatThrownBy(() -> new Settings("/").load("hz 1\ninclude bad.conf", includes, COMMANDS::contains))
                .hasMessageContaining("Line 2: hz x\n");
        assertThatThrownBy(() -> new Settings("/").load("include none.conf", includes, COMMANDS::contains))
                .hasMessageEndingWith("no file none.conf");
        assertThatThrownBy(() -> new Settings("/").load("include self.conf", includes, COMMANDS::contains))
                .hasMessageContaining("nested deeper than 16 files");
    }

    @Test
    void warnsOnceOfWhatHasNoEffect() {
        load(
                "activedefrag yes\nactivedefrag yes\nio-threads 4\nrdb-del-sync-files no\nport 1\nloadmodule x.so\nx.y 1\nlua-time-limit 9");
        assertThat(settings.warnings())
                .containsExactly(
                        "Setting 'activedefrag' is accepted without effect: Torc does not need it",
                        "Setting 'io-threads' is accepted without effect: Torc does not need it",
                        "Setting 'loadmodule' is accepted without effect: Torc does not load modules",
                        "Settings accepted without effect, at their defaults: rdb-del-sync-files");
    }

    @Test
    void refusesBehaviorsThatItLacks() {
        load("syslog-enabled no\nlocale-collate \"\"");

        assertThatThrownBy(() -> load("syslog-enabled yes")).hasMessageContaining("Remove the setting, or use \"no\"");
        assertThatThrownBy(() -> load("cluster-announce-client-ipv4 192.0.2.1"))
                .hasMessageContaining("does not support this value");
        assertThat(settings.set(List.of("aof-timestamp-enabled", "yes"), true)).contains("does not support this value");
        assertThat(settings.set(List.of("aof-timestamp-enabled", "no"), true)).isNull();
        assertThatThrownBy(() -> load("cluster-enabled yes")).hasMessageContaining("needs cluster-managers");
        load("cluster-enabled yes\ncluster-managers 127.0.0.1:7700");
    }

    @Test
    void takesTheTimeoutOfRedisSearchAndAcceptsItsOtherSettings() {
        load("loadmodule redisearch.so\nsearch-timeout 900\nsearch-workers 4");

        assertThat(settings.search.timeoutMs.longValue()).isEqualTo(900);
        assertThat(settings.warnings()).anyMatch(line -> line.startsWith("Setting 'search-workers' is accepted"));
    }

    @Test
    void refusesModuleSettingsWithoutAModule() {
        assertThatThrownBy(() -> load("x.y 1")).hasMessageContaining("no loadmodule line");
    }

    @Test
    void renamesCommands() {
        load("rename-command CONFIG Conf\nrename-command conf \"\"\nrename-command GET fetch\nrename-command set get");
        assertThat(settings.renamedCommands())
                .containsOnly(Map.entry("config", ""), Map.entry("get", "fetch"), Map.entry("set", "get"));
    }

    @Test
    void takesRelativeDirectoriesFromTheOneBefore() {
        load("dir data\ndir ./a/../b//\n");
        assertThat(settings.persistence.directory.value()).isEqualTo("/work/data/a/../b");
        load("dir /x//.");
        assertThat(settings.persistence.directory.text()).isEqualTo("/x");
        load("dir /");
        assertThat(settings.persistence.directory.text()).isEqualTo("/");
    }

    @Test
    void takesItsOwnSettings() {
        load(
                "event-loops 2\ntransport EPOLL\nnetwork-memory 64mb\nadmin-port 9121\nadmin-bind 0.0.0.0\nmaxmemory-policy allkeys-tinylfu");
        assertThat(settings.network.eventLoops.intValue()).isEqualTo(2);
        assertThat(settings.network.transport.choice()).isEqualTo("epoll");
        assertThat(settings.network.networkMemory.longValue()).isEqualTo(64L << 20);
        assertThat(settings.network.adminPort.intValue()).isEqualTo(9121);
        assertThat(settings.network.adminBind.value()).isEqualTo("0.0.0.0");
        assertThat(settings.memory.maxMemoryPolicy.is("allkeys-tinylfu")).isTrue();
        assertThat(settings.warnings()).isEmpty();
    }

    @Large
    @Test
    void answersAnyTextWithSettingsOrARefusal() {
        long seed = Long.getLong("torc.seed", 1);
        Random random = new Random(seed);
        List<String> names = new ArrayList<>(settings.names());
        names.addAll(
                List.of("include", "rename-command", "user", "loadmodule", "sentinel", "x.y", "nope", "\"", "'", "#"));
        String values = "0123456789 %-+kmgb.,'\"\\xn\n\t\r\0{}aeyos/*?[\u00ff";
        for (int i = 0; i < 5_000; i++) {
            StringBuilder text = new StringBuilder();
            for (int j = random.nextInt(3); j >= 0; j--) {
                text.append(names.get(random.nextInt(names.size()))).append(' ');
                for (int k = random.nextInt(12); k > 0; k--) {
                    text.append(values.charAt(random.nextInt(values.length())));
                }
                text.append('\n');
            }
            Settings fresh = new Settings("/work");
            try {
                fresh.load(text.toString(), path -> "hz 20", COMMANDS::contains);
                Settings again = new Settings("/work");
                again.load(fresh.rewrite(text.toString()), path -> "hz 20", COMMANDS::contains);
                assertThat(again.get(List.of("*")))
                        .as("'%s', seed %d", text, seed)
                        .isEqualTo(fresh.get(List.of("*")));
            } catch (SettingsException expected) {
                assertThat(expected).as("'%s', seed %d", text, seed).hasMessageStartingWith("Torc cannot start");
            }
        }
    }

    private void load(String text) {
        settings.load(text, path -> "", COMMANDS::contains);
    }

    private String refusal(String text) throws IOException {
        Files.writeString(directory.resolve("t.conf"), text, StandardCharsets.ISO_8859_1);
        return refusal(List.of("t.conf"));
    }

    /**
     * Returns redis-server's error at its start: the line with its number, or "(all)" if no single line is to blame.
     */
    private String refusal(List<String> arguments) {
        Matcher line = REDISS_LINE.matcher(RedisServer.refusal(directory, arguments));
        return line.find() ? line.group(1) + ": " + line.group(2) : "(all)";
    }

    /** Returns Torc's error for a text. */
    private String ours(String text) {
        settings = new Settings("/work");
        try {
            load(text);
            return "(accepted)";
        } catch (SettingsException e) {
            Matcher line = OUR_LINE.matcher(String.valueOf(e.getMessage()));
            return line.find() ? line.group(1) : "(all)";
        }
    }
}
