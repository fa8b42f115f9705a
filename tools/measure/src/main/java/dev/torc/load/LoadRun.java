package dev.torc.load;

import dev.torc.load.traffic.CommandMix;
import dev.torc.load.traffic.KeyChooser;
import dev.torc.load.traffic.KeyDistribution;
import dev.torc.load.traffic.Routes;
import dev.torc.load.wire.ClusterSlots;
import dev.torc.load.wire.Endpoint;
import dev.torc.terminal.ProgressLine;
import dev.torc.text.Plural;
import java.io.IOException;
import java.nio.channels.Selector;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.SplittableRandom;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/**
 * A run from its first connection to its last reply. Opens the connections, loads the keys if wanted, warms up, and
 * measures. All phases use the same connections.
 */
final class LoadRun implements AutoCloseable {
    private final LoadPlan plan;
    private final ProgressLine progress;

    /** Clients of each thread, which share one selector. */
    private final List<List<LoadClient>> clients = new ArrayList<>();

    private final List<Selector> selectors = new ArrayList<>();
    private @Nullable ClusterSlots slots;
    private volatile List<LoadLoop> running = List.of();
    private volatile boolean stopping;

    LoadRun(LoadPlan plan, ProgressLine progress) {
        this.plan = plan;
        this.progress = progress;
    }

    /**
     * Runs all phases and returns the measurements.
     *
     * @throws IOException if a connection cannot be opened, is lost, or is not answered in time
     */
    LoadResult run() throws IOException {
        connect();
        if (plan.filling() instanceof CommandMix filling) {
            Limits everyKeyOnce = new Limits(plan.keys().keys(), Long.MAX_VALUE);
            phase(
                    "load",
                    filling,
                    new KeyDistribution.Sequential(),
                    plan.fillingPipeline(),
                    Pace.CLOSED_LOOP,
                    everyKeyOnce);
        }
        if (plan.warmUpNanos() > 0) {
            measured("warm-up", new Limits(Long.MAX_VALUE, plan.warmUpNanos()));
        }
        return measured("bench", plan.limits());
    }

    private LoadResult measured(String name, Limits limits) throws IOException {
        return phase(name, plan.mix(), plan.keys().distribution(), plan.pipeline(), plan.pace(), limits);
    }

    /** Ends the run soon, with what it has measured so far. Any thread may call it. */
    void stop() {
        stopping = true;
        running.forEach(LoadLoop::stop);
    }

    private void connect() throws IOException {
        slots = plan.cluster() ? ClusterSlots.ask(plan.endpoint()) : null;
        List<Endpoint> servers = slots == null ? List.of(plan.endpoint()) : slots.primaries();
        int inFlight = plan.filling() == null ? plan.pipeline() : plan.fillingPipeline();
        int requestBytes = Math.max(
                plan.mix().maxBytes(),
                plan.filling() == null ? 0 : plan.filling().maxBytes());
        for (int thread = 0; thread < plan.threads(); thread++) {
            Selector selector = Selector.open();
            selectors.add(selector);
            List<LoadClient> own = new ArrayList<>();
            clients.add(own);
            int count = (int) share(plan.connections(), thread);
            for (int i = 0; i < count; i++) {
                own.add(new LoadClient(
                        server -> new LoadConnection(server, selector, plan.cluster(), inFlight, requestBytes), slots));
                own.getLast().connect(servers);
            }
        }
    }

    /** Returns a thread's part of {@code total}. Parts add up to the total, in the order of the threads. */
    private long share(long total, int thread) {
        return total == Long.MAX_VALUE ? total : firstOf(total, thread + 1) - firstOf(total, thread);
    }

    private long firstOf(long total, int thread) {
        return total / plan.threads() * thread + total % plan.threads() * thread / plan.threads();
    }

    private LoadResult phase(
            String name, CommandMix mix, KeyDistribution distribution, int pipeline, Pace pace, Limits limits)
            throws IOException {
        long startNanos = System.nanoTime();
        Duration cpuBefore = processCpu();
        List<LoadLoop> loops = new ArrayList<>();
        SplittableRandom seeds = new SplittableRandom(plan.seed());
        for (int thread = 0; thread < plan.threads(); thread++) {
            SplittableRandom random = seeds.split();
            KeyChooser keys = distribution.chooser(plan.keys().keys(), random, thread, plan.threads());
            LoadLoop.Task task = new LoadLoop.Task(
                    mix,
                    slots == null ? keys : new Routes(plan.keys(), keys, slots),
                    random,
                    pipeline,
                    share(limits.requests(), thread),
                    limits.durationNanos(),
                    pace.closedLoop() ? null : pace.schedule(startNanos, thread, plan.threads(), random));
            loops.add(new LoadLoop(
                    selectors.get(thread),
                    clients.get(thread),
                    task,
                    plan.endpoint().timeout().toNanos()));
        }
        running = loops;
        if (stopping) {
            loops.forEach(LoadLoop::stop);
        }
        runAll(name, loops, limits);
        Tally tally = new Tally(mix.names());
        long elapsedNanos = 0;
        long unsent = 0;
        for (LoadLoop loop : loops) {
            tally.add(loop.tally());
            elapsedNanos = Math.max(elapsedNanos, loop.elapsedNanos());
            unsent += loop.unsent();
        }
        return new LoadResult(tally, elapsedNanos, processCpu().minus(cpuBefore).toNanos(), unsent);
    }

    private void runAll(String name, List<LoadLoop> loops, Limits limits) throws IOException {
        CountDownLatch left = new CountDownLatch(loops.size());
        AtomicReference<Throwable> failure = new AtomicReference<>();
        for (int i = 0; i < loops.size(); i++) {
            LoadLoop loop = loops.get(i);
            Thread.ofPlatform().name("load-" + i).daemon().start(() -> {
                try {
                    loop.run();
                } catch (IOException | RuntimeException | Error e) {
                    failure.compareAndSet(null, e);
                    loops.forEach(LoadLoop::stop);
                } finally {
                    left.countDown();
                }
            });
        }
        try {
            watch(name, loops, limits, left);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("interrupted", e);
        } finally {
            progress.end();
        }
        Throwable failed = failure.get();
        if (failed instanceof IOException e) {
            throw new IOException(plan.endpoint().name() + ": " + e.getMessage(), e);
        } else if (failed != null) {
            throw new IllegalStateException("load generator failed", failed);
        }
    }

    private void watch(String name, List<LoadLoop> loops, Limits limits, CountDownLatch left)
            throws InterruptedException {
        long startNanos = System.nanoTime();
        long lastNanos = startNanos;
        long last = 0;
        while (!left.await(100, TimeUnit.MILLISECONDS)) {
            if (!progress.due()) {
                continue;
            }
            long now = System.nanoTime();
            long answered = loops.stream().mapToLong(LoadLoop::answered).sum();
            double byRequests = (double) answered / limits.requests();
            double byTime = (double) (now - startNanos) / limits.durationNanos();
            progress.show(String.format(
                    Locale.ROOT,
                    "%-7s %s  %s  %,.0f/s",
                    name,
                    ProgressLine.bar(Math.max(byRequests, byTime)),
                    Plural.grouped(answered, "request"),
                    (answered - last) * 1e9 / (now - lastNanos)));
            last = answered;
            lastNanos = now;
        }
    }

    private static Duration processCpu() {
        return ProcessHandle.current().info().totalCpuDuration().orElse(Duration.ZERO);
    }

    @Override
    public void close() throws IOException {
        for (List<LoadClient> own : clients) {
            for (LoadClient client : own) {
                client.close();
            }
        }
        for (Selector selector : selectors) {
            selector.close();
        }
    }
}
