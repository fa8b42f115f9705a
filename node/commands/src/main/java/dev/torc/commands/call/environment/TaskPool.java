package dev.torc.commands.call.environment;

/** Threads that exist while they have work. A task that fails is logged. Any thread. */
public interface TaskPool {
    /** Runs a task after a delay. Never waits. After {@link #stop} the task is dropped. */
    void after(long delayNs, Runnable task);

    /** Drops the tasks that wait, and waits for those that run. */
    void stop();
}
