package dev.torc.snapshot.rdb;

/** Tells the type of a DUMP payload without reading it. */
public final class PayloadTypes {
    private PayloadTypes() {}

    /** Returns the {@link dev.torc.store.Record} type that a payload with this first byte has, or 0 for none. */
    public static int of(int firstByte) {
        return Rdb.recordType(firstByte);
    }
}
