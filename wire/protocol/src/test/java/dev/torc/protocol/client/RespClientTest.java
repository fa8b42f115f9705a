package dev.torc.protocol.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.io.SequenceInputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class RespClientTest {
    private final ByteArrayOutputStream sent = new ByteArrayOutputStream();

    private RespClient client(String... input) {
        List<InputStream> pieces = new ArrayList<>();
        for (String piece : input) {
            pieces.add(
                    piece.equals("silence")
                            ? new SilentStream()
                            : new ByteArrayInputStream(piece.getBytes(StandardCharsets.UTF_8)));
        }
        return new RespClient(new SequenceInputStream(Collections.enumeration(pieces)), sent, () -> {}, 10_000);
    }

    /** A socket that gives up once. */
    private static final class SilentStream extends InputStream {
        private boolean gaveUp;

        @Override
        public int read() throws IOException {
            if (gaveUp) {
                return -1;
            }
            gaveUp = true;
            throw new InterruptedIOException("Read timed out");
        }

        @Override
        public int read(byte[] into, int from, int length) throws IOException {
            return read();
        }
    }

    @Test
    void anEncodedReplyAllocatesAboutTwiceItsSize() throws IOException {
        String value = "0123456789".repeat(110_000);
        String start = "*2\r\n:7\r\n$" + value.length() + "\r";
        long[] allocated = {0};

        byte[] reply = client(start, "\n" + value, "\r\n").receiveEncoded((bytes, _) -> allocated[0] += bytes);

        assertThat(reply).asString(StandardCharsets.UTF_8).isEqualTo(start + "\n" + value + "\r\n");
        assertThat(allocated[0]).isBetween(2L * reply.length, 2L * reply.length + (64 << 10));
    }

    @Test
    void writesCommandsWithLengthsInBytes() throws IOException {
        client("+OK\r\n").call("SET", "größe", "");

        assertThat(sent.toString(StandardCharsets.UTF_8)).isEqualTo("*3\r\n$3\r\nSET\r\n$7\r\ngröße\r\n$0\r\n\r\n");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "+OK~|STATUS|OK",
                ":-12~|INTEGER|-12",
                "$3~a b~|STRING|a b",
                "$0~~|STRING|''",
                "$-1~|NULL|null",
                "*-1~|NULL|null",
                "_~|NULL|null",
                ",1.5~|DOUBLE|1.5",
                "#t~|BOOLEAN|t",
                "(123456789012345678901234567890~|BIG_NUMBER|123456789012345678901234567890",
                "=7~txt:one~|VERBATIM|txt:one",
                "!7~ERR bad~|BULK_ERROR|-ERR bad",
                "*2~:1~*1~+x~|ARRAY|[1, [x]]",
                "%1~+a~:1~|MAP|[a, 1]",
                "*0~|ARRAY|[]"
            })
    void readsEveryType(String bytes, RespType type, String text) throws IOException {
        RespValue value = client(bytes.replace("~", "\r\n")).receive();

        assertThat(value.type()).isEqualTo(type);
        assertThat(value).hasToString(text);
    }

    @Test
    void dropsAttributesBeforeAValue() throws IOException {
        RespValue value = client("|1\r\n+ttl\r\n:3\r\n~1\r\n:5\r\n").receive();

        assertThat(value.type()).isEqualTo(RespType.SET);
        assertThat(value.item(0).integer()).isEqualTo(5);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "hello\r\n",
                "$x\r\n",
                "$\r\n",
                "$-2\r\n",
                "$1\r\nabc\r\n",
                "+OK\n",
                "$10001\r\n",
                "*2000000000\r\n",
                "$99999999999\r\n"
            })
    void refusesWhatIsNoReplyOrTooLong(String bytes) {
        RespClient client = client(bytes);

        assertThatThrownBy(client::receive).isInstanceOf(MalformedReplyException.class);
        assertThatThrownBy(() -> client.send("PING")).hasMessageContaining("broke");
    }

    @Test
    void countsNestedValuesAgainstTheLimitOfOneReply() throws IOException {
        String strings = "$4000\r\n" + "x".repeat(4000) + "\r\n";
        RespClient client = client("*2\r\n" + strings + strings, "*3\r\n" + strings + strings + strings);

        assertThat(client.receive().items()).hasSize(2);
        assertThatThrownBy(client::receive).hasMessageContaining("more than 10000 bytes");
    }

    @Test
    void refusesRepliesNestedWithoutEnd() {
        assertThatThrownBy(client("*1\r\n".repeat(100))::receive).hasMessageContaining("nested");
    }

    @Test
    void throwsAnErrorThatAnswersACallAndGoesOn() throws IOException {
        RespClient client = client("-MOVED 5 127.0.0.1:7001\r\n+PONG\r\n");

        assertThatThrownBy(() -> client.call("GET", "a"))
                .isInstanceOfSatisfying(
                        ErrorReplyException.class, e -> assertThat(e.code()).isEqualTo("MOVED"))
                .hasMessage("MOVED 5 127.0.0.1:7001");
        assertThat(client.call("PING").text()).isEqualTo("PONG");
    }

    @Test
    void givesRepliesOfAPipelineInOrder() throws IOException {
        RespClient client = client(":1\r\n-ERR no\r\n:3\r\n");
        client.send("INCR", "a");
        client.send("INCR", "b");
        client.send("INCR", "a");

        assertThat(client.receive().integer()).isEqualTo(1);
        assertThat(client.receive().isError()).isTrue();
        assertThat(client.receive().integer()).isEqualTo(3);
    }

    @Test
    void doesNotTakeALateReplyForThatOfTheNextCall() throws IOException {
        RespClient client = client("silence", "$4\r\nlate\r\n$3\r\nnew\r\n");

        assertThatThrownBy(() -> client.call("GET", "a")).isInstanceOf(InterruptedIOException.class);
        assertThat(client.call("GET", "b").text()).isEqualTo("new");
    }

    @Test
    void isOfNoUseAfterSilenceWithinAReply() {
        RespClient client = client("$4\r\nla", "silence", "te\r\n");

        assertThatThrownBy(() -> client.call("GET", "a"))
                .isNotInstanceOf(InterruptedIOException.class)
                .hasMessageContaining("stopped in the middle");
        assertThatThrownBy(() -> client.call("GET", "b")).hasMessageContaining("broke");
    }

    @Test
    void tellsAClosedConnection() {
        assertThatThrownBy(client("")::receive).isInstanceOf(EOFException.class);
        assertThatThrownBy(client("*2\r\n:1\r\n")::receive).isInstanceOf(EOFException.class);
    }

    @Test
    void handsPushesToTheirListenerBetweenReplies() throws IOException {
        RespClient client = client(">2\r\n+invalidate\r\n*1\r\n$1\r\na\r\n+OK\r\n");
        List<String> pushes = new ArrayList<>();
        client.onPush(push -> pushes.add(push.toString()));

        assertThat(client.call("SET", "b", "1").text()).isEqualTo("OK");
        assertThat(pushes).containsExactly("[invalidate, [a]]");
    }

    @Test
    void findsValuesOfMapsInBothVersions() throws IOException {
        RespClient client = client("%2\r\n+a\r\n:1\r\n+b\r\n:2\r\n*4\r\n+a\r\n:1\r\n+b\r\n:2\r\n");

        assertThat(client.receive().get("b")).hasToString("2");
        assertThat(client.receive().get("b")).hasToString("2");
    }

    @Test
    void refusesToReadOneTypeAsAnother() throws IOException {
        RespValue text = client("+OK\r\n").receive();

        assertThatThrownBy(text::items).hasMessage("the reply OK (expected: an array)");
        assertThatThrownBy(text::integer).hasMessage("the reply OK (expected: an integer)");
        assertThatThrownBy(() -> client("*1\r\n:1\r\n").receive().item(1)).isInstanceOf(MalformedReplyException.class);
    }
}
