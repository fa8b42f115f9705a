package dev.torc.settings;

import static dev.torc.settings.Spec.notNeeded;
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
        hashEntries = longCount(
                used("hash-max-listpack-entries", "Maximum fields in a compact hash")
                        .alsoNamed("hash-max-ziplist-entries"),
                512);
        hashValue = memory(
                used("hash-max-listpack-value", "Maximum field or value length in a compact hash")
                        .alsoNamed("hash-max-ziplist-value"),
                64);
        listSize = number(
                used("list-max-listpack-size", "Maximum elements in a compact list; -1 to -5: 4 to 64 KB")
                        .alsoNamed("list-max-ziplist-size"),
                -2,
                Integer.MIN_VALUE,
                INT_MAX);
        count(notNeeded("list-compress-depth", "Uncompressed blocks at each end of a list"), 0);
        setIntegers = longCount(used("set-max-intset-entries", "Maximum members in a compact integer set"), 512);
        setEntries = longCount(used("set-max-listpack-entries", "Maximum members in other compact sets"), 128);
        setValue = longCount(used("set-max-listpack-value", "Maximum member length in the compact encoding"), 64);
        sortedSetEntries = longCount(
                used("zset-max-listpack-entries", "Maximum members in a compact sorted set")
                        .alsoNamed("zset-max-ziplist-entries"),
                128);
        sortedSetValue = memory(
                used("zset-max-listpack-value", "Maximum member length in the compact encoding")
                        .alsoNamed("zset-max-ziplist-value"),
                64);
        hyperLogLogBytes = memory(used("hll-sparse-max-bytes", "Maximum size of a sparse HyperLogLog"), 3000);
        streamBlockBytes = memory(
                used("stream-node-max-bytes", "Bytes per block for approximate stream trimming; 0: no limit"), 4096);
        streamBlockEntries = longCount(
                used("stream-node-max-entries", "Entries per block for approximate stream trimming; 0: all"), 100);
    }
}
