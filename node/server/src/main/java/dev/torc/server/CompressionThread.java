package dev.torc.server;

import dev.torc.commands.call.ServerState;
import dev.torc.store.Compression;
import dev.torc.transport.thread.Joining;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.util.Locale;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/**
 * Runs {@link Compression} in the background, within a CPU budget that is lifted while a client waits for it. The
 * thread starts only when compression is first used.
 */
final class CompressionThread implements Compression.Host, AutoCloseable {
    private static final long TICK_NS = 1_000_000_000;
    private static final long IDLE_NS = 100_000_000;
    private static final long STALL_NS = 5_000_000;

    /** The unused budget that may be saved up for a burst of writes. */
    private static final long MAX_CREDIT_NS = 5 * TICK_NS;

    private static final String ZSTD_ADVICE =
            "Its temporary directory must be writable and allow execution; choose one with TORC_JAVA_OPTS=-DZstdTempFolder=DIR";

    private final ServerState server;
    private final Runnable giveWay;

    /** The budget in cores: a quarter of the machine, but at least half a core and at most one. */
    private final double cores = Math.clamp(Runtime.getRuntime().availableProcessors() / 4.0, 0.5, 1);

    private final AtomicBoolean isAwaited = new AtomicBoolean();
    private volatile @Nullable Thread thread;
    private volatile boolean isClosed;
    private volatile @Nullable Thread trainer;
    private final AtomicLong trainedNs = new AtomicLong();

    /** False from when the budget runs out until the backlog is gone. */
    private volatile boolean keepsUp = true;

    private long creditNs = MAX_CREDIT_NS;
    private boolean wasOn;

    CompressionThread(ServerState server, Runnable giveWay) {
        this.server = server;
        this.giveWay = giveWay;
    }

    /** Applies the setting now, and after each CONFIG SET. */
    void followSetting() throws IOException {
        server.keyspace().compressionStarter().host(this);
        if (apply() instanceof String problem) {
            throw new IOException(problem);
        }
        server.settings().memory.compression.onChange(this::apply);
    }

    private @Nullable String apply() {
        Compression.Mode mode = Compression.Mode.valueOf(
                server.settings().memory.compression.choice().toUpperCase(Locale.ROOT));
        try {
            server.keyspace().compressionStarter().mode(mode);
            return null;
        } catch (LinkageError e) {
            server.log().warn("Cannot load zstd: {}", e.toString());
            return "compression cannot load zstd. " + ZSTD_ADVICE;
        }
    }

    @Override
    public void cannotLoad(LinkageError cause) {
        server.log().warn("Cannot compress values, because zstd failed to load: {}. {}", cause.toString(), ZSTD_ADVICE);
    }

    @Override
    public void start(Compression compression) {
        thread = Thread.ofPlatform().name("torc-compression").daemon().start(() -> run(compression));
    }

    @Override
    public void hurry() {
        isAwaited.set(true);
        LockSupport.unpark(thread);
    }

    @Override
    public void execute(Runnable task) {
        trainer = Thread.ofPlatform().name("torc-dictionary").daemon().start(() -> {
            try {
                task.run();
            } catch (RuntimeException e) {
                server.log().error("Training a compression dictionary failed", e);
                trainedNs.addAndGet(MAX_CREDIT_NS); // delays the next attempt
            }
            trainedNs.addAndGet(threadCpuNs());
            LockSupport.unpark(thread);
        });
    }

    @Override
    public boolean keepsUp() {
        return keepsUp;
    }

    @Override
    public long wallMs() {
        return server.wallMs();
    }

    @Override
    public long threadCpuNs() {
        return CpuClock.THREADS.getCurrentThreadCpuTime();
    }

    private void run(Compression compression) {
        giveWay.run();
        long tickedNs = System.nanoTime();
        while (!isClosed) {
            long startNs = System.nanoTime();
            try {
                if (startNs - tickedNs >= TICK_NS) {
                    tickedNs = startNs;
                    compression.tick();
                    logStart(compression);
                }
                step(compression);
            } catch (RuntimeException e) {
                server.log().error("Compression failed, and resumes in a second", e);
                server.waitingForRoom().release();
                LockSupport.parkNanos(this, TICK_NS);
            }
            creditNs = Math.clamp(creditNs + (long) ((System.nanoTime() - startNs) * cores), -TICK_NS, MAX_CREDIT_NS);
        }
    }

    private void logStart(Compression compression) {
        boolean isOn = compression.isOn();
        if (isOn && !wasOn && compression.mode() == Compression.Mode.AUTO) {
            server.log().info("Memory is nearly full, so cold values are compressed from now on");
        } else if (isOn && !wasOn && compression.mode() == Compression.Mode.NO) {
            server.log()
                    .warn(
                            "Compressing despite 'compression no', because the data was compressed at its source and needs that to fit into maxmemory. Give all nodes the same setting");
        }
        wasOn = isOn;
    }

    private void step(Compression compression) {
        long startNs = threadCpuNs();
        boolean hasMore = compression.work(server.random());
        compression.updateNote();
        creditNs -= threadCpuNs() - startNs + trainedNs.getAndSet(0);
        keepsUp = creditNs > 0 && (keepsUp || !hasMore);
        if (isAwaited.getAndSet(false)) {
            if (!hasMore && compression.isStalled()) {
                awaitProgress();
            }
            server.waitingForRoom().release();
        } else if (!hasMore) {
            LockSupport.parkNanos(this, compression.isQuiet() ? TICK_NS : IDLE_NS);
        } else if (creditNs < 0) {
            LockSupport.parkNanos(this, Math.min(IDLE_NS, (long) (-creditNs / cores)));
        }
    }

    /** Keeps waiting writers from retrying in a busy loop. Each of them would cut a single park short. */
    private void awaitProgress() {
        long endNs = System.nanoTime() + STALL_NS;
        for (long leftNs = STALL_NS; leftNs > 0; leftNs = endNs - System.nanoTime()) {
            LockSupport.parkNanos(this, leftNs);
        }
    }

    @Override
    public void close() {
        isClosed = true;
        if (thread instanceof Thread running) {
            LockSupport.unpark(running);
            Joining.await(running);
        }
        if (trainer instanceof Thread running) {
            Joining.await(running);
        }
    }

    /** Keeps the management classes from being loaded at start-up. */
    private static final class CpuClock {
        static final ThreadMXBean THREADS = ManagementFactory.getThreadMXBean();
    }
}
