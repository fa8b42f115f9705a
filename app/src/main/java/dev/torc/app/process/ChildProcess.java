package dev.torc.app.process;

import dev.torc.app.process.Supervisor.End;
import java.io.BufferedReader;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Deque;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The parent's side of a {@link Lifeline}. It launches a process, passes its output on, asks for its
 * {@link ChildStatus} with each heartbeat, and kills it if it stops answering. Thread-safe.
 */
public final class ChildProcess implements Supervisor.Child {
    private static final Duration HEARTBEAT = Duration.ofSeconds(2);

    /** Missed beats are counted instead of time, so a pause of the whole machine kills nothing. */
    private static final int MAX_MISSED = 8;

    private static final int MAX_MISSED_AT_START = 30;
    private static final int LINES_KEPT = 5;
    private static final int KILLED = 128 + 9;

    /** Prepares each launch, with a builder that has been {@linkplain Lifeline#attach attached}. */
    public interface Launch {
        ProcessBuilder prepare() throws IOException;
    }

    private final Launch launch;
    private final Consumer<String> output;
    private final Runnable onFreeze;
    private final Duration heartbeat;
    private volatile @Nullable Link link;

    public ChildProcess(Launch launch, Consumer<String> output, Runnable onFreeze) {
        this(launch, output, onFreeze, HEARTBEAT);
    }

    ChildProcess(Launch launch, Consumer<String> output, Runnable onFreeze, Duration heartbeat) {
        this.launch = launch;
        this.output = output;
        this.onFreeze = onFreeze;
        this.heartbeat = heartbeat;
    }

    @Override
    public synchronized Supervisor.Run start(Consumer<End> onEnd) throws IOException {
        Link started = new Link(launch.prepare().redirectErrorStream(true).start());
        link = started;
        Thread.ofPlatform().name("child-output").daemon().start(started::read);
        Thread.ofPlatform().name("heartbeat").daemon().start(() -> onEnd.accept(started.watch()));
        return started;
    }

    /** Returns the running process's latest report. */
    public ChildStatus status() {
        return link instanceof Link current && current.process.isAlive() ? current.status : ChildStatus.NONE;
    }

    /** Records that the child's files have changed. A process that is launched later reads them by itself. */
    public synchronized void filesChanged() {
        if (link instanceof Link current) {
            current.isOutdated = true;
        }
    }

    /** Asks the child to reload its files if they have changed, or if it has rejected them. */
    public synchronized void reloadIfNeeded() {
        if (link instanceof Link current && !hasCurrentFiles() && (current.isOutdated || current.hasAnswered())) {
            current.isOutdated = false;
            current.reloads++;
            current.send(Lifeline.RELOAD);
        }
    }

    public synchronized boolean hasCurrentFiles() {
        return !(link instanceof Link current)
                || (!current.isOutdated
                        && current.hasAnswered()
                        && current.status.rejection().isEmpty());
    }

    /** The link to one process. */
    private final class Link implements Supervisor.Run {
        private final Process process;
        private final AtomicInteger beatsLeft = new AtomicInteger(MAX_MISSED_AT_START);
        private final Deque<String> lastLines = new ConcurrentLinkedDeque<>();
        private final CountDownLatch outputEnded = new CountDownLatch(1);
        private volatile ChildStatus status = ChildStatus.NONE;

        /** While the parent's own output is blocked, it reads no reports. */
        private volatile boolean isPassingOn;

        private boolean isOutdated;
        private long reloads;

        Link(Process process) {
            this.process = process;
        }

        boolean hasAnswered() {
            return status.reloads() == reloads;
        }

        void send(int request) {
            try {
                process.getOutputStream().write(request);
                process.getOutputStream().flush();
            } catch (IOException _) {
                // The process has exited, which the heartbeat reports.
            }
        }

        void read() {
            try (BufferedReader lines = process.inputReader(StandardCharsets.UTF_8)) {
                for (String line = lines.readLine(); line != null; line = lines.readLine()) {
                    beatsLeft.set(MAX_MISSED);
                    if (ChildStatus.decode(line) instanceof ChildStatus reported) {
                        status = reported;
                    } else {
                        passOn(line);
                    }
                }
            } catch (IOException e) {
                output.accept("The log was cut off: " + e.getMessage());
            } finally {
                outputEnded.countDown();
            }
        }

        private void passOn(String line) {
            lastLines.add(line);
            if (lastLines.size() > LINES_KEPT) {
                lastLines.poll();
            }
            isPassingOn = true;
            output.accept(line);
            isPassingOn = false;
        }

        /** Sends heartbeats until the process exits. */
        End watch() {
            try {
                do {
                    if (!isPassingOn && beatsLeft.getAndDecrement() > 0) {
                        send(Lifeline.BEAT);
                    } else if (!isPassingOn) {
                        onFreeze.run();
                        process.toHandle().destroyForcibly();
                        process.waitFor();
                    }
                } while (!process.waitFor(heartbeat));
                boolean _ = outputEnded.await(heartbeat.toNanos(), TimeUnit.NANOSECONDS);
            } catch (InterruptedException e) {
                throw new IllegalStateException("nothing interrupts the heartbeat", e);
            }
            int code = process.exitValue();
            return new End(
                    code == KILLED ? "ended, killed" : "ended with code " + code,
                    code != KILLED,
                    String.join("\n", lastLines));
        }

        @Override
        public long pid() {
            return process.pid();
        }

        @Override
        public void close() {
            process.toHandle().destroy();
            try {
                if (!process.waitFor(Lifeline.GRACE)) {
                    process.toHandle().destroyForcibly();
                    process.waitFor();
                }
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        }
    }
}
