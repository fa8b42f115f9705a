package dev.torc.server;

import static dev.torc.server.Notices.listening;
import static dev.torc.server.Notices.notice;
import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.commands.feature.maintenance.Destination;
import dev.torc.commands.feature.maintenance.Maintenance;
import dev.torc.commands.feature.maintenance.Maintenance.Cause;
import dev.torc.peers.Large;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Which clients get which notices of maintenance. */
@Timeout(60)
class MaintenanceTest {
    private final List<TestClient> clients = new ArrayList<>();
    private RunningServer server;
    private Maintenance maintenance;

    @BeforeEach
    void start() throws IOException {
        server = new RunningServer();
        maintenance = Maintenance.of(server.server().state());
    }

    @AfterEach
    void stop() throws IOException {
        for (TestClient client : clients) {
            client.close();
        }
        server.close();
    }

    private TestClient connect(int protocol) throws IOException {
        TestClient client = server.connect();
        clients.add(client);
        client.send("client reply skip\r\nhello " + protocol + "\r\n");
        return client;
    }

    private TestClient listener() throws IOException {
        return listening(connect(2));
    }

    @Test
    void causesThatOverlapHaveOneBeginningAndOneEnd() throws IOException {
        TestClient client = listener();

        maintenance.note(Cause.FAILOVER, true);
        maintenance.note(Cause.MOVE, true);
        maintenance.note(Cause.FAILOVER, false);
        assertThat(notice(client)).matches("FAILING_OVER :1 :\\d \\[\"1\"]");
        assertThat(client.ask("ping")).isEqualTo("+PONG");

        maintenance.note(Cause.MOVE, false);
        maintenance.note(Cause.MOVE, true);
        assertThat(notice(client)).isEqualTo("FAILED_OVER :2 [\"1\"]");
        assertThat(notice(client)).startsWith("MIGRATING :3 ");
    }

    @Test
    void onlyClientsHearThatHaveAskedAndSpeakResp3() throws IOException {
        TestClient silent = connect(3);
        TestClient older = connect(2);
        TestClient left = listener();
        TestClient listener = listener();
        TestClient reset = listener();
        assertThat(reset.ask("reset")).isEqualTo("+RESET");
        reset.send("client reply skip\r\nhello 3\r\n");
        assertThat(reset.ask("ping")).isEqualTo("+PONG");
        assertThat(older.ask("client maint_notifications on")).isEqualTo("+OK");
        assertThat(left.ask("client maint_notifications off")).isEqualTo("+OK");
        assertThat(silent.ask("client maint_notifications maybe")).startsWith("-ERR syntax");
        assertThat(silent.ask("client maint_notifications on moving-endpoint-type x"))
                .startsWith("-ERR unknown");

        maintenance.note(Cause.MOVE, true);

        assertThat(notice(listener)).startsWith("MIGRATING");
        for (TestClient other : List.of(silent, older, left, reset)) {
            assertThat(other.ask("ping")).isEqualTo("+PONG");
        }
    }

    @Large
    @Test
    void aClientThatComesMeanwhileHearsTheBeginningAndTheEndOfAWindowThatLastsTooLong() throws IOException {
        maintenance.note(Cause.FAILOVER, true);

        TestClient late = listener();

        assertThat(notice(late)).startsWith("FAILING_OVER");
        assertThat(notice(late)).startsWith("FAILED_OVER");
    }

