package dev.torc.snapshot.rdb;

import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.memory.Memory;
import dev.torc.memory.PageHeap;
import dev.torc.peers.Large;
import dev.torc.snapshot.Collections;
import dev.torc.snapshot.Native;
import dev.torc.store.CollectionBuffer;
import dev.torc.values.Collection;
import dev.torc.values.EncodingLimits;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

/**
 * All forms in which Redis 2.6 to 7.2 saved collections. They are read, and with damage they are read or refused:
 * nothing crashes, and no more memory is taken than a small value needs.
 */
class CollectionEncodingsTest {
    private static final int MUTATIONS = Integer.getInteger("torc.rdb.mutations", 60_000);
    private static final long MEMORY_MAX = 64 << 20;

    /** Type, value as hexadecimal, elements. A value in one string begins with the string's length. */
    private static final String LIST = "1, 02 0161 c02a, LIST [a| 42]";

    private static final String SET = "2, 02 0161 0162, SET [a| b]";
    private static final String SORTED_SET_TEXT = "3, 02 0161 03312e35 0162 ff, SORTED_SET [b=-Infinity| a=1.5]";
    private static final String HASH = "4, 01 0161 0162, HASH [a=b]";
    private static final String SORTED_SET = "5, 01 0161 000000000000f83f, SORTED_SET [a=1.5]";
    private static final String ZIPMAP = "9, 07 01 0161 01 00 62 ff, HASH [a=b]";
    private static final String LIST_ZIPLIST = "10, 10 10000000 0d000000 0200 00 01 61 03 f6 ff, LIST [a| 5]";
    private static final String INTSET = "11, 0c 02000000 02000000 ffff 0700, SET [-1| 7]";
    private static final String SORTED_SET_ZIPLIST =
            "12, 10 10000000 0d000000 0200 00 01 61 03 f6 ff, SORTED_SET [a=5.0]";
    private static final String HASH_ZIPLIST = "13, 10 10000000 0d000000 0200 00 01 61 03 f6 ff, HASH [a=5]";
    private static final String QUICKLIST = "14, 01 10 10000000 0d000000 0200 00 01 61 03 f6 ff, LIST [a| 5]";
    private static final String HASH_LISTPACK = "16, 0c 0c000000 0200 81 61 02 05 01 ff, HASH [a=5]";
    private static final String SORTED_SET_LISTPACK = "17, 0c 0c000000 0200 81 61 02 05 01 ff, SORTED_SET [a=5.0]";
    private static final String QUICKLIST_2 = "18, 02 02 0c 0c000000 0200 81 61 02 05 01 ff 01 0162, LIST [a| 5| b]";

    /** The encoding of Redis 7.2. */
    private static final String SET_LISTPACK = "20, 0e 0e000000 0300 81 61 02 05 01 80 01 ff, SET [| 5| a]";

    /** Entries 5-1 (a=x), 5-3 (a=1) and a deleted one; group g, whose consumer c has 5-1. */
    private static final String BLOCK = "01 10 0000000000000005 0000000000000001"
            + " 32 32000000 1400 02 01 01 01 01 01 81 61 02 00 01"
            + " 02 01 00 01 00 01 81 78 02 04 01 03 01 00 01 01 01 81 78 02 04 01 02 01 00 01 02 01 01 01 04 01 ff";

    private static final String STREAM = "15, " + BLOCK + " 02 05 04 01 0167 05 01"
            + " 01 0000000000000005 0000000000000001 0100000000000000 07"
            + " 01 0163 0200000000000000 01 0000000000000005 0000000000000001,"
            + " STREAM 5-4 0-0 2 [5-1 a=x| 5-3 a=1] [g 5-1 1[c2[5-1 1 7]]]";

    /** The encoding of Redis 7.0. */
    private static final String STREAM_2 = "19, " + BLOCK + " 02 05 04 05 01 05 02 03 01 0167 05 01 01"
            + " 01 0000000000000005 0000000000000001 0100000000000000 07"
            + " 01 0163 0200000000000000 01 0000000000000005 0000000000000001,"
            + " STREAM 5-4 5-2 3 [5-1 a=x| 5-3 a=1] [g 5-1 1[c2[5-1 1 7]]]";

    /** The encoding of Redis 7.2. */
    private static final String STREAM_3 = "21, 00 00 05 04 00 00 05 02 03 01 0167 05 01 81ffffffffffffffff 00"
            + " 01 0163 0200000000000000 0100000000000000 00, STREAM 5-4 5-2 3 [] [g 5-1 -1[c1[]]]";

