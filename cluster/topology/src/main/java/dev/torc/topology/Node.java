package dev.torc.topology;

/**
 * A node as it has registered. Its id never changes, but its address and process may.
 *
 * @param start number of the process; each later process of the node has a higher one
 * @param host address for others
 * @param port port for clients and other nodes, or 0 if only TLS is served
 * @param tlsPort port for TLS, or 0 if there is none
 * @param zone zone, or an empty string if none was given
 * @param hostname name for clients that prefer one to the address, or an empty string
 */
public record Node(String id, long start, String host, int port, int tlsPort, String zone, String hostname) {
    private static final String KIND = "torc-node";

    public Node {
        Fields.checkedName("node id", id);
        if (id.indexOf('.') >= 0) {
            throw new MalformedException("node id '" + id + "' (expected: no dot)");
        }
        Fields.checkedHost("host", host);
        if (!zone.isEmpty()) {
            Fields.checkedName("zone", zone);
        }
        if (!hostname.isEmpty()) {
            Fields.checkedHost("host", hostname);
        }
    }

    /** Returns the process's name: the node's id and the number of its start. */
    public String process() {
        return id + "." + start;
    }

    /** Returns the port for links from other processes. With the cluster's key, they can use either. */
    public int linkPort(boolean prefersTls) {
        return port == 0 || prefersTls && tlsPort != 0 ? tlsPort : port;
    }

    /** Returns {@code host:port}, with the port for TLS if the node has no other. */
    public String address() {
        return host + ":" + (port != 0 ? port : tlsPort);
    }

    public static String idOf(String process) {
        int dot = process.indexOf('.');
        return dot < 0 ? process : process.substring(0, dot);
    }

    /** Returns the number of the node's start from a process's name, or 0 if the text is not such a name. */
    public static long startOf(String process) {
        try {
            return Long.parseLong(process, process.indexOf('.') + 1, process.length(), 10);
        } catch (NumberFormatException e) {
            return 0;
        }
    }

    public Node withStart(long newStart) {
        return new Node(id, newStart, host, port, tlsPort, zone, hostname);
    }

    public byte[] encode() {
        return Fields.value(KIND, 2, line());
    }

    public static Node decode(byte[] value) {
        return read(Fields.ofValue(value, KIND, 2));
    }

    String line() {
        return Fields.line(id, start, host, port, tlsPort, Fields.written(zone), Fields.written(hostname));
    }

    /** Reads a node. Older versions did not write a hostname. */
    static Node read(Fields fields) {
        return fields.end(new Node(
                fields.name("id"),
                fields.number("start", 1, Long.MAX_VALUE),
                fields.host(),
                (int) fields.number("port", 0, 65535),
                (int) fields.number("TLS port", 0, 65535),
                fields.optionalName("zone"),
                fields.hasMore() ? fields.optionalHost("hostname") : ""));
    }
}
