package dev.torc.commands.feature.shield;

import static dev.torc.commands.feature.shield.ShieldedServer.MISS;
import static dev.torc.commands.feature.shield.ShieldedServer.WAITS;
import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.commands.feature.shield.ShieldedServer.Connection;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Sequences of commands that real frameworks send, and that look like something else. */
class FrameworkHabitsTest {
    private static final long LOAD_MS = 40;

    private final ShieldedServer server = new ShieldedServer("p:*");
    private final Connection pooled = server.connect();
    private final Connection other = server.connect();

    @BeforeEach
    void teachTheTimeOfALoad() {
        other.send("get p:0");
        server.advance(LOAD_MS);
        other.send("set p:0 v");
    }

    @AfterEach
    void close() {
        server.close();
    }

    private long usualLoadMs() {
        return Shield.of(server.commands.server()).rules().getFirst().history.usualMs();
    }

    /** Two threads have one connection. The first one loads, and the second one waits until it gives up. */
    private void waitInVain() {
        pooled.send("get p:1");
        assertThat(pooled.send("get p:1")).isEqualTo(WAITS);
        while (pooled.waits()) {
            server.advance(1);
        }
    }

    @Test
    void connectionThatHasHeldUpASetStopsWaitingForAWhile() {
        waitInVain();
        pooled.send("set p:1 v");

        assertThat(usualLoadMs()).isEqualTo(LOAD_MS);
        pooled.send("get p:2");
        assertThat(pooled.send("get p:2")).isEqualTo(MISS);
        assertThat(other.send("get p:2")).isEqualTo(WAITS);

        server.commands.advance(60_000);
        pooled.send("get p:3");
        assertThat(pooled.send("get p:3")).isEqualTo(WAITS);
    }

    @Test
    void readerThatHasLoadedByItselfGoesOnWaiting() {
        waitInVain();
        server.advance(LOAD_MS);
        pooled.send("set p:1 v");

        other.send("get p:2");
        assertThat(pooled.send("get p:2")).isEqualTo(WAITS);
    }

    /** Django's {@code get_or_set} meets a delete. */
    private void readBackADroppedValue() {
        pooled.send("get p:1");
        other.send("del p:1");
        pooled.send("set p:1 old nx");
        assertThat(pooled.send("get p:1")).isEqualTo(MISS);
    }

    @Test
    void nobodyWaitsForAClientThatReadsItsDroppedValueBack() {
        readBackADroppedValue();

        assertThat(other.send("get p:1")).isEqualTo(MISS);
        assertThat(pooled.send("get p:1")).isEqualTo(WAITS);
    }

    @Test
    void clientThatReadsItsDroppedValueBackWaitsForTheCrowdsNextLoad() {
        pooled.send("get p:1");
        assertThat(other.send("get p:1")).isEqualTo(WAITS);
        server.connect().send("del p:1");
        pooled.send("set p:1 old nx");

        assertThat(pooled.send("get p:1")).isEqualTo(WAITS);

        assertThat(other.reply()).isEqualTo(MISS);
        other.send("set p:1 new nx");
        assertThat(pooled.reply()).isEqualTo("new");
    }

    @Test
    void readingADroppedValueBackDoesNotMakeLoadsSeemSlow() {
        readBackADroppedValue();
        server.advance(1_500);

        other.send("get p:1");
        server.advance(LOAD_MS);
        other.send("set p:1 new nx");

        assertThat(other.send("get p:1")).isEqualTo("new");
        assertThat(usualLoadMs()).isEqualTo(LOAD_MS);
    }

    @Test
    void missAfterADroppedValueMayStillBeginALoad() {
        readBackADroppedValue();

        other.send("del p:1");
        pooled.send("set p:1 old nx");

        assertThat(other.send("exists p:1")).isEqualTo(":0");
    }
}