    private static final List<String> ALL = List.of(
            LIST,
            SET,
            SORTED_SET_TEXT,
            HASH,
            SORTED_SET,
            ZIPMAP,
            LIST_ZIPLIST,
            INTSET,
            SORTED_SET_ZIPLIST,
            HASH_ZIPLIST,
            QUICKLIST,
            HASH_LISTPACK,
            SORTED_SET_LISTPACK,
            QUICKLIST_2,
            SET_LISTPACK,
            STREAM,
            STREAM_2,
            STREAM_3);

    private static byte[] file(String sample) {
        String[] parts = sample.split(", ", -1);
        String hex = "fe00" + "%02x".formatted(Integer.parseInt(parts[0])) + "016b" + parts[1].replace(" ", "") + "ff";
        byte[] body = HexFormat.of().parseHex(hex);
        byte[] head = Strings.text("REDIS0011");
        byte[] file = Arrays.copyOf(head, head.length + body.length + Long.BYTES);
        System.arraycopy(body, 0, file, head.length, body.length);
        return file;
    }

    /** The file's only value. */
    private static Collection read(CollectionReader collections, RdbReader reader, long file, int length) {
        reader.window(file, length, 0, true);
        Collection found = null;
        for (RdbReader.Item item = reader.next(); item != RdbReader.Item.END; item = reader.next()) {
            if (item == RdbReader.Item.ENTRY && reader.type() != dev.torc.store.Record.STRING) {
                found = collections.read(reader);
                found.check();
            }
        }
        if (found == null) {
            throw new RdbFormatException("no collection", 0);
        }
        return found;
    }

    @Test
    void allAreRead() {
        try (PageHeap pages = new PageHeap(MEMORY_MAX);
                CollectionBuffer buffer = new CollectionBuffer(pages, 1, new EncodingLimits());
                CollectionReader collections = new CollectionReader(pages, buffer)) {
            for (String sample : ALL) {
                byte[] file = file(sample);
                try (Native bytes = Native.of(file)) {
                    Collection found = read(collections, new RdbReader(), bytes.address(), file.length);
                    assertThat(Collections.text(found).replace(',', '|'))
                            .as(sample)
                            .isEqualTo(sample.split(", ", -1)[2]);
                }
            }
        }
    }

    @Large
    @Test
    void damagedOnesAreReadOrRefused() {
        long seed = Long.getLong("torc.seed", 1);
        SplittableRandom random = new SplittableRandom(seed);
        int refused = 0;
        try (PageHeap pages = new PageHeap(MEMORY_MAX);
                CollectionBuffer buffer = new CollectionBuffer(pages, 1, new EncodingLimits());
                CollectionReader collections = new CollectionReader(pages, buffer);
                Native bytes = new Native(256)) {
            for (int i = 0; i < MUTATIONS; i++) {
                byte[] file = damaged(file(ALL.get(random.nextInt(ALL.size()))), random);
                Memory.copy(file, 0, bytes.address(), file.length);
                try {
                    read(collections, new RdbReader(), bytes.address(), file.length);
                } catch (RdbFormatException e) {
                    refused++;
                } catch (RuntimeException | AssertionError e) {
                    throw new AssertionError(
                            "seed " + seed + ": " + HexFormat.of().formatHex(file), e);
                }
                assertThat(bytes.guardsHold()).isTrue();
            }
        }
        assertThat(refused).isBetween(MUTATIONS / 4, MUTATIONS - 1);
    }

    /** Behind the file's head some bytes are others, or there are more or fewer of them. */
    private static byte[] damaged(byte[] file, SplittableRandom random) {
        int head = 14;
        byte[] changed = file;
        for (int i = random.nextInt(1, 4); i > 0; i--) {
            int at = random.nextInt(head, changed.length);
            switch (random.nextInt(6)) {
                case 0 -> changed = Arrays.copyOf(changed, at);
                case 1 -> {
                    byte[] longer = Arrays.copyOf(changed, changed.length + 1);
                    System.arraycopy(changed, at, longer, at + 1, changed.length - at);
                    changed = longer;
                }
                case 2 ->
                    changed[at] = (byte) List.of(0x80, 0x81, 0xC3, 0xFF, 0xFE, 0x7F)
                            .get(random.nextInt(6))
                            .intValue();
                default -> changed[at] = (byte) random.nextInt(256);
            }
            if (changed.length <= head) {
                return changed;
            }
        }
        return changed;
    }
}
