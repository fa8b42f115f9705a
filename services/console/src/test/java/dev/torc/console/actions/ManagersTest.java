package dev.torc.console.actions;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.torc.console.live.ManagerView;
import dev.torc.console.live.Watcher;
import dev.torc.console.users.Logins;
import dev.torc.console.users.Trusted;
import dev.torc.nodes.Cluster;
import dev.torc.peers.FakeServer;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Test;

class ManagersTest {
    private static final ManagerView WELL = new ManagerView(Map.of(), Map.of("states", Map.of()), List.of());

    private final List<String> calls = new CopyOnWriteArrayList<>();
    private volatile Runnable meanwhile = () -> {};

    private final class Control implements ClusterControl {
        @Override
        public ManagerView look() {
            meanwhile.run();
            return WELL;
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
    void silentManagersAreNotShownAsWellAndAChangedPasswordIsFollowed() throws IOException {
        AtomicReference<String> password = new AtomicReference<>("old");
        CompletableFuture<Void> answer = new CompletableFuture<>();
        meanwhile = answer::join;
        try (FakeServer node = new FakeServer()) {
            node.answer(words -> words.contains("CONFIG")
                    ? "*4\r\n+cluster-managers\r\n+any:1\r\n+cluster-password\r\n+" + password + "\r\n"
                    : "+OK\r\n");
            Cluster cluster = Cluster.at("redis://:secret@127.0.0.1:" + node.port());
            try (Logins logins = new Logins(cluster, cluster::access, false, () -> Trusted.THIS_MACHINE);
                    Watcher watcher = new Watcher(cluster.nodes(), logins);
                    Managers managers = new Managers(watcher, (settings, _) -> {
                        calls.add("opened with " + settings.get("cluster-password"));
                        return new Control();
                    })) {
                assertThat(managers.knowledge().notices())
                        .singleElement()
                        .asString()
                        .contains("state is unknown");
                answer.complete(null);
                await().atMost(Duration.ofMinutes(1)).until(managers::knowledge, WELL::equals);

                password.set("new");
                await().atMost(Duration.ofMinutes(1)).until(() -> managers.knowledge() != null && calls.size() == 3);
                assertThat(calls).containsExactly("opened with old", "closed", "opened with new");
            }
        }
    }

    @Test
    void theConnectionOutlastsAnActionWhileNoPageIsOpen() throws IOException {
        try (FakeServer node = new FakeServer()) {
            node.answer(words -> words.contains("CONFIG")
                    ? "*4\r\n+cluster-managers\r\n+any:1\r\n+cluster-password\r\n+\r\n"
                    : "+OK\r\n");
            Cluster cluster = Cluster.at("redis://:secret@127.0.0.1:" + node.port());
            try (Logins logins = new Logins(cluster, cluster::access, false, () -> Trusted.THIS_MACHINE);
                    Watcher watcher = new Watcher(cluster.nodes(), logins);
                    Managers managers = new Managers(watcher, (_, _) -> new Control())) {
                meanwhile = managers::rest;
                managers.act(new Action(Action.Kind.REBALANCE_BY_LOAD, "", ""), false);
                managers.rest();
                assertThat(calls).containsExactly("done", "closed");
            }
        }
    }

    @Test
    void aLoginThatMayNotReadTheClusterPasswordDoesNotTryTheManagers() throws IOException {
        try (FakeServer node = new FakeServer()) {
            node.answer(words -> words.contains("CONFIG") ? "*2\r\n+cluster-managers\r\n+any:1\r\n" : "+OK\r\n");
            Cluster cluster = Cluster.at("redis://:secret@127.0.0.1:" + node.port());
            try (Logins logins = new Logins(cluster, cluster::access, false, () -> Trusted.THIS_MACHINE);
                    Watcher watcher = new Watcher(cluster.nodes(), logins);
                    Managers managers = new Managers(watcher, (_, _) -> {
                        calls.add("opened");
                        return new Control();
                    })) {
                await().atMost(Duration.ofMinutes(1))
                        .untilAsserted(() -> assertThat(managers.knowledge().notices())
                                .singleElement()
                                .asString()
                                .contains("warning", "Use the admin password"));
                assertThat(calls).isEmpty();
            }
        }
    }
}
