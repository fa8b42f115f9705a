package dev.torc.protocol.memcached;

import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.memory.Memory;
import java.lang.foreign.Arena;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

class MemcachedParserTest {
    private static final List<String> SAMPLES = List.of(
            "get a\r\n",
            "get a  bb ccc\n",
            "gat 10 a b\r\n",
            "set key 5 0 3\r\nabc\r\n",
            "set key 5 0 3 noreply\r\na\nc\r\n",
            "set key 5 0 3\r\nabcde\r\n",
            "set key x 0 3\r\nabc\r\n",
            "cas key 1 2 0 77\r\n\r\n",
            "set key 0 0 2000\r\n" + "x".repeat(2000) + "\r\n",
            "incr n 18446744073709551615\r\n",
            "mg key v t O1\r\n",
            "ms key 2 T0 F7\r\nab\r\n",
            "ms key 2 zz\r\nab\r\n",
            "ms a2V5 1 b\r\nx\r\n",
            "mn\r\n",
            "\r\n",
            "delete key 0 noreply\r\n");

    @Test
    void findsKeysAndData() {
        assertThat(Conversation.read("get a  bb ccc\r\nset k 1 2 3\r\nx\ny\r\ngat 5 a b\r\n"))
                .containsExactly("get a bb ccc", "set k = x\ny", "gat a b");
        assertThat(Conversation.read("ms a2V5 1 b\r\nx\r\nmd k q\r\nmn\r\n"))
                .containsExactly("meta_set key = x", "meta_delete k", "meta_noop ");
    }

    @Test
    void aWrongLineHasNoDataUnlessItsLengthIsKnown() {
        assertThat(Conversation.read("set k x 0 1\r\na\r\n"))
                .containsExactly("set CLIENT_ERROR bad command line format", "unknown ERROR");
        assertThat(Conversation.read("ms k 1 z\r\na\r\nmn\r\n"))
                .containsExactly("meta_set CLIENT_ERROR invalid flag", "meta_noop ");
    }

    @Test
    void dataThatIsTooLongIsSkipped() {
        assertThat(Conversation.read("set k 0 0 2000\r\n" + "get a\r\n".repeat(2000 / 7) + "xxxxx\r\nget b\r\n"))
                .containsExactly("set TOO_LARGE", "get b");
    }

    @Test
    void aLongLineIsHostileUnlessItGetsManyKeys() {
        assertThat(Conversation.read("x".repeat(3000))).containsExactly("hostile");
        assertThat(Conversation.read("GET / HTTP/1.1\r\n")).containsExactly("hostile");
        String keys = " key".repeat(2000);
        assertThat(Conversation.read("get" + keys + "\r\n")).containsExactly("get" + keys);
        assertThat(Conversation.read("get " + "k".repeat(251) + "\r\n"))
                .containsExactly("get CLIENT_ERROR bad command line format");
    }

    @Test
    void piecesOfAnyLengthComeToTheSame() {
        long seed = System.nanoTime();
        Random random = new Random(seed);
        for (int run = 0; run < 500; run++) {
            StringBuilder input = new StringBuilder();
            for (int i = 0; i < 10; i++) {
                input.append(SAMPLES.get(random.nextInt(SAMPLES.size())));
            }
            String all = input.toString();
            assertThat(Conversation.read(all, 1 + random.nextInt(40), random))
                    .as("seed " + seed + ", run " + run)
                    .isEqualTo(Conversation.read(all));
        }
    }

    @Test
    void aLineOfOneKeyComesFromALineOfMany() {
        assertThat(lineOfSecondKey("gets  a bb c")).isEqualTo("gets bb");
        assertThat(lineOfSecondKey("gat 30 a bb")).isEqualTo("gat 30 bb");
    }

    private static String lineOfSecondKey(String line) {
        try (Arena arena = Arena.ofConfined()) {
            long address = arena.allocateFrom(line).address();
            long to = arena.allocate(MemcachedRequest.KEY_LINE_MAX).address();
            MemcachedRequest request = new MemcachedRequest();
            request.read(address, line.length());
            assertThat(request.nextKey()).isTrue();
            return Memory.toLatin1(to, request.putLineOfKey(to));
        }
    }

    @Test
    void skippedDataStaysSkippedWhenTheRequestBehindItComesAgain() {
        try (Arena arena = Arena.ofConfined()) {
            MemcachedParser parser = new MemcachedParser();
            MemcachedRequest request = new MemcachedRequest();
            String line = "set k 0 0 9\r\n";
            assertThat(parser.parse(request, arena.allocateFrom(line).address(), line.length(), 1))
                    .isEqualTo(MemcachedParser.Outcome.TOO_LARGE);
            String rest = "flush_all\r\nget a\r\n";
            for (int attempt = 0; attempt < 3; attempt++) {
                parser.parse(request, arena.allocateFrom(rest).address(), rest.length(), 1);
                assertThat(request.verb()).isEqualTo(Verb.GET);
                parser.again();
            }
        }
    }
}
