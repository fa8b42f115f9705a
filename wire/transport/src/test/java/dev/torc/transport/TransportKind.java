package dev.torc.transport;

import dev.torc.memory.Platform;
import dev.torc.peers.Effort;
import dev.torc.transport.TlsConfig.Library;
import dev.torc.transport.epoll.EpollTransport;
import dev.torc.transport.epoll.PausingEpoll;
import dev.torc.transport.netty.NettySockets;
import dev.torc.transport.netty.NettyTransport;
import java.io.IOException;
import java.util.List;

/** The transports that the contract's suite runs on. The two with TLS each have another library. */
public enum TransportKind {
    EPOLL,
    EPOLL_PAUSING,
    NETTY_EPOLL,
    NETTY_NIO,
    TLS_EPOLL,
    TLS_NIO;

    /** Returns the transports that this platform has. CI's large tests use the default ones and the fallback. */
    static List<TransportKind> available() {
        List<TransportKind> onLinux = Effort.of(List.of(EPOLL, TLS_EPOLL, NETTY_NIO), List.of(values()));
        return Platform.HAS_LINUX_CALLS ? onLinux : List.of(NETTY_NIO, TLS_NIO);
    }

    static List<TransportKind> availableWithTls() {
        return available().stream().filter(TransportKind::isTls).toList();
    }

    Transport open(TransportConfig config) throws IOException {
        return switch (this) {
            case EPOLL -> new EpollTransport(config);
            case EPOLL_PAUSING -> PausingEpoll.open(config);
            case NETTY_EPOLL -> new NettyTransport(config, NettySockets.EPOLL);
            case NETTY_NIO -> new NettyTransport(config, NettySockets.NIO);
            case TLS_EPOLL -> tls(new EpollTransport(config), Library.BORINGSSL);
            case TLS_NIO -> tls(new NettyTransport(config, NettySockets.NIO), Library.JAVA);
        };
    }

    private static Transport tls(Transport transport, Library library) throws IOException {

        transport.tls().serve(TestCertificates.shared().serverSettings().with(library));
        transport.tls().connectWith(TestCertificates.shared().clientSettings());
        return transport;
    }

    boolean isTls() {
        return this == TLS_EPOLL || this == TLS_NIO;
    }

    /** Longest sleep of a loop without housekeeping. */
    public static final long IDLE_NS = 100_000_000L;

    /** Returns settings for loops numbered from 0. They may coalesce requests and have no housekeeping. */
    public static TransportConfig config(int loops, HandlerFactory handlers) {
        return new TransportConfig(loops, "torc-loop", true, handlers, _ -> _ -> IDLE_NS);
    }
}
