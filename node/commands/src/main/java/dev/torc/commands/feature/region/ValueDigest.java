package dev.torc.commands.feature.region;

import dev.torc.commands.feature.caching.Xxh3;
import dev.torc.store.CollectionView;
import dev.torc.store.Partition;
import dev.torc.store.Record;
import dev.torc.values.Collection;
import dev.torc.values.stream.Entry;
import dev.torc.values.stream.Stream;

/**
 * 64 bits that tell whether two regions have the same value for a key. Expiry times do not count: two regions that load
 * a value at different times have the same one. Neither does the order of sets and hashes.
 */
final class ValueDigest {
    private static final long FIRST_PRIME = 0x9E3779B185EBCA87L;
    private static final long SECOND_PRIME = 0xC2B2AE3D27D4EB4FL;

    private final CollectionView view = new CollectionView();
    private final Stream stream = new Stream();

    /** @param record a record of the partition, which is locked */
    long of(Partition partition, long record) {
        int type = Record.plainType(record);
        if (type == Record.STRING) {
            long layout = Record.layout(record);
            return mix(type, Xxh3.hash(Record.valueAddress(record, layout), Record.valueLength(layout)));
        }
        Collection collection = view.open(partition, record);
        return mix(type, type == Record.STREAM ? ofEntries(stream.open(collection)) : ofElements(collection));
    }

    private static long ofElements(Collection of) {
        long digest = 0;
        for (int i = of.next(0); i >= 0; i = of.next(i + 1)) {
            long entry = of.entry(i);
            long name = Xxh3.hash(of.name(entry), of.nameLength(entry));
            switch (of.kind()) {
                case LIST -> digest = mix(digest, name);
                case SET -> digest += mix(0, name);
                case SORTED_SET -> digest += mix(name, Double.doubleToLongBits(of.score(entry)));
                default -> digest += mix(name, Xxh3.hash(of.value(entry), of.valueLength(entry)));
            }
        }
        return digest;
    }

    private static long ofEntries(Stream of) {
        long digest = 0;
        for (int i = of.first(); i < of.end(); i++) {
            Entry entry = of.entry(i);
            digest = mix(mix(digest, entry.id().ms()), entry.id().seq());
            while (entry.next()) {
                digest = mix(digest, Xxh3.hash(entry.name(), entry.nameLength()));
                digest = mix(digest, Xxh3.hash(entry.value(), entry.valueLength()));
            }
        }
        return digest;
    }

    /** Adds a number to a digest, so that the order counts. */
    static long mix(long digest, long number) {
        long mixed = (digest ^ digest >>> 32 ^ number) * FIRST_PRIME;
        return (mixed ^ mixed >>> 29) * SECOND_PRIME;
    }
}
