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
        hashEntries = longCount(
                used("hash-max-listpack-entries", "Fields of a compact hash").alsoNamed("hash-max-ziplist-entries"),
                512);
        hashValue = memory(
                used("hash-max-listpack-value", "Longest name or value in it").alsoNamed("hash-max-ziplist-value"), 64);
        listSize = number(
                used("list-max-listpack-size", "Elements of a compact list; -1 to -5: 4 to 64 KB")
                        .alsoNamed("list-max-ziplist-size"),
                -2,
                Integer.MIN_VALUE,
                INT_MAX);
        count(notYet("list-compress-depth", "Blocks at a list's ends that are not compressed; 0: none is"), 0);
        setIntegers = longCount(used("set-max-intset-entries", "Members of a compact set of integers"), 512);
        setEntries = longCount(used("set-max-listpack-entries", "Members of another compact set"), 128);
        setValue = longCount(used("set-max-listpack-value", "Longest member in it"), 64);
        sortedSetEntries = longCount(
                used("zset-max-listpack-entries", "Members of a compact sorted set")
                        .alsoNamed("zset-max-ziplist-entries"),
                128);
        sortedSetValue =
                memory(used("zset-max-listpack-value", "Longest member in it").alsoNamed("zset-max-ziplist-value"), 64);
        hyperLogLogBytes = memory(used("hll-sparse-max-bytes", "Size of a compact HyperLogLog"), 3000);
        streamBlockBytes = memory(
                used(
                        "stream-node-max-bytes",
                        "Bytes of entries that go at once when a stream is trimmed roughly; 0: no limit"),
                4096);
        streamBlockEntries = longCount(
                used("stream-node-max-entries", "Entries that go at once when a stream is trimmed roughly; 0: all"),
                100);
    }
}
