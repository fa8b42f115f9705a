package dev.torc.app.process;

import dev.torc.text.TextFile;
import java.io.IOException;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.StringJoiner;
import org.jspecify.annotations.Nullable;

/**
 * Passes a supervisor's {@link LastKnownAddresses} to the children and tools that start during a DNS outage. Each line
 * has an address and a name.
 */
public record AddressFile(Path path) {
    private static final String VARIABLE = "TORC_KNOWN_ADDRESSES";

    private static volatile @Nullable AddressFile inUse =
            System.getenv(VARIABLE) instanceof String name ? new AddressFile(Path.of(name)) : null;

    /** Resolves the names, and returns the file's content. */
    public static String encode(List<String> hosts) {
        StringJoiner lines = new StringJoiner("\n");
        for (String host : hosts) {
            try {
                for (InetAddress address : InetAddress.getAllByName(host)) {
                    lines.add(address.getHostAddress() + " " + host);
                }
            } catch (UnknownHostException _) {
                // It has never resolved, so there is nothing to pass on.
            }
        }
        return lines.toString();
    }

    public void passTo(ProcessBuilder child) {
        child.environment().put(VARIABLE, path.toString());
    }

    public static void useInThisProcess(Path path) {
        inUse = new AddressFile(path);
    }

    static Optional<List<InetAddress>> inherited(String host) {
        return Optional.ofNullable(inUse).map(file -> file.addressesOf(host)).filter(found -> !found.isEmpty());
    }

    private List<InetAddress> addressesOf(String host) {
        try {
            List<InetAddress> addresses = new ArrayList<>();
            for (String line : TextFile.read(path).utf8().lines().toList()) {
                if (line.endsWith(" " + host)) {
                    addresses.add(InetAddress.getByAddress(
                            host, InetAddress.ofLiteral(line.split(" ", 2)[0]).getAddress()));
                }
            }
            return addresses;
        } catch (IOException | IllegalArgumentException _) {
            return List.of(); // the lookup then depends on DNS, and reports its failure
        }
    }
}
