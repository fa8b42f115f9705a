package dev.torc.server;

import dev.torc.commands.call.environment.ServerProcess;
import dev.torc.commands.call.environment.TaskPool;
import dev.torc.heap.SharedHeap;
import dev.torc.storage.FileNames;
import dev.torc.transport.TransportConfig;
import java.security.SecureRandom;
import java.util.HexFormat;
import org.slf4j.LoggerFactory;

/** What the JVM and the operating system know of this process, whether it is a server or a proxy. */
abstract class JvmProcess implements ServerProcess {
    /** A coroutine counts the stack that its calls use, and stops well before this size. */
    private static final int COROUTINE_THREAD_STACK_BYTES = 2 << 20;

    /** Asking for the machine's memory reads several files, and a container's limit changes rarely. */
    private static final long MEMORY_CACHED_NS = 1_000_000_000;

    /** Read on first use. */
    private static final class Facts {
        static final String EXECUTABLE =
                FileNames.value(ProcessHandle.current().info().command().orElse(""));
    }

    private final Serving serving;
    private final ProcessUsage usage;
    private final long startedMs = System.currentTimeMillis();
    private final String runId = HexFormat.of().formatHex(secureRandom(20));
    private long machineMemoryBytes;
    private long memoryAskedNs;

    JvmProcess(Serving serving) {
        this.serving = serving;
        this.usage = new ProcessUsage(serving.threads());
    }

    @Override
    public long pid() {
        return ProcessHandle.current().pid();
    }

    @Override
    public long startedMs() {
        return startedMs;
    }

    @Override
    public String runId() {
        return runId;
    }

    @Override
    public long residentBytes() {
        return ProcessUsage.residentBytes();
    }

    @Override
    public long userCpuMicros() {
        return ProcessUsage.userMicros();
    }

    @Override
    public long systemCpuMicros() {
        return ProcessUsage.systemMicros();
    }

    @Override
    public long loopUserCpuMicros() {
        return usage.loopUserMicros(eventLoops());
    }

    @Override
    public long loopSystemCpuMicros() {
        return usage.loopSystemMicros(eventLoops());
    }

    @Override
    public long pageBytesResident() {
        return serving.pages().residentBytes();
    }

    @Override
    public String transport() {
        return serving.transport().name();
    }

    @Override
    public int eventLoops() {
        return serving.transport().loops().size();
    }

    @Override
    public long networkBytes() {
        return serving.network().used();
    }

    @Override
    public long networkBytesMax() {
        return serving.network().limit();
    }

    @Override
    public long heapUsedBytes() {
        Runtime runtime = Runtime.getRuntime();
        return runtime.totalMemory() - runtime.freeMemory();
    }

    @Override
    public SharedHeap heapBudget() {
        return SharedHeap.PROCESS;
    }

    @Override
    public long heapLiveBytes() {
        System.gc();
        return heapUsedBytes();
    }

    @Override
    public int scriptStackBytes() {
        return TransportConfig.STACK_BYTES / 4 * 3;
    }

    @Override
    public TaskPool newPool(String name, int threads, boolean isBackground) {
        return new TaskThread(name, threads, () -> giveWay(isBackground), LoggerFactory.getLogger(TaskThread.class));
    }

    /** Lowers the rank of the calling thread, see {@link #newPool}. */
    void giveWay(boolean isBackground) {}

    @Override
    public int cores() {
        return Runtime.getRuntime().availableProcessors();
    }

    @Override
    public void startThread(Runnable task) {
        Thread.ofPlatform()
                .daemon()
                .name("torc-coroutine")
                .stackSize(COROUTINE_THREAD_STACK_BYTES)
                .start(task);
    }

    @Override
    public long heapMaxBytes() {
        return Runtime.getRuntime().maxMemory();
    }

    @Override
    public synchronized long machineMemoryBytes() {
        long nowNs = System.nanoTime();
        if (machineMemoryBytes == 0 || nowNs - memoryAskedNs > MEMORY_CACHED_NS) {
            machineMemoryBytes = MachineMemory.askJvm();
            memoryAskedNs = nowNs;
        }
        return machineMemoryBytes;
    }

    @Override
    public String operatingSystem() {
        String architecture = System.getProperty("os.arch", "");
        return System.getProperty("os.name") + " " + System.getProperty("os.version") + " "
                + (architecture.equals("amd64") ? "x86_64" : architecture);
    }

    @Override
    public String executable() {
        return Facts.EXECUTABLE;
    }

    @Override
    public final byte[] secureRandom(int count) {
        byte[] bytes = new byte[count];
        new SecureRandom().nextBytes(bytes);
        return bytes;
    }

    @Override
    public void halt() {
        Runtime.getRuntime().halt(0);
    }

    @Override
    public void sleep(long milliseconds) {
        try {
            Thread.sleep(milliseconds);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
