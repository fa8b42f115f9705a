package dev.torc.snapshot.rdb;

import dev.torc.memory.PageHeap;
import dev.torc.memory.Scratch;
import dev.torc.store.Record;
import dev.torc.store.types.OpaqueType;
import dev.torc.store.types.OpaqueTypes;
import dev.torc.values.opaque.DamagedValueException;
import dev.torc.values.opaque.ModuleInput;
import dev.torc.values.opaque.OpaqueBuffer;
import dev.torc.values.opaque.OpaqueBytes;

/** Builds opaque values from RDB's module values. One thread at a time uses it, for one value after another. */
public final class ModuleReader implements AutoCloseable {
    /** Most memory for decompressed strings that is kept between two values, in bytes. */
    private static final int KEPT_MAX = 1 << 20;

    private final OpaqueBuffer value;
    private final OpaqueBuffer converted;
    private final Scratch decoded;
    private final RdbString string = new RdbString();
    private final OpaqueBytes item = new OpaqueBytes();

    public ModuleReader(PageHeap pages) {
        this.value = new OpaqueBuffer(pages);
        this.converted = new OpaqueBuffer(pages);
        this.decoded = new Scratch(pages);
    }

    /**
     * Builds the value of the reader's current entry, whose type is opaque. The value is valid until the next call.
     *
     * @throws RdbFormatException if a string is damaged. It is {@linkplain RdbFormatException#isUnsupported
     *     unsupported} if the type refuses the items: they may be of another version, or beyond its limits
     */
    public OpaqueBytes read(RdbReader from) {
        OpaqueType type = OpaqueTypes.of(from.type());
        value.clear();
        from.beginCollection();
        try {
            Items items = new Items(from, ModuleData.version(from.number()));
            type.load(items, value.begin(type.number()));
            items.expect(ModuleData.END, "the end");
            return value;
        } catch (DamagedValueException e) {
            throw RdbFormatException.unsupportedValue(from.unsupportedKind() + ": " + e.getMessage());
        } finally {
            from.endCollection();
            decoded.limit(KEPT_MAX);
            converted.clear();
        }
    }

    /** The items of one value. The reader has passed over them before, so they end with their end mark. */
    private final class Items implements ModuleInput {
        private final RdbReader from;
        private final int version;

        Items(RdbReader from, int version) {
            this.from = from;
            this.version = version;
        }

        @Override
        public int version() {
            return version;
        }

        @Override
        public long unsigned() {
            expect(ModuleData.UNSIGNED, "a whole number");
            return from.number();
        }

        @Override
        public OpaqueBytes string() {
            expect(ModuleData.STRING, "a string");
            from.string(string, Record.VALUE_MAX);
            return item.of(string.decoded(decoded), string.length());
        }

        @Override
        public OpaqueBuffer scratch() {
            return converted;
        }

        void expect(int code, String what) {
            long found = from.length();
            if (found != code) {
                throw new DamagedValueException("item of the form " + found + " (expected: " + what + ")");
            }
        }
    }

    @Override
    public void close() {
        value.close();
        converted.close();
        decoded.close();
    }
}
