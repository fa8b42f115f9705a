package dev.torc.nodes;

import dev.torc.memory.NativeBuffer;
import dev.torc.memory.PageHeap;
import dev.torc.snapshot.rdb.CollectionReader;
import dev.torc.snapshot.rdb.DumpPayload;
import dev.torc.snapshot.rdb.RdbFormatException;
import dev.torc.snapshot.rdb.RdbReader;
import dev.torc.store.CollectionBuffer;
import dev.torc.store.Record;
import dev.torc.values.Collection;
import dev.torc.values.EncodingLimits;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Splits the DUMP payload of a large collection into commands that each add some of its entries. One RESTORE of 200,000
 * entries would block its node for a second.
 */
final class LargeCollection implements AutoCloseable {
    /** Least size in bytes of a payload to split. RESTORE of smaller ones takes some milliseconds. */
    private static final int PAYLOAD_MIN = 256 << 10;

    /** Size of a command's entries in bytes, which the last entry may exceed. */
    private static final int COMMAND_BYTES = 32 << 10;

    private static final int COMMAND_ENTRIES = 500;

    /** Sends one command. */
    interface Sender {
        void send(byte[]... words) throws IOException;
    }

    private final PageHeap pages;
    private final CollectionReader reader;
    private final Collection entries;
    private final String command;

    private LargeCollection(PageHeap pages, CollectionReader reader, Collection entries, String command) {
        this.pages = pages;
        this.reader = reader;
        this.entries = entries;
        this.command = command;
    }

    /**
     * Returns null if a single RESTORE is better: the value is small, a string or damaged, or consists of more than its
     * entries.
     */
    static @Nullable LargeCollection of(byte[] payload) {
        if (payload.length < PAYLOAD_MIN) {
            return null;
        }
        PageHeap pages = new PageHeap(PageHeap.RANGE);
        CollectionReader reader = new CollectionReader(pages, new CollectionBuffer(pages, 0, new EncodingLimits()));
        LargeCollection opened = null;
        try (NativeBuffer copy = NativeBuffer.copyOf(payload)) {
            long at = copy.address();
            RdbReader value = new RdbReader();
            if (DumpPayload.isIntact(at, payload.length)) {
                DumpPayload.read(value, at, payload.length);
                String command = commandFor(value.type());
                if (command != null && value.extension() == 0) {
                    opened = new LargeCollection(pages, reader, reader.read(value), command);
                }
            }
        } catch (RdbFormatException e) {
            return null; // the node will report what is wrong
        } finally {
            if (opened == null) {
                reader.close();
                pages.close();
            }
        }
        return opened;
    }

    private static @Nullable String commandFor(int type) {
        return switch (type) {
            case Record.LIST -> "RPUSH";
            case Record.SET -> "SADD";
            case Record.HASH -> "HSET";
            case Record.SORTED_SET -> "ZADD";
            default -> null;
        };
    }

    /** Passes all commands that build the collection under a key to {@code to}, in order. */
    void addTo(byte[] key, Sender to) throws IOException {
        List<byte[]> words = new ArrayList<>();
        int bytes = 0;
        int inCommand = 0;
        for (int i = 0; i < entries.count(); i++) {
            if (words.isEmpty()) {
                words.add(command.getBytes(StandardCharsets.US_ASCII));
                words.add(key);
            }
            bytes += addEntry(entries.entry(i), words);
            inCommand++;
            if (bytes >= COMMAND_BYTES || inCommand == COMMAND_ENTRIES || i == entries.count() - 1) {
                to.send(words.toArray(byte[][]::new));
                words.clear();
                bytes = 0;
                inCommand = 0;
            }
        }
    }

    private int addEntry(long entry, List<byte[]> words) {
        if (command.equals("ZADD")) {
            words.add(text(entries.score(entry)));
        }
        byte[] name = entries.nameToArray(entry);
        words.add(name);
        if (!command.equals("HSET")) {
            return name.length;
        }
        byte[] value = entries.valueToArray(entry);
        words.add(value);
        return name.length + value.length;
    }

    private static byte[] text(double score) {
        String text = Double.isInfinite(score) ? score > 0 ? "inf" : "-inf" : Double.toString(score);
        return text.getBytes(StandardCharsets.US_ASCII);
    }

    @Override
    public void close() {
        reader.close();
        pages.close();
    }
}
