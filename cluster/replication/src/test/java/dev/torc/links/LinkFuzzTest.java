package dev.torc.links;

import static org.assertj.core.api.Assertions.assertThat;

import com.code_intelligence.jazzer.junit.FuzzTest;
import dev.torc.journal.Checksum;
import dev.torc.memory.Memory;
import dev.torc.memory.PageHeap;
import java.io.ByteArrayInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.lang.foreign.Arena;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;

/** Both ends of a link understand arbitrary bytes, or refuse them with the exception that is made for that. */
class LinkFuzzTest {
    private static final PageHeap PAGES = new PageHeap(4L << 30);

    @FuzzTest(maxDuration = "2m")
    void arbitraryBytesAreAMessageOrRefused(byte[] input) throws IOException {
        receive(input);
        for (MessageType type : MessageType.values()) {
            receive(message(type, input));
        }
    }

    private static void receive(byte[] bytes) throws IOException {
        try (Inbox inbox = new Inbox(new ByteArrayInputStream(bytes), PAGES)) {
            while (true) {
                switch (inbox.next()) {
                    case START ->
                        assertThat(Start.read(inbox.body(), inbox.length()).position())
                                .isNotNegative();
                    case HEARTBEAT -> Heartbeat.read(inbox.body(), inbox.length());
                    case CHANGES -> Changes.read(inbox.body(), inbox.length());
                    case HOLD -> HoldNumber.read(inbox.body(), inbox.length());
                    case FRAMES, SLICE, COPIED -> {}
                }
            }
        } catch (LinkException e) {
            assertThat(e.getMessage()).isNotEmpty();
        } catch (EOFException e) {
            assertThat(e.getMessage()).startsWith("the connection was closed");
        }
    }

    /** Returns a message with a valid header, so that the fuzzer reaches the code behind it. */
    private static byte[] message(MessageType type, byte[] body) {
        try (Arena arena = Arena.ofConfined()) {
            long at = arena.allocate(Header.BYTES + body.length + 1L, 8).address();
            Memory.copy(body, 0, at + Header.BYTES, body.length);
            Header.write(at, type, 0, 1, new Checksum().of(at + Header.BYTES, body.length), body.length);
            return Memory.toArray(at, Header.BYTES + body.length);
        }
    }

    @FuzzTest(maxDuration = "1m")
    void arbitraryTextIsARequestOrRefused(byte[] input) {
        List<String> words = Arrays.asList(new String(input, StandardCharsets.ISO_8859_1).split(" ", -1));
        try {
            FollowRequest request = FollowRequest.parse(words);
            assertThat(request.position()).isNotNegative();
        } catch (LinkException e) {
            assertThat(e.getMessage()).contains("expected");
        }
    }
}
