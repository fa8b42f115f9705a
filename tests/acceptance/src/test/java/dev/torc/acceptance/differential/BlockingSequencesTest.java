package dev.torc.acceptance.differential;

import static org.assertj.core.api.Assertions.fail;

import dev.torc.peers.Effort;
import dev.torc.peers.Large;
import dev.torc.peers.Quoting;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/** Several clients, some of which wait for keys: who gets what, and when. Seeds as for {@link RandomSequencesTest}. */
@Large
class BlockingSequencesTest {
    private static final long SEED = Long.getLong("torc.seed", 1);
    private static final int SEQUENCES = Integer.getInteger("torc.differential.sequences", Effort.of(15, 60));
    private static final int LENGTH = 50;

    @Test
    void waitingClientsGetWhatRedisGivesThem() {
        try (Duel duel = new Duel(Oracle.REDIS.start(), Servers.underTest(), Differences.documented())) {
            compare(duel, SEQUENCES);
        }
    }

    static void compare(Duel duel, int sequences) {
        for (long seed = SEED; seed < SEED + sequences; seed++) {
            Script.Session session = seed % 2 == 0 ? Script.Session.RESP2 : Script.Session.RESP3;
            List<List<String>> commands = new BlockingSequences(seed).sequence(LENGTH);
            if (!duel.runTogether(commands, session).isEmpty()) {
                report(duel, seed, session, commands);
            }
        }
    }

    private static void report(Duel duel, long seed, Script.Session session, List<List<String>> commands) {
        List<List<String>> shortest =
                new Shrinker(fewer -> !duel.runTogether(fewer, session).isEmpty()).shrink(commands);
        fail("replies differ in %s, -Dtorc.seed=%d; shortest form, the clients' names first:\n\n%s\n\n%s"
                .formatted(
                        session,
                        seed,
                        shortest.stream().map(Quoting::join).collect(Collectors.joining("\n")),
                        duel.runTogether(shortest, session)));
    }
}