    /** @param commands what the client sends after its handshake, separated by semicolons */
    @ParameterizedTest
    @CsvSource({
        "node-redis, ping, true",
        "node-redis, multi; exec, true",
        "node-redis, watch a; unwatch, true",
        "node-redis, select 1; client maint_notifications on, true",
        "Lettuce, select 1, true",
        "Lettuce, acl setuser other on nopass +@all; auth other x, true",
        "node-redis, select 1, false",
        "node-redis, acl setuser other on nopass +@all; auth other x, false",
        "Lettuce, multi, false",
        "Lettuce, watch a, false",
        "Lettuce, watch a; set a 1, false",
        "Lettuce, subscribe news, false",
        "Lettuce, monitor, false",
        "Lettuce, client tracking on, false",
        "Lettuce, client capa redirect, false",
        "Lettuce, hello 2, false",
        "Lettuce, client maint_notifications off, false",
        "Lettuce, client maint_notifications on moving-endpoint-type none, false"
    })
    void movingIsForConnectionsThatLoseNothingByIt(String library, String commands, boolean moves) throws IOException {
        TestClient client = listenerOf(library, "internal-ip");

        client.send(commands.replace("; ", "\r\n") + "\r\necho done\r\n");
        for (String reply = ""; !reply.equals("done") && !reply.equals("+QUEUED"); reply = client.reply()) {
            assertThat(reply).doesNotStartWith("-");
        }

        assertThat(maintenance.whoCanMove(new Destination("127.0.0.1", 7000, false, false)))
                .hasSize(moves ? 1 : 0);
    }

    @ParameterizedTest
    @CsvSource({
        "select 1, true",
        "client setname app; client setinfo lib-ver 8.0.0; select 1, true",
        "ping; select 1, false",
        "select 1; select 2, false"
    })
    void redisPySelectsItsDatabaseAtTheEndOfItsHandshake(String commands, boolean moves) throws IOException {
        TestClient client = listener();

        for (String command : ("client setinfo lib-name redis-py; " + commands).split("; ", -1)) {
            assertThat(client.ask(command)).startsWith("+");
        }

        assertThat(maintenance.whoCanMove(
                        new Destination("127.0.0.1", server.server().port(), false, false)))
                .hasSize(moves ? 1 : 0);
    }

    /** @param port 0 for this server's */
    @ParameterizedTest
    @CsvSource({
        "Lettuce, internal-ip, 127.0.0.1, 7000, false, false, true",
        "Lettuce, internal-ip, 192.0.2.1, 7000, false, true, true",
        "Lettuce, external-fqdn, cache.example, 7000, false, true, true",
        "redis-py, internal-ip, 192.0.2.1, 0, false, true, true",
        "redis-py, internal-ip, 192.0.2.1, 7000, false, true, false",
        "Lettuce, internal-ip, 192.0.2.1, 7000, false, false, false",
        "Lettuce, external-fqdn, 192.0.2.1, 7000, false, true, false",
        "Lettuce, internal-ip, 2001:db8::1, 7000, false, true, false",
        "Lettuce, internal-ip, 127.0.0.1, 7000, true, true, false"
    })
    void movingNamesOnlyAnAddressThatTheClientCanUse(
            String library, String type, String host, int port, boolean isTls, boolean isAnnounced, boolean moves)
            throws IOException {
        TestClient client = listenerOf(library, type);
        Destination to = new Destination(host, port == 0 ? server.server().port() : port, isTls, isAnnounced);

        maintenance.move(maintenance.whoCanMove(to), to);

        if (moves) {
            assertThat(notice(client)).isEqualTo("MOVING :1 :15 " + to);
        }
        server.server().awaitLoops();
        assertThat(client.ask("ping")).isEqualTo("+PONG");
    }

    private TestClient listenerOf(String library, String endpointType) throws IOException {
        TestClient client = connect(3);
        assertThat(client.ask("client setinfo lib-name " + library)).isEqualTo("+OK");
        assertThat(client.ask("client maint_notifications on moving-endpoint-type " + endpointType))
                .isEqualTo("+OK");
        return client;
    }

    @Test
    void aServerThatStopsEndsItsWindow() throws IOException {
        TestClient client = listener();
        maintenance.note(Cause.MOVE, true);
        assertThat(notice(client)).startsWith("MIGRATING");

        server.close();

        assertThat(notice(client)).startsWith("MIGRATED");
    }
}
