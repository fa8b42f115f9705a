package dev.torc.client.node;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.torc.client.error.UnknownOutcomeException;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class SentTest {
    @Test
    void aCancelledCommandIsAnUnknownOutcome() {
        CompletableFuture<String> reply = new CompletableFuture<>();
        reply.cancel(true);

        assertThatThrownBy(() -> Sent.await(reply, null, System.nanoTime()))
                .isInstanceOf(UnknownOutcomeException.class);
    }
}
