package dev.torc.relay;

import dev.torc.nodes.ServerOptions;
import dev.torc.terminal.Interruption;
import dev.torc.terminal.ProgressLine;
import dev.torc.terminal.TerminalCommand;
import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.ExitCode;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code torc relay}: keeps a region's cluster in step with those of other regions. */
@Command(
        name = "relay",
        description = "Exchange changes with other regions through Kafka.",
        footer = {
            "",
            "Run one or more per region, all with the same Kafka. They are stateless, and share the",
            "work. See docs/regions.md for the nodes' settings. Example:",
            "  torc relay --region eu --server 10.0.0.1:6379 --kafka broker1:9092,broker2:9092"
        })
public final class RelayCommand extends TerminalCommand {
    private static final int PARTITIONS_MAX = 1_000;
    private static final int COPIES_MAX = 100;
    private static final long LOOK_MS = 100;

    @Option(names = "--region", required = true, paramLabel = "NAME", description = "this cluster's region")
    private String region = "";

    @Option(
            names = "--kafka",
            required = true,
            paramLabel = "HOST:PORT",
            description = "Kafka bootstrap brokers, separated by commas")
    private String kafka = "";

    @Option(
            names = "--kafka-config",
            paramLabel = "FILE",
            description = "Kafka client properties for TLS and SASL: security.protocol, sasl.jaas.config …")
    private @Nullable Path kafkaConfig;

    @Option(
            names = "--partitions",
            paramLabel = "N",
            description = "partitions for newly created topics (default: ${DEFAULT-VALUE})")
    private int partitions = 12;

    @Option(
            names = "--copies",
            paramLabel = "N",
            description = "replication factor for newly created topics (default: 3, or the number of brokers)")
    private @Nullable Integer copies;

    @Option(
            names = "--prefix",
            paramLabel = "TEXT",
            description = "prefix for all topics and consumer groups, such as staging. (default: none)")
    private String prefix = "";

    @Option(
            names = "--mend-rate",
            paramLabel = "BYTES",
            description = "anti-entropy repair rate per second, after a gap (default: ${DEFAULT-VALUE})")
    private String mendRate = "20mb";

    @Mixin
    private ServerOptions server = ServerOptions.server().required();

    @Override
    protected int work() throws IOException, InterruptedException {
        requireWithin("--partitions", partitions, 1, PARTITIONS_MAX);
        if (copies != null) {
            requireWithin("--copies", copies, 1, COPIES_MAX);
        }
        TopicSetup.Shape shape = new TopicSetup.Shape(partitions, copies == null ? 0 : copies);
        long mendBytes = terminal.bytes("--mend-rate", mendRate);
        CountDownLatch end = new CountDownLatch(1);
        try (Interruption _ = new Interruption(end::countDown)) {
            Topics topics = new Topics(prefix, region);
            Home home = new Home(server.cluster());
            home.checkRegion(region);
            ProgressLine line = terminal.progress();
            try (Relay relay = new Relay(topics, home, KafkaAccess.of(kafka, kafkaConfig), shape, mendBytes)) {
                while (!end.await(LOOK_MS, TimeUnit.MILLISECONDS)) {
                    relay.checkWorking();
                    if (line.due()) {
                        String status = "Shards " + String.join(" ", relay.shards()) + ": "
                                + relay.traffic().line();
                        line.showStatus(status, status, System.nanoTime());
                    }
                }
                line.end();
                terminal.println("Stopped: " + relay.traffic().line());
            }
            return ExitCode.OK;
        }
    }
}
