package dev.torc.transport.netty;

import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.ssl.ReferenceCountedOpenSslEngine;
import io.netty.handler.ssl.SslCloseCompletionEvent;
import io.netty.internal.tcnative.SSL;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.util.List;
import javax.net.ssl.SSLException;

/**
 * The TLS handler for {@link BoringSsl}. It lets a client end its output and still get its replies.
 *
 * <p>Netty's engine would end its own output at the client's {@code close_notify}, and has no option against that. So
 * this handler tells the engine that it has dealt with the message already, and looks for the message itself.
 */
final class BoringSslHandler extends TlsHandler {
    private static final VarHandle RECEIVED_SHUTDOWN = receivedShutdown();

    private final ReferenceCountedOpenSslEngine engine;
    private boolean inputHasEnded;

    BoringSslHandler(ReferenceCountedOpenSslEngine engine) {
        super(engine);
        this.engine = engine;
        RECEIVED_SHUTDOWN.set(engine, true);
    }

    private static VarHandle receivedShutdown() {
        try {
            return MethodHandles.privateLookupIn(ReferenceCountedOpenSslEngine.class, MethodHandles.lookup())
                    .findVarHandle(ReferenceCountedOpenSslEngine.class, "receivedShutdown", boolean.class);
        } catch (ReflectiveOperationException e) {
            throw new LinkageError("this version of Netty has another engine", e);
        }
    }

    @Override
    protected void decode(ChannelHandlerContext context, ByteBuf input, List<Object> output) throws SSLException {
        if (inputHasEnded) {
            input.skipBytes(input.readableBytes()); // the library takes no more, so it would pile up
            return;
        }
        super.decode(context, input, output);
        long ssl = engine.sslPointer(); // 0 once the engine is freed
        if (ssl != 0 && (SSL.getShutdown(ssl) & SSL.SSL_RECEIVED_SHUTDOWN) != 0) {
            inputHasEnded = true;
            context.fireUserEventTriggered(SslCloseCompletionEvent.SUCCESS);
        }
    }
}
