package dev.torc.acceptance.partitions;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.torc.acceptance.TestedTorc;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.function.Supplier;

/**
 * Hosts on one bridge, inside a {@link Sandbox}. Each is a network namespace; this JVM's own is the first.
 *
 * <p>A host has two addresses. Torc's processes know each other by the first, and cuts apply only there. The test's
 * observers use the second, so they reach both sides of every partition.
 */
final class Hosts {
    /** The port of each host's process. */
    static final int PORT = 7000;

    private static final String CUT_NETWORK = "10.77.0.";
    private static final String OBSERVERS_NETWORK = "10.78.0.";

    /** The bridge passes packets between other hosts by the first hook, and those of this JVM by the other two. */
    private static final List<String> HOOKS = List.of("forward", "input", "output");

    /** Which packets a cut drops, as a condition of nftables. */
    enum Loss {
        ALL(""),
        A_THIRD("numgen random mod 3 0"),
        /** Heartbeats pass and data does not, as with a wrong MTU. */
        LONG_PACKETS("ip length > 200");

        private final String condition;

        Loss(String condition) {
            this.condition = condition;
        }
    }

    /** Rules of the firewall that begin and end together. */
    record Cut(List<String> rules) {}

    private final Path home;
    private final List<String> names = new ArrayList<>();
    private final Map<String, Process> processes = new LinkedHashMap<>();
    private final List<Cut> cuts = new ArrayList<>();

    /**
     * @param home gets each host's directory and log
     * @param own name of this JVM's host
     */
    Hosts(Path home, String own, List<String> others) throws IOException {
        this.home = home;
        names.add(own);
        names.addAll(others);
        run("", List.of("mount", "-t", "tmpfs", "none", "/run")); // hides the namespaces' names from the machine
        run("link add bridge0 type bridge\n" + addresses(own, "bridge0"), List.of("ip", "-batch", "-"));
        for (String host : others) {
            run("""
                    netns add %1$s
                    link add to%2$d type veth peer name eth0 netns %1$s
                    link set to%2$d master bridge0 up
                    """.formatted(host, number(host)), List.of("ip", "-batch", "-"));
            run(addresses(host, "eth0"), on(host, List.of("ip", "-batch", "-")));
        }
    }

    private String addresses(String host, String device) {
        return """
                link set lo up
                address add %2$s/24 dev %1$s
                address add %3$s/24 dev %1$s
                link set %1$s up
                """.formatted(device, address(host), forObservers(host));
    }

    static List<String> on(String host, List<String> command) {
        List<String> all = new ArrayList<>(List.of("nsenter", "--net=/run/netns/" + host));
        all.addAll(command);
        return all;
    }

    static void run(String input, List<String> command) throws IOException {
        Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
        try (OutputStream in = process.getOutputStream()) {
            in.write(input.getBytes(UTF_8));
        }
        String output = new String(process.getInputStream().readAllBytes(), UTF_8);
        if (process.onExit().join().exitValue() != 0) {
            throw new IOException(String.join(" ", command) + ": " + output);
        }
    }

    List<String> names() {
        return List.copyOf(names);
    }

    private int number(String host) {
        if (!names.contains(host)) {
            throw new IllegalArgumentException(host + " (expected: one of " + names + ")");
        }
        return names.indexOf(host) + 1;
    }

    String address(String host) {
        return CUT_NETWORK + number(host);
    }

    String endpoint(String host) {
        return address(host) + ":" + PORT;
    }

    /** Returns the address of a host that no cut touches. */
    String forObservers(String host) {
        return OBSERVERS_NETWORK + number(host);
    }

    /** Returns the host that has an {@link #address}. */
    String at(String address) {
        return names.get(Integer.parseInt(address.substring(CUT_NETWORK.length())) - 1);
    }

    // ---- processes

    /** Starts {@code torc} on a host, in a directory of its own. */
    void start(String host, List<String> arguments) throws IOException {
        List<String> command = on(host, TestedTorc.command(List.of("-Xmx96m", "-Xss512k")));
        command.addAll(arguments);
        processes.put(
                host,
                new ProcessBuilder(command)
                        .directory(Files.createDirectories(home.resolve(host)).toFile())
                        .redirectErrorStream(true)
                        .redirectOutput(log(host).toFile())
                        .start());
    }

    Path log(String host) {
        return home.resolve(host + ".log");
    }

    /** Waits for a condition without which the run cannot go on. No fault ends a process, so that fails at once. */
    void await(Supplier<String> what, Callable<Boolean> condition) throws InterruptedException {
        boolean isMet = Time.within(Time.PATIENCE, () -> {
            processes.forEach((host, process) -> {
                if (!process.isAlive()) {
                    throw new AssertionError("the process of " + host + " has ended, see " + log(host));
                }
            });
            return condition.call();
        });
        if (!isMet) {
            throw new AssertionError("waited in vain until " + what.get());
        }
    }

    void await(String what, Callable<Boolean> condition) throws InterruptedException {
        await(() -> what, condition);
    }

    // ---- cuts

    /** Drops packets in one direction. */
    Cut drop(Collection<String> from, Collection<String> to, Loss loss) throws IOException {
        return begin(new Cut(rules(from, to, loss)));
    }

    /** Drops packets in both directions. */
    Cut cut(Collection<String> one, Collection<String> other, Loss loss) throws IOException {
        List<String> rules = rules(one, other, loss);
        rules.addAll(rules(other, one, loss));
        return begin(new Cut(rules));
    }

    /** Drops all packets between some hosts and all others. */
    Cut isolate(Collection<String> side) throws IOException {
        return cut(side, names.stream().filter(host -> !side.contains(host)).toList(), Loss.ALL);
    }

    /** Drops the packets to a range of a host's ports, as its firewall would. */
    Cut block(String host, int firstPort, int lastPort) throws IOException {
        return begin(
                new Cut(List.of("ip daddr %s tcp dport %d-%d drop".formatted(address(host), firstPort, lastPort))));
    }

    private List<String> rules(Collection<String> from, Collection<String> to, Loss loss) {
        List<String> rules = new ArrayList<>();
        for (String sender : from) {
            for (String receiver : to) {
                rules.add("ip saddr %s ip daddr %s %s drop"
                        .formatted(address(sender), address(receiver), loss.condition));
            }
        }
        return rules;
    }

    private synchronized Cut begin(Cut cut) throws IOException {
        cuts.add(cut);
        apply();
        return cut;
    }

    synchronized void mend(Cut cut) throws IOException {
        cuts.remove(cut);
        apply();
    }

    /** Ends all cuts. */
    synchronized void heal() throws IOException {
        cuts.clear();
        apply();
    }

    /** Replaces the firewall's rules in one atomic step. */
    private void apply() throws IOException {
        StringBuilder text = new StringBuilder("flush ruleset\ntable bridge partitions {\nchain cuts {\n");
        cuts.forEach(cut -> cut.rules.forEach(rule -> text.append(rule).append('\n')));
        text.append("}\n");
        for (String hook : HOOKS) {
            text.append("chain at_%1$s {\ntype filter hook %1$s priority 0;\njump cuts\n}\n".formatted(hook));
        }
        run(text + "}\n", List.of("nft", "-f", "-"));
    }
}
