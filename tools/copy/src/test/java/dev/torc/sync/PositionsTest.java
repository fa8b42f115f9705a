package dev.torc.sync;

import static dev.torc.sync.SyncLab.ask;
import static dev.torc.sync.SyncLab.run;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.torc.copy.Losses;
import dev.torc.copy.StateFile;
import dev.torc.peers.Large;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The state file of {@code torc sync}. */
class PositionsTest {
    private static final String JOB = "torc-sync 1 old:1 new:2 user%3A*";

    @TempDir
    Path directory;

    /** Releases stored the text of CLIENT POSITION. */
    @Large
    @Test
    void theStateFileOfAReleaseGoesOn() throws IOException {
        try (SyncLab lab = new SyncLab(directory)) {
            int source = lab.port("torc");
            int target = lab.port("torc");
            ask(source, "RPUSH", "list", "a");
            ask(target, "RPUSH", "list", "a", "b"); // the target is ahead of the stored position
            ask(target, "SET", "witness", "a new copy would delete this");
            Path file = directory.resolve("state");
            Files.writeString(
                    file,
                    "torc-sync 1 127.0.0.1:" + source + " 127.0.0.1:" + target + " \r\n0 "
                            + ask(source, "CLIENT", "POSITION") + " 0 0\r\n");
            ask(source, "RPUSH", "list", "b");
            ask(source, "RPUSH", "list", "c");

            assertThat(run(source, target, "--once", "--state=" + file))
                    .startsWith("0 ")
                    .doesNotContain("again");
            assertThat(ask(target, "LLEN", "list")).isEqualTo("3");
            assertThat(ask(target, "EXISTS", "witness")).isEqualTo("1");
            assertThat(Files.readAllLines(file)).hasSize(2).last().asString().matches("0 \\S+ 0 0");
        }
    }

    /** A process that is killed leaves what a reader sees at that moment. Without the file, all is copied again. */
    @Test
    void theFileIsThereAtEveryMomentOfASave() throws Exception {
        Path file = directory.resolve("state");
        StateFile state = SyncRun.state(file, JOB);
        state.save(List.of(), new Losses());
        FutureTask<Void> saves = new FutureTask<>(() -> {
            for (int i = 0; i < 1_000; i++) {
                state.save(List.of(), new Losses());
            }
            return null;
        });
        Thread.ofPlatform().start(saves);
        int missing = 0;
        while (!saves.isDone()) {
            missing += Files.exists(file) ? 0 : 1;
        }
        saves.get();
        assertThat(missing).isZero();
    }

    @Test
    void otherCopiesAndMalformedLinesAreReported() throws IOException {
        Path file = Files.writeString(directory.resolve("state"), JOB + "\n0 8f3a many 5\n");
        assertThatThrownBy(() -> SyncRun.state(file, JOB)).hasMessageContaining("'0 8f3a many 5' (expected: ");
        assertThatThrownBy(() -> SyncRun.state(file, "torc-sync 1 other:1 new:2 "))
                .hasMessageContaining("another copy");
    }
}
