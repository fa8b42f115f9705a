package dev.torc.server;

import dev.torc.commands.call.environment.ServerProcess;
import dev.torc.storage.FileNames;
import dev.torc.transport.TransportConfig;
import java.security.SecureRandom;
import java.util.HexFormat;

/** What the JVM and the operating system know of this process, whether it is a server or a proxy. */
abstract class JvmProcess implements ServerProcess {
    private final long startedMs = System.currentTimeMillis();
    private final String runId;

    JvmProcess() {
        byte[] id = new byte[20];
        new SecureRandom().nextBytes(id);
        this.runId = HexFormat.of().formatHex(id);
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
        return ProcessFacts.residentBytes();
    }

    @Override
    public long userCpuMicros() {
        return ProcessFacts.userCpuMicros();
    }

    @Override
    public long systemCpuMicros() {
        return ProcessFacts.systemCpuMicros();
    }

    @Override
    public long heapUsedBytes() {
        Runtime runtime = Runtime.getRuntime();
        return runtime.totalMemory() - runtime.freeMemory();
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
    public void startThread(Runnable task) {
        Thread.ofPlatform().daemon().name("torc-coroutine").start(task);
    }

    @Override
    public long heapMaxBytes() {
        return Runtime.getRuntime().maxMemory();
    }

    @Override
    public long machineMemoryBytes() {
        return ProcessFacts.machineMemoryBytes();
    }

    @Override
    public String operatingSystem() {
        return ProcessFacts.operatingSystem();
    }

    @Override
    public String executable() {
        return FileNames.value(ProcessHandle.current().info().command().orElse(""));
    }

    @Override
    public byte[] secureRandom(int count) {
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
