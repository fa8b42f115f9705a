package dev.torc.proxy.topology;

import dev.torc.terminal.Quantity;

/**
 * A server of a pool.
 *
 * @param weight its share of the keys, relative to the other servers
 * @param name text that is hashed to place the server; empty for its address
 */
public record PoolServer(NodeAddress address, int weight, String name) {
    /**
     * Parses {@code host:port}, {@code host:port:weight} or {@code host:port:weight=name}.
     *
     * @throws IllegalArgumentException if the text has another form
     */
    public static PoolServer parse(String text) {
        int equals = text.indexOf('=');
        String name = equals < 0 ? "" : text.substring(equals + 1);
        String rest = equals < 0 ? text : text.substring(0, equals);
        int weight = 1;
        int colon = rest.lastIndexOf(':');
        if (colon > 0 && rest.indexOf(':') < colon && rest.charAt(colon - 1) != ']' && !rest.startsWith("[")
                || rest.startsWith("[") && colon > rest.indexOf("]:") + 1 && rest.contains("]:")) {
            weight = weight(rest.substring(colon + 1), text);
            rest = rest.substring(0, colon);
        }
        return new PoolServer(NodeAddress.parse(rest), weight, name);
    }

    private static int weight(String digits, String text) {
        int weight = Quantity.positive(digits, Integer.MAX_VALUE);
        if (weight == 0) {
            throw new IllegalArgumentException("server, '" + text + "' (expected: host:port or host:port:weight)");
        }
        return weight;
    }
}
