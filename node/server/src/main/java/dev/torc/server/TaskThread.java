package dev.torc.server;

import dev.torc.commands.call.environment.TaskPool;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;

/** Runs tasks in their order on a thread, or several, that exists while it has work. It logs failures and continues. */
public final class TaskThread implements TaskPool {
    private static final int IDLE_SECONDS = 10;

    private final String name;
    private final Logger log;
    private final ScheduledThreadPoolExecutor executor;

    public TaskThread(String name, Logger log) {
        this(name, 1, () -> {}, log);
    }

    /** @param prepare run by each new thread before its first task */
    TaskThread(String name, int threads, Runnable prepare, Logger log) {
        this.name = name;
        this.log = log;
        this.executor = new ScheduledThreadPoolExecutor(
                threads,
                work -> Thread.ofPlatform().name(name).daemon().unstarted(() -> {
                    prepare.run();
                    work.run();
                }));
        executor.setKeepAliveTime(IDLE_SECONDS, TimeUnit.SECONDS);
        executor.allowCoreThreadTimeOut(true);
    }

    /** Runs a task soon. After {@link #end} it is dropped, because the server ends. */
    public void submit(Runnable task) {
        after(0, task);
    }

    /** Runs a task after a delay, like {@link #submit}. */
    @Override
    public void after(long delayNs, Runnable task) {
        try {
            executor.schedule(() -> carryOut(task), delayNs, TimeUnit.NANOSECONDS);
        } catch (RejectedExecutionException e) {
            log.debug("the server ends: {} takes no more tasks", name);
        }
    }

    /** Runs a task now, and again after each pause. */
    public void every(long pauseNs, Runnable task) {
        executor.scheduleWithFixedDelay(() -> carryOut(task), 0, pauseNs, TimeUnit.NANOSECONDS);
    }

    /** Returns the number of tasks that wait for their turn. */
    public int waiting() {
        return executor.getQueue().size();
    }

    private void carryOut(Runnable task) {
        try {
            task.run();
        } catch (RuntimeException | Error e) {
            log.error("A task of {} failed; continuing", name, e);
        }
    }

    /** Drops the tasks that wait, and interrupts the one that runs. */
    public void abort() {
        executor.shutdownNow();
    }

    @Override
    public void stop() {
        executor.setExecuteExistingDelayedTasksAfterShutdownPolicy(false);
        executor.getQueue().clear();
        end();
    }

    /** Ends the thread after the tasks that wait. */
    public void end() {
        executor.shutdown();
        try {
            if (!executor.awaitTermination(10, TimeUnit.SECONDS)) {
                log.warn("A task of {} was still running at shutdown", name);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
