package dev.torc.load.wire;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class RespCounterTest {
    private static List<String> count(String stream) throws IOException {
        byte[] bytes = stream.getBytes(StandardCharsets.ISO_8859_1);
        ReplyCounter counter = Protocol.RESP3.newCounter();
        List<String> told = new ArrayList<>();
        counter.scan(
                ByteBuffer.allocateDirect(bytes.length).put(bytes).flip(),
                type -> told.add(type + (type.isError() ? " " + counter.lastError() : "")));
        return told;
    }

    @Test
    void tellsValuesNullsAndErrorsApartAndSkipsPushes() throws IOException {
        assertThat(count("+OK\r\n>2\r\n+invalidate\r\n*1\r\n$1\r\nk\r\n$-1\r\n$2\r\nab\r\n!7\r\nERR bad\r\n"))
                .containsExactly("STATUS", "NULL", "STRING", "BULK_ERROR ERR bad");
    }

    @Test
    void saysThatTheStreamIsBroken() {
        assertThatThrownBy(() -> count("HTTP/1.1 400 Bad Request\r\n")).hasMessageStartingWith("reply stream broken");
    }
}
