package dev.torc.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.torc.commands.call.environment.ServerProcess.ShutdownRequest;
import dev.torc.commands.feature.scripting.RunningScripts;
import dev.torc.commands.feature.stats.LoopStats;
import dev.torc.peers.Large;
import dev.torc.peers.RedisServer;
import java.io.IOException;
import java.net.SocketTimeoutException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Scripts that take long or too much, and functions in files. */
@Timeout(120)
class ScriptsTest extends PersistenceFixture {
    private static final String LIBRARY = "#!lua name=lib\\nredis.register_function('f', function(keys, args)"
            + " return redis.call('incrby', keys[1], args[1]) end)";

    /** Connections on both event loops, whichever the script's is. */
    private static List<TestClient> connect(RunningServer server) throws IOException {
        List<TestClient> clients = new ArrayList<>();
        for (int i = 0; i < 4; i++) {
            clients.add(server.connect());
        }
        return clients;
    }

    @ParameterizedTest
    @ValueSource(strings = {"auto", "netty"})
    void aScriptWithoutEndCanBeKilledFromAnyConnection(String transport) throws Exception {
        try (RunningServer server = new RunningServer("busy-reply-threshold 50", "transport " + transport)) {
            List<TestClient> clients = connect(server);
            TestClient runner = clients.removeFirst();
            assertThat(runner.ask("set a 1")).isEqualTo("+OK");
            runner.send("eval \"redis.call('get','a') while true do end\" 0\r\n");
            awaitBusy(clients.getFirst());

            for (TestClient client : clients) {
                assertThat(client.ask("get a")).startsWith("-BUSY");
                assertThat(client.ask("multi")).isEqualTo("+OK");
                assertThat(client.ask("get a")).startsWith("-BUSY");
            }
            try (TestClient late = server.connect()) {
                assertThat(late.ask("ping")).startsWith("-BUSY");
                assertThat(late.ask("script kill")).isEqualTo("+OK");
            }

            assertThat(runner.reply()).contains("Script killed by user with SCRIPT KILL");
            for (TestClient client : clients) {
                assertThat(client.ask("exec")).startsWith("-EXECABORT");
                assertThat(client.ask("get a")).isEqualTo("1");
                client.close();
            }
            runner.close();
        }
    }

    @Large
    @ParameterizedTest
    @ValueSource(
            strings = {
                "local t={1} for i=1,40 do t={t,t} end return t",
                "local t={} t[1]=t t[2]=t return t",
                "local t={1} for i=1,40 do t={map={a=t,b=t}} end redis.call('set','a',1) return t"
            })
    void aResultThatRepeatsItsTablesEndsWithAnError(String script) throws Exception {
        try (RunningServer server = new RunningServer("busy-reply-threshold 0");
                TestClient client = server.connect()) {
            assertThat(client.ask("eval \"" + script + "\" 0")).startsWith("-ERR the script's result has too many");

            client.send("client reply skip\r\neval \"" + script + "\" 0\r\n");
            assertThat(client.ask("ping")).isEqualTo("+PONG");
        }
    }

    @Large
    @Test
    void aResultBeyondTheMemoryOfClientsEndsItsConnection() throws Exception {
        try (RunningServer server = new RunningServer("network-memory 32mb", "busy-reply-threshold 0");
                TestClient runner = server.connect();
                TestClient other = server.connect()) {
            String script = "local a,b={},{} for i=1,1e6 do a[i]=1 b[i]=a end return b";

            assertThatThrownBy(() -> runner.ask("eval \"" + script + "\" 0"))
                    .isInstanceOf(IOException.class)
                    .isNotInstanceOf(SocketTimeoutException.class);
            assertThat(other.ask("ping")).isEqualTo("+PONG");
        }
    }

