package dev.torc.store.tags;

/** Off-heap memory for the tables of tags. Thread-safe. */
public interface TableMemory {
    /** Returns the address of so many zero bytes. */
    long allocate(long bytes);

    void free(long address);
}
