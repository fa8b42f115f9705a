package dev.torc.store.notes;

import dev.torc.memory.NativeBuffer;
import dev.torc.store.hashing.Hasher;
import dev.torc.store.hashing.Homes;
import dev.torc.store.hashing.Key;
import dev.torc.store.hashing.SlotSet;
import dev.torc.store.hashing.Slots;
import dev.torc.store.hashing.Xxh3;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * The keys that one pattern of INVALIDATE MATCH leaves alone: those that were written after it, and those of slots that
 * another shard had then. They travel as the texts of notes. A lost text only lets the pattern delete more.
 *
 * <pre>
 * "spared keys "   pattern's id (8)  seed (8)        hashes of keys, 8 bytes each
 * "spared slots "  pattern's id (8)  first slot (2)  one bit for each of {@value #WINDOW} slots
 * </pre>
 *
 * <p>Any thread may read. A key is added with its partition locked, and a text is taken with all partitions locked.
 */
public final class SparedKeys {
    private static final String KEYS = Notes.SPARED + "keys ";
    private static final String SLOTS = Notes.SPARED + "slots ";

    /** Keeps a text below the 500 bytes that the first release takes. */
    private static final int HASHES_IN_TEXT = 58;

    private static final int WINDOW = 2_048;

    /** The keys that one process has added. Its seed is random, and lies in that process's dumps and journal. */
    private record Part(Hasher hasher, Set<Long> hashes) {}

    private final long id;
    private final Map<Long, Part> parts = new ConcurrentHashMap<>();
    private volatile SlotSet slots = SlotSet.NONE;

    /** @param pattern the text of the pattern's note */
    SparedKeys(String pattern) {
        try (NativeBuffer text = NativeBuffer.copyOf(pattern)) {
            id = Xxh3.hash(text.address(), pattern.length());
        }
    }

    /**
     * Returns the slot under which a key is spared. In a pinned database this is the hash slot, as in stored notes of
     * all format levels.
     */
    public static int slotOf(Homes homes, int db, int hashSlot, long key, int length) {
        return homes.pinned().has(db) ? hashSlot : homes.of(db, hashSlot, key, length);
    }

    /** @param slot the result of {@link #slotOf} */
    public boolean has(long key, int length, int slot) {
        if (slots.contains(slot)) {
            return true;
        }
        for (Part part : parts.values()) {
            if (part.hashes.contains(part.hasher.hash(key, length, slot))) {
                return true;
            }
        }
        return false;
    }

    /** @param own this process's hasher, whose seed must not leave it */
    public void add(Key key, int slot, Hasher own) {
        Part part = part(own.valueSeed());
        part.hashes.add(part.hasher.hash(key.address(), key.length(), slot));
    }

    private Part part(long seed) {
        return parts.computeIfAbsent(seed, _ -> new Part(new Hasher(seed), ConcurrentHashMap.newKeySet()));
    }

    /** Returns the hash slots in which all keys are spared. */
    public SlotSet slots() {
        return slots;
    }

    /** Returns the number of single keys. */
    int size() {
        int size = 0;
        for (Part part : parts.values()) {
            size += part.hashes.size();
        }
        return size;
    }

    /** Returns the texts that carry everything to a pattern that spares nothing yet. */
    public List<String> texts() {
        List<String> texts = textsOfSlots(SlotSet.NONE, slots);
        texts.addAll(textsOfKeys(SlotSet.ALL));
        return texts;
    }

    /** Returns the texts that add the single keys of some hash slots. */
    public List<String> textsOfKeys(SlotSet within) {
        List<String> texts = new ArrayList<>();
        parts.forEach((seed, part) -> {
            long[] hashes = part.hashes.stream()
                    .mapToLong(Long::longValue)
                    .filter(hash -> within.contains(Hasher.slot(hash)))
                    .toArray();
            for (int from = 0; from < hashes.length; from += HASHES_IN_TEXT) {
                int count = Math.min(HASHES_IN_TEXT, hashes.length - from);
                ByteBuffer body = ByteBuffer.allocate((2 + count) * Long.BYTES);
                body.asLongBuffer().put(id).put(seed).put(hashes, from, count);
                texts.add(text(KEYS, body.array()));
            }
        });
        return texts;
    }

    /** Returns the texts that change the spared slots from one set to another. */
    public List<String> textsOfSlots(SlotSet from, SlotSet to) {
        List<String> texts = new ArrayList<>();
        for (int first = 0; first < Slots.COUNT; first += WINDOW) {
            BitSet bits = window(to, first);
            if (!bits.equals(window(from, first))) {
                ByteBuffer body = ByteBuffer.allocate(Long.BYTES + Short.BYTES + WINDOW / Byte.SIZE);
                body.putLong(id).putShort((short) first).put(bits.toByteArray());
                texts.add(text(SLOTS, body.array()));
            }
        }
        return texts;
    }

    private static BitSet window(SlotSet set, int first) {
        BitSet bits = new BitSet(WINDOW);
        for (int i = 0; i < WINDOW; i++) {
            bits.set(i, set.contains(first + i));
        }
        return bits;
    }

    private static String text(String word, byte[] body) {
        return word + new String(body, StandardCharsets.ISO_8859_1);
    }

    /**
     * Applies a text if it is this pattern's and well-formed.
     *
     * @param room how many more single keys may be kept
     */
    void take(String text, int room) {
        boolean hasKeys = text.startsWith(KEYS);
        if (!hasKeys && !text.startsWith(SLOTS)) {
            return;
        }
        String rest = text.substring((hasKeys ? KEYS : SLOTS).length());
        ByteBuffer body = ByteBuffer.wrap(rest.getBytes(StandardCharsets.ISO_8859_1));
        if (body.remaining() < 3 * Long.BYTES || body.getLong() != id) {
            return;
        }
        if (hasKeys) {
            long seed = body.getLong();
            for (int i = 0; i < room && body.remaining() >= Long.BYTES; i++) {
                part(seed).hashes.add(body.getLong());
            }
        } else {
            int first = Short.toUnsignedInt(body.getShort());
            if (first + WINDOW <= Slots.COUNT && body.remaining() == WINDOW / Byte.SIZE) {
                takeSlots(first, BitSet.valueOf(body));
            }
        }
    }

    /** Forgets the single keys of the slots that become spared: such a slot may come back with older values. */
    private void takeSlots(int first, BitSet window) {
        BitSet bits = new BitSet();
        window.stream().forEach(i -> bits.set(first + i));
        slots = slots.without(SlotSet.range(first, first + WINDOW - 1)).with(SlotSet.of(bits));
        parts.values().forEach(part -> part.hashes.removeIf(hash -> bits.get(Hasher.slot(hash))));
    }
}
