package dev.torc.values;

import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.memory.Memory;
import dev.torc.memory.PageHeap;
import dev.torc.values.stream.Group;
import dev.torc.values.stream.Pending;
import dev.torc.values.stream.Producers;
import dev.torc.values.stream.Stream;
import dev.torc.values.stream.StreamId;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The rows of streams lie in journals: their bytes stay what they are. See docs/format/collections.md. */
class StreamRowsTest {
    private static final long MS = 1_700_000_000_000L;

    @Test
    void areWrittenAsEver() {
        try (PageHeap pages = new PageHeap(1 << 30);
                Stream stream = new Stream(pages)) {
            Collection rows = new Collection(new BufferSpace(pages), 1).open(Kind.STREAM, null);
            stream.open(rows);
            add(stream, new StreamId(MS, 0), "temp", "21.5", "count", "70000");
            add(stream, new StreamId(MS + 5_000, 17), "temp", "", "count", "-1");
            stream.trim(1);
            Group group = new Group(stream);
            Text name = Text.of("group");
            group.create(name.address(), name.length(), new StreamId(MS, 0), 1);
            Text consumer = Text.of("me");
            long number = group.createConsumer(consumer.address(), consumer.length(), MS, MS + 2);
            group.put(new Pending(new StreamId(MS, 0), number, MS + 1, 3));

            assertThat(text(rows))
                    .containsExactly(
                            "00 = 618bcfe56800618bcfe57b88201110101112",
                            "0101 = 020474656d7005636f756e74",
                            "0267726f7570 = 11618bcfe568001012",
                            "03116d65 = 120068e5cf8b0100000268e5cf8b010000",
                            "0412 = 6d65",
                            "0511618bcfe5680010 = 12618bcfe5680113",
                            "0612618bcfe5680010 = ",
                            "3013882011 = 010070ff");
        }
    }

    @Test
    void ofProducersAndClaimQueuesAreWrittenAsEver() {
        try (PageHeap pages = new PageHeap(1 << 30);
                Stream stream = new Stream(pages)) {
            Collection rows = new Collection(new BufferSpace(pages), 1).open(Kind.STREAM, null);
            stream.open(rows).create(Producers.Window.DEFAULT);
            Text name = Text.of("g");
            stream.group().create(name.address(), name.length(), StreamId.MIN, 0);
            stream.group().beginQueue(name.address(), name.length());
            stream.group().put(new Pending(new StreamId(5, 1), stream.group().released(), 0, 3));
            long producer = stream.producers().create(name.address(), name.length(), new Producers.Window(1, 7));
            Text message = Text.of("m");
            stream.producers().remember(producer, message.address(), message.length(), new StreamId(5, 1), 0);

            assertThat(text(rows))
                    .containsExactly(
                            "00 = 1010101010101211171110",
                            "0267 = 1110101111",
                            "05111511 = 11101311",
                            "06111511 = ",
                            "07111011 = 1511",
                            "0867 = 12",
                            "09126d = 23ed11",
                            "0a1223ed11 = 15116d");
        }
    }

    private static void add(Stream stream, StreamId id, String... fields) {
        stream.begin(fields.length / 2);
        for (int i = 0; i < fields.length; i += 2) {
            Text name = Text.of(fields[i]);
            Text value = Text.of(fields[i + 1]);
            stream.field(name.address(), name.length(), value.address(), value.length());
        }
        stream.add(id);
    }

    private static List<String> text(Collection rows) {
        List<String> all = new ArrayList<>();
        for (int i = 0; i < rows.count(); i++) {
            long row = rows.entry(i);
            all.add(hex(rows.name(row), rows.nameLength(row)) + " = " + hex(rows.value(row), rows.valueLength(row)));
        }
        return all;
    }

    private static String hex(long address, int length) {
        return HexFormat.of().formatHex(Memory.toArray(address, length));
    }
}
