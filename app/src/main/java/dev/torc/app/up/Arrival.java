package dev.torc.app.up;

import dev.torc.app.up.Processes.Progress;
import dev.torc.terminal.Problem;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;

/**
 * Follows a machine into its cluster after a start or a change of configuration. It has its own thread, because the
 * managers may take seconds to answer, and may be waiting for the supervisor's next step.
 */
final class Arrival implements AutoCloseable {
    private static final Duration PAUSE = Duration.ofMillis(250);

    /** A usual start takes less, so until then there is nothing to diagnose. */
    private static final long QUIET_NS = TimeUnit.SECONDS.toNanos(15);

    private final LocalView view;
    private final Runnable probePorts;
    private final Notices notices;
    private final Thread thread;
    private long diagnoseAtNs = System.nanoTime() + QUIET_NS;
    private volatile Progress progress = Progress.NONE;
    private volatile boolean isClosed;

    /**
     * @param isChange whether the node may have started with other managers
     * @param isRejoining whether an operator has just chosen this cluster's surviving data, and need not be asked again
     */
    Arrival(LocalView view, boolean isChange, boolean isRejoining, Runnable probePorts, Notices notices) {
        this.view = view;
        this.probePorts = probePorts;
        this.notices = notices;
        thread = Thread.ofPlatform().name("arrival").daemon().start(() -> follow(isChange, isRejoining));
    }

    Progress progress() {
        return progress;
    }

    boolean isPasswordRefused() {
        return view.isPasswordRefused();
    }

    private void follow(boolean isChange, boolean isRejoining) {
        try (view) {
            await(() -> view.managedCluster().hasData());
            progress = Progress.FORMED;
            await(() -> {
                if (isRejoining) {
                    view.continueWithoutWipedNodes();
                }
                return view.isServing();
            });
            progress = Progress.SERVING;
            await(view::succeedDeadNode);
            await(() -> !isChange || readdressNode());
            view.close();
            Thread.sleep(Duration.ofNanos(QUIET_NS));
            probePorts.run();
        } catch (InterruptedException _) {
            // The configuration has changed again, or the machine is stopping.
        }
    }

    private boolean readdressNode() {
        try {
            view.readdressNode();
            return true;
        } catch (IOException e) {
            if (isOverdue()) {
                notices.waitFor("node", "the node to accept the new list of managers: " + Problem.of(e));
            }
            return false;
        }
    }

    private void await(BooleanSupplier condition) throws InterruptedException {
        while (!isClosed && !condition.getAsBoolean()) {
            Thread.sleep(PAUSE);
            if (progress != Progress.SERVING && isOverdue()) {
                if (progress != Progress.NONE) {
                    progress = view.isPartlyServed() ? Progress.PARTLY_SERVED : Progress.FORMED;
                }
                probePorts.run();
                String reason = view.diagnose();
                Thread.sleep(PAUSE); // an interrupted diagnosis ends here
                notices.waitFor("cluster", reason);
                diagnoseAtNs = System.nanoTime() + QUIET_NS;
            }
        }
        if (isClosed) {
            throw new InterruptedException();
        }
    }

    private boolean isOverdue() {
        return System.nanoTime() - diagnoseAtNs > 0;
    }

    @Override
    public void close() {
        isClosed = true;
        thread.interrupt();
    }
}
