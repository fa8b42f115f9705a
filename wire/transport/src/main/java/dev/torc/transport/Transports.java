package dev.torc.transport;

import dev.torc.transport.epoll.EpollTransport;
import dev.torc.transport.netty.NettyTransport;
import java.io.IOException;

/**
 * Chooses a transport. Netty's classes are loaded only if Netty is chosen, since loading them delays a start by about
 * 100 ms.
 */
public final class Transports {
    private Transports() {}

    /** Returns the fastest transport: epoll where it is available, else Netty. */
    public static Transport choose(TransportConfig config) throws IOException {
        return EpollTransport.isAvailable() ? new EpollTransport(config) : netty(config);
    }

    /** Returns the transport on Netty, which runs on every platform. */
    public static Transport netty(TransportConfig config) {
        return new NettyTransport(config);
    }
}
