package dev.torc.sync;

import dev.torc.memory.NativeBuffer;
import dev.torc.memory.PageHeap;
import dev.torc.nodes.NodeClient;
import dev.torc.snapshot.rdb.CollectionReader;
import dev.torc.snapshot.rdb.DumpPayload;
import dev.torc.snapshot.rdb.RdbFormatException;
import dev.torc.snapshot.rdb.RdbReader;
import dev.torc.store.CollectionBuffer;
import dev.torc.values.Collection;
import dev.torc.values.EncodingLimits;
import java.io.IOException;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Converts payloads of DUMP for a target. A server refuses payloads of later versions, and does not know their newer
 * encodings. Such a value is written in the encoding that all servers know.
 *
 * @param isTorc whether the target is Torc, which loads all payloads
 * @param isValkey whether the target is Valkey, whose payloads have versions from 80 on, and own types from 22 on
 * @param version highest version of payloads that the target loads
 * @param typeMax highest type that the target loads
 */
record TargetFormat(boolean isTorc, boolean isValkey, int version, int typeMax) {
    /** Up to this type, Redis and Valkey use the same numbers. */
    private static final int COMMON_TYPE_MAX = 21;

    private static final Pattern VERSION = Pattern.compile("(?m)^(redis|valkey)_version:([0-9]{1,4})\\.([0-9]{1,4})");

    static TargetFormat of(NodeClient server) throws IOException {
        String info = server.call("INFO", "server").text();
        int redis = 0;
        int valkey = 0;
        for (Matcher found = VERSION.matcher(info); found.find(); ) {
            int number = Integer.parseInt(found.group(2)) * 100 + Integer.parseInt(found.group(3));
            if (found.group(1).equals("redis")) {
                redis = number;
            } else {
                valkey = number;
            }
        }
        if (valkey > 0) {
            return new TargetFormat(false, true, 11, valkey >= 900 ? 22 : COMMON_TYPE_MAX);
        }
        boolean isTorc = info.contains("torc_version:");
        if (redis >= 704) {
            return new TargetFormat(isTorc, false, 12, redis >= 808 ? 28 : redis >= 806 ? 26 : 25);
        }
        if (redis >= 700) {
            return new TargetFormat(isTorc, false, redis >= 702 ? 11 : 10, redis >= 702 ? COMMON_TYPE_MAX : 19);
        }
        return new TargetFormat(isTorc, false, redis >= 500 ? 9 : 6, redis >= 500 ? 15 : 14);
    }

    /** Converts a payload. If that is impossible, returns it unchanged, and the target refuses it. */
    byte[] of(byte[] payload) {
        if (isTorc || payload.length <= DumpPayload.FOOTER_BYTES) {
            return payload;
        }
        int type = payload[0];
        int versionAt = payload.length - DumpPayload.FOOTER_BYTES;
        int written = payload[versionAt] & 0xFF | (payload[versionAt + 1] & 0xFF) << 8;
        boolean isOwnType = type > COMMON_TYPE_MAX && isValkey == written >= Payload.VERSION_VALKEY;
        if (isOwnType && type <= typeMax && isValkey) {
            return payload;
        }
        boolean isKnown = type <= typeMax && (type <= COMMON_TYPE_MAX || isOwnType);
        return isKnown ? DumpPayload.withVersion(payload, version) : rewritten(payload);
    }

    private byte[] rewritten(byte[] payload) {
        try (NativeBuffer copy = NativeBuffer.copyOf(payload);
                PageHeap pages = new PageHeap(PageHeap.RANGE);
                CollectionBuffer buffer = new CollectionBuffer(pages, 0, new EncodingLimits());
                CollectionReader collections = new CollectionReader(pages, buffer)) {
            RdbReader reader = new RdbReader();
            DumpPayload.read(reader, copy.address(), payload.length);
            Collection collection = collections.read(reader);
            if (collection.isEmpty()) {
                return payload;
            }
            byte[] plain = Payload.of(reader.type(), collection, pages);
            boolean hasFieldTimes = plain[0] > COMMON_TYPE_MAX;
            return hasFieldTimes && isValkey ? hashForValkey(collection) : DumpPayload.withVersion(plain, version);
        } catch (RdbFormatException e) {
            return payload;
        }
    }

    private static byte[] hashForValkey(Collection hash) {
        Payload out = new Payload(Payload.EXPIRING_HASH_VALKEY).length(hash.count());
        for (int i = 0; i < hash.count(); i++) {
            long field = hash.entry(i);
            out.string(hash.nameToArray(field))
                    .string(hash.valueToArray(field))
                    .fixed(Double.isInfinite(hash.score(field)) ? -1 : (long) hash.score(field));
        }
        return out.finish(Payload.VERSION_VALKEY);
    }
}
