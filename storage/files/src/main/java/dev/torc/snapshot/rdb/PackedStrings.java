package dev.torc.snapshot.rdb;

import dev.torc.memory.Memory;
import dev.torc.memory.NativeBuffer;

/**
 * Iterates over the strings in the packed forms that Redis uses, or once used, for small collections. Every length is
 * checked against the end of the bytes before it is used. Sources: Redis's listpack.c, ziplist.c, zipmap.c and
 * intset.c.
 */
final class PackedStrings {
    /** The packed forms. */
    enum Form {
        LISTPACK,
        ZIPLIST,
        /** Names and values of a hash, as Redis wrote them until version 2.6. */
        ZIPMAP,
        INTSET
    }

    /** Room for an integer's text. */
    private static final int TEXT = 24;

    /** The two strings before stay readable: a field and its value while its time is read. */
    private static final int TEXTS = 3;

    private final NativeBuffer text = NativeBuffer.automatic(TEXTS * TEXT);
    private Form form = Form.LISTPACK;
    private long at;
    private long end;
    private int width;
    private boolean isValue;
    private int lastText;
    private long address;
    private int length;

    /** Starts before the first string of a packed collection of {@code bytes} bytes. */
    PackedStrings open(Form of, long packed, int bytes) {
        form = of;
        at = packed;
        end = packed + bytes;
        isValue = false;
        switch (of) {
            case LISTPACK -> {
                require(ListpackWriter.HEADER + 1);
                expect(Integer.toUnsignedLong(Memory.getInt(packed)), bytes);
                at += ListpackWriter.HEADER;
            }
            case ZIPLIST -> {
                require(11);
                expect(Integer.toUnsignedLong(Memory.getInt(packed)), bytes);
                at += 10;
            }
            case ZIPMAP -> {
                require(2);
                at++;
            }
            case INTSET -> {
                require(8);
                width = Memory.getInt(packed);
                if (width != 2 && width != 4 && width != 8) {
                    throw damaged();
                }
                expect(Integer.toUnsignedLong(Memory.getInt(packed + 4)) * width + 8, bytes);
                at += 8;
            }
        }
        return this;
    }

    /** Continues at the position of another iterator over the same listpack. */
    PackedStrings at(PackedStrings others) {
        form = others.form;
        at = others.at;
        end = others.end;
        return this;
    }

    long address() {
        return address;
    }

    int length() {
        return length;
    }

    /** Moves to the next string. Returns false if there is none. */
    boolean next() {
        return switch (form) {
            case LISTPACK -> listpack();
            case ZIPLIST -> ziplist();
            case ZIPMAP -> zipmap();
            case INTSET -> {
                boolean more = at < end;
                if (more) {
                    integer(signed(width));
                }
                yield more;
            }
        };
    }

    private boolean listpack() {
        int first = unsignedByte();
        if (first == 0xFF) {
            expect(at, end);
            return false;
        }
        long element = at - 1;
        if (first < 0x80) {
            integer(first);
        } else if (first < 0xC0) {
            string(first & 0x3F);
        } else if (first < 0xE0) {
            integer((long) ((first & 0x1F) << 8 | unsignedByte()) << 51 >> 51);
        } else if (first < 0xF0) {
            string((first & 0x0F) << 8 | unsignedByte());
        } else {
            switch (first) {
                case 0xF0 -> string(signed(4) & 0xFFFFFFFFL);
                case 0xF1 -> integer(signed(2));
                case 0xF2 -> integer(signed(3));
                case 0xF3 -> integer(signed(4));
                case 0xF4 -> integer(signed(8));
                default -> throw damaged();
            }
        }
        long bytes = at - element;
        int back = bytes <= 127 ? 1 : bytes < 16383 ? 2 : bytes < 2097151 ? 3 : bytes < 268435455 ? 4 : 5;
        require(back);
        at += back;
        return true;
    }

    private boolean ziplist() {
        int before = unsignedByte();
        if (before == 0xFF) {
            expect(at, end);
            return false;
        }
        if (before == 0xFE) {
            require(4);
            at += 4;
        }
        int first = unsignedByte();
        switch (first >>> 6) {
            case 0 -> string(first);
            case 1 -> string((first & 0x3F) << 8 | unsignedByte());
            case 2 -> {
                require(4);
                at += 4;
                string(Integer.toUnsignedLong(Integer.reverseBytes(Memory.getInt(at - 4))));
            }
            default -> {
                switch (first) {
                    case 0xC0 -> integer(signed(2));
                    case 0xD0 -> integer(signed(4));
                    case 0xE0 -> integer(signed(8));
                    case 0xF0 -> integer(signed(3));
                    case 0xFE -> integer(signed(1));
                    default -> {
                        if (first < 0xF1 || first > 0xFD) {
                            throw damaged();
                        }
                        integer((first & 0x0F) - 1);
                    }
                }
            }
        }
        return true;
    }

    private boolean zipmap() {
        int first = unsignedByte();
        if (first == 0xFF) {
            expect(isValue ? 1 : 0, 0);
            expect(at, end);
            return false;
        }
        long bytes = first < 0xFE ? first : signed(4) & 0xFFFFFFFFL;
        int free = isValue ? unsignedByte() : 0;
        string(bytes);
        require(free);
        at += free;
        isValue = !isValue;
        return true;
    }

    private int unsignedByte() {
        require(1);
        return Memory.getUnsignedByte(at++);
    }

    private long signed(int bytes) {
        require(bytes);
        long value = 0;
        for (int i = 0; i < bytes; i++) {
            value |= (long) Memory.getUnsignedByte(at++) << 8 * i;
        }
        int unused = Long.SIZE - 8 * bytes;
        return value << unused >> unused;
    }

    private void string(long bytes) {
        require(bytes);
        address = at;
        length = (int) bytes;
        at += bytes;
    }

    private void integer(long value) {
        lastText = (lastText + 1) % TEXTS;
        long textEnd = text.address() + (lastText + 1L) * TEXT;
        long first = textEnd;
        long rest = value < 0 ? value : -value; // the smallest integer has no positive counterpart
        do {
            Memory.putByte(--first, '0' - (int) (rest % 10));
            rest /= 10;
        } while (rest != 0);
        Memory.putByte(first - 1, '-');
        address = value < 0 ? first - 1 : first;
        length = (int) (textEnd - address);
    }

    private void require(long bytes) {
        if (bytes > end - at) {
            throw damaged();
        }
    }

    private static void expect(long actual, long expected) {
        if (actual != expected) {
            throw damaged();
        }
    }

    private static RdbFormatException damaged() {
        return new RdbFormatException("damaged packed collection", 0);
    }
}
