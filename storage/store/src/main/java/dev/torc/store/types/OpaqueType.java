package dev.torc.store.types;

import dev.torc.values.opaque.DamagedValueException;
import dev.torc.values.opaque.ModuleInput;
import dev.torc.values.opaque.ModuleOutput;
import dev.torc.values.opaque.OpaqueBuffer;
import dev.torc.values.opaque.OpaqueBytes;
import java.io.IOException;

/**
 * A type whose values only its own class understands, see {@link dev.torc.values.opaque}. A subclass and its line in
 * {@link OpaqueTypes} are all that the rest of Torc needs to know of it.
 *
 * <p>Each method that takes a value may throw a {@link DamagedValueException}, and takes time in proportion to the
 * value's length at most.
 */
public abstract non-sealed class OpaqueType extends ValueType {
    /** Redis's number for all values of modules. */
    private static final int REDIS_MODULE = 5;

    private final String moduleName;
    private final int moduleVersion;

    /**
     * @param name the type's name in TYPE and SCAN
     * @param moduleName the nine letters that name the type in RDB
     * @param moduleVersion the version of the encoding that {@link #save} writes
     */
    protected OpaqueType(int number, String name, String description, String moduleName, int moduleVersion) {
        super(number, name, description, REDIS_MODULE);
        this.moduleName = moduleName;
        this.moduleVersion = moduleVersion;
    }

    public final String moduleName() {
        return moduleName;
    }

    public final int moduleVersion() {
        return moduleVersion;
    }

    /** Returns whether Redis's module reads what {@link #save} writes. Redis has one name for TYPE and for RDB. */
    public final boolean hasRedisEncoding() {
        return moduleName.equals(name());
    }

    /**
     * Returns whether {@link #load} gives back the very bytes that {@link #save} got. Only then do a value's later
     * patches fit a copy that was made by DUMP.
     */
    public boolean keepsBytesInRdb() {
        return false;
    }

    /** Throws a {@link DamagedValueException} unless this type's commands can have made the value. */
    public abstract void check(OpaqueBytes value);

    /** Returns 64 bits that are equal for values that users cannot tell apart. Regions send them to each other. */
    public abstract long digest(OpaqueBytes value);

    /** Writes a value as RDB has it. */
    public abstract void save(OpaqueBytes value, ModuleOutput to);

    /** Returns whether {@link #load} knows a version of the module's encoding. */
    public boolean readsEncoding(int version) {
        return version == moduleVersion;
    }

    /** Reads what {@link #save} or Redis's module wrote, and builds the value in a buffer that has just begun it. */
    public abstract void load(ModuleInput from, OpaqueBuffer value);

    /** Writes the commands that build a value under a key that does not exist, or leaves it out if there are none. */
    public abstract void build(OpaqueBytes value, BuildCommands to) throws IOException;
}
