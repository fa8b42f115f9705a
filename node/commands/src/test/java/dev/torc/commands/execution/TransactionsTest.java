package dev.torc.commands.execution;

import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.commands.CommandFixture;
import dev.torc.commands.FakeProcess;
import dev.torc.commands.call.client.Client;
import java.util.Collections;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class TransactionsTest {
    private static final String OK = "+OK\r\n";

    /** Runs a transaction, and returns EXEC's reply. */
    private static String exec(CommandFixture commands, String... lines) {
        commands.run("multi");
        for (String line : lines) {
            assertThat(commands.run(line.split(" "))).as(line).isEqualTo("+QUEUED\r\n");
        }
        return commands.run("exec");
    }

    private static String hz(int value) {
        return "*2\r\n$2\r\nhz\r\n$2\r\n" + value + "\r\n";
    }

    @Test
    void commandsThatWaitKeepTheirOrderAndTheirPlacesInTheReply() {
        try (CommandFixture commands = new CommandFixture()) {
            String reply = exec(
                    commands,
                    "config set hz 11",
                    "incr a",
                    "config get hz",
                    "config set hz 12",
                    "config set hz none",
                    "incr a",
                    "config get hz",
                    "incr a",
                    "config set hz 13",
                    "echo x",
                    "config get hz");
            assertThat(reply.replaceFirst("-ERR CONFIG SET failed.*", "-ERR"))
                    .isEqualTo("*11\r\n" + OK + ":1\r\n" + hz(11) + OK + "-ERR\r\n:2\r\n" + hz(12) + ":3\r\n" + OK
                            + "$1\r\nx\r\n" + hz(13));
        }
    }

    @Test
    void settingsAheadOfAllKeysHoldForThemAndThoseBehindDoNot() {
        try (CommandFixture commands = new CommandFixture()) {
            String reply = exec(
                    commands,
                    "select 1",
                    "config set proto-max-bulk-len 1mb",
                    "setrange a 2000000 x",
                    "config set proto-max-bulk-len 4mb");
            assertThat(reply).startsWith("*4").contains("-ERR string exceeds maximum allowed size");
            assertThat(commands.run("setrange", "a", "2000000", "x")).isEqualTo(":2000001\r\n");
        }
    }

    @Test
    void aChangedWatchedKeyStopsCommandsThatWaitToo() {
        try (CommandFixture commands = new CommandFixture()) {
            commands.run("config", "set", "hz", "11");
            commands.run("watch", "a");
            commands.run(commands.newClient(), "set", "a", "1");
            assertThat(exec(commands, "config set hz 12", "incr a", "config set hz 13"))
                    .isEqualTo("*-1\r\n");
            assertThat(commands.run("config", "get", "hz")).isEqualTo(hz(11));

            commands.run("watch", "a");
            assertThat(exec(commands, "config set hz 12", "incr a", "config get hz"))
                    .isEqualTo("*3\r\n" + OK + ":2\r\n" + hz(12));
            commands.run("watch", "a");
            assertThat(exec(commands, "config get hz")).isEqualTo("*1\r\n" + hz(12));
        }
    }

    @Test
    void aCommandThatWaitsHasTheRightsProtocolAndReplyModeOfItsPlace() {
        try (CommandFixture commands = new CommandFixture()) {
            commands.run("config", "set", "hz", "11");
            commands.run("acl", "setuser", "narrow", "on", "nopass", "~*", "+incr");
            assertThat(exec(commands, "incr a", "config get hz", "hello 3", "config get hz", "incr a"))
                    .startsWith("*5\r\n:1\r\n" + hz(11))
                    .endsWith(hz(11).replace("*2", "%1") + ":2\r\n");
            assertThat(exec(commands, "incr a", "client reply off", "config set hz 12", "client reply on", "incr a"))
                    .isEqualTo("*5\r\n:3\r\n" + OK + ":4\r\n");
            assertThat(exec(commands, "incr a", "config get hz", "auth narrow x", "config set hz 13", "incr a"))
                    .matches("(?s).*hz\r\n\\$2\r\n12\r\n\\+OK\r\n-NOPERM[^\r]*\r\n:6\r\n");
            assertThat(commands.run(commands.newClient(), "config", "get", "hz"))
                    .isEqualTo(hz(12));
        }
    }

    @Test
    void commandsAboutTheServerSeeTheWritesBeforeThemAndNoLaterOnes() {
        try (CommandFixture commands = new CommandFixture()) {
            commands.server().process(new FakeProcess());
            assertThat(exec(commands, "set a 1", "info keyspace", "dbsize", "set b 1"))
                    .contains("db0:keys=1,")
                    .endsWith(":1\r\n" + OK);
        }
    }

    @Test
    void aWaitingClientIsServedOnlyWhatTheWholeTransactionLeaves() {
        try (CommandFixture commands = new CommandFixture()) {
            Client waiting = commands.newClient();
            commands.run(waiting, "blpop", "list", "0");
            exec(commands, "rpush list gone", "config get hz", "del list", "rpush list left", "config get hz");
            assertThat(commands.heard(waiting)).endsWith("left\r\n");
        }
    }

    @Test
    void onlySoManyCommandsMayWaitBetweenCommandsOnKeys() {
        try (CommandFixture commands = new CommandFixture()) {
            assertThat(exec(commands, between(100))).startsWith("*102\r\n");
            assertThat(exec(commands, between(101))).startsWith("-EXECABORT").contains("(expected: at most 100");
            assertThat(commands.run("get", "a")).isEqualTo("$1\r\n2\r\n");
        }
    }

    private static String[] between(int waiting) {
        return Stream.of(List.of("incr a"), Collections.nCopies(waiting, "config get hz"), List.of("incr a"))
                .flatMap(List::stream)
                .toArray(String[]::new);
    }

    @Test
    void queuedCommandsOfAllSizesRunInTheirOrder() {
        try (CommandFixture commands = new CommandFixture()) {
            int count = 300;
            StringBuilder expected = new StringBuilder("*" + count + "\r\n");
            int[] lengths = new int[7];
            commands.run("multi");
            for (int i = 0; i < count; i++) {
                int elements = 1 + i * 37 % 90;
                int key = i % lengths.length;
                assertThat(commands.run(("rpush k" + key + " e".repeat(elements)).split(" ")))
                        .isEqualTo("+QUEUED\r\n");
                lengths[key] += elements;
                expected.append(':').append(lengths[key]).append("\r\n");
            }
            assertThat(commands.run("exec")).isEqualTo(expected.toString());
            assertThat(commands.run("llen", "k3")).isEqualTo(":" + lengths[3] + "\r\n");
        }
    }
}
