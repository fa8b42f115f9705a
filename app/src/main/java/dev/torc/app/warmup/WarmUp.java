package dev.torc.app.warmup;

import dev.torc.app.logging.Logging;
import dev.torc.commands.call.ServerState;
import dev.torc.commands.feature.server.info.Totals;
import dev.torc.server.ControlGroups;
import java.io.IOException;
import java.nio.channels.ClosedByInterruptException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Runs a {@link Rehearsal} on a {@link Stage} while the real server is idle, and reports when the server is warm. */
public final class WarmUp implements AutoCloseable {
    /** The least memory of a machine or container. With less, a rehearsal beside the data might end the process. */
    public static final long MACHINE_BYTES = 500_000_000;

    private static final Logger LOG = LoggerFactory.getLogger(WarmUp.class);

    /** Takes about 15 s of one core, half of it in the compilers. */
    private static final int ROUNDS = 80;

    /** How long the end of the process waits for the stage to be taken down. */
    private static final Duration END = Duration.ofSeconds(2);

    private final ThreadGroup threads = new ThreadGroup("rehearsal");
    private final int rounds;
    private volatile Thread rehearsing = Thread.ofPlatform().unstarted(() -> {});
    private volatile boolean warm;

    /** @param rehearses false for a server that counts as warm from its start */
    public WarmUp(boolean rehearses) {
        this(rehearses ? ROUNDS : 0);
    }

    WarmUp(int rounds) {
        this.rounds = rounds;
        warm = rounds == 0;
    }

    /** Begins in the background. */
    public void begin(ServerState server) {
        if (warm) {
            return;
        }
        FutureTask<Boolean> rehearsal = new FutureTask<>(() -> rehearse(server));
        rehearsing = Thread.ofPlatform()
                .group(threads)
                .name("torc-rehearsal")
                .daemon()
                .start(rehearsal);
        Thread.ofPlatform().name("torc-warm-up").daemon().start(() -> await(rehearsal));
    }

    /** Whether the warm-up is over, or none was wanted. */
    public boolean isWarm() {
        return warm;
    }

    /** Returns false if clients have warmed the server first. */
    private boolean rehearse(ServerState server) throws IOException, InterruptedException {
        Priorities.favourServing();
        Pacing pacing = new Pacing(new RealServer(server), new ControlGroups(Path.of("/")).cores());
        if (!pacing.goesOn()) {
            return false;
        }
        Logging.mute(threads);
        boolean isComplete = play(server, pacing);
        if (isComplete && pacing.goesOn()) {
            System.gc(); // the heap shrinks only in a full collection, whose pause an idle server can afford
        }
        return isComplete;
    }

    private boolean play(ServerState server, Pacing pacing) throws IOException, InterruptedException {
        try (Stage stage = new Stage(server.settings(), server.cluster() != null);
                Rehearsal rehearsal = new Rehearsal(stage.open())) {
            return rehearsal.play(rounds, pacing);
        }
    }

    private void await(FutureTask<Boolean> rehearsal) {
        long startNs = System.nanoTime();
        try {
            String how = rehearsal.get() ? "by a rehearsal" : "by its clients";
            Priorities.lowerFirstCompiler();
            LOG.info("The server is warm after {} s, {}", (System.nanoTime() - startNs) / 1_000_000_000, how);
        } catch (ExecutionException e) {
            Throwable cause = e.getCause();
            if (!(cause instanceof InterruptedException || cause instanceof ClosedByInterruptException)) {
                LOG.warn("JIT warm-up failed, so the first requests will be slower: {}", String.valueOf(cause));
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } finally {
            warm = true;
        }
    }

    @Override
    public void close() {
        rehearsing.interrupt();
        try {
            if (rehearsing.isAlive()) {
                rehearsing.join(END);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private record RealServer(ServerState server) implements Pacing.World {
        @Override
        public long nanoTime() {
            return server.nanoTime();
        }

        @Override
        public void sleep(Duration time) throws InterruptedException {
            Thread.sleep(time);
        }

        @Override
        public long commands() {
            return new Totals(server).calls();
        }

        @Override
        public boolean isLoading() {
            return server.persistence().loading() != null;
        }

        @Override
        public long processorNs() {
            return TimeUnit.MICROSECONDS.toNanos(
                    server.process().userCpuMicros() + server.process().systemCpuMicros());
        }
    }
}
