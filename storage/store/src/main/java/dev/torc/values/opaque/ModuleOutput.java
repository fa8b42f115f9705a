package dev.torc.values.opaque;

/** Takes the items of a module value in RDB: numbers and strings, one after the other. */
public interface ModuleOutput {

    void string(OpaqueBytes from, int offset, int length);

    /** Returns an empty buffer in which the next string can be built. Each call returns the same one. */
    OpaqueBuffer scratch();
}
