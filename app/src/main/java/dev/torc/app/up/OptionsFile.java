package dev.torc.app.up;

import dev.torc.app.cluster.MachineProblems;
import dev.torc.app.cluster.RunningTrials;
import dev.torc.app.cluster.TryPlan;
import dev.torc.app.process.AddressFile;
import dev.torc.app.process.ArgumentFiles;
import dev.torc.transport.peer.PeerTlsMode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;

/**
 * Completes a command line from the options file of {@code torc up}. For other commands on the same machine, that means
 * the addresses, passwords and certificates of its cluster. A command that names a server is left alone.
 */
public final class OptionsFile {
    static final String DEFAULT = "/etc/torc/up.options";

    private static final String OPTION = "--config";
    private static final String VARIABLE = "TORC_CONFIG";

    private static final Set<String> COMMANDS =
            Set.of("up", "cluster", "console", "shield", "compression", "prefixes", "backup", "restore", "sql");

    private OptionsFile() {}

    /** @throws IOException if a file that the user has named cannot be read */
    public static String[] complete(CommandLine root, Map<String, String> environment, String... arguments)
            throws IOException {
        List<String> words = new ArrayList<>(List.of(arguments));
        if (words.isEmpty() || !COMMANDS.contains(words.getFirst()) || words.contains("--help")) {
            return arguments;
        }
        // The option by which the command names its cluster.
        String target = switch (words.getFirst()) {
            case "up" -> "--peers";
            case "cluster" -> "--managers";
            default -> "--server";
        };
        String named = removeOption(words);
        CommandLine command = root;
        int depth = 0;
        for (;
                depth < words.size() && command.getSubcommands().get(words.get(depth)) instanceof CommandLine inner;
                depth++) {
            command = inner;
        }
        if (command.getCommand() instanceof MachineCommand) {
            target = "--dir";
        }
        boolean hasTarget =
                has(words, target) || target.equals("--managers") && environment.containsKey("TORC_MANAGERS");
        CommandSpec spec = command.getCommandSpec();
        if (spec.findOption(target) == null || named == null && hasTarget) {
            return arguments;
        }
        String file = named != null ? named : environment.get(VARIABLE);
        if (file != null && !Files.isReadable(Path.of(file))) {
            throw new IOException("cannot read the options file " + file);
        }
        String path = Objects.requireNonNullElse(file, DEFAULT);
        String[] filed = Files.isReadable(Path.of(path)) ? ArgumentFiles.expanded("@" + path) : new String[0];
        if (command.getCommand() instanceof UpCommand) {
            command.setOverwrittenOptionsAllowed(true);
            words.addAll(depth, List.of(filed));
        } else {
            UpOptions options = parse(path, filed);
            List<String> access = access(target, options, file != null);
            // A backup changes nothing, and often runs unattended.
            if (named == null
                    && !access.isEmpty()
                    && !target.equals("--dir")
                    && !spec.name().equals("backup")) {
                refuseIfAmbiguous(target, Files.exists(Path.of(path)) ? path : "/dev/null");
            }
            for (String option : access) {
                String name = option.split("=", 2)[0];
                if (spec.findOption(name) != null && !has(words, name)) {
                    words.add(depth, option);
                }
            }
        }
        return words.toArray(String[]::new);
    }

    private static void refuseIfAmbiguous(String target, String file) throws IOException {
        if (RunningTrials.find().orElse(null) instanceof TryPlan trial) {
            throw new IOException("this machine runs two clusters. Choose one:\n"
                    + "  for 'torc cluster try', add  " + target + " "
                    + (target.equals("--managers") ? trial.managers().connectString() : "127.0.0.1:" + trial.port())
                    + "\n  for 'torc up', add           " + OPTION + " " + file);
        }
    }

    private static @Nullable String removeOption(List<String> words) {
        for (int i = 0; i < words.size(); i++) {
            if (words.get(i).startsWith(OPTION + "=")) {
                return words.remove(i).substring(OPTION.length() + 1);
            }
            if (words.get(i).equals(OPTION) && i + 1 < words.size()) {
                words.remove(i);
                return words.remove(i);
            }
        }
        return null;
    }

    private static boolean has(List<String> words, String option) {
        return words.stream().anyMatch(word -> word.equals(option) || word.startsWith(option + "="));
    }

    static UpOptions parse(String file, String... words) throws IOException {
        try {
            UpOptions options = new UpOptions();
            new CommandLine(options).setOverwrittenOptionsAllowed(true).parseArgs(words);
            return options;
        } catch (CommandLine.ParameterException e) {
            throw new IOException(file + ": " + e.getMessage(), e);
        }
    }

    /** Returns no options on a machine that does not run {@code torc up}. */
    private static List<String> access(String target, UpOptions options, boolean isNamed) throws IOException {
        UpDirectory directory = new UpDirectory(options.directory);
        AddressFile.useInThisProcess(directory.addresses());
        if (Files.isReadable(directory.peerTls())) {
            PeerTlsMode.follow(directory.peerTls());
        }
        if (target.equals("--dir")) {
            return List.of("--dir=" + directory.root());
        }
        if (!Files.isReadable(directory.peersFile())) {
            List<String> problems = MachineProblems.read(directory.problems());
            if (!problems.isEmpty()) {
                throw new IOException("'torc up' has not joined a cluster yet.\n\n" + String.join("\n\n", problems));
            }
            if (isNamed || !options.peers.isEmpty()) {
                throw new IOException("cannot read " + directory.peersFile()
                        + ". Start 'torc up' first, and run this command as its user or as root");
            }
            return List.of();
        }
        PeerList peers = directory.peers().orElseThrow();

        List<String> words = new ArrayList<>(
                target.equals("--managers")
                        ? List.of(
                                "--managers="
                                        + directory.generation().voters(peers).managers(),
                                "--password-file=" + directory.managerPassword(),
                                "--node-password-file=" + directory.adminPassword())
                        : List.of(
                                target + "=" + peers.join(peer -> peer.at(peer.nodePort())),
                                "--password-file=" + directory.adminPassword(),
                                "--cluster-password-file=" + directory.managerPassword()));
        words.addAll(MachineProblems.options(directory.problems(), peers.replicas()));
        if (Files.exists(directory.tlsKeys())) {
            words.addAll(List.of(
                    "--tls-keys=" + directory.tlsKeys(), "--tls-trusted=" + directory.tlsTrusted(), "--tls-any-name"));
        }
        return List.copyOf(words);
    }
}
