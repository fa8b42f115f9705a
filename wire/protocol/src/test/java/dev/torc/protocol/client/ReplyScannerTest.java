package dev.torc.protocol.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.torc.memory.Memory;
import java.lang.foreign.Arena;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ReplyScannerTest {
    /** Replies of every kind, each with what shall be reported of it. */
    private static final String[][] REPLIES = {
        {"+OK\r\n", "STATUS"},
        {"-ERR no such thing\r\n", "ERROR ERR no such thing"},
        {":-42\r\n", "INTEGER"},
        {":9223372036854775807\r\n", "INTEGER"},
        {"$5\r\nhello\r\n", "STRING"},
        {"$0\r\n\r\n", "STRING"},
        {"$-1\r\n", "NULL"},
        {"*-1\r\n", "NULL"},
        {"_\r\n", "NULL"},
        {"$7\r\n+OK\r\n-E\r\n", "STRING"},
        {"*0\r\n", "ARRAY"},
        {"*3\r\n$1\r\na\r\n$-1\r\n:1\r\n", "ARRAY"},
        {"*2\r\n*2\r\n+a\r\n*0\r\n*1\r\n-ERR inside\r\n", "ARRAY"},
        {"%2\r\n+a\r\n:1\r\n+b\r\n*1\r\n_\r\n", "MAP"},
        {"~2\r\n+a\r\n+b\r\n", "SET"},
        {"#t\r\n", "BOOLEAN"},
        {",3.25\r\n", "DOUBLE"},
        {"(123456789012345678901234567890\r\n", "BIG_NUMBER"},
        {"=8\r\ntxt:abcd\r\n", "VERBATIM"},
        {"!9\r\nERR bulky\r\n", "BULK_ERROR ERR bulky"},
        {"|1\r\n+ttl\r\n:10\r\n$3\r\nabc\r\n", "STRING"},
        {">2\r\n+invalidate\r\n*1\r\n$1\r\nk\r\n", "PUSH"},
        {"-WRONGTYPE x\r\n", "ERROR WRONGTYPE x"},
    };

    private static final byte[] STREAM = stream().getBytes(StandardCharsets.ISO_8859_1);

    private static String stream() {
        StringBuilder all = new StringBuilder();
        for (String[] reply : REPLIES) {
            all.append(reply[0]);
        }
        return all.toString();
    }

    private static List<String> expected() {
        List<String> all = new ArrayList<>();
        for (String[] reply : REPLIES) {
            all.add(reply[1]);
        }
        return all;
    }

    /** Feeds the stream in pieces that end at the given places. */
    private static List<String> scan(byte[] stream, int... cuts) throws MalformedReplyException {
        ReplyScanner scanner = new ReplyScanner();
        List<String> told = new ArrayList<>();
        int from = 0;
        for (int i = 0; i <= cuts.length; i++) {
            int to = i < cuts.length ? cuts[i] : stream.length;
            try (Arena arena = Arena.ofConfined()) {
                long address = arena.allocate(Math.max(1, to - from)).address();
                Memory.copy(stream, from, address, to - from);
                for (int at = 0; at < to - from; ) {
                    at += scanner.scan(address + at, to - from - at);
                    if (scanner.isComplete()) {
                        String error = scanner.type().name().contains("ERROR") ? " " + scanner.lastError() : "";
                        told.add(scanner.type() + error);
                    }
                }
            }
            from = to;
        }
        return told;
    }

    @Test
    void everyKindOfReplyIsReportedOnce() throws MalformedReplyException {
        assertThat(scan(STREAM)).isEqualTo(expected());
    }

    @Test
    void repliesCutAtAnyByteAreTheSame() throws MalformedReplyException {
        for (int cut = 0; cut <= STREAM.length; cut++) {
            assertThat(scan(STREAM, cut)).as("cut at %d", cut).isEqualTo(expected());
        }
    }

    @Test
    void repliesThatComeByteByByteAreTheSame() throws MalformedReplyException {
        int[] cuts = new int[STREAM.length];
        for (int i = 0; i < cuts.length; i++) {
            cuts[i] = i;
        }
        assertThat(scan(STREAM, cuts)).isEqualTo(expected());
    }

    @Test
    void anIncompleteReplyIsNotReported() throws MalformedReplyException {
        assertThat(scan("*2\r\n+a\r\n$3\r\nab".getBytes(StandardCharsets.ISO_8859_1)))
                .isEmpty();
    }

    @Test
    void ofALongErrorTheBeginningIsKept() throws MalformedReplyException {
        String error = "ERR " + "x".repeat(1000);
        assertThat(scan(("-" + error + "\r\n").getBytes(StandardCharsets.ISO_8859_1)))
                .containsExactly("ERROR " + error.substring(0, 200));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "HTTP/1.1 400 Bad Request\r\n",
                "$abc\r\n",
                "$\r\n",
                "*1x\r\n",
                "+OK\rX",
                "$3\rX",
                ":99999999999999999999\r\n",
                "$9999999999999999999\r\n",
                ":--1\r\n"
            })
    void bytesThatAreNoReplyAreRefused(String bytes) {
        assertThatThrownBy(() -> scan(bytes.getBytes(StandardCharsets.ISO_8859_1)))
                .isInstanceOf(MalformedReplyException.class);
    }
}