    /** Each of these would run for minutes or hours, with few steps or none. */
    @Large
    @ParameterizedTest
    @ValueSource(
            strings = {
                "local e={} for i=1,1e5 do e[i]=1 end for i=1,1e5 do e[i]=nil end"
                        + " local t={set=e} for i=1,21 do t={t,t} end return t",
                "return ('a'):rep(3e6):find('[' .. ('b'):rep(3e6) .. 'a]*x')",
                "local s=('1'):rep(1e6) while true do tonumber(s) end",
                "local s=('x'):rep(5e6) while true do redis.sha1hex(s) end",
                "local s=('<'):rep(5e6) coroutine.wrap(function() while true do struct.size(s) end end)()"
            })
    void aScriptWithLongOperationsCanBeKilled(String script) throws Exception {
        try (RunningServer server = new RunningServer("busy-reply-threshold 300");
                TestClient runner = server.connect();
                TestClient other = server.connect()) {
            runner.send("eval \"" + script + "\" 0\r\n");
            awaitBusy(other);

            assertThat(other.ask("script kill")).isEqualTo("+OK");
            assertThat(runner.reply()).startsWith("-ERR Script killed");
            assertThat(runner.ask("ping")).isEqualTo("+PONG");
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "eval \"while true do end\" 0",
                "eval_ro \"while true do pcall(function() while true do end end) end\" 0",
                "fcall spin 0"
            })
    void aScriptThatHasNotWrittenStopsAtTheTimeLimitAndItsRetrySooner(String command) throws Exception {
        try (RunningServer server = new RunningServer();
                TestClient runner = server.connect()) {
            runner.ask("function load \"#!lua name=lib\\n"
                    + "redis.register_function('spin', function() while true do end end)\"");
            RunningScripts.of(server.server().state()).timeLimitMs(1_000);

            runner.send((command + "\r\n").repeat(2));

            assertThat(runner.reply()).startsWith("-ERR Script timed out after ");
            assertThat(runner.reply()).matches("-ERR Script stopped after .* because it has just timed out.*");
        }
    }

    @Test
    void aScriptThatHasWrittenOutlivesTheTimeLimit() throws Exception {
        try (RunningServer server = new RunningServer();
                TestClient runner = server.connect()) {
            RunningScripts.of(server.server().state()).timeLimitMs(500);

            assertThat(runner.ask("eval \"redis.call('incr', 'n') local stop = os.clock() + 0.7"
                            + " while os.clock() < stop do end return redis.call('incr', 'n')\" 0"))
                    .isEqualTo(":2");
        }
    }

    @Test
    void aLibraryThatLoadsForLongCanBeKilled() throws Exception {
        try (RunningServer server = new RunningServer("busy-reply-threshold 50");
                TestClient runner = server.connect();
                TestClient other = server.connect()) {
            runner.send("function load \"#!lua name=lib\\nlocal s=('1'):rep(1e5) while true do local n=s+1 end\"\r\n");
            awaitBusy(other);

            assertThat(other.ask("function kill")).isEqualTo("+OK");
            assertThat(runner.reply()).contains("killed");
        }
    }

    @Test
    void aShutdownAlsoStopsScriptsThatBeginAfterIt() throws Exception {
        try (RunningServer server = new RunningServer("busy-reply-threshold 50");
                TestClient runner = server.connect();
                TestClient other = server.connect()) {
            runner.send("eval \"while true do end\" 0\r\n".repeat(3));
            awaitBusy(other);

            assertThat(server.server().shutdownInTurn(new ShutdownRequest(false, true, false, false)))
                    .isTrue();

            for (int i = 0; i < 3; i++) {
                assertThat(runner.reply()).contains("killed");
            }
        }
    }

    @Test
    void aScriptThatHasWrittenIsNotKilled() throws Exception {
        try (RunningServer server = new RunningServer("busy-reply-threshold 50");
                TestClient runner = server.connect();
                TestClient other = server.connect()) {
            // The script goes on for a while after the server has refused to kill it.
            runner.send("eval \"redis.call('set','a',1)"
                    + " repeat until redis.call('info','errorstats'):find('UNKILLABLE')"
                    + " for i=1,1e6 do end return 'done'\" 0\r\n");
            awaitBusy(other);
            assertThat(other.ask("script kill")).startsWith("-UNKILLABLE");
            assertThat(runner.reply()).isEqualTo("done");
            assertThat(other.ask("get a")).isEqualTo("1");
        }
    }

