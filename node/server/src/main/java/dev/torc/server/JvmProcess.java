package dev.torc.server;

import dev.torc.commands.call.environment.ServerProcess;
import dev.torc.commands.call.environment.TaskPool;
import dev.torc.heap.SharedHeap;
import dev.torc.storage.FileNames;
import dev.torc.transport.TransportConfig;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.HexFormat;
import org.slf4j.LoggerFactory;

/**
 * What the JVM and the operating system know of this process, whether it is a server or a proxy. The facts come from
 * /proc on Linux, and from the JVM elsewhere.
 */
abstract class JvmProcess implements ServerProcess {
    /** A coroutine counts the stack that its calls use, and stops well before this size. */
    private static final int COROUTINE_THREAD_STACK_BYTES = 2 << 20;

    private static final long TICK_MICROS = 10_000; // USER_HZ is 100 on every Linux that matters
    private static final Path SELF = Path.of("/proc/self/stat");
    private static final int USER_TIME = 13;
    private static final int SYSTEM_TIME = 14;

    private final Serving serving;
    private final long startedMs = System.currentTimeMillis();
    private final String runId = HexFormat.of().formatHex(secureRandom(20));

    JvmProcess(Serving serving) {
        this.serving = serving;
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
        for (String line : ControlGroups.lines(Path.of("/proc/self/status"))) {
            if (line.startsWith("VmRSS:")) {
                String digits = line.replaceAll("[^0-9]", "");
                return digits.isEmpty() ? 0 : Long.parseLong(digits) * 1024;
            }
        }
        return Runtime.getRuntime().totalMemory();
    }

    @Override
    public long userCpuMicros() {
        return statTicks(SELF, USER_TIME) * TICK_MICROS;
    }

    @Override
    public long systemCpuMicros() {
        return statTicks(SELF, SYSTEM_TIME) * TICK_MICROS;
    }

    @Override
    public long loopUserCpuMicros() {
        return loopCpuMicros(USER_TIME);
    }

    @Override
    public long loopSystemCpuMicros() {
        return loopCpuMicros(SYSTEM_TIME);
    }

    /** Returns the processor time of the event loops, in user or in kernel mode. */
    private long loopCpuMicros(int field) {
        long ticks = 0;
        try (DirectoryStream<Path> threads = Files.newDirectoryStream(Path.of("/proc/self/task"))) {
            for (Path thread : threads) {
                if (Files.readString(thread.resolve("comm")).startsWith(serving.threads())) {
                    ticks += statTicks(thread.resolve("stat"), field);
                }
            }
        } catch (IOException e) {
            // Not Linux, or a thread has just ended.
        }
        return ticks * TICK_MICROS;
    }

    /**
     * Returns a field of a stat file, counted from 0. Only for fields behind the command's name, which may have blanks.
     */
    private static long statTicks(Path file, int field) {
        try {
            String stat = Files.readString(file);
            String[] fields = stat.substring(stat.lastIndexOf(')') + 2).split(" ", -1);
            return Long.parseLong(fields[field - 2]);
        } catch (IOException | RuntimeException e) {
            return 0;
        }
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
    public long machineMemoryBytes() {
        return MachineMemory.askJvm();
    }

    @Override
    public String operatingSystem() {
        String architecture = System.getProperty("os.arch", "");
        return System.getProperty("os.name") + " " + System.getProperty("os.version") + " "
                + (architecture.equals("amd64") ? "x86_64" : architecture);
    }

    @Override
    public String executable() {
        return FileNames.value(ProcessHandle.current().info().command().orElse(""));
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
