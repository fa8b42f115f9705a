package dev.torc.app.proxy;

import java.io.IOException;
import java.util.List;

/**
 * What a proxy's options mean for the node on its machine.
 *
 * @param hostsSessions whether clients have their own sessions, and the proxy runs in the node's process
 */
public record ProxyNeeds(boolean hostsSessions, int maxClients) {
    /**
     * Reads arguments of {@code torc proxy}, and the configuration file that they name. Unless they say otherwise,
     * sessions are on if all options work with them.
     *
     * @throws IllegalArgumentException if an option is invalid
     */
    public static ProxyNeeds of(List<String> arguments) throws IOException {
        return ProxyFile.read(ProxyFile.parse(arguments).configFile(), arguments)
                .needs();
    }
}
