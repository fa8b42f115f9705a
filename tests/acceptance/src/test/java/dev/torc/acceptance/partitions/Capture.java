package dev.torc.acceptance.partitions;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;

/** Records all packets between the {@link Hosts}, except for those of this JVM's clients. */
final class Capture {
    private final Path file;
    private final Process tcpdump;

    Capture(Path home, Hosts hosts) throws IOException, InterruptedException {
        file = Files.createTempFile(home, "capture", ".pcap");
        Path log = Files.createTempFile(home, "capture", ".log");
        String own = hosts.names().getFirst();
        String filter = "ip and not host " + hosts.address(own) + " and not host " + hosts.forObservers(own);
        tcpdump = new ProcessBuilder(
                        "tcpdump",
                        "-i",
                        "bridge0",
                        "-B",
                        "65536",
                        "-nU",
                        "--immediate-mode",
                        "-Z",
                        "root",
                        "-w",
                        "-",
                        filter)
                .redirectOutput(file.toFile())
                .redirectError(log.toFile())
                .start();
        hosts.await("tcpdump listens", () -> Files.readString(log).contains("listening on"));
    }

    /** Ends the capture, and returns those of the texts that it contains. */
    List<String> find(Collection<String> texts) throws IOException, InterruptedException {
        tcpdump.destroy();
        tcpdump.waitFor();
        String packets = Files.readString(file, StandardCharsets.ISO_8859_1);
        assertThat(packets).as("the capture").isNotEmpty();
        return texts.stream().filter(packets::contains).toList();
    }
}
