package dev.torc.transport.netty;

import io.netty.channel.IoEventLoop;
import io.netty.channel.IoHandlerFactory;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.SingleThreadIoEventLoop;
import java.util.concurrent.Executor;
import java.util.concurrent.ThreadFactory;
import org.jspecify.annotations.Nullable;

/**
 * One of Netty's event loops. While a long turn holds its thread up, another thread may take its place: Netty then lets
 * that thread use the loop's channels.
 */
final class TakeOverExecutor extends SingleThreadIoEventLoop {
    private volatile @Nullable Thread substitute;

    private TakeOverExecutor(MultiThreadIoEventLoopGroup group, Executor threads, IoHandlerFactory sockets) {
        super(group, threads, sockets);
    }

    static MultiThreadIoEventLoopGroup group(ThreadFactory threads, IoHandlerFactory sockets) {
        return new MultiThreadIoEventLoopGroup(1, threads, sockets) {
            @Override
            protected IoEventLoop newChild(Executor executor, IoHandlerFactory of, Object... arguments) {
                return new TakeOverExecutor(this, executor, of);
            }
        };
    }

    /** Makes a thread count as the loop's; null ends that. The loop's own thread must not touch channels meanwhile. */
    void substitute(@Nullable Thread by) {
        substitute = by;
    }

    @Override
    public boolean inEventLoop(Thread thread) {
        return super.inEventLoop(thread) || thread.equals(substitute);
    }
}