    @Test
    void aFunctionWithoutEndIsKilledByItsOwnCommandWhileClientsEndTheirTransactions() throws Exception {
        try (RunningServer server = new RunningServer("busy-reply-threshold 50", "event-loops 1");
                TestClient runner = server.connect();
                TestClient other = server.connect();
                TestClient watcher = server.connect()) {
            runner.ask(
                    "function load \"#!lua name=lib\\nredis.register_function('spin', function() while true do end end)\"");
            watcher.ask("watch a");
            watcher.ask("multi");
            runner.send("fcall spin 0\r\n");
            awaitBusy(other);

            assertThat(watcher.ask("discard")).isEqualTo("+OK");
            assertThat(watcher.ask("multi")).isEqualTo("+OK");
            assertThat(watcher.ask("exec")).startsWith("-EXECABORT").contains("BUSY");
            assertThat(other.ask("script kill")).startsWith("-BUSY").contains("FUNCTION KILL");
            assertThat(other.ask("function kill")).isEqualTo("+OK");

            assertThat(runner.reply()).contains("killed");
            assertThat(watcher.ask("set a 1")).isEqualTo("+OK");
        }
    }

    @Test
    void aBusyServerIsNotEndedByClientsWithoutTheRight() throws Exception {
        try (RunningServer server =
                        new RunningServer("busy-reply-threshold 50", "event-loops 1", "requirepass secret");
                TestClient runner = server.connect();
                TestClient user = server.connect();
                TestClient stranger = server.connect()) {
            runner.ask("auth secret");
            runner.ask("acl setuser app on nopass +@all -shutdown");
            user.ask("auth app any");
            runner.send("eval \"while true do end\" 0\r\n");
            awaitBusy(user);

            assertThat(stranger.ask("shutdown nosave")).startsWith("-");
            assertThat(user.ask("shutdown nosave")).startsWith("-");

            assertThat(user.ask("script kill")).isEqualTo("+OK");
            assertThat(runner.reply()).contains("killed");
        }
    }

    @Test
    void monitorShowsAScriptAndThenItsCommands() throws Exception {
        try (RunningServer server = new RunningServer();
                TestClient monitor = server.connect();
                TestClient client = server.connect()) {
            monitor.ask("monitor");
            client.ask("eval \"return redis.call('incr','n')\" 0");

            assertThat(monitor.reply()).contains("] \"eval\" ");
            assertThat(monitor.reply()).endsWith("[0 lua] \"incr\" \"n\"");
        }
    }

    private static void awaitBusy(TestClient client) {
        await().pollInterval(Duration.ofMillis(1))
                .until(() -> client.ask("ping").startsWith("-BUSY"));
    }

    @Large
    @Test
    void aScriptThatWantsAllMemoryEndsWithAnError() throws Exception {
        try (RunningServer server = new RunningServer();
                TestClient client = server.connect()) {
            assertThat(client.ask("eval \"local s='x' while true do s=s..s end\" 0"))
                    .contains("memory");
            assertThat(client.ask("eval \"return string.rep('x', 2000000000)\" 0"))
                    .contains("memory");
            assertThat(client.ask("ping")).isEqualTo("+PONG");
        }
    }

    @Test
    void functionsSurviveARestart() throws IOException {
        for (String files : new String[] {JOURNAL, SNAPSHOT}) {
            try (RunningServer server = start(files);
                    TestClient client = server.connect()) {
                client.ask("function flush");
                assertThat(client.ask("function load \"" + LIBRARY + "\"")).isEqualTo("lib");
                assertThat(client.ask("fcall f 1 n 5")).isEqualTo(":5");
                client.ask("save");
            }
            try (RunningServer server = start(files);
                    TestClient client = server.connect()) {
                assertThat(client.ask("fcall f 1 n 5")).isEqualTo(":10");
                client.ask("flushall");
                assertThat(client.ask("fcall f 1 n 5"))
                        .as("FLUSHALL keeps functions")
                        .isEqualTo(":5");
                client.ask("del n");
            }
        }
    }

