package dev.torc.server;

import static dev.torc.server.Notices.listening;
import static dev.torc.server.Notices.notice;
import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.commands.feature.maintenance.Maintenance;
import dev.torc.commands.feature.maintenance.Maintenance.Cause;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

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

    @Test
    void aClientThatComesMeanwhileHearsTheBeginningAndTheEndOfAWindowThatLastsTooLong() throws IOException {
        maintenance.note(Cause.FAILOVER, true);

        TestClient late = listener();

        assertThat(notice(late)).startsWith("FAILING_OVER");
        assertThat(notice(late)).startsWith("FAILED_OVER");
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
