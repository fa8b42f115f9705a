package dev.torc.peers;

import java.util.Base64;
import java.util.SplittableRandom;
import java.util.StringJoiner;

/** Generated values for tests of compression. Like real records, they shrink well only with a dictionary. */
public final class CachedRecords {
    private static final int FIELDS = 24;

    private CachedRecords() {}

    /**
     * Returns about 800 bytes of JSON. Records of one schema share their field names, and nothing with other schemas.
     */
    public static String json(int schema, int number) {
        SplittableRandom names = new SplittableRandom(schema);
        SplittableRandom values = new SplittableRandom(-1L - number);
        StringJoiner record = new StringJoiner(",", "{", "}");
        for (int i = 0; i < FIELDS; i++) {
            record.add('"' + word(names) + "_" + word(names) + "\":" + values.nextInt(100_000));
        }
        return record.toString();
    }

    /** Returns text that does not compress, and differs for each number, to fill a cache with default settings. */
    public static String noise(int length, int number) {
        byte[] bytes = new byte[length];
        new SplittableRandom(number).nextBytes(bytes);
        return Base64.getEncoder().encodeToString(bytes).substring(0, length);
    }

    private static String word(SplittableRandom random) {
        return Long.toString(random.nextLong(Long.MAX_VALUE), Character.MAX_RADIX);
    }
}
