package dev.torc.values.opaque;

/**
 * Hands out the items of a module value in RDB, one after the other. Each method throws a {@link DamagedValueException}
 * if the next item has another form, or if there is none.
 */
public interface ModuleInput {
    /** Returns the version of the module's encoding, from 0 to 1023. */
    int version();

    long unsigned();

    /** Returns a string's bytes, which are valid until the next call. */
    OpaqueBytes string();

    /** Returns an empty buffer, which is valid until the value is loaded. */
    OpaqueBuffer scratch();
}
