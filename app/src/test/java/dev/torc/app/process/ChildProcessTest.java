package dev.torc.app.process;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.torc.app.process.Supervisor.End;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;

/** Shell scripts stand in for the child's {@link Lifeline}. */
class ChildProcessTest {
    /** Rejects its first reload, and accepts the later ones. */
    private static final String RELOADING = """
            reloads=0 rejection=
            while IFS= read -r -n 1 -d '' request; do
                if [ "$request" = H ]; then
                    reloads=$((reloads + 1)) rejection=
                    [ $reloads != 1 ] || rejection='no such file'
                    echo "reload $reloads"
                fi
                printf 'torc-status\\t%s\\t%s\\ttrue\\t0\\n' $reloads "$rejection"
            done""";

    private final List<String> events = new CopyOnWriteArrayList<>();
    private final CompletableFuture<End> end = new CompletableFuture<>();

    private ChildProcess child(String script) {
        return new ChildProcess(
                () -> new ProcessBuilder("bash", "-c", script, ChildStatus.NONE.encode()),
                events::add,
                () -> events.add("frozen"),
                Duration.ofMillis(100));
    }

    @Test
    void aChildIsKilledWhenItStopsAnswering() throws IOException {
        ChildProcess child =
                child("for beat in $(seq 40); do read -r _; echo \"$0\"; done; echo freezing; kill -STOP $$");
        try (Supervisor.Run _ = child.start(end::complete)) {
            assertThat(end.join()).isEqualTo(new End("ended, killed", false, "freezing"));
            assertThat(events).containsExactly("freezing", "frozen");
        }
    }

    @Test
    void anExitComesWithTheLastLines() throws IOException {
        try (Supervisor.Run _ = child("seq 7; exit 3").start(end::complete)) {
            assertThat(end.join()).isEqualTo(new End("ended with code 3", true, "3\n4\n5\n6\n7"));
        }
    }

    @Test
    void aRejectedReloadIsRepeatedUntilItSucceeds() throws IOException {
        ChildProcess child = child(RELOADING);
        try (Supervisor.Run _ = child.start(end::complete)) {
            child.reloadIfNeeded();
            assertThat(child.hasCurrentFiles()).isTrue();

            child.filesChanged();
            child.reloadIfNeeded();
            await().until(() -> child.status().rejection().equals("no such file"));
            assertThat(child.hasCurrentFiles()).isFalse();

            child.reloadIfNeeded();
            await().until(child::hasCurrentFiles);
            child.reloadIfNeeded();
            assertThat(child.hasCurrentFiles()).isTrue();
            assertThat(events).containsExactly("reload 1", "reload 2");
        }
        assertThat(child.status()).isEqualTo(ChildStatus.NONE);
    }

    @Test
    void aReplyDoesNotConfirmALaterChange() throws IOException {
        ChildProcess child = child(RELOADING.replace("'no such file'", ""));
        try (Supervisor.Run _ = child.start(end::complete)) {
            child.filesChanged();
            child.reloadIfNeeded();
            child.filesChanged();
            await().until(() -> child.status().reloads() == 1);
            assertThat(child.hasCurrentFiles()).isFalse();
        }
    }

    @Test
    void aStatusKeepsItsFieldsApartWhateverTheirText() {
        ChildStatus sent = new ChildStatus(2, "line 1\n\tline 2", true, 7, List.of("Port 1\tis taken", ""));
        assertThat(ChildStatus.decode(sent.encode()))
                .isEqualTo(new ChildStatus(2, "line 1  line 2", true, 7, List.of("Port 1 is taken", "")));
        assertThat(ChildStatus.decode("\tat dev.torc.Main\t\t\t\t")).isNull();
    }
}
