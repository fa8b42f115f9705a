package dev.torc.store.types;

import dev.torc.store.hashing.Xxh3;
import dev.torc.values.bloom.BloomFilter;
import dev.torc.values.opaque.DamagedValueException;
import dev.torc.values.opaque.ModuleInput;
import dev.torc.values.opaque.ModuleOutput;
import dev.torc.values.opaque.OpaqueBuffer;
import dev.torc.values.opaque.OpaqueBytes;

/**
 * Bloom filters. TYPE gives them Redis's name. In RDB they have a name of their own, because Redis's filters set other
 * bits for the same item. So neither server takes the other's filter and then denies the items in it.
 */
public final class BloomType extends OpaqueType {
    public static final BloomType TYPE = new BloomType();

    private static final int NUMBER = 9;
    private static final int VERSION = 1;

    private BloomType() {
        super(NUMBER, "MBbloom--", "a Bloom filter", "TorcBloom", VERSION);
    }

    @Override
    public boolean keepsBytesInRdb() {
        return true;
    }

    @Override
    public void check(OpaqueBytes value) {
        BloomFilter.check(value);
    }

    @Override
    public long digest(OpaqueBytes value) {
        return Xxh3.hash(value.address(0, value.length()), value.length());
    }

    @Override
    public void save(OpaqueBytes value, ModuleOutput to) {
        to.string(value, OpaqueBytes.BODY, value.length() - OpaqueBytes.BODY);
    }

    @Override
    public void load(ModuleInput from, OpaqueBuffer value) {
        if (from.version() != VERSION) {
            throw new DamagedValueException(
                    "a Bloom filter of version " + from.version() + " (expected: " + VERSION + ")");
        }
        OpaqueBytes body = from.string();
        value.add(body, 0, body.length());
        check(value);
    }

    @Override
    public void build(OpaqueBytes value, BuildCommands to) {
        to.leaveOut("a Bloom filter, which cannot list its items");
    }
}
