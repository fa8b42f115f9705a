package dev.torc.app.cache;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.torc.nodes.ClusterClient;
import dev.torc.nodes.ClusterClient.Request;
import dev.torc.protocol.client.RespValue;
import java.io.IOException;
import java.time.Duration;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The policies that a server or a cluster stores: a string for each cache, which all clients read every few seconds. An
 * empty string means no policy.
 */
final class StoredPolicies {
    private static final String PREFIX = "torc-policy:";
    private static final int PAGE = 10_000;

    /** For how long a command is sent again while its primary changes. */
    static final Duration PATIENCE = Duration.ofSeconds(10);

    private final ClusterClient client;

    StoredPolicies(ClusterClient client) {
        this.client = client;
    }

    /** @throws IllegalArgumentException if the stored text is not a policy */
    Policy get(String cache) throws IOException {
        RespValue stored = client.call(Request.on(key(cache), "GET", key(cache)));
        return stored.isNull() ? Policy.NONE : Policy.parse(stored.text());
    }

    void set(String cache, Policy policy) throws IOException {
        client.call(Request.on(key(cache), "SET", key(cache), policy));
    }

    /** Returns the texts of all policies by cache. Scans the names of all keys. */
    SortedMap<String, String> all() throws IOException {
        SortedMap<String, String> found = new TreeMap<>();
        client.scan(key("*"), PAGE, keys -> {
            for (byte[] key : keys) {
                RespValue stored = client.call(Request.on(key, "GET", key));
                if (!stored.isNull() && !stored.text().isEmpty()) {
                    found.put(new String(key, UTF_8).substring(PREFIX.length()), stored.text());
                }
            }
        });
        return found;
    }

    private static byte[] key(String cache) {
        return (PREFIX + cache).getBytes(UTF_8);
    }
}
