package dev.torc.coordination;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * The managers of a cluster in their order, which is the same in every process and stays: the first has id 1. Written
 * as {@code host1:2181,host2:2181,host3:2181}, with the port for clients. Two more ports are used between managers:
 * that one + 1000 and + 2000, or those that are named, {@code host1:2181:2888:3888}.
 */
public record Managers(List<Address> addresses) {
    private static final Pattern ADDRESS =
            Pattern.compile("(\\[[0-9A-Fa-f:.%]+]|[^:\\[\\]\\s]+):(\\d{1,5})(?::(\\d{1,5}):(\\d{1,5}))?");
    private static final int QUORUM_DISTANCE = 1000;
    private static final int ELECTION_DISTANCE = 2000;

    /**
     * The address of one manager.
     *
     * @param quorumPort port on which the leader's followers connect
     * @param electionPort port on which managers elect a leader
     */
    public record Address(String host, int clientPort, int quorumPort, int electionPort) {
        public Address {
            for (int port : new int[] {clientPort, quorumPort, electionPort}) {
                if (port < 1 || port > 65_535) {
                    throw new IllegalArgumentException("port " + port + " of manager " + host
                            + " (expected: 1 to 65535; two more are used, 1000 and 2000 above the first)");
                }
            }
        }

        /** Returns {@code host:port}, by which people know this manager. */
        public String forClients() {
            return host + ":" + clientPort;
        }

        /**
         * Returns whether only processes of the same machine can reach the address. A host's name does not tell,
         * because some machines resolve their own name to 127.0.1.1.
         */
        public boolean isLocal() {
            return host.equals("localhost") || host.startsWith("127.") || host.equals("[::1]");
        }
    }

    public Managers {
        addresses = List.copyOf(addresses);
    }

    /** @throws IllegalArgumentException if the text does not have the form above */
    public static Managers parse(String text) {
        List<Address> addresses = new ArrayList<>();
        for (String part : text.split(",", -1)) {
            Matcher matcher = ADDRESS.matcher(part.strip());
            if (!matcher.matches()) {
                throw new IllegalArgumentException(
                        "manager '" + part + "' (expected: host:port, as in host1:2181,host2:2181)");
            }
            int clientPort = Integer.parseInt(matcher.group(2));
            boolean named = matcher.group(3) != null;
            addresses.add(new Address(
                    matcher.group(1),
                    clientPort,
                    named ? Integer.parseInt(matcher.group(3)) : clientPort + QUORUM_DISTANCE,
                    named ? Integer.parseInt(matcher.group(4)) : clientPort + ELECTION_DISTANCE));
        }
        return new Managers(addresses);
    }

    /**
     * Returns the address of one manager.
     *
     * @throws IllegalArgumentException if no manager has this id
     */
    public Address get(int id) {
        if (id < 1 || id > addresses.size()) {
            throw new IllegalArgumentException("manager id " + id + " (expected: 1 to " + addresses.size()
                    + ", the place in the list of managers)");
        }
        return addresses.get(id - 1);
    }

    /** Returns the addresses for clients, as {@link CoordinationSettings#servers} expects them. */
    public String connectString() {
        return addresses.stream().map(Address::forClients).collect(Collectors.joining(","));
    }
}
