package dev.torc.follow;

import dev.torc.follow.debezium.DebeziumSource;
import dev.torc.relay.KafkaAccess;
import dev.torc.terminal.UsageException;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options that name Debezium's topics in Kafka. A picocli mixin. */
final class KafkaOptions {
    /** The options that mean nothing without {@code --kafka}. */
    static final List<String> DETAILS = List.of("--kafka-config", "--topic-prefix", "--settle", "--assume-no-cascades");

    private static final int SETTLE_MS_MAX = 10_000;

    @Option(
            names = "--kafka",
            paramLabel = "HOST:PORT",
            description = "read Debezium events from these comma-separated Kafka brokers, instead of --database")
    private @Nullable String brokers;

    @Option(
            names = "--kafka-config",
            paramLabel = "FILE",
            description = "Kafka client properties for TLS and SASL: security.protocol, sasl.jaas.config …")
    private @Nullable Path config;

    @Option(
            names = "--topic-prefix",
            paramLabel = "PREFIX",
            description = "the Debezium connector's topic.prefix; also the default for --name")
    private @Nullable String prefix;

    @Option(
            names = "--settle",
            paramLabel = "MS",
            description =
                    "how long to delay each event, until its commit is visible to readers (default: ${DEFAULT-VALUE})")
    private int settleMs = 250;

    @Option(
            names = "--assume-no-cascades",
            description =
                    "for MySQL: advance the watermark even if the schema change topic lacks a table's foreign keys")
    private boolean assumesNoCascades;

    boolean isGiven() {
        return brokers != null;
    }

    /** @throws UsageException if an option is missing or wrong */
    DebeziumSource.Options options(DatabaseOptions names) throws IOException {
        if (prefix == null) {
            throw new UsageException("--topic-prefix is missing (expected: the connector's topic.prefix)");
        }
        if (!prefix.matches("[A-Za-z0-9._-]*[A-Za-z0-9_-]")) {
            throw new UsageException("--topic-prefix '" + prefix
                    + "' (expected: letters, digits, dots, hyphens and underscores, without a dot at the end)");
        }
        if (settleMs < 0 || settleMs > SETTLE_MS_MAX) {
            throw new UsageException("--settle " + settleMs + " (expected: 0 to " + SETTLE_MS_MAX + ")");
        }
        KafkaAccess kafka = KafkaAccess.of(Objects.requireNonNull(brokers), config);
        return new DebeziumSource.Options(
                kafka, prefix, names.name(prefix), Duration.ofMillis(settleMs), assumesNoCascades);
    }
}
