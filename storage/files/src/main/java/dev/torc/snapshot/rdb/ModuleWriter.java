package dev.torc.snapshot.rdb;

import dev.torc.memory.PageHeap;
import dev.torc.store.types.OpaqueType;
import dev.torc.store.types.OpaqueTypes;
import dev.torc.values.opaque.DamagedValueException;
import dev.torc.values.opaque.ModuleOutput;
import dev.torc.values.opaque.OpaqueBuffer;
import dev.torc.values.opaque.OpaqueBytes;
import java.io.IOException;
import java.io.UncheckedIOException;
import org.jspecify.annotations.Nullable;

/**
 * Writes opaque values as RDB's module values: the module's id, the items of the value's type, and an end mark. A value
 * that could not be loaded again gets a {@link DamagedValueException}. One thread at a time uses an object.
 */
public final class ModuleWriter implements ModuleOutput, AutoCloseable {
    /** A {@link Sink} gets a longer string from where it lies, uncompressed. So little memory is needed. */
    private static final int COPIED_MAX = 8 << 20;

    /** Takes the bytes of a value, part by part. */
    @FunctionalInterface
    public interface Sink {
        void write(long address, long length) throws IOException;
    }

    private final RdbWriter rdb;
    private final OpaqueBuffer written;
    private final OpaqueBuffer scratch;
    private @Nullable Sink sink;

    /** @param rdb encodes the items; each value changes its target */
    public ModuleWriter(PageHeap pages, RdbWriter rdb) {
        this.rdb = rdb;
        this.written = new OpaqueBuffer(pages);
        this.scratch = new OpaqueBuffer(pages);
    }

    /** Returns a value's bytes in RDB, which are valid until the next call. */
    public OpaqueBytes encode(OpaqueBytes value) {
        String problem = OpaqueTypes.problem(value);
        if (!problem.isEmpty()) {
            throw new DamagedValueException(problem);
        }
        OpaqueType type = OpaqueTypes.of(value.getByte(0));
        written.clear();
        try {
            begin(0).number(ModuleData.id(type.moduleName(), type.moduleVersion()));
            end();
            type.save(value, this);
            written.addByte(ModuleData.END);
            return written;
        } finally {
            scratch.clear();
        }
    }

    /** Passes on the bytes that {@link #encode} would return. */
    public void write(OpaqueBytes value, Sink to) throws IOException {
        sink = to;
        try {
            encode(value);
            flush(to);
        } catch (UncheckedIOException e) {
            throw e.getCause();
        } finally {
            sink = null;
            written.clear();
        }
    }

    @Override
    public void string(OpaqueBytes from, int offset, int length) {
        long address = from.address(offset, length);
        Sink to = sink;
        if (to == null || length <= COPIED_MAX) {
            begin(length).oneByte(ModuleData.STRING);
            rdb.string(address, length);
            end();
            return;
        }
        begin(0).oneByte(ModuleData.STRING);
        rdb.length(length);
        end();
        try {
            flush(to);
            to.write(address, length);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public OpaqueBuffer scratch() {
        scratch.truncate(0);
        return scratch;
    }

    /** Points the writer at room for an item with a string of this length. */
    private RdbWriter begin(int length) {
        int room = length + RdbWriter.ITEM_ROOM;
        return rdb.to(written.address(written.extend(room), room), room);
    }

    /** Gives back the room that the item has not used. */
    private void end() {
        written.truncate((int) (rdb.position() - written.address(0, 0)));
    }

    private void flush(Sink to) throws IOException {
        to.write(written.address(0, written.length()), written.length());
        written.truncate(0);
    }

    @Override
    public void close() {
        written.close();
        scratch.close();
    }
}
