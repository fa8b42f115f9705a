package dev.torc.acceptance.failover;

import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.acceptance.Build;
import dev.torc.peers.Large;
import dev.torc.peers.Nightly;
import dev.torc.peers.Programs;
import java.nio.file.Path;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * A cluster has random faults, alone and in pairs, while clients read and write. No client may see anything that one
 * cache could not have shown it, except that a failover may lose fills. The test suite plays the same two pairs each
 * time. {@code -Dtorc.faults=100} plays as many random ones, after each fault alone, and writes
 * docs/reliability/REPORT.md.
 */
@Large
class RandomFaultsTest {
    private static final int PAIRS = Integer.getInteger("torc.faults", 0);

    /** The default seed plays half-open links while slots move, then kills a primary with a full disk. */
    private static final long SHORT_SEED = 3775;

    private static final String TEXT = """
            Generated, on %s, with seed %d:

            ```
            ./torc test RandomFaultsTest -Dtorc.faults=%d
            ```

            A cluster of two shards with a replica each, every node and manager a process, has each of these faults alone,
            then random pairs of them:

            %s

            A fault lasts up to six seconds, twice the lease. Six clients read, write and delete the same 12 keys
            meanwhile, each value once, and a seventh sends FLUSHALL. Afterwards all copies of a shard must have the same
            digest. What the clients saw is checked for each key: with `min-replicas-to-ack` it must be
            linearizable. The same holds with default settings, except that the six cache entries may be missing, and
            that a read may show a write which is never acknowledged. The other six keys are state.

            | mode | rounds | commands | inconclusive histories | invalid histories |
            |---|---|---|---|---|
            %s
            """;

    @Test
    void clientsSeeWhatOneCacheCouldShow(@TempDir Path strict, @TempDir Path defaults) throws Exception {
        long seed = Long.getLong("torc.seed", PAIRS == 0 ? SHORT_SEED : System.nanoTime());
        List<String> rows = new ArrayList<>();
        List<String> wrong = new ArrayList<>();
        for (boolean isStrict : PAIRS == 0 ? new boolean[] {false} : new boolean[] {false, true}) {
            try (FaultRounds faults = new FaultRounds(isStrict ? strict : defaults, isStrict, false, seed)) {
                if (PAIRS > 0) {
                    faults.playEach();
                }
                for (int i = 0; i < Math.max(PAIRS, 2); i++) {
                    faults.playPair();
                }
                rows.add(faults.row());
                wrong.addAll(faults.wrong());
            }
        }
        if (PAIRS > 0) {
            String faults = Fault.GENERAL.stream().map(fault -> "- " + fault).collect(Collectors.joining("\n"));
            String text =
                    String.format(Locale.ROOT, TEXT, LocalDate.now(), seed, PAIRS, faults, String.join("\n", rows));
            Report.write("Random faults", text);
        }
        assertThat(wrong).isEmpty();
    }

    /** Plays each fault alone, and then pairs. {@code -Dtorc.only='older node|.*clock'} selects single faults. */
    @Nightly
    @Test
    @Timeout(3600)
    void readsAtAllNodesAreLinearizableWithLocalReads(@TempDir Path home) throws Exception {
        Build.assumeHistory();
        Programs.require("faketime", "faketime");
        long seed = Long.getLong("torc.seed", PAIRS == 0 ? SHORT_SEED : System.nanoTime());
        String only = System.getProperty("torc.only");
        try (FaultRounds faults = new FaultRounds(home, true, true, seed)) {
            for (Fault fault : Fault.values()) {
                if (only == null || fault.toString().matches(only)) {
                    faults.play(List.of(fault));
                }
            }
            for (int i = 0; only == null && i < Math.max(PAIRS, 2); i++) {
                faults.playPair();
            }
            System.out.println(faults.row());
            assertThat(faults.wrong()).isEmpty();
        }
    }
}
