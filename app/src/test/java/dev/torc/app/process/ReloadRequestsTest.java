package dev.torc.app.process;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class ReloadRequestsTest {
    private final ByteArrayOutputStream sent = new ByteArrayOutputStream();
    private final ReloadRequests requests = new ReloadRequests(sent);

    @BeforeEach
    void changeFiles() {
        requests.filesChanged();
        requests.sendIfNeeded();
    }

    @Test
    void aRejectedReloadIsRepeatedUntilItSucceeds() {
        assertThat(requests.consume("a log line")).isFalse();
        requests.consume(Reloader.REJECTED + "no such file");
        assertThat(requests.isConfirmed()).isFalse();
        assertThat(requests.rejection()).isEqualTo("no such file");

        requests.sendIfNeeded();
        requests.consume(Reloader.ACCEPTED);
        requests.sendIfNeeded();
        assertThat(requests.isConfirmed()).isTrue();
        assertThat(requests.rejection()).isNull();
        assertThat(sent.size()).isEqualTo(2);
    }

    @Test
    void aReplyDoesNotConfirmALaterChange() {
        changeFiles();
        assertThat(sent.size()).isOne();
        requests.consume(Reloader.ACCEPTED);
        assertThat(requests.isConfirmed()).isFalse();
        assertThat(sent.size()).isEqualTo(2);
    }
}
