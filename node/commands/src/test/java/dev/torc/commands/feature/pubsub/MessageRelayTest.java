package dev.torc.commands.feature.pubsub;

import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.commands.CommandFixture;
import dev.torc.commands.FakeConnection;
import dev.torc.commands.call.client.Client;
import dev.torc.peers.Large;
import org.junit.jupiter.api.Test;

class MessageRelayTest {
    @Large
    @Test
    void anotherServerGetsMessagesWhenSubscribersHaveTakenAllMemory() {
        try (CommandFixture commands = new CommandFixture()) {
            PubSub pubSub = PubSub.of(commands.server());
            Client greedy = commands.newClient();
            int number = 0;
            for (int length = 1 << 20; length > 0; ) {
                byte[] name = new byte[length];
                name[0] = (byte) number++;
                if (!pubSub.subscribe(greedy, Kind.CHANNEL, name)) {
                    length /= 2;
                }
            }

            assertThat(commands.run("torc", "messages", "shards", "no")).isEqualTo("+OK\r\n");
            commands.run(commands.newClient(), "publish", "news", "hello");

            assertThat(((FakeConnection) commands.client().connection()).pushed())
                    .contains("hello");
        }
    }
}
