package dev.torc.commands.feature.caching;

import dev.torc.commands.call.Call;
import dev.torc.commands.feature.shield.ProvisionalExpiry;
import dev.torc.commands.feature.shield.ShieldedStores;
import dev.torc.commands.feature.stats.RegionClocks;
import dev.torc.store.Extension;
import dev.torc.store.Partition.Access;
import dev.torc.store.PartitionTags;
import dev.torc.store.Record;
import dev.torc.store.hashing.Key;
import dev.torc.store.hashing.TagHash;
import java.util.function.LongSupplier;

/** Tags as arguments; TAG. Entries keep a {@link TagHash} of each tag, not its name. */
public final class Tags {
    private Tags() {}

    /** Returns the hash of the tag in argument {@code i}. */
    static long hash(Call call, int i) {
        return TagHash.of(call.address(i), call.length(i));
    }

    /** Whether argument {@code i} is a number of tags that follow it; otherwise replies with an error. */
    public static boolean isCount(Call call, int i) {
        if (i < call.count() && call.isInteger(i)) {
            long count = call.integer(i);
            if (count >= 1 && count <= Extension.TAGS_MAX && i + count < call.count()) {
                return true;
            }
        }
        call.reply().error(CachingErrors.BAD_TAG_COUNT);
        return false;
    }

    /**
     * Replaces an extension's tags by those in the arguments.
     *
     * @param i the argument with the number of tags, which follow it
     */
    public static void read(Call call, int i, Extension into) {
        into.beginTags(call.keyspace().invalidations().last());
        for (int tag = i + 1; tag <= i + call.integer(i); tag++) {
            add(call, tag, into);
        }
    }

    private static boolean add(Call call, int i, Extension to) {
        return to.addTagHash(call.keyspace().invalidations().hashFor(call.key(), hash(call, i)));
    }

    /** TAG key tag [tag …]: adds tags to a key of any type. */
    static void tag(Call call) {
        Key key = call.key();
        long record = call.findMetadata(key, Access.PEEK);
        if (record == 0) {
            call.reply().integer(0);
            return;
        }
        Extension extension = new Extension().read(Record.extension(record));
        PartitionTags tags = call.partition(key).tags();
        LongSupplier heardMs = () -> RegionClocks.of(call.server()).heardOfAllMs();
        for (int i = 2; i < call.count(); i++) {
            if (!tags.prepareFor(key, extension, hash(call, i), heardMs)) {
                call.partition(key).delete(call.db(), key);
                call.reply().integer(0);
                return;
            }
            if (!add(call, i, extension)) {
                call.reply().error(CachingErrors.TOO_MANY_TAGS);
                return;
            }
        }
        if (!ShieldedStores.admits(call, key, extension)) {
            call.partition(key).drop(call.db(), key);
            call.reply().integer(1);
            return;
        }
        call.partition(key).extensions().set(call.db(), key, record, extension.write(call.scratch()));
        ProvisionalExpiry.enforce(call, key);
        call.reply().integer(1);
    }

    /** TORC TAGS key [tag …]. The names of a key's tags are not known, only hashes. */
    static void count(Call call) {
        long record = call.findMetadata(call.key(), Access.PEEK);
        Extension extension = record == 0 ? new Extension() : new Extension().read(Record.extension(record));
        int found = call.count() == 3 ? extension.tagCount() : 0;
        for (int i = 3; i < call.count(); i++) {
            found += extension.hasTag(hash(call, i)) ? 1 : 0;
        }
        call.reply().integer(found);
    }
}
