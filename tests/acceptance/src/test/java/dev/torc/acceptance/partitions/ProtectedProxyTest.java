package dev.torc.acceptance.partitions;

import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.peers.Large;
import dev.torc.peers.RespConnection;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A proxy without a password gives other machines no access that they would not have without it. */
@Large
@Timeout(600)
class ProtectedProxyTest {
    @Test
    void onlyAPoolOfOpenServersServesOtherMachinesByDefault(@TempDir Path home) throws Exception {
        Sandbox.require();
        assertThat(Sandbox.run(Run.class, home, 1, 1).lines())
                .containsExactly("server: DENIED", "local pool: DENIED", "open pool: PONG", "unprotected: PONG");
    }

    static final class Run {
        private Run() {}

        public static void main(String[] arguments) {
            Path home = Path.of(arguments[0]);
            Sandbox.enter(home, () -> play(new Hosts(home, "clients", List.of("open", "a", "b", "c", "d"))));
        }

        private static String play(Hosts hosts) throws Exception {
            String open = hosts.endpoint("open");
            ping(hosts, "open", "server --protected-mode no --appendonly no");
            return String.join(
                    "\n",
                    "server: " + ping(hosts, "a", "proxy --server " + open),
                    "local pool: " + ping(hosts, "b", "proxy --pool cache=" + open + ",127.0.0.1:1"),
                    "open pool: " + ping(hosts, "c", "proxy --pool cache=" + open),
                    "unprotected: " + ping(hosts, "d", "proxy --protected-mode no --server " + open));
        }

        /** Starts a process on a host, and returns the first word of its reply to another machine. */
        private static String ping(Hosts hosts, String host, String command) throws Exception {
            hosts.start(host, List.of((command + " --bind 0.0.0.0 --port " + Hosts.PORT).split(" ", -1)));
            AtomicReference<String> reply = new AtomicReference<>("");
            hosts.await(host + " answers", () -> {
                try (RespConnection client = new RespConnection(hosts.forObservers(host), Hosts.PORT, 60_000)) {
                    reply.set(client.call("PING").text().split(" ", -1)[0]);
                    return reply.get().matches("DENIED|PONG");
                }
            });
            return reply.get();
        }
    }
}
