package dev.torc.transport.netty;

import dev.torc.transport.AddressText;
import dev.torc.transport.AddressUnavailableException;
import dev.torc.transport.Endpoint;
import dev.torc.transport.KeepAlive;
import dev.torc.transport.Listener;
import dev.torc.transport.SocketInfo;
import dev.torc.transport.UnixSocketFile;
import io.netty.channel.Channel;
import io.netty.channel.ChannelConfig;
import io.netty.channel.ChannelException;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelOption;
import io.netty.channel.ServerChannel;
import io.netty.channel.socket.SocketProtocolFamily;
import java.io.IOException;
import java.net.BindException;
import java.net.Inet6Address;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A listening channel. It also sets up the channels that it accepts. */
@SuppressWarnings("FutureReturnValueIgnored") // a failed write shows in the pipeline's events
final class NettyListener extends ChannelInboundHandlerAdapter implements Listener {
    private static final Logger LOG = LoggerFactory.getLogger(NettyListener.class);
    private @Nullable UnixSocketFile file;

    private static final long ACCEPT_PAUSE_MS = 100;
    private static final long CLOSE_WAIT_MS = 1000;

    private final NettyTransport transport;
    private final Endpoint endpoint;
    private final NettyLoop loop;
    private final ServerChannel channel;
    private final int port;
    private volatile int keepAliveSeconds;
    private boolean acceptTroubleLogged;

    /** Binds and listens. Connections are accepted only if {@code accepting}. */
    NettyListener(NettyTransport transport, Endpoint endpoint, NettyLoop loop, boolean accepting) throws IOException {
        this.transport = transport;
        this.endpoint = endpoint;
        this.loop = loop;
        SocketAddress address;
        switch (endpoint) {
            case Endpoint.Tcp tcp -> {
                channel = open(tcp);
                channel.config().setOption(ChannelOption.SO_REUSEADDR, true);
                address = new InetSocketAddress(tcp.address(), tcp.port());
                keepAliveSeconds = tcp.keepAliveSeconds();
            }
            case Endpoint.Unix unix -> {
                channel = transport.sockets().unix();
                address = transport.sockets().address(unix.path());
                UnixSocketFile.clear(unix.path());
            }
        }
        channel.config().setOption(ChannelOption.SO_BACKLOG, endpoint.backlog());
        channel.config().setAutoRead(accepting);
        channel.pipeline().addLast(this);
        check(loop.netty().register(channel));
        check(channel.bind(address));
        port = channel.localAddress() instanceof InetSocketAddress bound ? bound.getPort() : 0;
        if (endpoint instanceof Endpoint.Unix unix) {
            file = UnixSocketFile.created(unix);
        }
    }

    private ServerChannel open(Endpoint.Tcp tcp) throws AddressUnavailableException {
        boolean v6 = tcp.address() instanceof Inet6Address;
        try {
            return transport.sockets().tcp(v6 ? SocketProtocolFamily.INET6 : SocketProtocolFamily.INET);
        } catch (ChannelException | UnsupportedOperationException e) {
            throw new AddressUnavailableException("Cannot listen on " + tcp + ": " + e);
        }
    }

    private void check(ChannelFuture done) throws IOException {
        Throwable cause = done.awaitUninterruptibly().cause();
        if (cause == null) {
            return;
        }
        channel.close().awaitUninterruptibly();
        String reason = String.valueOf(cause.getMessage());
        String message = "Cannot listen on " + endpoint + ": " + reason;
        IOException failure;
        if (reason.contains("Cannot assign requested address")
                || reason.contains("not supported by protocol")
                || reason.contains("family unavailable")) {
            failure = new AddressUnavailableException(message);
        } else {
            failure = new BindException(message);
        }
        failure.initCause(cause);
        throw failure;
    }

    void startAccepting() {
        channel.config().setAutoRead(true);
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object message) {
        acceptTroubleLogged = false;
        Channel accepted = (Channel) message;
        NettyLoop target = transport.leastLoaded();
        try {
            configure(accepted.config());
            SocketInfo socket = describe(accepted);
            accepted.pipeline().addLast(new NettyConnection(target, accepted, socket));
        } catch (RuntimeException e) {
            LOG.debug("Connection lost before it was set up", e);
            accepted.unsafe().closeForcibly();
            return;
        }
        target.assign(accepted);
    }

    private void configure(ChannelConfig config) {
        transport.configure(config);
        if (isUnix()) {
            return;
        }
        config.setOption(ChannelOption.TCP_NODELAY, true);
        KeepAlive wanted = KeepAlive.of(keepAliveSeconds);
        config.setOption(ChannelOption.SO_KEEPALIVE, wanted.isOn());
        if (wanted.isOn()) {
            transport.sockets().keepAlive(config, wanted);
        }
    }

    /**
     * Pauses accepting when file descriptors or memory run out. The connection stays in the kernel's queue, so trying
     * again at once would spin.
     */
    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
        if (!acceptTroubleLogged) {
            LOG.warn("Cannot accept pending connections: {}", cause.getMessage());
            acceptTroubleLogged = true;
        }
        channel.config().setAutoRead(false);
        channel.eventLoop().schedule(() -> channel.config().setAutoRead(true), ACCEPT_PAUSE_MS, TimeUnit.MILLISECONDS);
    }

    private SocketInfo describe(Channel accepted) {
        if (isUnix()) {
            String path = endpoint + ":0";
            return new SocketInfo(-1, path, path, true, true, false, endpoint.tls());
        }
        boolean local = accepted.remoteAddress() instanceof InetSocketAddress inet
                && inet.getAddress().isLoopbackAddress();
        return new SocketInfo(
                -1, text(accepted.remoteAddress()), text(accepted.localAddress()), local, false, false, endpoint.tls());
    }

    private static String text(@Nullable SocketAddress address) {
        return address instanceof InetSocketAddress inet ? AddressText.of(inet.getAddress(), inet.getPort()) : "?:0";
    }

    private boolean isUnix() {
        return endpoint instanceof Endpoint.Unix;
    }

    @Override
    public Endpoint endpoint() {
        return endpoint;
    }

    @Override
    public int port() {
        return port;
    }

    @Override
    public void keepAlive(int seconds) {
        keepAliveSeconds = seconds;
    }

    @Override
    public void close() {
        if (channel.isOpen()) {
            // The JDK closes the descriptor only after the loop has polled again.
            CountDownLatch gone = new CountDownLatch(1);
            channel.close().addListener(_ -> loop.afterNextPoll(gone::countDown));
            if (!loop.inLoop()) {
                await(gone);
            }
            if (file != null) {
                file.remove();
            }
        }
        transport.forget(this);
    }

    private static void await(CountDownLatch gone) {
        try {
            if (!gone.await(CLOSE_WAIT_MS, TimeUnit.MILLISECONDS)) {
                LOG.warn("A listening socket is slow to close");
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
