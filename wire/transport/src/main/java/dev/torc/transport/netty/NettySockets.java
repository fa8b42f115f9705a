package dev.torc.transport.netty;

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
    EPOLL {
        @Override
        IoHandlerFactory ioHandler() {
            return AlwaysPolling.around(EpollIoHandler.newFactory());
        }

        @Override
        ServerChannel tcp(SocketProtocolFamily family) {
            return new EpollServerSocketChannel(family);
        }

        @Override
        Channel client() {
            return new EpollSocketChannel();
        }

        @Override
        ServerChannel unix() {
            return new EpollServerDomainSocketChannel();
        }

        @Override
        IoEvent input() {
            return (EpollIoEvent) () -> EpollIoOps.EPOLLIN;
        }

        @Override
        SocketAddress address(Path unix) {
            return new DomainSocketAddress(unix.toString());
        }

        @Override
        void keepAlive(ChannelConfig config, KeepAlive wanted) {
            config.setOption(EpollChannelOption.TCP_KEEPIDLE, wanted.idleSeconds());
            config.setOption(EpollChannelOption.TCP_KEEPINTVL, wanted.intervalSeconds());
            config.setOption(EpollChannelOption.TCP_KEEPCNT, KeepAlive.PROBES);
        }
    },
    /** Sockets of the JDK, on every platform. */
    NIO {
        @Override
        IoHandlerFactory ioHandler() {
            return NioIoHandler.newFactory();
        }

        @Override
        ServerChannel tcp(SocketProtocolFamily family) {
            return new NioServerSocketChannel(SelectorProvider.provider(), family);
        }

        @Override
        Channel client() {
            return new NioSocketChannel();
        }

        @Override
        ServerChannel unix() {
            return new NioServerDomainSocketChannel();
        }

        @Override
        IoEvent input() {
            return (NioIoEvent) () -> NioIoOps.READ;
        }

        @Override
        SocketAddress address(Path unix) {
            return UnixDomainSocketAddress.of(unix);
        }

        @Override
        void keepAlive(ChannelConfig config, KeepAlive wanted) {
            config.setOption(NioChannelOption.of(ExtendedSocketOptions.TCP_KEEPIDLE), wanted.idleSeconds());
            config.setOption(NioChannelOption.of(ExtendedSocketOptions.TCP_KEEPINTERVAL), wanted.intervalSeconds());
            config.setOption(NioChannelOption.of(ExtendedSocketOptions.TCP_KEEPCOUNT), KeepAlive.PROBES);
        }
    };

    /** Returns Netty's native sockets if their library loads, else the JDK's. */
    public static NettySockets best() {
        return Epoll.isAvailable() ? EPOLL : NIO;
    }

    abstract IoHandlerFactory ioHandler();

    /** Creates a listening socket that is not bound yet. */
    abstract ServerChannel tcp(SocketProtocolFamily family);

    /** Creates a socket for an outgoing connection. */
    abstract Channel client();

    abstract ServerChannel unix();

    /** Returns the event that makes a channel read its socket. */
    abstract IoEvent input();

    abstract SocketAddress address(Path unix);

    abstract void keepAlive(ChannelConfig config, KeepAlive wanted);
}
