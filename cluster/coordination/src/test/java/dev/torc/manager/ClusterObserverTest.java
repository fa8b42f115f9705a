package dev.torc.manager;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.torc.coordination.CoordinationSettings;
import dev.torc.peers.FreePort;
import java.io.IOException;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class ClusterObserverTest {
    /** An invalid IPv6 literal fails like an unknown name, without a DNS query. */
    @Test
    void aHostThatDoesNotResolveIsNamed() throws IOException {
        try (ClusterObserver observer = new ClusterObserver(CoordinationSettings.open("[::zz]:2181", "shop"), null)) {
            assertThatThrownBy(observer::look).hasMessageContaining("cannot resolve ::zz");
        }
    }

    /** The observer uses up its patience only if a manager runs and is not ready. */
    @Test
    void aMissingManagerIsReportedSoon() throws IOException {
        String nowhere = "127.0.0.1:" + FreePort.find() + ",127.0.0.1:" + FreePort.find();
        long startNs = System.nanoTime();
        try (ClusterObserver observer = new ClusterObserver(CoordinationSettings.open(nowhere, "shop"), null)) {
            observer.waitAtLeast(120);
            assertThatThrownBy(observer::look)
                    .isInstanceOf(IOException.class)
                    .hasMessageContaining("no manager runs at " + nowhere)
                    .hasMessageContaining("--managers or TORC_MANAGERS");
            assertThat(TimeUnit.NANOSECONDS.toSeconds(System.nanoTime() - startNs))
                    .isLessThan(60);
        }
    }
}
