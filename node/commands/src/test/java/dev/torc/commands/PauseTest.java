package dev.torc.commands;

import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.commands.call.client.Client;
import dev.torc.commands.call.client.Pause;
import dev.torc.commands.call.client.Pause.Reason;
import org.junit.jupiter.api.Test;

/** Pauses by clients and by failovers. */
class PauseTest {
    @Test
    void oneReasonDoesNotEndTheOther() {
        try (CommandFixture commands = new CommandFixture()) {
            Pause pause = commands.server().pause();
            pause.start(Reason.FAILOVER, commands.nowMs() + 1000, true, commands.nowMs());
            commands.run("CLIENT", "PAUSE", "500", "WRITE");
            assertThat(commands.run("CLIENT", "UNPAUSE")).isEqualTo("+OK\r\n");

            Client writer = commands.newClient();
            assertThat(commands.run("GET", "k")).isEqualTo("$-1\r\n");
            assertThat(commands.run(writer, "SET", "k", "v")).isEmpty();
            assertThat(writer.postponed()).isTrue();

            pause.end(Reason.FAILOVER);
            assertThat(pause.waiting()).isZero();
            assertThat(pause.isOn(commands.nowMs())).isFalse();
        }
    }

    @Test
    void whatWaitsForTheShorterPauseGoesOnWhenThatIsOver() {
        try (CommandFixture commands = new CommandFixture()) {
            Pause pause = commands.server().pause();
            pause.start(Reason.FAILOVER, commands.nowMs() + 1000, true, commands.nowMs());
            pause.start(Reason.COMMAND, commands.nowMs() + 10, false, commands.nowMs());
            assertThat(commands.run(commands.newClient(), "GET", "k")).isEmpty();
            pause.releaseIfOver(commands.nowMs());
            assertThat(pause.waiting()).isOne();

            commands.advance(11);
            pause.releaseIfOver(commands.nowMs());
            assertThat(pause.waiting()).isZero();
            assertThat(pause.isOn(commands.nowMs())).isTrue();
        }
    }

    @Test
    void noKeyExpiresInAClientsPauseThatOutlastsAFailovers() {
        try (CommandFixture commands = new CommandFixture()) {
            Pause pause = commands.server().pause();
            commands.run("SET", "k", "v", "PX", "5");
            commands.run("CLIENT", "PAUSE", "1000", "WRITE");
            pause.start(Reason.FAILOVER, commands.nowMs() + 10, true, commands.nowMs());

            commands.advance(11);
            pause.releaseIfOver(commands.nowMs());
            assertThat(commands.run("GET", "k")).isEqualTo("$-1\r\n");
            assertThat(commands.keyspace().size()).isOne();

            commands.advance(1000);
            pause.releaseIfOver(commands.nowMs());
            assertThat(commands.run("GET", "k")).isEqualTo("$-1\r\n");
            assertThat(commands.keyspace().size()).isZero();
        }
    }
}
