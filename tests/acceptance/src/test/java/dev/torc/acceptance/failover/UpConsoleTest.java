package dev.torc.acceptance.failover;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.torc.acceptance.Project;
import dev.torc.app.console.Browser;
import dev.torc.app.console.Consoles;
import dev.torc.app.console.Tour;
import dev.torc.app.process.Lifeline;
import dev.torc.console.ConsoleServer;
import dev.torc.nodes.NodeAccess;
import dev.torc.nodes.NodeClient;
import dev.torc.peers.FreePort;
import dev.torc.peers.Nightly;
import dev.torc.peers.OnLinux;
import dev.torc.topology.Node;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The console in Chromium, in front of three machines of {@code torc up}. */
@Nightly
@OnLinux
@SuppressWarnings("NullAway.Init")
class UpConsoleTest {
    private static final String HOST = "127.0.0.1";
    private static final String PASSWORD = "of-applications";

    private final List<Integer> ports =
            Stream.generate(FreePort::forUpWithSentinel).limit(3).toList();
    private final List<Process> machines = new ArrayList<>();

    @TempDir
    private Path home;

    @AfterEach
    void stop() {
        machines.forEach(UpConsoleTest::kill);
    }

    private static void kill(Process machine) {
        List<ProcessHandle> children = machine.descendants().toList();
        machine.destroyForcibly().onExit().join();
        children.forEach(ProcessHandle::destroyForcibly);
        children.forEach(child -> child.onExit().join());
    }

    @Test
    void theTourWorksAtANodeAndAtThePortForApplications() throws Exception {
        start();
        NodeAccess application = new NodeAccess(PASSWORD, null);
        Node entry = application.node(HOST, ports.getFirst());
        try (Browser browser = new Browser(home.resolve("profile"));
                ConsoleServer ofPort = Consoles.of(entry.address());
                ConsoleServer ofNode = Consoles.of(HOST + ":" + (entry.port() + 1))) {
            browser.open(Consoles.url(ofPort));
            Consoles.logIn(browser, "", PASSWORD);
            new Tour(browser, Consoles.url(ofPort), application, entry).ofTorc("");
            Consoles.open(browser, Consoles.url(ofPort), "overview", ".node");
            assertThat(browser.texts(".node"))
                    .as("the ports of all machines lead to one server, which counts once")
                    .isEqualTo(entry.address() + "primary");

            browser.awaitText(".advice.warm", "torc console --server " + HOST);

            String adminPassword = Files.readString(data(entry.port()).resolve("admin-password"))
                    .strip();
            try (NodeClient admin = new NodeAccess(adminPassword, null).connect(entry);
                    ConsoleServer ofAdmin = Consoles.of(entry.address())) {
                String before = admin.call("CONFIG", "GET", "min-replicas-to-ack")
                        .item(1)
                        .text();
                admin.call("CONFIG", "SET", "min-replicas-to-ack", "5");
                Consoles.open(browser, Consoles.url(ofAdmin), "", ".login");
                Consoles.logIn(browser, "", adminPassword);
                browser.awaitText(".advice.warm", "The cluster's state is unknown here");
                assertThat(browser.texts(".node")).isEqualTo(entry.address() + "primary");
                assertThat(browser.texts("main button")).doesNotContain("Rebalance", "Drain");
                admin.call("CONFIG", "SET", "min-replicas-to-ack", before);
            }

            Consoles.open(browser, Consoles.url(ofNode), "", ".login");
            Consoles.logIn(browser, "", adminPassword);
            new Tour(browser, Consoles.url(ofNode), application, entry).ofTorc("starts by itself");

            Consoles.open(browser, Consoles.url(ofNode), "overview", ".health");
            kill(machines.get(1));
            browser.awaitText(".health.unwell", "at risk");
            kill(machines.get(2));
            browser.awaitText(".advice.bad", "The managers do not answer");
        }
    }

    private Path data(int port) {
        return home.resolve("data-" + port);
    }

    private void start() throws IOException {
        Path secret = Files.writeString(home.resolve("secret"), "a-secret-of-the-machines");
        Path password = Files.writeString(home.resolve("password"), PASSWORD);
        for (int port : ports) {
            ProcessBuilder up = new ProcessBuilder(
                    Project.ROOT.resolve("torc").toString(),
                    "up",
                    "--peers=" + ports.stream().map(peer -> HOST + ":" + peer).collect(Collectors.joining(",")),
                    "--port=" + port,
                    "--admin-port=0",
                    "--memory=1gb",
                    "--dir=" + data(port),
                    "--secret-file=" + secret,
                    "--password-file=" + password,
                    "--proxy=bind " + HOST,
                    "--proxy=sentinel-port 0");
            up.environment().put("TORC_JAVA_OPTS", "-XX:TieredStopAtLevel=1");
            machines.add(Lifeline.attach(up)
                    .redirectErrorStream(true)
                    .redirectOutput(home.resolve(port + ".log").toFile())
                    .start());
        }
        for (int port : ports) {
            await().atMost(Duration.ofMinutes(3))
                    .failFast(() -> !machines.stream().allMatch(Process::isAlive))
                    .untilAsserted(() ->
                            assertThat(home.resolve(port + ".log")).content().contains("Ready at"));
        }
    }
}
