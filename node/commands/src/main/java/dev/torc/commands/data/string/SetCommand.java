package dev.torc.commands.data.string;

import dev.torc.commands.call.Call;
import dev.torc.commands.call.Declaration;
import dev.torc.commands.call.Origins;
import dev.torc.commands.feature.blocking.Leases;
import dev.torc.commands.feature.caching.Tags;
import dev.torc.commands.feature.shield.ProvisionalExpiry;
import dev.torc.commands.feature.shield.ShieldedStores;
import dev.torc.store.Extension;
import dev.torc.store.Origin;
import dev.torc.store.Partition.Access;
import dev.torc.store.ProvisionalMark;
import dev.torc.store.Record;
import dev.torc.store.hashing.Key;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** SET with its options, and the commands that it replaces: SETNX, SETEX, PSETEX and GETSET. */
public final class SetCommand {
    private SetCommand() {}

    static void set(Call call) {
        if (call.count() == 3) {
            StringCommands.offer(call, call.key(), 2, Record.NEVER, false);
            call.reply().ok();
            return;
        }
        long options = Options.parse(call, 3, Options.OF_SET);
        if (options != Options.INVALID) {
            boolean stores = set(call, call.key(), options, Record.STRING, call.address(2), call.length(2));
            if (Options.has(options, Options.GET)) {
                return;
            }
            if (stores) {
                call.reply().ok();
            } else {
                call.reply().nullValue();
            }
        }
    }

    /**
     * Stores a string or an opaque value as the options say. Only the option GET replies.
     *
     * @return false if a condition did not hold
     */
    public static boolean set(Call call, Key key, long options, int type, long value, int length) {
        long expireAtMs = Options.expireAtMs(call, options);
        long freshUntilMs = Options.freshUntilMs(call, options);
        boolean get = Options.has(options, Options.GET);
        boolean keepsParts = Options.has(options, Options.KEEP_TTL | Options.KEEP_FLAGS | Options.KEEP_TAGS);
        long record = 0;
        if (get || keepsParts || Options.has(options, Options.CONDITIONS)) {
            // Storing counts as a use by itself: a look-up is one only where nothing may be stored.
            boolean onlyNew = Options.has(options, Options.NX);
            Access access = get ? Access.READ : onlyNew ? Access.WRITE : Access.PEEK;
            boolean needsValue = get || Options.has(options, Options.COMPARISONS);
            if (!get) {
                call.values().expectPartialRead(); // a comparison usually ends at the length
            }
            record = needsValue ? call.findView(key, access) : call.findMetadata(key, access);
            record = onlyNew ? ShieldedStores.filter(call, key, record) : record;
        }
        long lastInvalidation = Options.has(options, Options.TAGS) ? numberOfTags(call, key, options) : 0;
        boolean stores = mayStore(call, options, record);
        if (get) {
            StringCommands.replyValue(call, record);
        }
        boolean isPast = expireAtMs != Record.NEVER && expireAtMs <= call.nowMs();
        if (!Options.has(options, Options.NX | Options.LEASE) && (!stores || isPast)) {
            Declaration.of(call).keyChanged();
        }
        if (!stores) {
            if (record == 0) {
                ShieldedStores.foundNothing(call, key);
            }
            return false;
        }
        boolean keepsTtl = Options.has(options, Options.KEEP_TTL) && record != 0;
        long wantedUntil = keepsTtl ? ProvisionalMark.clientExpireAtMs(record) : expireAtMs;
        long kept = keepsParts ? keptExtension(record) : 0;
        if (isPast) {
            call.delete(key);
        } else if (Options.has(options, Options.LEASE)) {
            long extension = extension(call, options, kept, freshUntilMs, lastInvalidation);
            call.partition(key)
                    .load(() -> ProvisionalExpiry.store(call, key, type, value, length, wantedUntil, extension));
        } else if (isKept(call, key, options, value, length, wantedUntil)) {
            boolean isExtended = kept != 0 || Options.has(options, Options.EXTENSIONS);
            long extension = isExtended ? extension(call, options, kept, freshUntilMs, lastInvalidation) : 0;
            Origin origin = Origins.ofString(call, Options.has(options, Options.CONDITIONS | Options.GET), length);
            if (type == Record.STRING && !Options.has(options, Options.EXTENSIONS)) {
                extension = Origins.extension(call, extension, origin);
            }
            ProvisionalExpiry.store(call, key, type, value, length, wantedUntil, extension);
        }
        return true;
    }

