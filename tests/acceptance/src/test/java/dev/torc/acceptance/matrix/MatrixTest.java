package dev.torc.acceptance.matrix;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.fail;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import dev.torc.app.logging.Logging;
import dev.torc.peers.Effort;
import dev.torc.peers.Large;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.opentest4j.TestAbortedException;
import org.slf4j.LoggerFactory;

/** {@code -Dtorc.paths='sync|warm'} plays only the paths with these names. */
@Large
@Timeout(1500)
class MatrixTest {
    private static final long SEED = Long.getLong("torc.seed", 1);
    private static final String PATHS = System.getProperty("torc.paths", ".*");

    /** Paths wait much of their time, so more of them run at once than a small machine has cores. */
    private static final int AT_ONCE = 4;

    @Test
    void everyTypeWithEveryAttributeSurvivesEveryPath(@TempDir Path home) throws Exception {
        Logging.setLevel("nothing");
        ((Logger) LoggerFactory.getLogger("dev.torc")).setLevel(Level.WARN); // servers say why they close a connection
        Story story = new Story(SEED);
        try (Server reference = new Server(home.resolve("reference"), Form.PLAIN)) {
            story.record(reference, () -> RowChecks.assertTypes(story, reference));
        }
        RowChecks.assertAttributes(story);
        List<Future<List<String>>> plays = new ArrayList<>();
        try (ExecutorService threads = Executors.newFixedThreadPool(AT_ONCE)) {
            for (DataPath path : DataPath.ALL) {
                for (Form form : path.name().matches(PATHS) ? formsOf(path) : List.<Form>of()) {
                    Play play = new Play(story, path, form, home.resolve("play-" + plays.size()));
                    plays.add(threads.submit(play::run));
                }
            }
        }
        assertThat(plays).as("paths that match " + PATHS).isNotEmpty();
        List<String> failures = new ArrayList<>();
        List<TestAbortedException> skips = new ArrayList<>();
        for (Future<List<String>> play : plays) {
            if (play.state() == Future.State.FAILED && play.exceptionNow() instanceof TestAbortedException skip) {
                skips.add(skip);
            } else {
                failures.addAll(play.get());
            }
        }
        if (!failures.isEmpty()) {
            fail("%d cells fail with seed %d:%n%s", failures.size(), SEED, String.join("\n", failures));
        }
        if (!skips.isEmpty()) {
            throw skips.getFirst(); // all other paths have passed
        }
    }

    /** CI runs every second path in one form, and the forms take turns. */
    private static List<Form> formsOf(DataPath path) {
        List<Form> all = List.of(Form.values());
        int index = DataPath.ALL.indexOf(path);
        return Effort.of(index % 2 == 0 ? List.of() : List.of(all.get(index % all.size())), all);
    }
}
