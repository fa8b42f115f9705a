package dev.torc.commands.call.spec;

import dev.torc.memory.Memory;
import dev.torc.memory.NativeBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Command specs by name, found in any case from raw bytes without allocating: one probe of an open-addressing table, a
 * cache line an entry.
 *
 * <p>A name of up to 24 bytes is taken as three words (its first eight bytes, its last eight, and what may lie between)
 * that may overlap. A letter's two cases differ in one bit, so a name equals an entry if the words differ in nothing
 * but that bit, and there only where the entry has letters; the hash is taken with that bit set everywhere. Longer
 * names, which only {@code rename-command} makes, are few and compared one by one.
 */
final class NameIndex {
    static final NameIndex EMPTY = new NameIndex(Map.of());

    private static final int NAME_LENGTH_MAX = 24;
    private static final long CASE_BITS = 0x2020202020202020L;
    private static final int WORDS_PER_ENTRY = 8;

    private final Map<String, CommandSpec> byName;
    private final Collection<CommandSpec> all;
    private final List<LongName> longNames = new ArrayList<>();
    private final int shift;

    /** An entry: head, its exact bits (those that must be equal), tail, its, middle, its, length, unused. */
    private final long[] entries;

    private final @Nullable CommandSpec[] specs;

    private record LongName(byte[] lowerCase, CommandSpec spec) {
        boolean is(long address, int length) {
            if (length != lowerCase.length) {
                return false;
            }
            for (int i = 0; i < length; i++) {
                int b = Memory.getUnsignedByte(address + i);
                if ((b >= 'A' && b <= 'Z' ? b | 0x20 : b) != (lowerCase[i] & 0xFF)) {
                    return false;
                }
            }
            return true;
        }
    }

    /** @param commands by their names in lower case, a byte a character */
    NameIndex(Map<String, CommandSpec> commands) {
        this.byName = Collections.unmodifiableMap(new LinkedHashMap<>(commands));
        this.all = byName.values();
        // A quarter full: nearly every lookup ends at its first entry.
        int bits = 2 + 32 - Integer.numberOfLeadingZeros(Math.max(1, commands.size()));
        this.shift = 64 - bits;
        this.entries = new long[WORDS_PER_ENTRY << bits];
        this.specs = new CommandSpec[1 << bits];
        try (NativeBuffer room = NativeBuffer.confined(NAME_LENGTH_MAX)) {
            byName.forEach((name, spec) -> add(name.getBytes(StandardCharsets.ISO_8859_1), room.address(), spec));
        }
    }

    /** @param name an address with room for a short name */
    private void add(byte[] text, long name, CommandSpec spec) {
        int length = text.length;
        if (length > NAME_LENGTH_MAX) {
            longNames.add(new LongName(text, spec));
            return;
        }
        Memory.copy(text, 0, name, length);
        int slot = slot(head(name, length), tail(name, length), length);
        while (specs[slot] != null) {
            slot = (slot + 1) & (specs.length - 1);
        }
        specs[slot] = spec;
        int at = slot * WORDS_PER_ENTRY;
        putWord(at, head(name, length));
        putWord(at + 2, tail(name, length));
        putWord(at + 4, middle(name, length));
        entries[at + 6] = length;
    }

    /** Stores a word of a name, and behind it the bits that must be equal: all but the case bits of letters. */
    private void putWord(int at, long word) {
        long caseBits = 0;
        for (int bit = 0; bit < Long.SIZE; bit += Byte.SIZE) {
            byte c = (byte) (word >>> bit);
            caseBits |= c >= 'a' && c <= 'z' ? 0x20L << bit : 0;
        }
        entries[at] = word;
        entries[at + 1] = ~caseBits;
    }

    @Nullable CommandSpec find(long address, int length) {
        if (length <= 0 || length > NAME_LENGTH_MAX) {
            return findLong(address, length);
        }
        long head = head(address, length);
        long tail = tail(address, length);
        int slot = slot(head, tail, length);
        while (true) {
            CommandSpec spec = specs[slot];
            int at = slot * WORDS_PER_ENTRY;
            if (spec == null) {
                return null;
            }
            if (entries[at + 6] == length
                    && ((head ^ entries[at]) & entries[at + 1]) == 0
                    && (length <= 8 || hasRest(at, tail, middle(address, length)))) {
                return spec;
            }
            slot = (slot + 1) & (specs.length - 1);
        }
    }

    private boolean hasRest(int at, long tail, long middle) {
        return ((tail ^ entries[at + 2]) & entries[at + 3] | (middle ^ entries[at + 4]) & entries[at + 5]) == 0;
    }

    private @Nullable CommandSpec findLong(long address, int length) {
        for (int i = 0; i < longNames.size(); i++) {
            if (longNames.get(i).is(address, length)) {
                return longNames.get(i).spec;
            }
        }
        return null;
    }

    @Nullable CommandSpec find(String name) {
        return byName.get(name.toLowerCase(Locale.ROOT));
    }

    Collection<CommandSpec> all() {
        return all;
    }

    private int slot(long head, long tail, int length) {
        long mixed = (head | CASE_BITS) + Long.rotateLeft(tail | CASE_BITS, 29) + length;
        return (int) (mixed * 0x9E3779B97F4A7C15L >>> shift);
    }

    /** Returns the first eight bytes of a name; a shorter name is partly repeated. Reads nothing beyond the name. */
    private static long head(long address, int length) {
        if (length >= 8) {
            return Memory.getLong(address);
        }
        if (length >= 4) {
            return Integer.toUnsignedLong(Memory.getInt(address)) | (long) Memory.getInt(address + length - 4) << 32;
        }
        return Memory.getUnsignedByte(address)
                | Memory.getUnsignedByte(address + (length >> 1)) << 8
                | Memory.getUnsignedByte(address + length - 1) << 16;
    }

    private static long tail(long address, int length) {
        return length > 8 ? Memory.getLong(address + length - 8) : 0;
    }

    private static long middle(long address, int length) {
        return length > 16 ? Memory.getLong(address + 8) : 0;
    }
}
