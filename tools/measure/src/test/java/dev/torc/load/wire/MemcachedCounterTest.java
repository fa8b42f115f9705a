package dev.torc.load.wire;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class MemcachedCounterTest {
    private static final String[] LINES = {
        "STORED",
        "VALUE key 0 5",
        "hello",
        "END",
        "END",
        "VALUE a 0 0",
        "",
        "VALUE b 7 6 99",
        "END\r\nx",
        "END",
        "NOT_FOUND",
        "43",
        "ERROR",
        "SERVER_ERROR object too large for cache",
        "STAT pid 1",
        "STAT uptime 2",
        "END",
        "DELETED"
    };

    private static final byte[] STREAM = (String.join("\r\n", LINES) + "\r\n").getBytes(StandardCharsets.ISO_8859_1);

    private static final List<String> EXPECTED = List.of(
            "STRING",
            "STRING",
            "NULL",
            "STRING",
            "NULL",
            "STRING",
            "ERROR ERROR",
            "ERROR SERVER_ERROR object too large for cache",
            "STRING",
            "STRING");

    private static List<String> scan(byte[] stream, int cut) throws IOException {
        ReplyCounter scanner = Protocol.MEMCACHED.newCounter();
        List<String> told = new ArrayList<>();
        ReplyCounter.Sink sink = type -> told.add(type + (type.isError() ? " " + scanner.lastError() : ""));
        ByteBuffer direct = ByteBuffer.allocateDirect(stream.length).put(stream);
        scanner.scan(direct.slice(0, cut), sink);
        scanner.scan(direct.slice(cut, stream.length - cut), sink);
        return told;
    }

    @Test
    void repliesCutAtAnyByteAreTheSame() throws IOException {
        for (int cut = 0; cut <= STREAM.length; cut++) {
            assertThat(scan(STREAM, cut)).as("cut at %d", cut).isEqualTo(EXPECTED);
        }
    }

    @Test
    void bytesThatAreNoReplyAreRefused() {
        assertThatThrownBy(() -> scan("VALUE a 0 x\r\n".getBytes(StandardCharsets.ISO_8859_1), 0))
                .hasMessageContaining("no number");
        assertThatThrownBy(() -> scan("END\n".getBytes(StandardCharsets.ISO_8859_1), 0))
                .hasMessageContaining("CR LF");
        assertThatThrownBy(() -> scan("X".repeat(70_000).getBytes(StandardCharsets.ISO_8859_1), 0))
                .hasMessageContaining("a line of more than");
    }
}
