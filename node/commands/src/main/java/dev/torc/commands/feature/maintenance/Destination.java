package dev.torc.commands.feature.maintenance;

/**
 * The server to which MOVING sends clients.
 *
 * @param isTls whether the port speaks TLS
 * @param isAnnounced whether an operator has given this address; otherwise it may be one that only servers reach
 */
public record Destination(String host, int port, boolean isTls, boolean isAnnounced) {
    boolean isNumeric() {
        return host.chars().allMatch(c -> c == '.' || Character.isDigit(c));
    }

    boolean isLoopback() {
        return host.equals("localhost") || isNumeric() && host.startsWith("127.");
    }

    @Override
    public String toString() {
        return host + ":" + port;
    }
}
