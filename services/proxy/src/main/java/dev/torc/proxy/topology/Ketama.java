package dev.torc.proxy.topology;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;

/**
 * Consistent hashing as in libketama. Each server has 160 points on a circle, scaled by its weight, and is named as in
 * twemproxy. When a server leaves, only its keys move.
 */
final class Ketama {
    private static final int POINTS = 160;
    private static final int POINTS_PER_HASH = 4;

    /** Memcached's usual port. It is left out of a server's name. */
    private static final int USUAL_PORT = 11211;

    /** Points in ascending order. The upper half holds the position, the lower half the server's index. */
    private final long[] points;

    Ketama(List<PoolServer> servers) {
        long total = servers.stream().mapToLong(PoolServer::weight).sum();
        long[] all = new long[0];
        for (int server = 0; server < servers.size(); server++) {
            float share = (float) servers.get(server).weight() / (float) total;
            int hashes = (int) Math.floor((float) (share * POINTS / POINTS_PER_HASH * servers.size() + 0.0000000001));
            int at = all.length;
            all = Arrays.copyOf(all, at + hashes * POINTS_PER_HASH);
            for (int i = 0; i < hashes; i++) {
                byte[] name = (name(servers.get(server)) + "-" + i).getBytes(StandardCharsets.UTF_8);
                for (int part = 0; part < POINTS_PER_HASH; part++) {
                    all[at++] = point(KeyHash.md5(name, part)) | server;
                }
            }
        }
        Arrays.sort(all);
        points = all;
    }

    /**
     * Returns the least point at an unsigned position. Its sign bit is flipped, so that points sort as signed numbers.
     */
    private static long point(int position) {
        return (long) position << 32 ^ Long.MIN_VALUE;
    }

    static String name(PoolServer server) {
        if (!server.name().isEmpty()) {
            return server.name();
        }
        NodeAddress address = server.address();
        return address.port() == USUAL_PORT ? address.host() : address.host() + ":" + address.port();
    }

    /** Returns the index of the server whose point follows the hash. */
    int server(int hash) {
        int found = Arrays.binarySearch(points, point(hash));
        int next = found < 0 ? -found - 1 : found;
        return (int) points[next == points.length ? 0 : next];
    }
}
