package dev.torc.commands.feature.pubsub;

import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.commands.CommandFixture;
import dev.torc.commands.FakeConnection;
import org.junit.jupiter.api.Test;

class MessageRelayTest {
    @Test
    void anotherServerGetsMessagesWhenSubscribersHaveTakenAllMemory() {
        try (CommandFixture commands = new CommandFixture()) {
            PubSub pubSub = PubSub.of(commands.server());
            for (byte[] name = new byte[1 << 20]; name.length > 0; ) {
                if (!pubSub.subscribe(commands.newClient(), Kind.CHANNEL, name)) {
                    name = new byte[name.length / 2];
                }
            }

            assertThat(commands.run("torc", "messages", "shards", "no")).isEqualTo("+OK\r\n");
            commands.run(commands.newClient(), "publish", "news", "hello");

            assertThat(((FakeConnection) commands.client().connection()).pushed())
                    .contains("hello");
        }
    }
}