    @Large
    @Test
    void functionsGoToRedisAndComeBack() throws IOException {
        Path file = directory.resolve("dump.rdb");
        try (RunningServer server = start(SNAPSHOT);
                TestClient client = server.connect()) {
            client.ask("function load \"" + LIBRARY + "\"");
            client.ask("save");
        }
        try (RedisServer redis = RedisServer.start(directory, "--save", "", "--dbfilename", "dump.rdb")) {
            assertThat(redis.command("FCALL", "f", "1", "n", "3")).isEqualTo(3L);
            redis.command(
                    "FUNCTION", "LOAD", "#!lua name=second\nredis.register_function('g', function() return 7 end)");
            redis.command("SAVE");
        }
        assertThat(Files.size(file)).isPositive();
        try (RunningServer server = start(SNAPSHOT);
                TestClient client = server.connect()) {
            assertThat(client.ask("fcall f 1 n 3")).isEqualTo(":6");
            assertThat(client.ask("fcall g 0")).isEqualTo(":7");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"auto", "netty"})
    void aLongPipelineGetsAllItsRepliesBesideABusyScript(String transport) throws Exception {
        try (RunningServer server =
                        new RunningServer("busy-reply-threshold 10", "event-loops 1", "transport " + transport);
                TestClient runner = server.connect();
                TestClient killer = server.connect();
                TestClient client = server.connect()) {
            runner.send("eval \"while true do end\" 0\r\n");
            awaitBusy(killer);
            client.send("ping\r\n".repeat(1_000));
            assertThat(client.reply()).startsWith("-BUSY");
            assertThat(killer.ask("script kill")).isEqualTo("+OK");
            runner.reply();
            client.send("echo end\r\n");
            for (int i = 1; i < 1_000; i++) {
                assertThat(client.reply()).matches("-BUSY .*NOSAVE\\.|\\+PONG");
            }
            assertThat(client.reply()).isEqualTo("end");
        }
    }

    @Test
    void busyScriptsLeaveNoStatisticsBehind() throws Exception {
        try (RunningServer server = new RunningServer("busy-reply-threshold 10", "event-loops 1");
                TestClient runner = server.connect();
                TestClient killer = server.connect()) {
            for (int i = 0; i < 2; i++) {
                runner.send("eval \"while true do end\" 0\r\n");
                awaitBusy(killer);
                assertThat(killer.ask("script kill")).isEqualTo("+OK");
                runner.reply();
                await().until(() -> Thread.getAllStackTraces().keySet().stream()
                        .noneMatch(thread -> thread.getName().equals("torc-busy")));
            }
            assertThat(LoopStats.of(server.server().state()).all())
                    .as("of the loop and of one desk")
                    .hasSize(2);
        }
    }

    @Test
    void aReplyThatIsTooLongBesideABusyScriptBecomesAnError() throws Exception {
        try (RunningServer server = new RunningServer("busy-reply-threshold 10", "event-loops 1");
                TestClient runner = server.connect();
                TestClient killer = server.connect()) {
            String name = "f".repeat(70_000);
            String library = "#!lua name=l\nredis.register_function('" + name + "', function() while true do end end)";
            runner.send("*3\r\n$8\r\nfunction\r\n$4\r\nload\r\n$" + library.length() + "\r\n" + library + "\r\n");
            assertThat(runner.reply()).isEqualTo("l");
            runner.send("*3\r\n$5\r\nfcall\r\n$70000\r\n" + name + "\r\n$1\r\n0\r\n");
            awaitBusy(killer);
            killer.send("function stats\r\nfunction kill\r\n");
            assertThat(killer.reply()).startsWith("-BUSY");
            assertThat(killer.reply()).isEqualTo("+OK");
        }
    }
}
