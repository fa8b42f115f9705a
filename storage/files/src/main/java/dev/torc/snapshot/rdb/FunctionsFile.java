package dev.torc.snapshot.rdb;

import dev.torc.memory.NativeBuffer;
import java.util.List;

/** An RDB file with libraries of functions and without keys, as {@code redis-cli --functions-rdb} fetches it. */
public final class FunctionsFile {
    private FunctionsFile() {}

    /** @param libraries their texts, with one character for each byte */
    public static byte[] of(List<String> libraries) {
        long room = RdbWriter.ITEM_ROOM; // header, end mark and checksum
        for (String library : libraries) {
            room += library.length() + RdbWriter.ITEM_ROOM;
        }
        try (NativeBuffer buffer = NativeBuffer.confined(room)) {
            RdbWriter writer = new RdbWriter(false).to(buffer);
            writer.header();
            libraries.forEach(writer::function);
            writer.end();
            writer.checksum(Crc64.update(0, buffer.address(), writer.position() - buffer.address()));
            return buffer.toArray(0, (int) (writer.position() - buffer.address()));
        }
    }
}
