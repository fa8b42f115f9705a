package dev.torc.replication;

import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.links.Connector;
import java.io.IOException;
import java.net.ConnectException;
import java.net.Socket;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;

/** The sockets of these tests are never connected. */
class EarlyConnectionTest {
    private final List<Socket> dialed = new CopyOnWriteArrayList<>();

    private Socket dial(String host, int port) {
        Socket socket = new Socket();
        dialed.add(socket);
        return socket;
    }

    private static EarlyConnection dialedBy(Connector connector) throws IOException {
        EarlyConnection early = EarlyConnection.to(connector, "replica", 1);
        FollowTest.awaitTrue(() -> !early.isDialing());
        return early;
    }

    @Test
    void onlyTheFirstCallForItsAddressDoesNotDial() throws IOException {
        EarlyConnection early = dialedBy(this::dial);

        assertThat(early.connect("replica", 2)).isSameAs(dialed.get(1));
        assertThat(early.connect("replica", 1)).isSameAs(dialed.get(0));
        assertThat(early.connect("replica", 1)).isSameAs(dialed.get(2));
        early.discard();
        assertThat(dialed).hasSize(3).noneMatch(Socket::isClosed);
    }

    @Test
    void aConnectionThatNobodyTookIsClosed() throws IOException {
        dialedBy(this::dial).discard();

        assertThat(dialed).singleElement().matches(Socket::isClosed);
    }

    @Test
    void aConnectionThatOpensTooLateIsClosed() throws IOException {
        CompletableFuture<Socket> late = new CompletableFuture<>();
        EarlyConnection early = EarlyConnection.to((_, _) -> late.join(), "replica", 1);

        early.discard();
        late.complete(new Socket());

        FollowTest.awaitTrue(() -> !early.isDialing());
        assertThat(late.join().isClosed()).isTrue();
    }

    @Test
    void afterAFailureTheCallerDialsAgain() throws IOException {
        AtomicBoolean listens = new AtomicBoolean();
        EarlyConnection early = dialedBy((host, port) -> {
            if (!listens.getAndSet(true)) {
                throw new ConnectException("Connection refused");
            }
            return dial(host, port);
        });

        assertThat(early.connect("replica", 1)).isSameAs(dialed.getFirst());
    }
}
