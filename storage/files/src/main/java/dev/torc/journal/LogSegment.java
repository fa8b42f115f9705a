package dev.torc.journal;

import dev.torc.memory.Memory;
import dev.torc.storage.Storage;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * One file of the journal: a header and frames. Named by the position of its first frame; where a sync failed the log
 * goes on in a file that starts at the last synced position, so what an earlier file has from there on does not count.
 * The attempt tells files of the same first position apart.
 *
 * <pre>
 *    0   8  "TORCJRNL"
 *    8   4  version, 3
 *   12   4  attempt
 *   16   8  position of the first frame
 *   24   4  number of epochs, n
 *   28   4  0
 *   32 24n  epochs that begin at the first frame or before, oldest first: number, id, position of its first frame
 *           zeros
 * 4092   4  CRC32C of the 4092 bytes before
 * 4096      frames
 * </pre>
 *
 * <p>In files of version 1 the header ends at 32, with the CRC32C of the 28 bytes before; there are no epochs. Version
 * 2 differs only in the effects that it may have.
 *
 * <p>Each header has all epochs, and is on the disk before any of its frames. With an older table of epochs, a replica
 * would take one epoch's frames for another's.
 */
public record LogSegment(long firstPosition, int attempt) {
    /** Size of a header in this version. It is one block, so a longer file has a complete header. */
    static final int HEADER = Storage.BLOCK;

    static final int HEADER_V1 = 32;

    private static final int EPOCHS = 32;
    private static final int EPOCH = 24;

    static final Comparator<LogSegment> ORDER =
            Comparator.comparingLong(LogSegment::firstPosition).thenComparingInt(LogSegment::attempt);

    private static final Pattern NAME = Pattern.compile("journal-(\\d{19})-(\\d{3,9})\\.log");
    private static final long MAGIC = ByteBuffer.wrap("TORCJRNL".getBytes(StandardCharsets.ISO_8859_1))
            .order(ByteOrder.LITTLE_ENDIAN)
            .getLong();
    private static final int VERSION = 3;

    static Optional<LogSegment> parse(String name) {
        Matcher matcher = NAME.matcher(name);
        if (!matcher.matches()) {
            return Optional.empty();
        }
        try {
            return Optional.of(new LogSegment(Long.parseLong(matcher.group(1)), Integer.parseInt(matcher.group(2))));
        } catch (NumberFormatException e) {
            return Optional.empty();
        }
    }

    public String name() {
        return String.format(Locale.ROOT, "journal-%019d-%03d.log", firstPosition, attempt);
    }

    /** Writes a header of {@link #HEADER} bytes. All epochs must begin at the first position or before. */
    void writeHeader(long address, EpochTable epochs, Checksum checksum) {
        Memory.fill(address, HEADER, 0);
        Memory.putLong(address, MAGIC);
        Memory.putInt(address + 8, VERSION);
        Memory.putInt(address + 12, attempt);
        Memory.putLong(address + 16, firstPosition);
        Memory.putInt(address + 24, epochs.entries().size());
        long at = address + EPOCHS;
        for (EpochTable.Entry entry : epochs.entries()) {
            Memory.putLong(at, entry.epoch().number());
            Memory.putLong(at + 8, entry.epoch().id());
            Memory.putLong(at + 16, entry.firstPosition());
            at += EPOCH;
        }
        Memory.putInt(address + HEADER - 4, checksum.of(address, HEADER - 4));
    }

    /** Returns the size of a header that begins with these bytes. The result is arbitrary if the header is damaged. */
    static int headerBytes(long address) {
        return Memory.getInt(address + 8) == 1 ? HEADER_V1 : HEADER;
    }

    /** Returns the problem with a complete header, or an empty string. */
    String problemOfHeader(long address, Checksum checksum) {
        if (Memory.getLong(address) != MAGIC) {
            return "no journal: starts with '" + Memory.toLatin1(address, 8) + "' (expected: 'TORCJRNL')";
        }
        int version = Memory.getInt(address + 8);
        if (version < 1 || version > VERSION) {
            return "journal version " + version + " (expected: 1 to " + VERSION + ")";
        }
        int checked = headerBytes(address) - 4;
        int stored = Memory.getInt(address + checked);
        int found = checksum.of(address, checked);
        if (stored != found) {
            return "header checksum " + Integer.toHexString(stored) + " (expected: " + Integer.toHexString(found) + ")";
        }
        if (Memory.getLong(address + 16) != firstPosition || Memory.getInt(address + 12) != attempt) {
            return "first position " + Memory.getLong(address + 16) + ", attempt " + Memory.getInt(address + 12)
                    + " (expected: those of the name)";
        }
        return "";
    }

    /** Returns the epochs in a valid header. */
    static EpochTable epochs(long address) {
        if (headerBytes(address) == HEADER_V1) {
            return EpochTable.EMPTY;
        }
        List<EpochTable.Entry> entries = new ArrayList<>();
        int count = Math.clamp(Memory.getInt(address + 24), 0, EpochTable.MAX);
        for (long at = address + EPOCHS, end = at + (long) count * EPOCH; at < end; at += EPOCH) {
            Epoch epoch = new Epoch(Memory.getLong(at), Memory.getLong(at + 8));
            entries.add(new EpochTable.Entry(epoch, Memory.getLong(at + 16)));
        }
        return EpochTable.of(entries);
    }

    /**
     * Returns whether a file without frames has an incomplete header. A file of version 1 may be as short and have
     * frames. Then a byte is not 0 that is always 0 in later headers.
     */
    static boolean isUnfinishedHeader(long address, long bytes) {
        return bytes <= HEADER_V1 || bytes <= HEADER && Memory.getByte(address + HEADER_V1 + 7) == 0;
    }
}
