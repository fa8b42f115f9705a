package dev.torc.follow.inspect;

import dev.torc.follow.apply.Digest;
import dev.torc.follow.rules.Template;
import dev.torc.nodes.ClusterClient;
import dev.torc.nodes.KeyScan;
import dev.torc.topology.Node;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.LongConsumer;
import java.util.function.Predicate;

/**
 * Random keys of some templates. Shards and templates take turns with a page each, so a scan that ends early has seen
 * as much of each. The keys with the lowest salted digests are kept. So a key that comes twice has no second chance.
 *
 * @param isOfAll whether the scan has seen all keys
 */
record KeySample(List<byte[]> keys, boolean isOfAll) {
    private static final int PAGE = 1_000;
    private static final long PAGES_MAX = 10_000;

    /** The scan ends when it has seen so many keys for each one that is wanted. */
    private static final long CHOICE = 100;

    /** @param progress hears how many keys were found so far */
    static KeySample take(
            ClusterClient client, List<Template> templates, int size, Predicate<byte[]> isWanted, LongConsumer progress)
            throws IOException {
        List<KeyScan> scans = new ArrayList<>();
        for (Node primary : client.cluster().now().primaries()) {
            templates.stream()
                    .map(Template::pattern)
                    .distinct()
                    .forEach(pattern -> scans.add(
                            new KeyScan(List.of(primary), pattern.getBytes(StandardCharsets.UTF_8), client::callAt)));
        }
        byte[] salt = UUID.randomUUID().toString().getBytes(StandardCharsets.UTF_8);
        TreeMap<Long, byte[]> lowest = new TreeMap<>();
        long found = 0;
        long pages = 0;
        while (!scans.isEmpty() && pages < PAGES_MAX && (found < CHOICE * size || lowest.size() < size)) {
            for (KeyScan scan : scans) {
                for (byte[] key : scan.next(PAGE)) {
                    found++;
                    long rank = Digest.of(List.of(salt, key)).high();
                    if ((lowest.size() < size || rank < lowest.lastKey()) && isWanted.test(key)) {
                        lowest.put(rank, key);
                    }
                    if (lowest.size() > size) {
                        lowest.pollLastEntry();
                    }
                }
                pages++;
                progress.accept(found);
            }
            scans.removeIf(KeyScan::isDone);
        }
        return new KeySample(List.copyOf(lowest.values()), scans.isEmpty());
    }
}
