package dev.torc.savings;

import dev.torc.memory.NativeBuffer;
import dev.torc.prefixes.PrefixSample;
import dev.torc.store.compression.Codec;
import dev.torc.store.compression.Dictionaries;
import dev.torc.store.compression.Dictionary;
import dev.torc.store.compression.Samples;
import dev.torc.store.compression.StoredForm;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Compresses a sample of values as a server would. Half of them train a dictionary and the other half measure it, and
 * then the reverse, because a dictionary flatters the values that it was trained on.
 */
final class SampledValues implements AutoCloseable {
    private static final int MAX_KINDS = 20;

    /** The rest of a name does not affect its prefix. */
    private static final int MAX_NAME_BYTES = 256;

    private static final int HALF_BYTES = Dictionary.MAX_BYTES * Samples.BYTES_PER_DICTIONARY_BYTE;

    /** Room for the rest of the round in which the sample fills up. */
    private static final int SPARE_BYTES = SavingsEstimator.KEYS_PER_ROUND / 2 * Samples.MAX_LENGTH;

    /** The start of gzip, zlib, zstd or LZ4 data. Frameworks put a short header before it. */
    private static final Pattern MAGIC =
            Pattern.compile("\\x1f\\x8b\\x08|\\x78[\\x01\\x5e\\x9c\\xda]|\\x28\\xb5\\x2f\\xfd|\\x04\\x22\\x4d\\x18");

    private static final int MAX_HEADER_BYTES = 256;

    /** A payload that shrinks below this share of its length only looked compressed. */
    private static final double MIN_PRECOMPRESSED_SHARE = 0.8;

    /**
     * @param sample its number in its half, or -1 if a server would not compress it
     * @param magicShare the share of its bytes that look compressed
     */
    @SuppressWarnings("ArrayRecordComponent") // entries are never compared
    private record Entry(byte[] key, long length, int half, int sample, double magicShare) {}

    private final List<Samples> halves =
            List.of(new Samples(HALF_BYTES + SPARE_BYTES), new Samples(HALF_BYTES + SPARE_BYTES));
    private final List<Entry> entries = new ArrayList<>();

    private static boolean isCandidate(long length) {
        return length >= StoredForm.MIN_LENGTH && length <= StoredForm.MAX_LENGTH;
    }

    boolean isFull() {
        return halves.stream().anyMatch(half -> half.bytes() >= HALF_BYTES);
    }

    /** @param start the value's first bytes */
    void add(byte[] key, long length, byte[] start) {
        add(key, length, start, start);
    }

    /** @param payload the part that a client may have compressed, such as the longest field of a hash */
    void add(byte[] key, long length, byte[] start, byte[] payload) {
        int half = halves.get(0).bytes() <= halves.get(1).bytes() ? 0 : 1;
        try (NativeBuffer value = NativeBuffer.copyOf(start)) {
            boolean isKept =
                    isCandidate(length) && start.length > 0 && halves.get(half).add(value.address(), start.length);
            entries.add(new Entry(
                    Arrays.copyOf(key, Math.min(key.length, MAX_NAME_BYTES)),
                    length,
                    half,
                    isKept ? halves.get(half).count() - 1 : -1,
                    MAGIC.matcher(new String(
                                            payload,
                                            0,
                                            Math.min(payload.length, MAX_HEADER_BYTES),
                                            StandardCharsets.ISO_8859_1))
                                    .find()
                            ? (double) payload.length / start.length
                            : 0));
        }
    }

    /** @param weight how many keys each sampled one stands for */
    List<Savings.Kind> compress(double weight, int dictionaryBytes) {
        PrefixSample names = new PrefixSample();
        entries.forEach(entry -> names.add(0, entry.key, entry.length, 1));
        Function<byte[], String> prefixes = names.rowOfKey(0);
        Map<String, Savings.Kind> byPattern = new TreeMap<>();
        try (Dictionaries dictionaries = new Dictionaries(_ -> {})) {
            List<Dictionary> trained = halves.stream()
                    .map(half ->
                            half.train(dictionaryBytes).map(dictionaries::add).orElse(Dictionary.NONE))
                    .toList();
            Codec codec = dictionaries.take();
            for (Entry entry : entries) {
                Samples half = halves.get(entry.half);
                double share = entry.sample < 0
                        ? 1
                        : (double) half.storedLength(entry.sample, codec, trained.get(1 - entry.half))
                                / half.length(entry.sample);
                String pattern = prefixes.apply(entry.key);
                byPattern.merge(
                        pattern,
                        new Savings.Kind(
                                pattern,
                                weight,
                                weight * entry.length,
                                weight * entry.length * share,
                                share >= MIN_PRECOMPRESSED_SHARE * entry.magicShare
                                        ? weight * entry.length * entry.magicShare
                                        : 0),
                        Savings.Kind::plus);
            }
        }
        List<Savings.Kind> kinds = new ArrayList<>(byPattern.values());
        kinds.sort(Comparator.comparingDouble(Savings.Kind::savedBytes)
                .thenComparingDouble(Savings.Kind::plainBytes)
                .reversed());
        if (kinds.size() <= MAX_KINDS) {
            return List.copyOf(kinds);
        }
        return Stream.concat(
                        kinds.stream().limit(MAX_KINDS),
                        Stream.of(Savings.Kind.sum("(others)", kinds.subList(MAX_KINDS, kinds.size()))))
                .toList();
    }

    @Override
    public void close() {
        halves.forEach(Samples::close);
    }
}
