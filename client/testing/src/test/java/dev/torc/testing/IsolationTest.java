package dev.torc.testing;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.peers.Effort;
import dev.torc.peers.Large;
import java.io.IOException;
import java.net.Socket;
import java.net.URI;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Whatever a test does, the next one gets the server as it was. */
@Large
class IsolationTest {
    private static final String LOAD_FUNCTION =
            "FUNCTION LOAD \"#!lua name=lib\\nredis.register_function('f', function() return 1 end)\"";
    private static final String STATE = "CONFIG GET *;ACL LIST;FUNCTION LIST;FT._LIST;SHIELD LIST;INFO keyspace;"
            + "SCRIPT EXISTS e0e1f9fabfc9d4800c877a703b823ac0578ff8db;SET probe 1;DEL probe";

    @RegisterExtension
    static final TorcExtension TORC = new TorcExtension("--busy-reply-threshold", "100");

    @ParameterizedTest
    @ValueSource(
            strings = {
                "SET a 1;SELECT 3;RPUSH b 1;SWAPDB 3 4",
                "EVAL \"return 1\" 0",
                "FT.CREATE index SCHEMA name TEXT",
                "CONFIG GET maxmemory;CLIENT LIST;ROLE;SLOWLOG GET"
            })
    void dataIsRemovedWithoutARestart(String commands) throws Exception {
        String runId = runId();
        assertUndone(() -> run(commands));
        assertThat(runId()).isEqualTo(runId);
    }

    @Test
    void aLoadLeaseIsReleased() throws IOException {
        String granted = run("FETCH a LEASE 60000").replaceAll("\\d+", "");
        TORC.beforeEach(null);
        assertThat(run("FETCH a WAIT 1").replaceAll("\\d+", "")).isEqualTo(granted);
    }

    /** Each costs a restart. */
    static List<String> otherChanges() {
        List<String> all = List.of(
                "CONFIG SET requirepass secret",
                "MULTI;ACL SETUSER default -set;EXEC",
                "SET a 1;SHUTDOWN SAVE",
                "CONFIG SET maxmemory 1 maxclients 1;CONFIG RESETSTAT",
                "CLIENT PAUSE 60000 WRITE",
                "SHIELD ADD user:*",
                LOAD_FUNCTION);
        return Effort.of(all.subList(0, 3), all);
    }

    @ParameterizedTest
    @MethodSource("otherChanges")
    void otherChangesAreUndone(String commands) throws Exception {
        assertUndone(() -> run(commands));
    }

    @Test
    void aReplicaBecomesAPrimaryAgain() throws Exception {
        assertUndone(() -> run("REPLICAOF 127.0.0.1 " + TORC.server().port()));
    }

    @Test
    void anEndlessScriptIsStopped() throws Exception {
        try (Socket script = send("EVAL \"redis.call('SET', 'a', 1) while true do end\" 0")) {
            while (!Resp.ask(script.getPort(), "GET a").startsWith("-BUSY")) {
                Thread.sleep(10);
            }
            TORC.beforeEach(null);
            assertThat(run("EXISTS a")).startsWith(":0");
        }
    }

    @Test
    void theShieldForgetsAnEarlierTestsDeletes() throws IOException {
        try (TestServer server = TestServer.start("--shield", "p:*")) {
            Setup setup = server.recordSetup();
            server.reset(setup);
            Resp.require(server.port(), "DEL p:1");
            server.reset(setup);

            Resp.require(server.port(), "SET p:1 v");
            assertThat(Resp.require(server.port(), "PTTL p:1")).isEqualTo(":-1");
        }
    }

    @Test
    void aClusterWideSettingIsNoticed() throws IOException {
        try (TestCluster cluster = TestCluster.start(1, 0)) {
            int port = URI.create(cluster.uris()[0]).getPort();
            Baseline baseline = new Baseline(List.of(new Resp(port, "")));
            baseline.renew();
            assertThat(baseline.restore()).isTrue();

            Resp.require(port, "TORC CONFIG SET maxmemory-policy noeviction");
            assertThat(baseline.restore()).isFalse();
        }
    }

    @Test
    void whatBeforeAllConfiguresHoldsForExactlyItsClass() throws Exception {
        String outer = run(STATE);
        TORC.beforeAll(null); // as for a nested class
        try {
            run("CONFIG SET notify-keyspace-events Ex;ACL SETUSER ann on >secret ~a:* +get (~b:* +set);"
                    + LOAD_FUNCTION);
            assertUndone(() -> run("SET a 1"));
            assertUndone(() -> run("CONFIG SET maxmemory 1"));
            assertUndone(TORC.server()::restart);
            dataIsRemovedWithoutARestart("SET a 1");
        } finally {
            TORC.afterAll(null);
        }
        TORC.beforeEach(null);
        assertThat(run(STATE)).isEqualTo(outer);
    }

    @Test
    void aClosedServerComesBack() throws Exception {
        assertUndone(TORC.server());
    }

    @Test
    void aTestsOwnRestartHidesNoSavedChange() throws Exception {
        assertUndone(() -> {
            run(LOAD_FUNCTION + ";SAVE");
            TORC.server().kill();
            TORC.server().restart();
        });
    }

    @Test
    void aTestsOwnRestartIsNotRepeated() throws IOException {
        String before = runId();
        TORC.server().restart();
        String after = runId();
        TORC.beforeEach(null);
        assertThat(runId()).isEqualTo(after).isNotEqualTo(before);
    }

    private static void assertUndone(AutoCloseable test) throws Exception {
        String before = run(STATE);
        test.close();
        TORC.beforeEach(null);
        assertThat(run(STATE)).isEqualTo(before);
    }

    private static String runId() throws IOException {
        return run("INFO server")
                .lines()
                .filter(line -> line.startsWith("run_id:"))
                .findFirst()
                .orElseThrow();
    }

    private static String run(String commands) throws IOException {
        try (Socket socket = send(commands)) {
            String replies = new String(socket.getInputStream().readAllBytes(), UTF_8);
            assertThat(replies).doesNotContainPattern("(?m)^-[A-Z]");
            return replies;
        }
    }

    private static Socket send(String commands) throws IOException {
        Socket socket = new Socket("127.0.0.1", TORC.server().port());
        socket.setSoTimeout(30_000);
        socket.getOutputStream()
                .write((commands + ";QUIT;").replace(";", "\r\n").getBytes(UTF_8));
        return socket;
    }
}
