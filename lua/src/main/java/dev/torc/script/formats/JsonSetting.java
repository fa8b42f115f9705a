package dev.torc.script.formats;

/** A setting of {@code cjson} that scripts can change. Its value is a number; 0 stands for off and 1 for on. */
enum JsonSetting {
    /** Whether a list with too many holes becomes an object instead of an error. */
    SPARSE_AS_OBJECT(0),
    /** A list has too many holes if its largest index exceeds its length times this, and also {@link #SPARSE_SAFE}. */
    SPARSE_RATIO(2),
    /** Lists whose largest index is at most this may have any number of holes. */
    SPARSE_SAFE(10),
    ENCODE_DEPTH_MAX(1_000),
    DECODE_DEPTH_MAX(1_000),
    DIGITS(14),
    /** Whether infinite numbers and NaN are written, which JSON does not have; or {@link #AS_NULL}. */
    WRITES_INVALID(0),
    READS_INVALID(1),
    KEEPS_BUFFER(1),
    /** Whether a list that is read gets a metatable by which it is written as a list again, even if it is empty. */
    MARKS_LISTS(0);

    /** The third value of {@link #WRITES_INVALID}: such numbers are written as {@code null}. */
    static final int AS_NULL = 2;

    final int initial;

    JsonSetting(int initial) {
        this.initial = initial;
    }
}
