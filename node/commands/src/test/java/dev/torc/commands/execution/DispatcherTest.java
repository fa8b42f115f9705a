package dev.torc.commands.execution;

import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.commands.CommandFixture;
import dev.torc.commands.call.CommandRegistry;
import dev.torc.commands.call.client.Client;
import dev.torc.commands.call.client.Wait;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;

class DispatcherTest {
    @Test
    void aSkippedReplyStaysSkippedWhenItsCommandComesAgain() {
        AtomicBoolean isAway = new AtomicBoolean(true);
        CommandRegistry registry = CommandRegistry.builder()
                .on("get", call -> {
                    if (isAway.getAndSet(false)) {
                        Wait.begin(call.client(), this).postpone();
                    }
                    call.reply().ok();
                })
                .build();
        try (CommandFixture commands = new CommandFixture(registry)) {
            commands.client().replyMode(Client.ReplyMode.SKIP);
            assertThat(commands.run("get", "k")).isEmpty();
            commands.client().resumed();
            assertThat(commands.run("get", "k")).isEmpty();
            assertThat(commands.run("get", "next")).isEqualTo("+OK\r\n");
        }
    }

    @Test
    void aCommandStopsAwaitingAValueThatAlwaysLeavesAgain() {
        CommandRegistry registry = CommandRegistry.builder()
                .on("get", call -> {
                    if (call.client().mayAwaitValues()) {
                        Wait.begin(call.client(), this).postpone();
                    }
                    call.reply().ok();
                })
                .build();
        try (CommandFixture commands = new CommandFixture(registry)) {
            for (int attempt = 1; attempt <= 8; attempt++) {
                commands.client().resumed();
                assertThat(commands.run("get", "k")).isEqualTo(attempt % 4 == 0 ? "+OK\r\n" : "");
            }
        }
    }
}
