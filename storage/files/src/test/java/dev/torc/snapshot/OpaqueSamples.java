package dev.torc.snapshot;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import dev.torc.memory.NativeBuffer;
import dev.torc.memory.PageHeap;
import dev.torc.store.Change;
import dev.torc.store.Record;
import dev.torc.store.types.BloomType;
import dev.torc.store.types.JsonType;
import dev.torc.store.types.OpaqueType;
import dev.torc.values.bloom.BloomFilter;
import dev.torc.values.bloom.Sizing;
import dev.torc.values.json.JsonParser;
import dev.torc.values.opaque.OpaqueBuffer;
import dev.torc.values.opaque.OpaqueBytes;
import dev.torc.values.opaque.Patch;
import java.util.Random;
import java.util.function.Consumer;

/** Values of each opaque type, as texts with one character for each byte. */
final class OpaqueSamples {
    private OpaqueSamples() {}

    /** Returns a value of at least about so many bytes. */
    static String of(OpaqueType type, int bytes) {
        return switch (type) {
            case JsonType _ -> document("{\"a\":[1,2.5,null],\"b\":\"" + letters(bytes) + "\"}");
            case BloomType _ -> filter(bytes);
            default -> throw new AssertionError("this class needs a sample of " + type.description());
        };
    }

    static String letters(int count) {
        return new String(new Random(count).ints(count, 'a', 'z' + 1).toArray(), 0, count);
    }

    static String document(String text) {
        try (NativeBuffer bytes = NativeBuffer.copyOf(text)) {
            OpaqueBytes all = new OpaqueBytes().of(bytes.address(), text.length());
            return built(JsonType.TYPE, value -> new JsonParser().parse(all, value));
        }
    }

    private static String filter(int capacity) {
        return built(BloomType.TYPE, value -> {
            try (PageHeap pages = new PageHeap(1L << 24);
                    Patch layer = new Patch(pages)) {
                BloomFilter.begin(new Sizing(0.01, capacity, 2), value);
                BloomFilter.grow(value, layer.begin(value.length()));
                value.addZeros(layer.valueLength() - value.length());
                Patch.apply(layer.address(), layer.length(), value.address(0, value.length()));
            }
        });
    }

    private static String built(OpaqueType type, Consumer<OpaqueBuffer> builder) {
        try (PageHeap pages = new PageHeap(1L << 28);
                OpaqueBuffer value = new OpaqueBuffer(pages)) {
            builder.accept(value.begin(type.number()));
            return new String(value.toArray(0, value.length()), ISO_8859_1);
        }
    }

    static HeldValue hold(HeldValue held, OpaqueType type, String value) {
        try (NativeBuffer bytes = NativeBuffer.copyOf(value)) {
            return held.apply(new Change()
                    .begin(Change.Effect.SET, Change.Cause.COMMAND, 0, 0)
                    .value(type.number(), 0, bytes.address(), value.length())
                    .expireAtMs(Record.NEVER));
        }
    }
}
