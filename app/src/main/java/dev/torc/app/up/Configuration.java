package dev.torc.app.up;

import dev.torc.server.MachineMemory;
import dev.torc.settings.MemoryNeed;
import dev.torc.settings.Settings;
import dev.torc.settings.SettingsException;
import dev.torc.terminal.Quantity;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Turns the options of {@code torc up} into those of the manager, the node and the proxy. */
record Configuration(UpOptions options, UpDirectory directory, Secret secret, Peer self) {
    /** The JVMs of the supervisor, the manager and the proxy. */
    private static final long OTHER_PROCESSES_BYTES = 400L << 20;

    private static final long MIN_MEMORY_BYTES = 900L << 20;
    private static final long YOUNG_BYTES_PER_CORE = 8L << 20;

    List<String> manager(PeerList peers) {
        List<String> words = new ArrayList<>(List.of(
                "manager",
                "--id=" + peers.idOf(self),
                "--managers-file=" + directory.managersFile(),
                "--dir=" + directory.manager(),
                "--shards=1",
                "--replicas=" + Math.min(2, peers.current().size() - 1),
                "--require-password",
                "--password-file=" + directory.managerPassword()));
        if (options.hasTls()) {
            words.addAll(List.of("--tls-keys=" + directory.tlsKeys(), "--tls-trusted=" + directory.tlsTrusted()));
        }
        return overridden(words, options.managerOptions);
    }

    /** Returns the text of a file of arguments. */
    String proxy(PeerList peers) {
        List<String> words = new ArrayList<>(List.of(
                "--bind=" + (self.isLoopback() ? self.host() : "* -::*"),
                "--port=" + (options.hasTls() ? 0 : self.port()),
                "--password-file=" + directory.password(),
                "--cluster-managers=" + peers.managers(),
                "--cluster-password-file=" + directory.managerPassword(),
                "--node-password-file=" + directory.adminPassword(),
                "--memory=" + (proxyBytes() >> 20),
                "--multi-slot"));
        if (options.hasTls()) {
            words.addAll(List.of(
                    "--tls-port=" + self.port(),
                    "--tls-cert-file=" + Objects.requireNonNullElse(options.publicCertificate, directory.tlsKeys()),
                    "--tls-key-file=" + Objects.requireNonNullElse(options.publicKey, directory.tlsKeys()),
                    "--node-tls-trusted=" + directory.tlsTrusted(),
                    "--cluster-tls-keys=" + directory.tlsKeys(),
                    "--cluster-tls-trusted=" + directory.tlsTrusted()));
        }
        return overridden(words, options.proxyOptions).stream()
                .map(Configuration::quoted)
                .collect(Collectors.joining("\n"));
    }

    /**
     * Returns the text of a redis.conf.
     *
     * @throws IllegalArgumentException if a setting is invalid
     */
    String node(PeerList peers) {
        String text = """
                # 'torc up' rewrites this file. Use its option --node to change a setting.
                dir %s
                bind %s
                port %d
                requirepass %s
                cluster-password %s
                cluster-managers %s
                cluster-announce-ip %s
                cluster-multi-slot-commands yes
                cluster-databases 16
                cluster-whole-databases 4
                appendonly yes
                save ""
                maxmemory-policy allkeys-tinylfu
                """.formatted(
                        quoted(directory.node()),
                        self.isLoopback() ? self.host() : "* -::*",
                        options.hasTls() ? 0 : self.nodePort(),
                        secret.adminPassword(),
                        secret.managerPassword(),
                        peers.managers(),
                        self.host());
        if (options.hasTls()) {
            text += """
                    tls-port %1$d
                    tls-cert-file %2$s
                    tls-key-file %2$s
                    tls-ca-cert-file %3$s
                    tls-auth-clients no
                    tls-replication yes
                    cluster-tls-keys %2$s
                    cluster-tls-trusted %3$s
                    """.formatted(self.nodePort(), quoted(directory.tlsKeys()), quoted(directory.tlsTrusted()));
        }
        Settings sized = sizedSettings();
        return text + "maxmemory " + sized.memory.maxMemory.longValue() + "\nnetwork-memory "
                + sized.network.networkMemory.longValue() + "\n" + String.join("\n", options.nodeSettings);
    }

    /** Returns the node's settings after it has divided the memory that the other processes leave. */
    Settings sizedSettings() {
        if (memoryBytes() < MIN_MEMORY_BYTES) {
            throw new IllegalArgumentException("'torc up' needs 1 GB of memory, but has "
                    + Quantity.written((double) memoryBytes()) + "; see --memory");
        }
        Settings settings = new Settings(".");
        try {
            settings.load(String.join("\n", options.nodeSettings) + "\nappendonly yes", _ -> "", _ -> true);
        } catch (SettingsException e) {
            throw new IllegalArgumentException("--node: " + e.getMessage(), e);
        }
        int cores = Runtime.getRuntime().availableProcessors();
        new MemoryNeed(settings, cores, Math.min(cores * YOUNG_BYTES_PER_CORE, memoryBytes() / 32))
                .divide(memoryBytes() - OTHER_PROCESSES_BYTES - proxyBytes());
        return settings;
    }

    private long memoryBytes() {
        return options.memoryBytes > 0 ? (long) options.memoryBytes : MachineMemory.bytes();
    }

    private long proxyBytes() {
        return Math.clamp(memoryBytes() / 16, 64L << 20, 512L << 20);
    }

    /** Adds options that are written as "name value", and removes the defaults with the same names. */
    private static List<String> overridden(List<String> defaults, List<String> lines) {
        List<String> own = lines.stream()
                .map(line -> "--" + line.strip().replaceFirst("^--", "").replaceFirst("[\\s=]+", "="))
                .toList();
        Set<String> names = own.stream().map(Configuration::nameOf).collect(Collectors.toSet());
        return Stream.concat(defaults.stream().filter(word -> !names.contains(nameOf(word))), own.stream())
                .toList();
    }

    private static String nameOf(String option) {
        return option.split("=", 2)[0];
    }

    private static String quoted(Object word) {
        return '"' + word.toString().replace("\\", "\\\\").replace("\"", "\\\"") + '"';
    }
}
