package dev.torc.acceptance.differential;

import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.acceptance.ssd.SsdValues;
import dev.torc.peers.Large;
import dev.torc.peers.RespConnection;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Compares Redis with a server that compresses every string and hash before the next command. */
@Large
class CompressedScriptsTest {
    private static final List<String> FILES = List.of(
            "strings",
            "counters",
            "newer-strings",
            "lcs",
            "hashes",
            "expiring-fields",
            "keys",
            "bitmaps",
            "dump",
            "sort",
            "transactions",
            "object",
            "hyperloglog",
            "scripts");

    @Test
    void compressedValuesGetTheSameRepliesAsInRedis() throws IOException {
        ProcessServer server = ProcessServer.torc("--compression", "forced");
        try (Duel duel = new Duel(Oracle.REDIS.start(), server, Differences.documented())) {
            List<String> failures =
                    new ArrayList<>(new RandomSequences(duel).failures(Long.getLong("torc.seed", 1), 150));
            for (String file : FILES) {
                for (Script script : ScriptReader.read(file + ".script")) {
                    if (script.oracle() == Oracle.REDIS) {
                        duel.run(script.steps(), script.sessions().getFirst())
                                .forEach(mismatch -> failures.add(script.source() + ": " + mismatch));
                    }
                }
            }
            assertThat(failures).isEmpty();
            try (RespConnection client = new RespConnection(server.host(), server.port())) {
                assertThat(SsdValues.figure(client, "compression_reads")).isGreaterThan(100);
            }
        }
    }
}
