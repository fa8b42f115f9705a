package dev.torc.commands.feature.shield;

import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.commands.CommandFixture;
import dev.torc.commands.FakeConnection;
import dev.torc.commands.FakeProcess;
import dev.torc.commands.call.client.Client;
import dev.torc.commands.feature.shield.ActiveRule.Counter;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A server without a network, whose connections run a postponed request again as a session does. */
final class ShieldedServer implements AutoCloseable {
    static final String OK = "+OK";
    static final String MISS = "nil";

    /** The reply of a request that has not been answered yet. */
    static final String WAITS = "";

    private static final Pattern BULK_LENGTH = Pattern.compile("\\$\\d+\r\n");

    final CommandFixture commands = new CommandFixture();
    private final List<Connection> connections = new ArrayList<>();
    private final Map<Character, Connection> clients = new HashMap<>();

    ShieldedServer(String rules) {
        commands.server().process(new FakeProcess());
        rules(rules);
    }

    void rules(String rules) {
        assertThat(commands.run("config", "set", "shield", rules)).isEqualTo("+OK\r\n");
    }

    Connection connect() {
        Connection added = new Connection();
        connections.add(added);
        return added;
    }

    /** Lets time pass, a millisecond at a time. */
    void advance(long ms) {
        for (long i = 0; i < ms; i++) {
            commands.advance(1);
            for (Connection connection : connections) {
                if (connection.waits()) {
                    connection.turn(1);
                }
            }
        }
    }

    /** Runs steps such as {@code A get p:1; 50; B del p:1}, where a number lets time pass. Returns the last reply. */
    String run(String steps) {
        String reply = "";
        for (String step : steps.split("; ")) {
            if (step.matches("\\d+")) {
                commands.advance(Long.parseLong(step));
            } else {
                Connection client = clients.computeIfAbsent(step.charAt(0), _ -> connect());
                client.pipelines(true);
                reply = client.send(Stream.of(step.substring(2).split(" "))
                        .map(word -> word.replace('_', ' '))
                        .toArray(String[]::new));
                assertThat(reply).as(step).doesNotStartWith("-");
            }
        }
        return reply;
    }

    long figure(Counter figure) {
        return Shield.of(commands.server()).rules().stream()
                .mapToLong(rule -> rule.figure(figure))
                .sum();
    }

    @Override
    public void close() {
        commands.close();
    }

    final class Connection {
        private final Client client = commands.newClient();
        private final FakeConnection socket = (FakeConnection) client.connection();
        private String @Nullable [] postponed;
        private String reply = WAITS;

        /** Sends words with blanks between them. Returns the reply, with blanks for its line ends. */
        String send(String request) {
            return send(request.split(" "));
        }

        String send(String... words) {
            assert postponed == null : "the previous request still waits";
            String text = commands.run(client, words).strip();
            postponed = client.postponed() ? words : null;
            reply = text.indexOf('\n') < 0
                    ? text.replace("$-1", MISS)
                    : BULK_LENGTH
                            .matcher(text.replace("$-1", MISS))
                            .replaceAll("")
                            .replace("\r\n", " ");
            return reply;
        }

        /** Returns the last request's reply. */
        String reply() {
            turn(0);
            return reply;
        }

        boolean waits() {
            return postponed != null;
        }

        /** Tells the server that another request has come behind the waiting one. */
        void interrupt() {
            assertThat(client.postponedBy().wantsInput()).isTrue();
            client.postponedBy().inputArrived();
        }

        void pipelines(boolean to) {
            socket.hasOneRequest(!to);
        }

        /** Runs the connection's timers for a time, and then its request again if that was woken. */
        void turn(long ms) {
            socket.advance(ms);
            String[] words = postponed;
            if (socket.takeResumed() && words != null) {
                client.resumed();
                postponed = null;
                send(words);
            }
        }
    }
}
