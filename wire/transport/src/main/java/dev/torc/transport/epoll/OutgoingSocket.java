package dev.torc.transport.epoll;

import java.net.InetSocketAddress;

/** Opens sockets to other servers. */
final class OutgoingSocket {
    private OutgoingSocket() {}

    /**
     * Opens a socket and begins to connect it. An event tells when it is connected or has failed. If the kernel refuses
     * at once, the socket's first use fails.
     *
     * @throws IllegalStateException if the system has no file descriptors left
     */
    static int open(Libc libc, InetSocketAddress address) {
        int family = address.getAddress().getAddress().length == 16 ? Libc.AF_INET6 : Libc.AF_INET;
        int fd = libc.socket(family);
        if (fd < 0) {
            throw new IllegalStateException("cannot connect to " + address + ": " + libc.message(-fd));
        }
        libc.setOption(fd, Libc.IPPROTO_TCP, Libc.TCP_NODELAY, 1);
        libc.resetOnClose(fd);
        long at = libc.scratch() + 8;
        int length = SocketAddresses.write(at, address.getAddress(), address.getPort());
        libc.connect(fd, at, length); // connecting goes on, or has failed and the socket's first event says so
        return fd;
    }
}
