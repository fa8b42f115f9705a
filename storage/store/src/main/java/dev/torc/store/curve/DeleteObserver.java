package dev.torc.store.curve;

/** Hears of the deletes of all keys, in the curve's sample or not. It is called with the key's partition locked. */
public interface DeleteObserver {
    /** Called when a key's value is declared out of date, whether the key exists or not. */
    void deleted(int db, long hash);
}
