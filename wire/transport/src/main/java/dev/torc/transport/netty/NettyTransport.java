package dev.torc.transport.netty;

import dev.torc.transport.AbstractTransport;
import dev.torc.transport.BusyHandler;
import dev.torc.transport.Endpoint;
import dev.torc.transport.Listener;
import dev.torc.transport.TransportConfig;
import dev.torc.transport.tls.TlsService;
import io.netty.buffer.ByteBufAllocator;
import io.netty.buffer.PooledByteBufAllocator;
import io.netty.channel.ChannelConfig;
import io.netty.channel.ChannelOption;
import io.netty.channel.FixedRecvByteBufAllocator;
import java.io.IOException;
import java.net.Inet6Address;
import org.jspecify.annotations.Nullable;

/** Serves TCP and Unix sockets through Netty. */
public final class NettyTransport extends AbstractTransport<NettyLoop, NettyListener> {
    private static final int PAGE_BYTES = 8 << 10;
    /** Size of the chunks in which Netty takes memory from the system, as a power of two of its page size: 1 MB. */
    private static final int CHUNK_ORDER = 7;

    /** Most bytes that one turn reads. */
    private static final int READ_BYTES = 32 << 10;

    private final NettySockets sockets;
    private final TlsService tls;
    private final ByteBufAllocator allocator;
    /**
     * Loop that has the listeners and no connections. Opening or closing a listener waits for its loop. A loop that
     * serves clients may do so (CONFIG SET port) while it holds what another such loop waits for.
     */
    private final NettyLoop acceptor;

    private @Nullable BusyInput attended;

    /** Creates a transport with the fastest sockets that the system has. */
    public NettyTransport(TransportConfig config) {
        this(config, NettySockets.best());
    }

    public NettyTransport(TransportConfig config, NettySockets sockets) {
        this(config, sockets, new TlsService());
    }

    public NettyTransport(TransportConfig config, NettySockets sockets, TlsService tls) {
        super(config);
        this.sockets = sockets;
        this.tls = tls;
        allocator = new PooledByteBufAllocator(
                true,
                1,
                config.loops(),
                PAGE_BYTES,
                CHUNK_ORDER,
                PooledByteBufAllocator.defaultSmallCacheSize(),
                PooledByteBufAllocator.defaultNormalCacheSize(),
                false);
        for (int i = 0; i < config.loops(); i++) {
            loops.add(new NettyLoop(this, config.handlers(), i, config.threadName() + "-" + i));
        }
        acceptor = new NettyLoop(this, config.handlers(), -1, config.threadName() + "-accept");
    }

    @Override
    public String name() {
        return "netty";
    }

    @Override
    public synchronized void start() {
        super.start();
        listeners.forEach(NettyListener::startAccepting);
    }

    @Override
    public synchronized Listener listen(Endpoint endpoint) throws IOException {
        tls.check(endpoint);
        if (endpoint instanceof Endpoint.Tcp tcp) {
            NettyListener otherFamily = otherWildcard(tcp);
            if (otherFamily != null && !isIpv6(tcp)) {
                return new SharedListener(endpoint, otherFamily);
            }
            if (otherFamily != null) {
                otherFamily.close();
            }
        }
        NettyListener listener = new NettyListener(this, endpoint, acceptor, started);
        listeners.add(listener);
        return listener;
    }

    /**
     * Returns the listener on all addresses of the other family with the same port, or null. With Netty's and the JDK's
     * sockets, a listener on all of IPv6 always serves IPv4 too. So if both are wanted, it serves both alone.
     */
    private @Nullable NettyListener otherWildcard(Endpoint.Tcp wanted) {
        if (!wanted.address().isAnyLocalAddress()) {
            return null;
        }
        for (NettyListener listener : listeners) {
            if (listener.endpoint() instanceof Endpoint.Tcp tcp
                    && tcp.address().isAnyLocalAddress()
                    && tcp.tls() == wanted.tls()
                    && listener.port() == wanted.port()
                    && isIpv6(tcp) != isIpv6(wanted)) {
                return listener;
            }
        }
        return null;
    }

    private static boolean isIpv6(Endpoint.Tcp tcp) {
        return tcp.address() instanceof Inet6Address;
    }

    @Override
    public TlsService tls() {
        return tls;
    }

    NettySockets sockets() {
        return sockets;
    }

    /** Sets what all connections have in common, whoever has opened them. */
    void configure(ChannelConfig channel) {
        channel.setAllocator(allocator);
        channel.setRecvByteBufAllocator(new FixedRecvByteBufAllocator(READ_BYTES).maxMessagesPerRead(1));
        channel.setOption(ChannelOption.ALLOW_HALF_CLOSURE, true);
    }

    @Override
    public boolean attend(BusyHandler busyHandler) {
        if (loops.stream().noneMatch(NettyLoop::isHandedOver)) {
            return false;
        }
        BusyInput input = attended;
        if (input == null || !input.isOf(busyHandler)) {
            input = new BusyInput(busyHandler);
            attended = input;
        }
        for (NettyLoop loop : loops) {
            loop.attend(input);
        }
        return true;
    }

    @Override
    protected void stopLoops() {
        loops.forEach(NettyLoop::stop);
        loops.forEach(NettyLoop::awaitEnd);
        acceptor.stop();
        acceptor.awaitEnd();
    }
}
