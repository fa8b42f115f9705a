package dev.torc.commands;

import dev.torc.commands.call.environment.ServerProcess;
import dev.torc.commands.call.environment.TaskPool;
import dev.torc.heap.SharedHeap;
import java.util.List;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** A process with constant figures, which remembers what it was asked to do. */
public final class FakeProcess implements ServerProcess {
    private boolean purged;
    private int collections;
    private boolean shutdown;

    /** Whether it was asked to give memory back. */
    public boolean purged() {
        return purged;
    }

    /** How often it was asked to collect garbage. */
    public int collections() {
        return collections;
    }

    /** Whether it was asked to end. */
    public boolean isShutdown() {
        return shutdown;
    }

    private final SharedHeap heapBudget = new SharedHeap(new SharedHeap.Jvm() {
        @Override
        public long maxBytes() {
            return heapMaxBytes();
        }

        @Override
        public long usedBytes() {
            return heapUsedBytes();
        }

        @Override
        public void collect() {
            collections++;
        }

        @Override
        public long nanoTime() {
            return 0;
        }
    });

    @Override
    public SharedHeap heapBudget() {
        return heapBudget;
    }

    @Override
    public long heapLiveBytes() {
        collections++;
        return 0;
    }

    @Override
    public int scriptStackBytes() {
        return 256 << 10;
    }

    @Override
    public byte[] secureRandom(int count) {
        return new byte[count];
    }

    @Override
    public String readUsers() {
        return "";
    }

    @Override
    public void writeUsers(String text) {}

    @Override
    public void halt() {
        shutdown = true;
    }

    @Override
    public void startThread(Runnable task) {
        Thread.ofPlatform().daemon().start(task);
    }

    /** Returns real threads: searches wait for the upkeep of their index. */
    @Override
    public TaskPool newPool(String name, int threads, boolean isBackground) {
        ScheduledThreadPoolExecutor pool = new ScheduledThreadPoolExecutor(
                threads, Thread.ofPlatform().daemon().name(name).factory(), new ThreadPoolExecutor.DiscardPolicy());
        pool.setExecuteExistingDelayedTasksAfterShutdownPolicy(false);
        return new TaskPool() {
            @Override
            public void after(long delayNs, Runnable task) {
                var _ = pool.schedule(task, delayNs, TimeUnit.NANOSECONDS);
            }

            @Override
            public void stop() {
                pool.close();
            }
        };
    }

    @Override
    public int cores() {
        return 1;
    }

    @Override
    public long pid() {
        return 4711;
    }

    @Override
    public long startedMs() {
        return CommandFixture.START_MS - 90_000_000;
    }

    @Override
    public String runId() {
        return "0123456789".repeat(4);
    }

    @Override
    public String version() {
        return "0.1.0";
    }

    @Override
    public long residentBytes() {
        return 200 << 20;
    }

    @Override
    public long pageBytesResident() {
        return 100 << 20;
    }

    @Override
    public long userCpuMicros() {
        return 3_000_000;
    }

    @Override
    public long systemCpuMicros() {
        return 1_000_000;
    }

    @Override
    public long loopUserCpuMicros() {
        return 2_000_000;
    }

    @Override
    public long loopSystemCpuMicros() {
        return 500_000;
    }

    @Override
    public long heapUsedBytes() {
        return 20 << 20;
    }

    @Override
    public long heapMaxBytes() {
        return 256 << 20;
    }

    @Override
    public long machineMemoryBytes() {
        return 16L << 30;
    }

    @Override
    public String operatingSystem() {
        return "Linux 6.1.0 x86_64";
    }

    @Override
    public String transport() {
        return "epoll";
    }

    @Override
    public int eventLoops() {
        return 1;
    }

    @Override
    public int port() {
        return 6379;
    }

    @Override
    public String executable() {
        return "/usr/bin/java";
    }

    @Override
    public String configFile() {
        return "";
    }

    @Override
    public long networkBytes() {
        return 0;
    }

    @Override
    public long networkBytesMax() {
        return 512 << 20;
    }

    @Override
    public List<String> listeners() {
        return List.of();
    }

    @Override
    public @Nullable String rewriteConfig() {
        return "ERR The server is running without a config file";
    }

    @Override
    public boolean shutdown(ShutdownRequest request) {
        shutdown = true;
        return true;
    }

    @Override
    public boolean abortShutdown() {
        return false;
    }

    @Override
    public void purgeMemory() {
        purged = true;
    }

    @Override
    public void sleep(long milliseconds) {}
}