    /** Asks the shield. A client that compares knows the present value, so it ends no load. */
    private static boolean isKept(Call call, Key key, long options, long value, int length, long expireAtMs) {
        boolean replacesKnown = Options.has(options, Options.IFEQ | Options.IFDEQ);
        return replacesKnown || ShieldedStores.keeps(call, key, value, length, expireAtMs, tags(call, options));
    }

    /** Returns the tags that the options name, or null. */
    private static @Nullable Extension tags(Call call, long options) {
        if (!Options.has(options, Options.TAGS)) {
            return null;
        }
        Extension tags = new Extension();
        Tags.read(call, Options.argumentOf(call, Options.TAGS), tags);
        return tags;
    }

    /** A loaded value is as old as its lease. Another region may have invalidated its tag since then. */
    private static long numberOfTags(Call call, Key key, long options) {
        return Options.has(options, Options.LEASE)
                ? Leases.of(call.server()).lastInvalidation(call, key)
                : call.keyspace().invalidations().last();
    }

    /**
     * Writes the new value's extension to the call's scratch memory, and returns its address.
     *
     * @param kept the old extension, of which parts stay that the options do not replace; 0 if there is none
     */
    private static long extension(Call call, long options, long kept, long freshUntilMs, long lastInvalidation) {
        Extension extension = keptParts(kept, options);
        if (Options.has(options, Options.FRESH)) {
            extension.freshUntilMs(freshUntilMs);
        }
        if (Options.has(options, Options.TAGS)) {
            Tags.read(call, Options.argumentOf(call, Options.TAGS), extension);
            extension.retag(lastInvalidation);
        }
        return extension.write(call.scratch());
    }

    /** Returns the extension of a record, which may be 0, if a SET can keep anything of it. Otherwise returns 0. */
    static long keptExtension(long record) {
        long extension = record == 0 ? 0 : Record.extension(record);
        return Extension.hasClientData(extension) || ProvisionalMark.isIn(extension) ? extension : 0;
    }

    /** Returns what the options leave of a key's old extension, which may be 0. */
    static Extension keptParts(long old, long options) {
        Extension extension = new Extension().read(old).unique(0).origin(Origin.PLAIN);
        int flags = Options.has(options, Options.KEEP_FLAGS) ? extension.flags() : 0;
        if (!Options.has(options, Options.KEEP_TTL | Options.KEEP_TAGS)) {
            extension.clear();
        }
        extension.flags(flags);
        return extension;
    }

    /** Returns whether the options allow to replace the key's value. */
    private static boolean mayStore(Call call, long options, long record) {
        int condition = (int) options & Options.CONDITIONS;
        if (condition == 0) {
            return true;
        }
        if (condition == Options.LEASE) {
            Extension tags = Objects.requireNonNullElseGet(tags(call, options), Extension::new);
            int token = Options.argumentOf(call, Options.LEASE);
            return Leases.of(call.server()).redeem(call, call.key(), token, tags);
        }
        if (record == 0 || (condition & Options.COMPARISONS) == 0) {
            int missing = Options.NX | Options.IFNE | Options.IFDNE;
            return (record == 0) == ((condition & missing) != 0);
        }
        Call.requireString(record);
        return Comparisons.holds(call, record, condition, Options.argumentOf(call, condition));
    }

    static void setNx(Call call) {
        Key key = call.key();
        if (ShieldedStores.filter(call, key, call.findMetadata(key, Access.WRITE)) != 0) {
            call.reply().integer(0);
            return;
        }
        StringCommands.offer(call, key, 2, Record.NEVER, true);
        call.reply().integer(1);
    }

    /** SETEX and PSETEX. */
    static void setFor(Call call, ExpiryOption unit) {
        StringCommands.offer(call, call.key(), 3, unit.expireAtMs(call, 2), false);
        call.reply().ok();
    }

    static void getSet(Call call) {
        Key key = call.key();
        StringCommands.replyValue(call, call.findView(key));
        StringCommands.offer(call, key, 2, Record.NEVER, true);
    }
}
