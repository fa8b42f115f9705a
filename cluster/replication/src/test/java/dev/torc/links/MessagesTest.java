package dev.torc.links;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.torc.journal.Checksum;
import dev.torc.journal.Epoch;
import dev.torc.journal.EpochTable;
import dev.torc.memory.Memory;
import dev.torc.memory.PageHeap;
import dev.torc.store.hashing.SlotSet;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.net.SocketTimeoutException;
import java.nio.channels.Channels;
import java.nio.channels.Pipe;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MessagesTest {
    private static final EpochTable EPOCHS =
            EpochTable.EMPTY.begin(new Epoch(1, 17), 0).begin(new Epoch(4, -5), 4096);

    private final PageHeap pages = new PageHeap(1L << 30);

    private byte[] heartbeat() {
        return heartbeat(null);
    }

    private byte[] heartbeat(Heartbeat.@Nullable Reads reads) {
        try (Buffer body = new Buffer(pages);
                Buffer message = new Buffer(pages)) {
            new Heartbeat(4096, 100, 1_700_000_000_000L, -5, reads).write(body);
            Header.write(
                    message.extend(Header.BYTES),
                    MessageType.HEARTBEAT,
                    Header.ACKNOWLEDGE,
                    4,
                    new Checksum().of(body.address(), body.length()),
                    body.length());
            message.append(body.address(), body.length());
            return Memory.toArray(message.address(), (int) message.length());
        }
    }

    /**
     * Compares with the stored message of version 1. If this fails, the protocol has changed and needs a new version.
     */
    @Test
    void messagesAreAsDocumented() throws IOException {
        assertThat(HexFormat.of().formatHex(heartbeat()))
                .matches("05010000" + "[0-9a-f]{8}" + "2000000000000000" + "0400000000000000" + "0010000000000000"
                        + "6400000000000000" + "0068e5cf8b010000" + "fbffffffffffffff");
        try (Inbox inbox = new Inbox(new ByteArrayInputStream(heartbeat()), pages)) {
            assertThat(inbox.next()).isEqualTo(MessageType.HEARTBEAT);
            assertThat(inbox.asksToAcknowledge()).isTrue();
            assertThat(inbox.epoch()).isEqualTo(4);
            assertThat(Heartbeat.read(inbox.body(), inbox.length()))
                    .isEqualTo(new Heartbeat(4096, 100, 1_700_000_000_000L, -5, null));
        }
    }

    private byte[] slices(int count, int length) {
        ByteArrayOutputStream all = new ByteArrayOutputStream();
        try (Buffer message = new Buffer(pages)) {
            long body = message.extend(Header.BYTES + length) + Header.BYTES;
            for (int i = 0; i < count; i++) {
                Memory.fill(body, length, i);
                Header.write(message.address(), MessageType.SLICE, 0, 4, new Checksum().of(body, length), length);
                all.writeBytes(Memory.toArray(message.address(), (int) message.length()));
            }
        }
        return all.toByteArray();
    }

    @Test
    void anotherThreadReadsAheadUntilItIsEnded() throws IOException {
        Thread link = Thread.currentThread();
        long[] readByLink = {0};
        InputStream in = new ByteArrayInputStream(slices(100, 50_001)) {
            @Override
            public synchronized int read(byte[] bytes, int offset, int length) {
                readByLink[0] += Thread.currentThread().equals(link) ? 1 : 0;
                return super.read(bytes, offset, length);
            }
        };
        try (Inbox inbox = new Inbox(in, pages)) {
            inbox.readAhead();
            for (int i = 0; i < 100; i++) {
                assertThat(inbox.next()).isEqualTo(MessageType.SLICE);
                assertThat(Memory.getByte(inbox.body() + inbox.length() - 1)).isEqualTo((byte) i);
                if (i == 30) {
                    assertThat(readByLink[0]).isZero();
                    inbox.endReadingAhead();
                }
            }
            assertThat(readByLink[0]).isPositive();
            assertThat(inbox.hasMore()).isFalse();
        }
    }

    @Test
    void theEndOfAConnectionThatIsReadAheadComesBehindItsMessages() throws IOException {
        try (Inbox inbox = new Inbox(new ByteArrayInputStream(slices(2, 100)), pages)) {
            inbox.readAhead();
            inbox.next();
            inbox.next();
            assertThatThrownBy(inbox::next).isInstanceOf(EOFException.class);
        }
    }

    @Test
    void readingAheadGivesUpOnASilentPrimary() throws IOException {
        Pipe silent = Pipe.open();
        try (Pipe.SinkChannel _ = silent.sink();
                Pipe.SourceChannel channel = silent.source();
                Inbox inbox = new Inbox(Channels.newInputStream(channel), channel, 1, pages)) {
            inbox.readAhead();
            assertThatThrownBy(inbox::next).isInstanceOf(SocketTimeoutException.class);
        }
    }

    @Test
    void aHeartbeatInAClusterHasAPartAboutReads() throws IOException {
        Heartbeat.Reads reads = new Heartbeat.Reads(-9, 12, 3, true);
        byte[] message = heartbeat(reads);

        assertThat(HexFormat.of().formatHex(message))
                .endsWith("fbffffffffffffff" + "f7ffffffffffffff" + "0c00000000000000" + "0300000000000000"
                        + "0100000000000000");
        try (Inbox inbox = new Inbox(new ByteArrayInputStream(message), pages)) {
            inbox.next();
            assertThat(Heartbeat.read(inbox.body(), inbox.length()).reads()).isEqualTo(reads);
        }
    }

    @Test
    void flippedBitsAndCutMessagesAreNoticed() {
        byte[] good = heartbeat();
        for (int bit = 0; bit < 8 * good.length; bit++) {
            byte[] bad = good.clone();
            bad[bit / 8] ^= (byte) (1 << bit % 8);
            boolean unprotected = bit / 8 == 1 && bit % 8 < 2 || bit / 8 >= 16 && bit / 8 < 24;
            if (!unprotected) { // a wrong flag is harmless, and the receiver checks the number of the epoch
                assertThatThrownBy(() -> read(bad)).as("bit " + bit).isInstanceOf(IOException.class);
            }
        }
        for (int length = 0; length < good.length; length++) {
            byte[] cut = Arrays.copyOf(good, length);
            assertThatThrownBy(() -> read(cut))
                    .isInstanceOf(IOException.class)
                    .hasMessageStartingWith("the connection");
        }
    }

    private void read(byte[] bytes) throws IOException {
        try (Inbox inbox = new Inbox(new ByteArrayInputStream(bytes), pages)) {
            if (inbox.next() != MessageType.HEARTBEAT) {
                throw new LinkException("another type");
            }
        }
    }

    @Test
    void startAndRequestAreReadAsWritten() throws IOException {
        Start start = new Start(Start.Mode.COPY, 3, 4, 4096, 5, EPOCHS);
        try (Buffer buffer = new Buffer(pages)) {
            start.write(buffer);
            assertThat(Start.read(buffer.address(), buffer.length())).isEqualTo(start);
        }
        FollowRequest request = new FollowRequest(
                "a-1", "", 6380, 100, 4096, EPOCHS, new FollowRequest.Copy(9, List.of(-3L, 5L, 7L)), true, 3);
        assertThat(FollowRequest.parse(request.arguments())).isEqualTo(request);
    }

    @Test
    void aRequestForSlotsIsReadAsWritten() throws IOException {
        FetchRequest request =
                new FetchRequest("move-1", SlotSet.parse("0-99,200"), 5, 6, 1000, new FetchRequest.Rest(-7, 8), 3);
        assertThat(FetchRequest.parse(request.arguments())).isEqualTo(request);
        assertThatThrownBy(() -> FetchRequest.parse(List.of("version", "1", "move", "m", "slots", "")))
                .isInstanceOf(LinkException.class)
                .hasMessage("move 'm' of slots '' (expected: a name, and slots)");
    }

    /** After such an epoch there would be no numbers for the next ones. */
    @Test
    void anEpochNearTheLastNumberIsRefused() {
        for (long number : new long[] {Long.MAX_VALUE, (1L << 62) + 1, -1}) {
            EpochTable epochs = EpochTable.EMPTY.begin(new Epoch(number, 1), 0);
            try (Buffer buffer = new Buffer(pages)) {
                new Start(Start.Mode.COPY, 3, 4, 4096, 5, epochs).write(buffer);
                assertThatThrownBy(() -> Start.read(buffer.address(), buffer.length()))
                        .isInstanceOf(LinkException.class)
                        .hasMessageStartingWith("epoch " + number);
            }
        }
    }

    @Test
    void anotherVersionIsRefused() {
        assertThatThrownBy(() -> FollowRequest.parse(List.of("version", "2")))
                .hasMessage("replication protocol 2 (expected: 1)");
    }

    @ParameterizedTest
    @CsvSource({
        "position, -1, position -1",
        "port, 65536, port 65536",
        "formats, -1, formats -1",
        "epochs, 1:2, 3 numbers",
        "copy, 1, 2 numbers",
        "stripes, x, a number"
    })
    void aMalformedRequestIsRefusedWithItsFault(String name, String value, String fault) {
        List<String> words = List.of("version", "1", "position", "0", "port", "1", "priority", "1", name, value);

        assertThatThrownBy(() -> FollowRequest.parse(words))
                .isInstanceOf(LinkException.class)
                .hasMessageContaining(fault);
    }
}
