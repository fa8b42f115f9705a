package dev.torc.transport.netty;

import dev.torc.memory.Platform;
import dev.torc.transport.KeepAlive;
import io.netty.channel.Channel;
import io.netty.channel.ChannelConfig;
import io.netty.channel.IoEvent;
import io.netty.channel.IoHandlerFactory;
import io.netty.channel.ServerChannel;
import io.netty.channel.epoll.Epoll;
import io.netty.channel.epoll.EpollChannelOption;
import io.netty.channel.epoll.EpollIoEvent;
import io.netty.channel.epoll.EpollIoHandler;
import io.netty.channel.epoll.EpollIoOps;
import io.netty.channel.epoll.EpollServerDomainSocketChannel;
import io.netty.channel.epoll.EpollServerSocketChannel;
import io.netty.channel.epoll.EpollSocketChannel;
import io.netty.channel.nio.NioIoEvent;
import io.netty.channel.nio.NioIoHandler;
import io.netty.channel.nio.NioIoOps;
import io.netty.channel.socket.SocketProtocolFamily;
import io.netty.channel.socket.nio.NioChannelOption;
import io.netty.channel.socket.nio.NioServerDomainSocketChannel;
import io.netty.channel.socket.nio.NioServerSocketChannel;
import io.netty.channel.socket.nio.NioSocketChannel;
import io.netty.channel.unix.DomainSocketAddress;
import java.net.SocketAddress;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.spi.SelectorProvider;
import java.nio.file.Path;
import jdk.net.ExtendedSocketOptions;

/** The kinds of sockets that Netty can use. */
public enum NettySockets {
    /** Sockets of Netty's native library, on Linux. */
    EPOLL,
    /** Sockets of the JDK, on every platform. */
    NIO;

    /** Returns Netty's native sockets if their library loads, else the JDK's. */
    public static NettySockets best() {
        return Platform.HAS_LINUX_CALLS && Epoll.isAvailable() ? EPOLL : NIO;
    }

    IoHandlerFactory ioHandler() {
        return this == EPOLL ? AlwaysPolling.around(EpollIoHandler.newFactory()) : NioIoHandler.newFactory();
    }

    /** Creates a listening socket that is not bound yet. */
    ServerChannel tcp(SocketProtocolFamily family) {
        return this == EPOLL
                ? new EpollServerSocketChannel(family)
                : new NioServerSocketChannel(SelectorProvider.provider(), family);
    }

    /** Creates a socket for an outgoing connection. */
    Channel client() {
        return this == EPOLL ? new EpollSocketChannel() : new NioSocketChannel();
    }

    ServerChannel unix() {
        return this == EPOLL ? new EpollServerDomainSocketChannel() : new NioServerDomainSocketChannel();
    }

    /** Returns the event that makes a channel read its socket. */
    IoEvent input() {
        return this == EPOLL ? (EpollIoEvent) () -> EpollIoOps.EPOLLIN : (NioIoEvent) () -> NioIoOps.READ;
    }

    SocketAddress address(Path unix) {
        return this == EPOLL ? new DomainSocketAddress(unix.toString()) : UnixDomainSocketAddress.of(unix);
    }

    void keepAlive(ChannelConfig config, KeepAlive wanted) {
        if (this == EPOLL) {
            config.setOption(EpollChannelOption.TCP_KEEPIDLE, wanted.idleSeconds());
            config.setOption(EpollChannelOption.TCP_KEEPINTVL, wanted.intervalSeconds());
            config.setOption(EpollChannelOption.TCP_KEEPCNT, KeepAlive.PROBES);
        } else {
            config.setOption(NioChannelOption.of(ExtendedSocketOptions.TCP_KEEPIDLE), wanted.idleSeconds());
            config.setOption(NioChannelOption.of(ExtendedSocketOptions.TCP_KEEPINTERVAL), wanted.intervalSeconds());
            config.setOption(NioChannelOption.of(ExtendedSocketOptions.TCP_KEEPCOUNT), KeepAlive.PROBES);
        }
    }
}
