package dev.torc.commands.feature.blocking;

import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.commands.CommandFixture;
import dev.torc.commands.call.client.Client;
import dev.torc.peers.Large;
import org.junit.jupiter.api.Test;

/** Names of keys that clients watch, wait for or load take a limited part of the heap. A name may have 512 MB. */
class KeyNameBudgetTest {
    private static final String OK = "+OK\r\n";

    private static String name(int number) {
        return number + "x".repeat(15 << 20);
    }

    @Large
    @Test
    void leasesHaveAShare() {
        try (CommandFixture commands = new CommandFixture()) {
            for (int i = 0; i < 6; i++) {
                assertThat(commands.run("fetch", name(i), "wait", "0")).startsWith("*2\r\n$-1\r\n$");
            }
            assertThat(Leases.of(commands.server()).count()).isEqualTo(4);
            commands.run("set", name(0), "v");
            commands.run("fetch", name(5));
            assertThat(Leases.of(commands.server()).count()).isEqualTo(4);
        }
    }

    @Large
    @Test
    void keysThatCommandsWaitForHaveAShare() {
        try (CommandFixture commands = new CommandFixture()) {
            Client first = commands.newClient();
            assertThat(commands.run(first, "blpop", name(0), name(1), "0")).isEmpty();
            String[] more = {"blpop", name(2), name(3), name(4), "0"};
            assertThat(commands.run(more)).isEqualTo("-ERR clients wait for too many keys\r\n");
            commands.disconnect(first);
            assertThat(commands.run(more)).isEmpty();
            commands.run(commands.newClient(), "rpush", name(3), "v");
            assertThat(commands.heard(commands.client())).endsWith("$1\r\nv\r\n");
            assertThat(KeyNameBudget.ofAwaitedKeys(commands.server()).used()).isZero();
        }
    }

    @Test
    void prefixesOfTrackingClientsHaveAShare() {
        try (CommandFixture commands = new CommandFixture()) {
            assertThat(commands.run("client", "tracking", "on", "bcast", "prefix", name(0)))
                    .isEqualTo(OK);
            Client other = commands.newClient();
            assertThat(commands.run(other, "client", "tracking", "on", "bcast", "prefix", name(1)))
                    .isEqualTo(OK);
            String[] more = {"client", "tracking", "on", "bcast", "prefix", name(2)};
            assertThat(commands.run(other, more)).isEqualTo("-ERR clients track too many prefixes\r\n");
            commands.run("client", "tracking", "off");
            assertThat(commands.run(other, more)).isEqualTo(OK);
        }
    }
}
