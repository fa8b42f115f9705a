package dev.torc.savings;

import dev.torc.terminal.Json;
import dev.torc.terminal.Quantity;
import dev.torc.text.Plural;
import java.util.List;
import java.util.Locale;

/**
 * What compression would save on all primaries together.
 *
 * @param usedBytes their memory without compression
 * @param unreadableKeys sampled keys that the user may not read, which count as saving nothing
 * @param kinds the strings, hashes and JSON documents, with the largest saving first
 */
public record Savings(
        long keys, long sampledKeys, long unreadableKeys, long usedBytes, boolean isOn, List<Kind> kinds) {
    /**
     * The values whose keys share a prefix. The figures are extrapolated from the sample.
     *
     * @param precompressedBytes the part of {@code plainBytes} that clients have compressed themselves
     */
    public record Kind(String pattern, double keys, double plainBytes, double storedBytes, double precompressedBytes) {
        public double savedBytes() {
            return plainBytes - storedBytes;
        }

        public double ratio() {
            return storedBytes == 0 ? 1 : plainBytes / storedBytes;
        }

        Kind plus(Kind other) {
            return new Kind(
                    pattern,
                    keys + other.keys,
                    plainBytes + other.plainBytes,
                    storedBytes + other.storedBytes,
                    precompressedBytes + other.precompressedBytes);
        }

        static Kind sum(String name, List<Kind> kinds) {
            return kinds.stream().reduce(new Kind(name, 0, 0, 0, 0), Kind::plus);
        }

        Json json() {
            return new Json()
                    .put("pattern", pattern)
                    .put("keys", Math.round(keys))
                    .put("plain_bytes", Math.round(plainBytes))
                    .put("compressed_bytes", Math.round(storedBytes))
                    .put("client_compressed_bytes", Math.round(precompressedBytes))
                    .put("ratio", Math.round(100 * ratio()) / 100.0);
        }
    }

    public Kind total() {
        return Kind.sum("all values", kinds);
    }

    public String summary() {
        double precompressed = total().precompressedBytes() / Math.max(1, total().plainBytes());
        return precompressed < 0.1
                ? saving()
                : saving()
                        + String.format(
                                Locale.ROOT,
                                " Clients already compress %.0f%% of the data. Turning that off may save more, because Torc shares a dictionary between values.",
                                100 * precompressed);
    }

    private String saving() {
        if (keys == 0) {
            return "There are no keys to sample.";
        }
        double saved = Math.min(total().savedBytes(), (double) usedBytes);
        if (saved <= usedBytes / 50.0) {
            return 2 * unreadableKeys > sampledKeys
                    ? "This user may not read enough keys for an estimate."
                    : "Compression would save almost nothing. It applies to compressible strings, hashes and JSON documents of 128 bytes to 1 MB.";
        }
        return String.format(
                Locale.ROOT,
                "Compression %s about %s of %s (%.0f%%).",
                isOn ? "is on, and can save" : "would save",
                Quantity.written(saved),
                Quantity.written((double) usedBytes),
                100 * saved / usedBytes);
    }

    public String basis() {
        return String.format(Locale.ROOT, "Estimated from %,d of %s", sampledKeys, Plural.grouped(keys, "key"))
                + (unreadableKeys == 0 ? "." : "; " + unreadableKeys + " of those could not be read.");
    }

    public Json json() {
        return new Json()
                .put("summary", summary())
                .put("basis", basis())
                .put("enabled", isOn)
                .put("keys", keys)
                .put("sampled_keys", sampledKeys)
                .put("unreadable_keys", unreadableKeys)
                .put("used_bytes", usedBytes)
                .put("saved_bytes", Math.round(total().savedBytes()))
                .put("total", total().json())
                .put("kinds", kinds.stream().map(Kind::json).toList());
    }
}
