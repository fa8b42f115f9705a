package dev.torc.commands.feature.tracking;

import dev.torc.commands.call.client.Client;
import dev.torc.protocol.reply.PushText;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** The clients in broadcast mode, by prefix. Any thread. */
final class Broadcasts {

    /** For each prefix, its clients by their ids. */
    private final ConcurrentSkipListMap<byte[], Map<Long, Client>> prefixes =
            new ConcurrentSkipListMap<>(Arrays::compareUnsigned);

    boolean isEmpty() {
        return prefixes.isEmpty();
    }

    int count() {
        return prefixes.size();
    }

    synchronized void add(Client client, byte[] prefix) {
        prefixes.computeIfAbsent(prefix, same -> new ConcurrentSkipListMap<>()).put(client.id(), client);
    }

    synchronized void remove(Client client, byte[] prefix) {
        Map<Long, Client> clients = prefixes.get(prefix);
        if (clients != null && clients.remove(client.id(), client) && clients.isEmpty()) {
            prefixes.remove(prefix);
        }
    }

    /** Returns the clients that have one of some prefixes, each once. */
    Collection<Client> clientsOf(Predicate<byte[]> wanted) {
        Map<Long, Client> found = new TreeMap<>();
        prefixes.forEach((prefix, clients) -> {
            if (wanted.test(prefix)) {
                found.putAll(clients);
            }
        });
        return found.values();
    }

    /** Visits the known prefixes of a key, from the longest to the shortest. */
    private void forEachPrefix(byte[] key, Consumer<byte[]> visitor) {
        byte[] candidate = prefixes.floorKey(key);
        while (candidate != null) {
            int common = Arrays.mismatch(candidate, key);
            if (common < 0 || common == candidate.length) {
                visitor.accept(candidate);
                candidate = prefixes.lowerKey(candidate);
            } else {
                candidate = prefixes.floorKey(Arrays.copyOf(key, common));
            }
        }
    }

    /**
     * Announces changed keys. Each client gets one message for a prefix.
     *
     * @param keys with the client that has changed each last, or null
     */
    void tell(SortedMap<byte[], @Nullable Client> keys, BiConsumer<Client, byte[]> to) {
        SortedMap<byte[], List<byte[]>> byPrefix = new TreeMap<>(Arrays::compareUnsigned);
        for (byte[] key : keys.keySet()) {
            forEachPrefix(
                    key,
                    prefix -> byPrefix.computeIfAbsent(prefix, same -> new ArrayList<>())
                            .add(key));
        }
        for (Map.Entry<byte[], List<byte[]>> prefix : byPrefix.entrySet()) {
            List<byte[]> all = prefix.getValue();
            byte[] encoded = encode(all);
            for (Client client :
                    prefixes.getOrDefault(prefix.getKey(), Map.of()).values()) {
                ClientTracking tracking = ClientTracking.of(client);
                if (tracking == null || !tracking.noLoop) {
                    to.accept(client, encoded);
                    continue;
                }
                List<byte[]> byOthers = all.stream()
                        .filter(key -> !client.equals(keys.get(key)))
                        .toList();
                if (!byOthers.isEmpty()) {
                    to.accept(client, encode(byOthers));
                }
            }
        }
    }

    private static byte[] encode(List<byte[]> keys) {
        PushText text = new PushText().array(keys.size());
        keys.forEach(text::bulk);
        return text.toBytes();
    }
}
