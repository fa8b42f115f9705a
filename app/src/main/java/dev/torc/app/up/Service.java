package dev.torc.app.up;

import dev.torc.app.process.AddressFile;
import dev.torc.app.process.Heartbeat;
import dev.torc.app.process.Lifeline;
import dev.torc.app.process.LocalPorts;
import dev.torc.app.process.ReloadRequests;
import dev.torc.app.process.Supervisor;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** A manager, node or proxy that is started through the launcher, and whose log lines are passed on with its name. */
final class Service implements Supervisor.Child {
    /** Set by the launcher to its own path. */
    private static final String LAUNCHER = "TORC_LAUNCHER";

    private static final int LINES_KEPT = 5;

    /** With TLS, ZooKeeper logs each port probe as a failed handshake. */
    private static final Pattern ROUTINE = Pattern.compile("^\\S+ (\\S+ )?INFO |handshake with session 0x0$");

    private static final Pattern CLIENT_EVICTED = Pattern.compile(" INFO +Client \\S+ closed: .*memory");
    private static final Pattern PORT_TAKEN = Pattern.compile("^\\S+ (?:\\S+ )?WARN +(Port \\d+ is unavailable, .*)");
    private static final long WARNING_INTERVAL_NS = TimeUnit.MINUTES.toNanos(1);

    private final Part part;
    private final List<String> arguments;
    private final Configuration configuration;
    private final Notices notices;
    private final Deque<String> lastLines = new ConcurrentLinkedDeque<>();
    private final Map<Part, InetSocketAddress> adminAddresses = new ConcurrentHashMap<>();
    private final Set<String> portWarnings = ConcurrentHashMap.newKeySet();
    private volatile long nextWarningNs = System.nanoTime();
    private ReloadRequests reloads = new ReloadRequests(OutputStream.nullOutputStream());

    Service(Part part, List<String> arguments, Configuration configuration, Notices notices) {
        this.part = part;
        this.arguments = arguments;
        this.configuration = configuration;
        this.notices = notices;
    }

    @Override
    public String name() {
        return part.toString();
    }

    /** Returns where the current process serves a part's metrics and health checks. */
    @Nullable InetSocketAddress adminAddress(Part of) {
        return adminAddresses.get(of);
    }

    boolean includes(Part other) {
        return other == part || part == Part.NODE && other == Part.PROXY && configuration.hostsSessions();
    }

    /** Returns the current process's reloads. Waits for a launch, which may have read the files before a change. */
    synchronized ReloadRequests reloads() {
        return reloads;
    }

    /** Prepares a {@code torc} command that ends with this process, and has a single output stream. */
    static ProcessBuilder launcher(List<String> arguments) throws IOException {
        String launcher = System.getenv(LAUNCHER);
        if (launcher == null) {
            throw new IOException("'up' must be started by the 'torc' script");
        }
        List<String> command = new ArrayList<>(arguments);
        command.addFirst(launcher);
        ProcessBuilder builder = Lifeline.attach(new ProcessBuilder(command));
        builder.environment().put("TORC_NO_BUILD", "1");
        return builder.redirectErrorStream(true);
    }

    @Override
    public synchronized Process launch() throws IOException {
        portWarnings.clear();
        notices.quietProblem("ports of " + part, null);
        List<String> command = new ArrayList<>(arguments);
        addAdminPort(part, command);
        if (part == Part.NODE && includes(Part.PROXY)) {
            command.addAll(
                    List.of("--with-proxy", "@" + configuration.directory().proxyOptions()));
            addAdminPort(Part.PROXY, command);
        }
        ProcessBuilder builder = launcher(command);
        new AddressFile(configuration.directory().addresses()).passTo(builder);
        builder.environment()
                .merge(
                        "TORC_JAVA_OPTS",
                        new MemoryPlan(configuration.options()).javaOptions(part),
                        (users, own) -> own + " " + users);
        Process process = builder.start();
        ReloadRequests requests = new ReloadRequests(process.getOutputStream());
        reloads = requests;
        Thread.ofPlatform().name("log-" + part).daemon().start(() -> forward(process, requests));
        return process;
    }

    private void addAdminPort(Part of, List<String> command) throws IOException {
        InetSocketAddress admin = configuration.adminAddress(of);
        if (admin == null) {
            // Chosen for each process, because another socket may have taken the last one's port.
            admin = new InetSocketAddress("127.0.0.1", LocalPorts.anyFree());
            command.addAll(
                    List.of("--admin-bind", admin.getHostString(), "--admin-port", Integer.toString(admin.getPort())));
        }
        adminAddresses.put(of, admin);
    }

    private void forward(Process process, ReloadRequests requests) {
        try {
            new Heartbeat(process, Heartbeat.INTERVAL)
                    .follow(
                            line -> forward(line, requests),
                            () -> notices.log("The " + part + " is frozen, and will be restarted."));
        } catch (IOException e) {
            notices.log("The " + part + "'s log was cut off: " + e.getMessage());
        }
    }

    void forward(String line, ReloadRequests requests) {
        if (requests.consume(line)) {
            return;
        }
        if (CLIENT_EVICTED.matcher(line).find() && System.nanoTime() - nextWarningNs >= 0) {
            nextWarningNs = System.nanoTime() + WARNING_INTERVAL_NS;
            notices.log(
                    "Warning: the proxy is disconnecting clients whose requests or replies exceed its memory. Raise --memory, or set --proxy 'memory MB'.");
        }
        Matcher taken = PORT_TAKEN.matcher(line);
        if (taken.find()) {
            portWarnings.add(taken.group(1));
            notices.quietProblem("ports of " + part, String.join("\n", portWarnings));
        }
        lastLines.add(line);
        if (lastLines.size() > LINES_KEPT) {
            lastLines.poll();
        }
        if (configuration.options().isVerbose || !ROUTINE.matcher(line).find()) {
            notices.print("[" + part + "] " + line);
        }
    }

    @Override
    public String lastLines() {
        return String.join("\n", lastLines);
    }
}
