package dev.torc.transport;

import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.Map;

/**
 * Creates the JDK's HTTP servers with bounds. Without them, anybody who reaches a port could fill the heap with
 * connections whose headers never end.
 */
public final class HttpPorts {
    /** The JDK reads these properties once, for all servers. Flags of the JVM win. */
    private static final Map<String, String> PROPERTIES = Map.of(
            // Otherwise each reply on a kept connection waits 40 ms for the client's delayed acknowledgement.
            "sun.net.httpserver.nodelay", "true",
            "jdk.httpserver.maxConnections", "1000",
            "sun.net.httpserver.maxReqHeaderSize", "32768",
            // Seconds until a request has arrived, and from then until its reply has left.
            "sun.net.httpserver.maxReqTime", "60",
            "sun.net.httpserver.maxRspTime", "600",
            // How often those limits are checked. The default wakes a thread every second.
            "sun.net.httpserver.timerMillis", "10000");

    private HttpPorts() {}

    /**
     * Returns a server that is bound and not yet started.
     *
     * @param port 0 for a free one
     */
    public static HttpServer bind(String address, int port) throws IOException {
        PROPERTIES.forEach(System.getProperties()::putIfAbsent);
        return HttpServer.create(new InetSocketAddress(address, port), 0);
    }
}
