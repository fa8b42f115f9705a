package dev.torc.app.warmup;

import dev.torc.load.wire.ServerChannel;
import java.io.IOException;
import java.net.SocketAddress;
import java.nio.channels.SocketChannel;
import javax.net.ssl.SSLContext;
import org.jspecify.annotations.Nullable;

/**
 * An address at which a rehearsal's clients reach its server.
 *
 * @param tls null for none
 */
record Entrance(SocketAddress address, @Nullable SSLContext tls) {
    ServerChannel connect() throws IOException {
        return ServerChannel.of(SocketChannel.open(address), tls == null ? null : tls.createSSLEngine());
    }
}
