package dev.torc.commands.execution;

import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.commands.CommandFixture;
import dev.torc.commands.call.Call;
import dev.torc.commands.call.CommandRegistry;
import dev.torc.commands.call.KeyWaiter;
import dev.torc.commands.call.client.Client;
import dev.torc.commands.data.string.StringCommands;
import dev.torc.commands.feature.blocking.BlockedClients;
import dev.torc.store.Record;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Which clients get the values that they wait for, and when. */
class KeyWaitsTest {
    private final CommandFixture commands = new CommandFixture();

    @AfterEach
    void nobodyIsForgotten() {
        commands.server().clients().all().forEach(commands::disconnect);
        assertThat(BlockedClients.of(commands.server()).count()).isZero();
        for (int i = 0; i < commands.keyspace().partitions(); i++) {
            assertThat(commands.keyspace().partition(i).listener()).isNull();
        }
        commands.close();
    }

    private Client waiting(String... words) {
        Client client = commands.newClient();
        assertThat(commands.run(client, words)).isEmpty();
        assertThat(client.isBlocked()).isTrue();
        return client;
    }

    @Test
    void whoCameFirstIsServedFirst() {
        Client first = waiting("blpop", "a", "b", "0");
        Client second = waiting("blpop", "b", "0");
        Client third = waiting("brpop", "b", "a", "0");
        assertThat(commands.run("rpush", "b", "1", "2", "3", "4")).isEqualTo(":4\r\n");
        assertThat(commands.run("lrange", "b", "0", "-1")).isEqualTo("*1\r\n$1\r\n3\r\n");
        assertThat(commands.heard(first)).isEqualTo("*2\r\n$1\r\nb\r\n$1\r\n1\r\n");
        assertThat(commands.heard(second)).isEqualTo("*2\r\n$1\r\nb\r\n$1\r\n2\r\n");
        assertThat(commands.heard(third)).isEqualTo("*2\r\n$1\r\nb\r\n$1\r\n4\r\n");
    }

    @Test
    void movesFollowEachOther() {
        Client last = waiting("blmove", "c", "d", "left", "left", "0");
        Client middle = waiting("blmove", "b", "c", "left", "left", "0");
        Client first = waiting("brpoplpush", "a", "b", "0");
        commands.run("lpush", "a", "x");
        for (Client each : List.of(first, middle, last)) {
            assertThat(commands.heard(each)).isEqualTo("$1\r\nx\r\n");
        }
        assertThat(commands.run("exists", "a", "b", "c", "d")).isEqualTo(":1\r\n");
        assertThat(commands.run("llen", "d")).isEqualTo(":1\r\n");
    }

    @Test
    void whatATransactionTakesBackWakesNobody() {
        Client client = waiting("blpop", "k", "other", "0");
        commands.run("multi");
        commands.run("lpush", "k", "1");
        commands.run("del", "k");
        commands.run("exec");
        assertThat(commands.heard(client)).isEmpty();
        commands.run("multi");
        commands.run("rpush", "k", "1");
        commands.run("del", "k");
        commands.run("rpush", "k", "2");
        commands.run("rpush", "other", "3");
        commands.run("exec");
        assertThat(commands.heard(client)).isEqualTo("*2\r\n$1\r\nk\r\n$1\r\n2\r\n");
        assertThat(commands.run("llen", "other")).isEqualTo(":1\r\n");
    }

    @Test
    void timeEndsAWaitAndNeverBefore() {
        Client client = waiting("blpop", "k", "0.0201");
        Client patient = waiting("bzpopmin", "k", "0");
        commands.advance(20);
        commands.endWaits();
        assertThat(commands.heard(client)).isEmpty();
        commands.advance(1);
        commands.endWaits();
        assertThat(commands.heard(client)).isEqualTo("*-1\r\n");
        commands.advance(1_000_000_000);
        commands.endWaits();
        assertThat(patient.isBlocked()).isTrue();
    }

    @Test
    void nothingIsTakenForWhoHasGone() {
        Client gone = waiting("blpop", "k", "0");
        Client killed = waiting("blpop", "k", "0");
        Client there = waiting("blpop", "k", "0");
        commands.disconnect(gone);
        commands.run("client", "kill", "id", Long.toString(killed.id()));
        commands.run("rpush", "k", "1");
        assertThat(commands.heard(there)).isEqualTo("*2\r\n$1\r\nk\r\n$1\r\n1\r\n");
    }

    @Test
    void keysOfAnotherTypeOrPastWakeNobody() {
        Client client = waiting("blpop", "k", "0");
        commands.run("set", "k", "1");
        commands.run("zadd", "k2", "1", "m");
        commands.run("rename", "k2", "k");
        commands.run("del", "k");
        assertThat(client.isBlocked()).isTrue();
        commands.run("multi");
        commands.run("rpush", "k", "1");
        commands.run("pexpire", "k", "-1");
        commands.run("exec");
        assertThat(client.isBlocked()).isTrue();
    }

    @Test
    void aPopThatWaitedIsOneGroupWithItsPush() {
        List<Boolean> grouped = new ArrayList<>();
        commands.keyspace().sink(change -> grouped.add(commands.isGrouping()));
        waiting("blmove", "k", "l", "left", "left", "0");
        commands.run("rpush", "k", "1");
        commands.keyspace().sink(null);
        assertThat(grouped).hasSize(3).containsOnly(true);
    }

    /** Waits for a string of three bytes, and replies with it. */
    private static final class Picky implements KeyWaiter {
        @Override
        public boolean ready(Call call, int key) {
            long record = call.findView(call.key(key));
            if (Record.stringLength(record) != 3) {
                return false;
            }
            call.reply().ok();
            return true;
        }

        @Override
        public void timeOver(Call call) {
            call.await(Record.STRING, 1, 1, 10, this);
        }
    }

    @Test
    void aCommandMayDeclineWhatComesAndWaitAgain() {
        CommandRegistry.Builder registry = CommandRegistry.builder();
        StringCommands.register(registry);
        registry.on("blpop", call -> call.await(Record.STRING, 1, 1, 10, new Picky()));
        try (CommandFixture own = new CommandFixture(registry.build())) {
            Client client = own.newClient();
            own.run(client, "blpop", "k", "0");
            own.run("set", "k", "1");
            assertThat(client.isBlocked()).isTrue();
            own.advance(10);
            own.endWaits();
            assertThat(own.heard(client)).isEmpty();
            assertThat(client.isBlocked()).isTrue();
            own.run("append", "k", "23");
            assertThat(own.heard(client)).isEqualTo("+OK\r\n");
        }
    }
}
