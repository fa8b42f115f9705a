package dev.torc.replication;

import dev.torc.server.ServerReplication;
import dev.torc.server.TorcServer;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.Socket;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;

/** A replica's network that stands still after a number of bytes, until the test breaks the link. It does so once. */
final class BreakingNetwork implements TorcServer.Surroundings {
    private final AtomicLong bytesLeft;
    private final CompletableFuture<Boolean> broken = new CompletableFuture<>();

    BreakingNetwork(long bytes) {
        bytesLeft = new AtomicLong(bytes);
    }

    boolean isWaiting() {
        return bytesLeft.get() <= 0;
    }

    void breakLink() {
        broken.complete(true);
    }

    @Override
    public ServerReplication replication(TorcServer server) {
        return new ReplicationNode(server, (host, port) -> new Socket(host, port) {
            @Override
            public InputStream getInputStream() throws IOException {
                return new Counted(super.getInputStream());
            }
        });
    }

    private final class Counted extends FilterInputStream {
        Counted(InputStream in) {
            super(in);
        }

        @Override
        public int read(byte[] bytes, int offset, int length) throws IOException {
            int read = in.read(bytes, offset, length);
            if (!broken.isDone() && read > 0 && bytesLeft.addAndGet(-read) <= 0) {
                broken.orTimeout(1, TimeUnit.MINUTES).join();
                throw new IOException("the test has broken the link");
            }
            return read;
        }
    }
}
