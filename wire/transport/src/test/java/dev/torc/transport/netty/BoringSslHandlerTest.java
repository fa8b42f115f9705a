package dev.torc.transport.netty;

import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.peers.Large;
import dev.torc.peers.OnLinux;
import dev.torc.transport.TestCertificates;
import dev.torc.transport.TlsConfig;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import io.netty.buffer.Unpooled;
import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.handler.ssl.SslHandler;
import io.netty.util.ReferenceCountUtil;
import java.io.IOException;
import javax.net.ssl.SSLEngine;
import org.junit.jupiter.api.Test;

/** The memory of a connection that BoringSSL serves. */
@Large
@OnLinux
@SuppressWarnings("FutureReturnValueIgnored") // embedded channels do all at once
class BoringSslHandlerTest {
    private final TlsHandler handler;
    private final SslHandler clientsHandler;
    private final EmbeddedChannel server;
    private final EmbeddedChannel client;

    BoringSslHandlerTest() throws IOException {
        TestCertificates.Identity identity = TestCertificates.shared().get("server");
        handler = TlsContext.of(TlsConfig.of(identity.certificateFile(), identity.keyFile())
                        .with(TlsConfig.Library.BORINGSSL))
                .newHandler(ByteBufAllocator.DEFAULT);
        SSLEngine engine = TestCertificates.shared().client(null).createSSLEngine();
        engine.setUseClientMode(true);
        clientsHandler = new SslHandler(engine);
        server = new EmbeddedChannel(handler);
        client = new EmbeddedChannel(clientsHandler);
        exchange();
        assertThat(handler.handshakeFuture().isSuccess()).isTrue();
    }

    private void exchange() {
        while (!client.outboundMessages().isEmpty()) {
            server.writeInbound(client.<ByteBuf>readOutbound());
            while (!server.outboundMessages().isEmpty()) {
                client.writeInbound(server.<ByteBuf>readOutbound());
            }
        }
    }

    @Test
    void recordsBehindAClientsLastOneAreNotKept() {
        clientsHandler.closeOutbound();
        exchange();
        for (int i = 0; i < 10; i++) {
            server.writeInbound(
                    Unpooled.buffer().writeBytes(new byte[] {23, 3, 3, 4, 0}).writeZero(1024));
        }
        assertThat(handler.inputBytes()).isZero();
        server.finishAndReleaseAll();
    }

    @Test
    void theEndOfTheChannelFreesTheEngine() {
        assertThat(ReferenceCountUtil.refCnt(handler.engine())).isOne();
        server.finishAndReleaseAll();
        assertThat(ReferenceCountUtil.refCnt(handler.engine())).isZero();
    }
}
