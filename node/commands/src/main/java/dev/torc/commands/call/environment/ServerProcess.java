package dev.torc.commands.call.environment;

import dev.torc.heap.SharedHeap;
import java.io.IOException;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** The process that the server runs in, as commands see it. Any thread. */
public interface ServerProcess {
    /** The options of SHUTDOWN. */
    record ShutdownRequest(boolean save, boolean noSave, boolean now, boolean force) {}

    long pid();

    /** Returns when the process started, Unix milliseconds. */
    long startedMs();

    /** Returns the id of this run, 40 hexadecimal digits. */
    String runId();

    /** Returns Torc's version. */
    String version();

    /** Returns the commit that Torc was built from. */
    default String commit() {
        return "unknown";
    }

    /** Whether the process has got its code ready for clients, as far as it means to. */
    default boolean isWarm() {
        return true;
    }

    /** Returns the resident bytes of the process. */
    long residentBytes();

    /** Returns the resident bytes of pages for data and network buffers, idle pages included. */
    long pageBytesResident();

    /**
     * Returns the processor time of the process in microseconds, in user mode; {@link #systemCpuMicros} has that in
     * kernel mode.
     */
    long userCpuMicros();

    long systemCpuMicros();

    /**
     * Returns the event loops' processor time in microseconds, in user mode; {@link #loopSystemCpuMicros} has that in
     * kernel mode.
     */
    long loopUserCpuMicros();

    long loopSystemCpuMicros();

    /** Returns the used bytes of the heap; {@link #heapMaxBytes} is its limit. */
    long heapUsedBytes();

    long heapMaxBytes();

    SharedHeap heapBudget();

    /** Collects all garbage, and returns the heap bytes that are in use then. Takes some milliseconds. */
    long heapLiveBytes();

    /** Returns how many bytes of an event loop's stack a script may use. */
    int scriptStackBytes();

    /** Random bytes that nobody can guess. */
    byte[] secureRandom(int count);

    /** The text of {@code aclfile}, a character a byte. */
    String readUsers() throws IOException;

    /** Replaces the text of {@code aclfile}, all of it or nothing. */
    void writeUsers(String text) throws IOException;

    /** Runs a task on a thread of its own, which does not keep the process alive. */
    void startThread(Runnable task);

    /**
     * Makes a pool whose threads give way to the event loops.
     *
     * @param isBackground whether they also give way to the threads of other pools, for which clients wait
     */
    TaskPool newPool(String name, int threads, boolean isBackground);

    /** Returns how many cores the process may use. */
    int cores();

    /** Returns the memory of the machine in bytes. */
    long machineMemoryBytes();

    /** Returns the system's name and version, such as {@code Linux 6.1.0 x86_64}. */
    String operatingSystem();

    /** Returns the name of the transport, such as {@code epoll}. */
    String transport();

    int eventLoops();

    /** Returns the TCP port, or 0. */
    int port();

    /** Returns the absolute path of the running program, as far as the system tells; a byte a character. */
    String executable();

    /** Returns the absolute path of the configuration file, a byte a character; empty if there is none. */
    String configFile();

    /**
     * Returns the bytes of incomplete requests and unsent replies of all clients; {@link #networkBytesMax} is their
     * limit.
     */
    long networkBytes();

    long networkBytesMax();

    /** Returns INFO's lines about listeners, such as {@code name=tcp,bind=127.0.0.1,port=6379}. */
    List<String> listeners();

    /**
     * Writes the configuration file anew (CONFIG REWRITE).
     *
     * @return the error to reply, or null when done
     */
    @Nullable String rewriteConfig();

    /**
     * Saves as the request says and ends the process soon.
     *
     * @return false if saving failed, which the log explains; the process goes on
     */
    boolean shutdown(ShutdownRequest request);

    /** Returns whether a shutdown has to wait for replicas or clients, unless it says NOW. */
    default boolean delaysShutdown() {
        return false;
    }

    /** Waits for replicas and clients on another thread, and then passes on the result of {@link #shutdown}. */
    default void shutdownLater(ShutdownRequest request, Consumer<Boolean> ends) {
        ends.accept(shutdown(request));
    }

    /** Returns how long a shutdown may still wait for replicas, or -1 if none waits. */
    default long shutdownInMs() {
        return -1;
    }

    /** Ends the process at once, without saving, as a crash would. */
    void halt();

    /** Makes a shutdown that is waiting or saving give up. Returns false if there is none. */
    boolean abortShutdown();

    /** Gives unused memory back to the system (MEMORY PURGE). */
    void purgeMemory();

    /** Blocks the calling event loop (DEBUG SLEEP). */
    void sleep(long milliseconds);
}
