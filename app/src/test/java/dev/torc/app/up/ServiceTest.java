package dev.torc.app.up;

import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.app.cluster.MachineProblems;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ServiceTest {
    private final List<String> log = new ArrayList<>();

    private Service proxy(Path root) throws IOException {
        UpOptions options = new UpOptions();
        options.secretFile = Files.writeString(root.resolve("secret"), "the secret of the machines");
        UpDirectory directory = new UpDirectory(root);
        Configuration configuration =
                new Configuration(options, directory, new Credentials(options, directory), new Peer("a", 6379), 0);
        return new Service(Part.PROXY, List.of(), configuration, new Notices(directory, log::add));
    }

    @Test
    void anUnavailableSentinelPortIsAProblemOfTheMachine(@TempDir Path root) throws IOException {
        Path problems = Files.createDirectory(root.resolve("run")).resolve("problems");
        Service proxy = proxy(root);
        String warning = "Port 26380 is unavailable, so clients of replicas are not served.";

        proxy.forward("2026-11-21 10:00:00.123 WARN  " + warning, proxy.reloads());

        assertThat(MachineProblems.read(problems)).containsExactly(warning);
    }

    @Test
    void clientsThatExceedTheProxysMemoryCauseOneWarning(@TempDir Path root) throws IOException {
        Service proxy = proxy(root);
        String closed = "2026-11-21 10:00:00.123 INFO  Client 127.0.0.1:50000 closed: ";

        proxy.forward(closed + "by CLIENT KILL", proxy.reloads());
        assertThat(log).isEmpty();
        proxy.forward(closed + "there is no memory for its request", proxy.reloads());
        proxy.forward(closed + "its unfinished requests take the most memory", proxy.reloads());
        assertThat(log).singleElement().asString().contains("Raise --memory");
    }
}
