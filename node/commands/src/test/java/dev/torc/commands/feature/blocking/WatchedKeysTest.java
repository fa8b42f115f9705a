package dev.torc.commands.feature.blocking;

import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.commands.CommandFixture;
import dev.torc.commands.call.client.Client;
import dev.torc.store.KeyspaceMemory;
import dev.torc.store.eviction.EvictionPolicy;
import org.junit.jupiter.api.Test;

/** Changes of watched keys that no client has made. */
class WatchedKeysTest {
    private static String exec(CommandFixture commands) {
        commands.run("multi");
        commands.run("ping");
        return commands.run("exec");
    }

    @Test
    void anEvictedKeyHasChanged() {
        try (CommandFixture commands = new CommandFixture()) {
            Client other = commands.newClient();
            commands.run("setex", "soon", "100", "1");
            commands.run("set", "stays", "1");
            commands.run("watch", "stays");
            assertThat(exec(commands)).startsWith("*1");
            commands.run("watch", "soon");
            KeyspaceMemory memory = commands.keyspace().memory();
            memory.maxmemory(memory.usedBytesNow() + (1 << 20));
            memory.evictionPolicy(EvictionPolicy.VOLATILE_TTL, 5, 10, 1, commands.nowMs());
            for (int i = 0;
                    i < 1000
                            && !commands.run(other, "set", "k" + i, "x".repeat(4000))
                                    .startsWith("-");
                    i++) {
                // until there is no room, and nothing left to evict
            }
            assertThat(commands.run(other, "exists", "soon")).isEqualTo(":0\r\n");
            assertThat(exec(commands)).isEqualTo("*-1\r\n");
        }
    }

    @Test
    void aKeyWhoseTimeHasPassedHasChangedWhetherItIsFreedOrNot() {
        try (CommandFixture commands = new CommandFixture()) {
            for (boolean freed : new boolean[] {false, true}) {
                commands.run("set", "k", "1", "px", "10");
                commands.run("watch", "k");
                commands.advance(11);
                if (freed) {
                    commands.run(commands.newClient(), "exists", "k");
                }
                assertThat(exec(commands)).isEqualTo("*-1\r\n");
            }
            commands.run("set", "k", "1", "px", "10");
            commands.advance(11);
            commands.run("watch", "k");
            commands.run(commands.newClient(), "exists", "k");
            assertThat(exec(commands)).as("gone before WATCH").startsWith("*1");
        }
    }

    @Test
    void aKeyThatWasGoneBeforeWatchDoesNotChangeWithItsDatabase() {
        try (CommandFixture commands = new CommandFixture()) {
            Client other = commands.newClient();
            commands.run(other, "select", "1");
            for (String by : new String[] {"flushdb", "flushall", "swapdb"}) {
                commands.run("set", "k", "1", "px", "10");
                commands.run(other, "set", "k", "2", "px", "10");
                commands.advance(11);
                commands.run("watch", "k");
                replaceDatabase(commands, by);
                assertThat(exec(commands)).as(by).startsWith("*1");
            }
            commands.run("flushall");
            for (String[] value : new String[][] {{"set", "k", "2"}, {"set", "k", "2", "px", "10"}}) {
                commands.run(other, value);
                commands.run("watch", "k");
                replaceDatabase(commands, "swapdb");
                assertThat(exec(commands)).isEqualTo("*-1\r\n");
                commands.run("watch", "k");
                replaceDatabase(commands, "swapdb");
                assertThat(exec(commands)).isEqualTo("*-1\r\n");
            }
        }
    }

    /** A connection may repeat WATCH for years without EXEC, and all clients share the memory for watched keys. */
    @Test
    void aKeyThatIsWatchedAgainTakesNoMoreRoom() {
        try (CommandFixture commands = new CommandFixture()) {
            commands.run("watch", "k", "k");
            long bytes = KeyNameBudget.ofWatchedKeys(commands.server()).used();
            commands.run(commands.newClient(), "set", "k", "1");
            commands.run("watch", "k");
            assertThat(KeyNameBudget.ofWatchedKeys(commands.server()).used()).isEqualTo(bytes);
            assertThat(exec(commands)).as("changed after the first WATCH").isEqualTo("*-1\r\n");
            assertThat(KeyNameBudget.ofWatchedKeys(commands.server()).used()).isEqualTo(0);
        }
    }

    private static void replaceDatabase(CommandFixture commands, String by) {
        String reply = by.equals("swapdb") ? commands.run(by, "0", "1") : commands.run(by);
        assertThat(reply).isEqualTo("+OK\r\n");
    }
}
