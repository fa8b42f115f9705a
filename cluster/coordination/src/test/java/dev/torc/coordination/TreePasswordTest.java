package dev.torc.coordination;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class TreePasswordTest {
    private static CoordinationSettings settings(Ensemble ensemble, String password) {
        return new CoordinationSettings(
                ensemble.servers(), "shop", password, null, CoordinationSettings.DEFAULT_TIMEOUT_MILLIS);
    }

    private static ZooKeeperCoordination connect(Ensemble ensemble, String password) {
        return Blocking.connect(settings(ensemble, password), Runnable::run);
    }

    @Test
    void anOpenSessionFollowsAChangedPassword(@TempDir Path directory) throws IOException {
        AtomicReference<String> password = new AtomicReference<>("old");
        try (Ensemble ensemble = new Ensemble(1, directory, null);
                ZooKeeperCoordination client = Blocking.connect(
                        new CoordinationSettings(
                                ensemble.servers(), "shop", null, Blocking.SESSION_MILLIS, password::get),
                        Runnable::run)) {
            Blocking.commit(client, Blocking.create("/before", "1"));
            TreePassword.set(settings(ensemble, "old"), List.of("old", "next"));
            password.set("next");
            TreePassword.set(settings(ensemble, "next"), List.of("next"));

            Awaitility.await().atMost(1, TimeUnit.MINUTES).until(() -> "1".equals(Blocking.read(client, "/before")));
        }
    }

    @Test
    void theNewPasswordWorksBeforeTheOldOneEnds(@TempDir Path directory) throws IOException {
        try (Ensemble ensemble = new Ensemble(1, directory, null);
                ZooKeeperCoordination old = connect(ensemble, "old")) {
            Blocking.commit(old, Blocking.create("/before", "1"));
            assertThatThrownBy(() -> TreePassword.set(settings(ensemble, "guess"), List.of("guess")))
                    .hasMessage("this password does not open the cluster's tree");

            TreePassword.set(settings(ensemble, "old"), List.of("old", "next"));
            try (ZooKeeperCoordination next = connect(ensemble, "next")) {
                Blocking.commit(next, Blocking.create("/during", "1"));
                assertThat(Blocking.read(old, "/during")).isEqualTo("1");

                TreePassword.set(settings(ensemble, "next"), List.of("next"));
                assertThat(Blocking.read(next, "/before")).isEqualTo("1");
                assertThat(Blocking.read(old, "/before")).isNull();
                assertThat(Blocking.read(old, "/during")).isNull();
            }
        }
    }
}
