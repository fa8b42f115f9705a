package dev.torc.ai;

import java.net.URI;
import redis.clients.jedis.JedisPooled;

/** Makes clients that outlast the pauses of a busy machine. */
@SuppressWarnings("deprecation") // Spring AI demands a JedisPooled
final class PatientJedis {
    private static final int TIMEOUT_MS = 60_000;

    private PatientJedis() {}

    static JedisPooled connect(String url) {
        return new JedisPooled(URI.create(url), TIMEOUT_MS);
    }
}
