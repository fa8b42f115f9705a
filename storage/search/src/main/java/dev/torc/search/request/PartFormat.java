package dev.torc.search.request;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import dev.torc.search.schema.SearchException;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A {@link Part} as bytes between nodes. Numbers are big-endian.
 *
 * <pre>
 * part = version:1 total:8 count:4 row*
 * row  = key:text cells:list content:list
 * cell = 0 | 1 double:8 | 2 text | 3 list
 * text = length:4 byte*
 * list = count:4 cell*
 * </pre>
 */
final class PartFormat {
    private static final byte VERSION = 1;
    private static final byte MISSING = 0;
    private static final byte NUMBER = 1;
    private static final byte TEXT = 2;
    private static final byte LIST = 3;

    private PartFormat() {}

    static SearchException damaged() {
        return new SearchException("ERR a shard's results do not fit this search (try again, and compare FT.INFO)");
    }

    static byte[] encode(Part part) {
        long length = 1 + Long.BYTES + Integer.BYTES;
        for (Row row : part.rows) {
            length += length(row.key()) + length(row.cells()) + length(row.content());
        }
        ByteBuffer out = ByteBuffer.allocate(Math.toIntExact(length));
        out.put(VERSION).putLong(part.total).putInt(part.rows.size());
        for (Row row : part.rows) {
            put(out, row.key());
            put(out, row.cells());
            put(out, row.content());
        }
        return out.array();
    }

    /** Returns a cell's bytes without the one that tells its type. */
    private static long length(@Nullable Object cell) {
        return switch (cell) {
            case null -> 0;
            case String text -> Integer.BYTES + (long) text.length();
            case List<?> list ->
                Integer.BYTES
                        + list.stream().mapToLong(each -> 1 + length(each)).sum();
            default -> Double.BYTES;
        };
    }

    private static void put(ByteBuffer out, String text) {
        out.putInt(text.length()).put(text.getBytes(ISO_8859_1));
    }

    private static void put(ByteBuffer out, List<?> cells) {
        out.putInt(cells.size());
        for (Object cell : cells) {
            switch (cell) {
                case null -> out.put(MISSING);
                case String text -> put(out.put(TEXT), text);
                case List<?> list -> put(out.put(LIST), list);
                default -> out.put(NUMBER).putDouble((Double) cell);
            }
        }
    }

    /** @param width how many cells each row must have */
    static Part decode(byte[] encoded, int width, ResultBudget.Share share) {
        ByteBuffer in = ByteBuffer.wrap(encoded);
        try {
            require(in.get() == VERSION);
            long total = in.getLong();
            List<Row> rows = new ArrayList<>();
            long bytes = 0;
            for (int left = count(in); left > 0; left--) {
                Row row = new Row(text(in), cells(in, true), content(in));
                require(row.cells().size() == width);
                long rowBytes = row.bytes();
                share.add(rowBytes);
                bytes += rowBytes;
                rows.add(row);
            }
            require(total >= rows.size() && !in.hasRemaining());
            return new Part(total, rows, bytes);
        } catch (BufferUnderflowException _) {
            throw damaged();
        }
    }

    private static List<String> content(ByteBuffer in) {
        List<String> content = new ArrayList<>();
        for (int left = count(in); left > 0; left--) {
            require(in.get() == TEXT);
            content.add(text(in));
        }
        require(content.size() % 2 == 0);
        return content;
    }

    /** @param mayHaveLists true for a row, whose lists are the states of reducers */
    private static List<@Nullable Object> cells(ByteBuffer in, boolean mayHaveLists) {
        List<@Nullable Object> cells = new ArrayList<>();
        for (int left = count(in); left > 0; left--) {
            switch (in.get()) {
                case MISSING -> cells.add(null);
                case NUMBER -> cells.add(in.getDouble());
                case TEXT -> cells.add(text(in));
                case LIST -> {
                    require(mayHaveLists);
                    cells.add(cells(in, false));
                }
                default -> throw damaged();
            }
        }
        return cells;
    }

    private static String text(ByteBuffer in) {
        byte[] text = new byte[count(in)];
        in.get(text);
        return new String(text, ISO_8859_1);
    }

    private static int count(ByteBuffer in) {
        int count = in.getInt();
        require(count >= 0 && count <= in.remaining());
        return count;
    }

    private static void require(boolean isSound) {
        if (!isSound) {
            throw damaged();
        }
    }
}
