package dev.torc.proxy;

import static org.assertj.core.api.Assertions.assertThat;

import com.code_intelligence.jazzer.junit.FuzzTest;
import dev.torc.memory.Memory;
import dev.torc.protocol.client.MalformedReplyException;
import dev.torc.protocol.client.MemcachedScanner;
import dev.torc.protocol.client.ReplyEnds;
import dev.torc.protocol.client.ReplyScanner;
import java.lang.foreign.Arena;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;

/**
 * Nodes may send arbitrary bytes in pieces of any length. The scanner finds the same replies for any pieces, and never
 * reads beyond them.
 */
class ReplyScannerFuzzTest {
    private static final String[] REPLIES = {
        "+OK\r\n",
        "-ERR no\r\n",
        ":-12\r\n",
        "$-1\r\n",
        "$0\r\n\r\n",
        "$5\r\n\r\n$1\r\r\n",
        "*-1\r\n",
        "*0\r\n",
        "*2\r\n*1\r\n:1\r\n$1\r\na\r\n",
        "%2\r\n+a\r\n:1\r\n+b\r\n*0\r\n",
        "~1\r\n#t\r\n",
        ">2\r\n+message\r\n_\r\n",
        "|1\r\n+ttl\r\n:3600\r\n*1\r\n,1.5\r\n",
        "(3492890328409238509324850943850943825024385\r\n",
        "=7\r\ntxt:abc\r\n",
        "!3\r\nERR\r\n"
    };

    private static final String[] MEMCACHED_REPLIES = {
        "END\r\n",
        "STORED\r\n",
        "VALUE a 0 5\r\nEND\r\n\r\nEND\r\n",
        "VALUE a\rb 0 0 17\r\n\r\nVALUE b 1 2\r\n\r\n\r\nEND\r\n",
        "VALUE a 0 1\r\nx\r\nSERVER_ERROR out of memory\r\n",
        "VA 4 ka O1\r\nHD\r\n\r\n",
        "VA 0\r\n\r\n",
        "HD\r\n",
        "VERSION 1.6.18\r\n",
        "ME a exp=-1\r\n",
        "18446744073709551615\r\n"
    };

    @FuzzTest(maxDuration = "2m")
    void piecesGiveTheSameRepliesAsTheWhole(byte[] input) {
        check(input, new Random(input.length), ReplyScanner::new);
        check(input, new Random(input.length), MemcachedScanner::new);
    }

    @Test
    void findsTheEndOfEachReplyHoweverItIsCut() {
        findsEnds(REPLIES, ReplyScanner::new);
        findsEnds(MEMCACHED_REPLIES, MemcachedScanner::new);
    }

    private static void findsEnds(String[] replies, Supplier<ReplyEnds> scanners) {
        long seed = Long.getLong("torc.seed", 1);
        Random random = new Random(seed);
        for (int run = 0; run < 1_000; run++) {
            StringBuilder stream = new StringBuilder();
            List<Integer> lengths = new ArrayList<>();
            for (int i = random.nextInt(8); i >= 0; i--) {
                String reply = replies[random.nextInt(replies.length)];
                stream.append(reply);
                lengths.add(reply.length());
            }
            assertThat(check(stream.toString().getBytes(StandardCharsets.ISO_8859_1), random, scanners))
                    .as("seed %d: %s", seed, stream)
                    .isEqualTo(lengths);
        }
    }

    /** Returns the lengths of the replies. A malformed reply counts as -1 and ends the list. */
    private static List<Integer> check(byte[] input, Random cuts, Supplier<ReplyEnds> scanners) {
        List<Integer> whole = lengths(input, null, scanners.get());
        assertThat(lengths(input, cuts, scanners.get())).isEqualTo(whole);
        return whole;
    }

    private static List<Integer> lengths(byte[] input, Random cuts, ReplyEnds scanner) {
        List<Integer> lengths = new ArrayList<>();
        int begin = 0;
        int from = 0;
        int to = cuts == null ? input.length : 0;
        while (true) {
            // This memory has exactly the size of the input, so reading beyond it gives different results in each run.
            try (Arena arena = Arena.ofConfined()) {
                long address = arena.allocate(Math.max(1, to - from)).address();
                Memory.copy(input, from, address, to - from);
                from += scanner.scan(address, to - from);
                assertThat(from).isLessThanOrEqualTo(to);
                if (scanner.isComplete()) {
                    lengths.add(from - begin);
                    begin = from;
                } else if (to == input.length) {
                    return lengths;
                } else {
                    assertThat(from).isEqualTo(to);
                    assertThat(scanner.missing()).isPositive();
                    to += 1 + (cuts == null ? 0 : cuts.nextInt(Math.min(5, input.length - to)));
                }
            } catch (MalformedReplyException e) {
                lengths.add(-1);
                return lengths;
            }
        }
    }
}
