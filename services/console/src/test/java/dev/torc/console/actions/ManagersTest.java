package dev.torc.console.actions;

import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.console.live.ManagerView;
import dev.torc.console.live.Watcher;
import dev.torc.console.users.Logins;
import dev.torc.console.users.Trusted;
import dev.torc.nodes.Cluster;
import dev.torc.peers.FakeServer;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class ManagersTest {
    private final List<String> calls = new ArrayList<>();
    private Runnable meanwhile = () -> {};

    private final class Control implements ClusterControl {
        @Override
        public ManagerView look() {
            return ManagerView.NONE;
        }

        @Override
        public List<String> preview(Action action) {
            return List.of();
        }

        @Override
        public List<String> run(Action action) {
            meanwhile.run();
            calls.add("done");
            return List.of();
        }

        @Override
        public void close() {
            calls.add("closed");
        }
    }

    @Test
    void theConnectionOutlastsAnActionWhileNoPageIsOpen() throws IOException {
        try (FakeServer node = new FakeServer()) {
            node.answer(words -> words.contains("CONFIG") ? "*2\r\n+cluster-managers\r\n+any:1\r\n" : "+OK\r\n");
            Cluster cluster = Cluster.at("redis://:secret@127.0.0.1:" + node.port());
            try (Logins logins = new Logins(cluster, false, () -> Trusted.THIS_MACHINE);
                    Watcher watcher = new Watcher(cluster.nodes(), logins);
                    Managers managers = new Managers(watcher, (_, _) -> new Control())) {
                meanwhile = managers::rest;
                managers.act(new Action(Action.Kind.REBALANCE_BY_LOAD, "", ""), false);
                managers.rest();
                assertThat(calls).containsExactly("done", "closed");
            }
        }
    }
}
