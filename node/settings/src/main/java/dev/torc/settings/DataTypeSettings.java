package dev.torc.settings;

import static dev.torc.settings.Spec.notYet;
import static dev.torc.settings.Spec.used;

/** Sizes up to which OBJECT ENCODING reports Redis's compact encodings. */
public final class DataTypeSettings extends SettingGroup {
    public final NumberSetting hashEntries;
    public final NumberSetting hashValue;
    public final NumberSetting listSize;
    public final NumberSetting setIntegers;
    public final NumberSetting setEntries;
    public final NumberSetting setValue;
    public final NumberSetting sortedSetEntries;
    public final NumberSetting sortedSetValue;
    public final NumberSetting hyperLogLogBytes;
    public final NumberSetting streamBlockEntries;
    public final NumberSetting streamBlockBytes;

    DataTypeSettings() {
        super("Data types");
        hashEntries = number(
                used("hash-max-listpack-entries", "Fields of a compact hash").alsoNamed("hash-max-ziplist-entries"),
                512,
                0,
                LONG_MAX);
        hashValue = memory(
                used("hash-max-listpack-value", "Longest name or value in it").alsoNamed("hash-max-ziplist-value"),
                64,
                0,
                LONG_MAX);
        listSize = number(
                used("list-max-listpack-size", "Elements of a compact list; -1 to -5: 4 to 64 KB")
                        .alsoNamed("list-max-ziplist-size"),
                -2,
                Integer.MIN_VALUE,
                INT_MAX);
        number(
                notYet("list-compress-depth", "Blocks at a list's ends that are not compressed; 0: none is"),
                0,
                0,
                INT_MAX);
        setIntegers = number(used("set-max-intset-entries", "Members of a compact set of integers"), 512, 0, LONG_MAX);
        setEntries = number(used("set-max-listpack-entries", "Members of another compact set"), 128, 0, LONG_MAX);
        setValue = number(used("set-max-listpack-value", "Longest member in it"), 64, 0, LONG_MAX);
        sortedSetEntries = number(
                used("zset-max-listpack-entries", "Members of a compact sorted set")
                        .alsoNamed("zset-max-ziplist-entries"),
                128,
                0,
                LONG_MAX);
        sortedSetValue = memory(
                used("zset-max-listpack-value", "Longest member in it").alsoNamed("zset-max-ziplist-value"),
                64,
                0,
                LONG_MAX);
        hyperLogLogBytes = memory(used("hll-sparse-max-bytes", "Size of a compact HyperLogLog"), 3000, 0, LONG_MAX);
        streamBlockBytes = memory(
                used(
                        "stream-node-max-bytes",
                        "Bytes of entries that go at once when a stream is trimmed roughly; 0: no limit"),
                4096,
                0,
                LONG_MAX);
        streamBlockEntries = number(
                used("stream-node-max-entries", "Entries that go at once when a stream is trimmed roughly; 0: all"),
                100,
                0,
                LONG_MAX);
    }
}
