package dev.torc.commands.work.counter;

/** Counts rounds of loops and copied elements. The JVM calls this class while it starts, so it uses no other class. */
public final class Steps {
    /** Copying or allocating so many bytes counts like one round of a loop. */
    public static final int BYTES_A_STEP = 64;

    /** Copying so many elements of an array counts like one round of a loop. */
    private static final int ELEMENTS_A_STEP = 16;

    private static long count;

    private Steps() {}

    public static void round() {
        count++;
    }

    public static void copiedElements(int elements) {
        count += elements / ELEMENTS_A_STEP;
    }

    public static void copiedBytes(long bytes) {
        count += bytes / BYTES_A_STEP;
    }

    public static long count() {
        return count;
    }
}
