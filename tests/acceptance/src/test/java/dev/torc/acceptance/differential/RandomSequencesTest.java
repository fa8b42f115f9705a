package dev.torc.acceptance.differential;

import static org.assertj.core.api.Assertions.fail;

import dev.torc.peers.Effort;
import dev.torc.peers.Large;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Generated commands: the same seeds every time, or others by system properties (see the package). */
@Large
class RandomSequencesTest {
    private static final long SEED = Long.getLong("torc.seed", 1);
    private static final int SEQUENCES = Integer.getInteger("torc.differential.sequences", Effort.of(200, 1500));

    @Test
    void generatedCommandsGetRedissReplies() {
        try (Duel duel = new Duel(Oracle.REDIS.start(), Servers.underTest(), Differences.documented())) {
            List<String> failures = new RandomSequences(duel).failures(SEED, SEQUENCES);
            if (!failures.isEmpty()) {
                fail(String.join("\n", failures));
            }
        }
    }
}
