package dev.torc.links;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.torc.peers.Large;
import dev.torc.peers.SilentNetwork;
import dev.torc.transport.ClientSockets;
import dev.torc.transport.peer.PeerTls;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Large
class SilentLinksTest {
    @Test
    void linksGiveUpOnASilentNetworkButNotOnASlowProcess(@TempDir Path folder) throws Exception {
        SilentNetwork.play(Cut.class, folder);
    }

    /** One server is cut off for eight seconds, and another one is slow for as long. */
    public static final class Cut implements SilentNetwork.Scene {
        private static final String HOST = "127.0.0.1";
        private static final int CUT_MS = 8_000;

        /** One attempt would repeat its request after 1, 3, 7 and 15 seconds, and so miss the end of the cut. */
        private static final int CONNECT_MS = 14_000;

        private static final int READ_MS = 30_000;

        @Override
        public void play(SilentNetwork network, Path folder) throws Exception {
            Path evenPauses = Path.of("/proc/sys/net/ipv4/tcp_syn_linear_timeouts");
            if (Files.isWritable(evenPauses)) {
                Files.writeString(evenPauses, "0"); // as before Linux 6.5
            }
            try (ServerSocket far = listen();
                    ServerSocket slow = listen();
                    Socket patient = ClientSockets.connect(HOST, far.getLocalPort(), null, CONNECT_MS, READ_MS);
                    Socket ofPatient = far.accept();
                    Socket listening = link(far);
                    Socket asking = link(far);
                    Socket waiting = link(slow);
                    Socket ofWaiting = slow.accept()) {
                network.cut(far.getLocalPort());
                FutureTask<Socket> next = new FutureTask<>(() -> link(far));
                Thread.startVirtualThread(next);
                asking.getOutputStream().write(1);
                waiting.getOutputStream().write(1);
                Thread.sleep(CUT_MS);
                network.heal();

                for (Socket broken : List.of(listening, asking)) {
                    assertThatThrownBy(() -> broken.getInputStream().read())
                            .isInstanceOf(SocketException.class)
                            .matches(e -> !ClientSockets.isClosedByPeer((IOException) e), "proves no ended process");
                }
                next.get().close();
                ofPatient.getOutputStream().write(2);
                assertThat(patient.getInputStream().read()).isEqualTo(2);
                ofWaiting.getOutputStream().write(3);
                assertThat(waiting.getInputStream().read()).isEqualTo(3);
            }
        }

        private static ServerSocket listen() throws IOException {
            return new ServerSocket(0, 50, InetAddress.getByName(HOST));
        }

        private static Socket link(ServerSocket to) throws IOException {
            return ClientSockets.link(HOST, to.getLocalPort(), null, PeerTls.NONE, CONNECT_MS, READ_MS);
        }
    }
}
