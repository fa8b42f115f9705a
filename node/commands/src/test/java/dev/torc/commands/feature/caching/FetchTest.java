package dev.torc.commands.feature.caching;

import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.commands.CommandFixture;
import dev.torc.commands.call.client.Client;
import dev.torc.commands.feature.blocking.Leases;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class FetchTest {
    private static final String OK = "+OK\r\n";
    private static final String NULL = "$-1\r\n";
    private static final String NOTHING = "*2\r\n$-1\r\n$-1\r\n";

    private final CommandFixture commands = new CommandFixture();

    @AfterEach
    void nothingIsLeft() {
        commands.server().clients().all().forEach(commands::disconnect);
        commands.advance(1_000_000);
        for (int i = 0; i < commands.keyspace().partitions(); i++) {
            commands.keyspace().partition(i).lock();
            Leases.of(commands.server()).tidy(commands.keyspace().partition(i), commands.nowMs());
            assertThat(commands.keyspace().partition(i).listener()).isNull();
            commands.keyspace().partition(i).unlock();
        }
        assertThat(Leases.of(commands.server()).count()).isZero();
        commands.close();
    }

    private String run(String words) {
        return commands.run(words.split(" "));
    }

    /** Fetches a missing key and returns the token. */
    private String token(String words) {
        return tokenIn(run(words));
    }

    private static String tokenIn(String reply) {
        assertThat(reply).startsWith("*2\r\n$-1\r\n$").isNotEqualTo(NOTHING);
        return reply.split("\r\n")[3];
    }

    private static String value(String value) {
        return "*2\r\n$" + value.length() + "\r\n" + value + "\r\n" + NULL;
    }

    @Test
    void clientThatHasGoneKeepsNobodyWaiting() {
        Client gone = commands.newClient();
        String token = tokenIn(commands.run(gone, "fetch", "k"));
        commands.disconnect(gone);

        String next = token("fetch k wait 0");

        assertThat(run("set k old lease " + token)).isEqualTo(NULL);
        assertThat(run("set k new lease " + next)).isEqualTo(OK);
    }

    @Test
    void clientMayStoreOverAnotherConnection() {
        Client gone = commands.newClient();
        String token = tokenIn(commands.run(gone, "fetch", "k"));
        commands.disconnect(gone);

        assertThat(run("set k v lease " + token)).isEqualTo(OK);
    }

    @Test
    void ofAThousandClientsOneLoads() {
        String token = token("fetch k");
        List<Client> others = new ArrayList<>();
        for (int i = 0; i < 1_000; i++) {
            Client other = commands.newClient();
            assertThat(commands.run(other, "fetch", "k")).isEmpty();
            others.add(other);
        }
        assertThat(run("set k v px 5000 lease " + token)).isEqualTo(OK);
        for (Client other : others) {
            assertThat(commands.heard(other)).isEqualTo(value("v"));
        }
        assertThat(run("fetch k")).isEqualTo(value("v"));
        assertThat(run("set k again lease " + token))
                .as("a token is good for once")
                .isEqualTo(NULL);
    }

    @Test
    void aSlowLoaderWritesNothingAfterADeletion() {
        for (String change : new String[] {"del k", "unlink k", "set k new", "flushall", "delex k", "lpush k 1"}) {
            run("del k");
            String token = token("fetch k");
            run(change);
            assertThat(run("set k old lease " + token)).as(change).isEqualTo(NULL);
        }
    }

    @Test
    void aSlowLoaderWritesNothingAfterAnInvalidation() {
        String token = token("fetch k");
        run("invalidate tag t");
        assertThat(run("set k old tags 1 t lease " + token)).isEqualTo(NULL);
        token = token("fetch k");
        assertThat(run("set k new tags 1 t lease " + token)).isEqualTo(OK);
        assertThat(run("get k")).isEqualTo("$3\r\nnew\r\n");
    }

    @Test
    void aSlowLoaderWritesNothingAfterAPatternWasInvalidated() {
        String page = token("fetch page:1");
        String user = token("fetch user:1");
        run("invalidate match page:*");
        while (PatternInvalidations.of(commands.server()).run(commands.nowMs())) {}
        assertThat(run("set page:1 old lease " + page)).isEqualTo(NULL);
        assertThat(run("set user:1 v lease " + user)).isEqualTo(OK);
    }

    @Test
    void anotherClientLoadsWhenTheFirstIsDead() {
        String first = token("fetch k lease 1000");
        Client second = commands.newClient();
        Client third = commands.newClient();
        assertThat(commands.run(second, "fetch", "k")).isEmpty();
        assertThat(commands.run(third, "fetch", "k")).isEmpty();
        commands.advance(1_100);
        commands.endWaits();
        String token = tokenIn(commands.heard(second));
        assertThat(commands.heard(third)).isEmpty();
        assertThat(run("set k old lease " + first)).isEqualTo(NULL);
        assertThat(run("set k v lease " + token)).isEqualTo(OK);
        assertThat(commands.heard(third)).isEqualTo(value("v"));
    }

    @Test
    void aLeaseThatIsGivenBackGoesToTheNext() {
        String first = token("fetch k");
        Client second = commands.newClient();
        assertThat(commands.run(second, "fetch", "k")).isEmpty();
        assertThat(run("release k 5")).isEqualTo(":0\r\n");
        assertThat(run("release k " + first)).isEqualTo(":1\r\n");
        String token = tokenIn(commands.heard(second));
        Client third = commands.newClient();
        assertThat(commands.run(third, "fetch", "k")).isEmpty();
        run("del k");
        assertThat(tokenIn(commands.heard(third)))
                .as("what the second loads is old now")
                .isNotEqualTo(token);
    }

    @Test
    void whoWaitsGivesUpInTime() {
        token("fetch k");
        assertThat(run("fetch k wait 0")).isEqualTo(NOTHING);
        Client other = commands.newClient();
        assertThat(commands.run(other, "fetch", "k", "wait", "200")).isEmpty();
        commands.advance(250);
        commands.endWaits();
        assertThat(commands.heard(other)).isEqualTo(NOTHING);
        run("multi");
        run("fetch k");
        assertThat(run("exec")).isEqualTo("*1\r\n" + NOTHING);
    }

    @Test
    void oneClientRefreshesWhatIsNotFreshAnyMore() {
        run("set k old px 60000 fresh 50000");
        assertThat(run("fetch k")).isEqualTo(value("old"));
        commands.advance(50_001);
        String reply = run("fetch k");
        assertThat(reply).startsWith("*2\r\n$3\r\nold\r\n$").isNotEqualTo(value("old"));
        assertThat(run("fetch k")).isEqualTo(value("old"));
        assertThat(run("get k")).isEqualTo("$3\r\nold\r\n");
        assertThat(run("set k new px 60000 fresh 50000 lease " + reply.split("\r\n")[4]))
                .isEqualTo(OK);
        assertThat(run("fetch k")).isEqualTo(value("new"));
    }

    @Test
    void wrongArgumentsAreRefused() {
        assertThat(run("fetch k wait")).isEqualTo("-ERR syntax error\r\n");
        assertThat(run("fetch k lease 0")).isEqualTo("-ERR LEASE (expected: 1 to 600000 milliseconds)\r\n");
        assertThat(run("fetch k wait -1")).isEqualTo("-ERR WAIT (expected: 0 to 600000 milliseconds)\r\n");
        run("lpush l 1");
        assertThat(run("fetch l")).startsWith("-WRONGTYPE");
        assertThat(run("set k v lease x")).isEqualTo(NULL);
        assertThat(run("set k v nx lease 1")).isEqualTo("-ERR syntax error\r\n");
    }
}
