package dev.torc.app.up;

import dev.torc.app.cluster.MachineProblems;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Turns the options of {@code torc up} into those of the manager, the node and the proxy.
 *
 * @param hasUpgradeCertificates see {@link UpgradeCertificates}
 */
record Configuration(
        UpOptions options,
        UpDirectory directory,
        Credentials credentials,
        Peer self,
        long generation,
        boolean hasUpgradeCertificates) {
    /** Finds a {@code --proxy} option that replaces the applications' password. */
    private static final Pattern OWN_PASSWORD = Pattern.compile("^[\\s-]*(tenant[\\s=]+default\\s*,.*)?password-file");

    private static final int SENTINEL_DISTANCE = 20_000;
    private static final int USUAL_MACHINES = 3;
    private static final int MIN_NODE_CLIENTS = 10_000;

    String managerPassword() {
        return credentials.secret().managerPassword(generation);
    }

    /** Whether clients have their own sessions, and the proxy runs in the node's process to save them a socket hop. */
    boolean hostsSessions() {
        return options.proxyNeeds().hostsSessions();
    }

    List<String> manager(int id, PeerList peers) {
        List<String> words = new ArrayList<>(List.of(
                "--id=" + id,
                "--managers-file=" + directory.managersFile(),
                "--dir=" + directory.manager(),
                "--shards=1",
                "--replicas=" + peers.replicas(),
                "--require-password",
                "--extra-passwords-file=" + credentials.acceptedManagerPasswordsFile(),
                "--password-file=" + directory.managerPassword()));
        words.addAll(MachineProblems.options(directory.problems(), peers.replicas()));
        if (hasUpgradeCertificates) {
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
                "--admin-passwords-file=" + credentials.acceptedAdminPasswordsFile(),
                "--memory=" + (new MemoryPlan(options).proxyBytes() >> 20),
                "--multi-slot",
                "--sessions=" + hostsSessions()));
        words.add("--own-node=" + self.at(self.nodePort()));
        if (self.port() + SENTINEL_DISTANCE <= 65_535) {
            words.add("--sentinel-port=" + (self.port() + SENTINEL_DISTANCE));
        }
        if (options.proxyOptions.stream().noneMatch(OWN_PASSWORD.asPredicate())) {
            words.addAll(
                    List.of("--extra-passwords-file=" + credentials.acceptedPasswordsFile(), "--follow-default-user"));
        }
        if (options.hasTls()) {
            words.addAll(List.of(
                    "--tls-port=" + self.port(),
                    "--tls-cert-file=" + Objects.requireNonNullElse(options.publicCertificate, options.certificate),
                    "--tls-key-file=" + Objects.requireNonNullElse(options.publicKey, options.key)));
        }
        if (options.authority != null) {
            words.add("--node-tls-trusted=" + options.authority); // also for --next-region
        }
        if (hasUpgradeCertificates) {
            words.addAll(List.of(
                    "--cluster-tls-keys=" + directory.tlsKeys(), "--cluster-tls-trusted=" + directory.tlsTrusted()));
        }
        return overridden(words, options.proxyOptions).stream()
                .map(Configuration::quoted)
                .collect(Collectors.joining("\n"));
    }

    /** Returns the wiring for the {@link NodeFile}. */
    String node(PeerList peers) {
        String text = """
                dir %s
                bind %s
                port %d
                requirepass %s
                cluster-password %s
                cluster-managers %s
                cluster-announce-ip %s
                """.formatted(
                        quoted(directory.node()),
                        self.isLoopback() ? self.host() : "* -::*",
                        options.hasTls() ? 0 : self.nodePort(),
                        credentials.secret().adminPassword(),
                        managerPassword(),
                        peers.managers(),
                        self.host());
        if (hostsSessions()) {
            // The primary has the sessions of all machines.
            long machines = Math.max(USUAL_MACHINES, options.check().current().size());
            text += "maxclients "
                    + Math.clamp(machines * options.proxyNeeds().maxClients(), MIN_NODE_CLIENTS, Integer.MAX_VALUE)
                    + "\n";
        }
        if (credentials.spareSecret().orElse(null) instanceof Secret spare) {
            text += "cluster-extra-password " + spare.managerPassword(generation) + "\n";
            if (!options.hasOwnAdminPassword()) {
                text += "extra-password " + spare.adminPassword() + "\n";
            }
        }
        if (!options.hasOwnAdminPassword()) {
            text += "direct-passwords " + quoted(String.join(" ", credentials.adminPasswordDigests())) + "\n";
        }
        if (options.certificate != null && options.key != null) {
            text += "tls-port %d\ntls-cert-file %s\ntls-key-file %s\ntls-auth-clients no\n"
                    .formatted(
                            self.nodePort(),
                            quoted(options.certificate.toAbsolutePath()),
                            quoted(options.key.toAbsolutePath()));
        }
        if (options.authority != null) {
            text += "tls-ca-cert-file " + quoted(options.authority.toAbsolutePath()) + "\n";
        }
        if (hasUpgradeCertificates) {
            text += "tls-replication yes\ncluster-tls-keys %s\ncluster-tls-trusted %s\n"
                    .formatted(quoted(directory.tlsKeys()), quoted(directory.tlsTrusted()));
        }
        return text;
    }

    /** Returns the admin port that the operator has given the node or the proxy, or null. */
    @Nullable InetSocketAddress adminAddress(Part part) {
        Map<String, String> given = new HashMap<>();
        List<String> lines = part == Part.PROXY ? options.proxyOptions : options.nodeSettings;
        for (String option : overridden(List.of(), lines)) {
            given.put(
                    nameOf(option).toLowerCase(Locale.ROOT),
                    option.replaceFirst("^[^=]*=?", "").replaceAll("[\"']", ""));
        }
        String port = given.getOrDefault("--admin-port", "");
        String usual = part == Part.PROXY ? given.getOrDefault("--bind", self.isLoopback() ? self.host() : "*") : "*";
        String host = given.getOrDefault("--admin-bind", usual).split(" ", 2)[0];
        return port.matches("[1-9]\\d{0,4}")
                ? new InetSocketAddress(
                        Set.of("*", "0.0.0.0", "::").contains(host) ? "127.0.0.1" : host, Integer.parseInt(port))
                : null;
    }

    /** Adds options that are written as "name value", and removes the defaults with the same names. */
    static List<String> overridden(List<String> defaults, List<String> lines) {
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
