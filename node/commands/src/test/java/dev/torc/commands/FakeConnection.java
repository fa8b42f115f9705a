package dev.torc.commands;

import dev.torc.commands.call.client.ClientConnection;
import dev.torc.commands.call.client.MailBudget;
import dev.torc.commands.call.client.Mailbox;
import dev.torc.memory.Memory;
import dev.torc.protocol.reply.BufferPool;
import dev.torc.protocol.reply.Push;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.atomic.AtomicInteger;

/** A connection without a network, which remembers what commands did with it. */
public final class FakeConnection implements ClientConnection {
    private static final AtomicInteger PORTS = new AtomicInteger(40_000);

    /** All connections belong to one event loop, which delivers at once. */
    private static final Mailbox MAILBOX = new Mailbox(Runnable::run, () -> true, new MailBudget());

    private record Timer(Runnable task, long dueNs) {}

    private final String remoteAddress;
    private final Queue<Runnable> tasks = new ArrayDeque<>();
    private final StringBuilder pushed = new StringBuilder();
    private final ArenaPool memory = new ArenaPool();
    private final List<Timer> timers = new ArrayList<>();
    private long nowNs;
    private boolean hasOneRequest = true;
    private boolean killed;
    private volatile boolean resumed;

    public FakeConnection() {
        this("127.0.0.1");
    }

    public FakeConnection(String host) {
        remoteAddress = host + ":" + PORTS.getAndIncrement();
    }

    /** Runs what waits for the connection's event loop, as the loop does between two turns. */
    public void runTasks() {
        while (!tasks.isEmpty()) {
            tasks.remove().run();
        }
    }

    /** Lets time pass, and runs the tasks and timers that are due. */
    public void advance(long ms) {
        nowNs += ms * 1_000_000;
        timers.removeIf(timer -> timer.dueNs <= nowNs && tasks.add(timer.task));
        runTasks();
    }

    /** Returns whether the client was resumed since this was last asked. */
    public boolean takeResumed() {
        boolean was = resumed;
        if (was) {
            resumed = false;
        }
        return was;
    }

    /** Says whether requests come alone, or in a pipeline. */
    public void hasOneRequest(boolean to) {
        hasOneRequest = to;
    }

    @Override
    public boolean hasOneRequest() {
        return hasOneRequest;
    }

    /** Returns everything that was pushed, as Latin-1. */
    public String pushed() {
        return pushed.toString();
    }

    public boolean killed() {
        return killed;
    }

    public boolean resumed() {
        return resumed;
    }

    @Override
    public String remoteAddress() {
        return remoteAddress;
    }

    @Override
    public String localAddress() {
        return "127.0.0.1:6379";
    }

    @Override
    public boolean isLocal() {
        return true;
    }

    @Override
    public boolean isUnix() {
        return false;
    }

    @Override
    public boolean isTls() {
        return false;
    }

    @Override
    public int fd() {
        return 8;
    }

    @Override
    public BufferPool memory() {
        return memory;
    }

    @Override
    public long queryBytes() {
        return 0;
    }

    @Override
    public long queryCapacity() {
        return 0;
    }

    @Override
    public long outputBytes() {
        return 0;
    }

    @Override
    public long outputCapacity() {
        return 0;
    }

    @Override
    public long transportBytes() {
        return 0;
    }

    @Override
    public void kill() {
        killed = true;
    }

    @Override
    public void resume() {
        resumed = true;
    }

    @Override
    public void push(byte[] bytes) {
        pushed.append(new String(bytes, StandardCharsets.ISO_8859_1));
    }

    @Override
    public void push(Push message) {
        push(message.toString().getBytes(StandardCharsets.ISO_8859_1));
    }

    @Override
    public Mailbox mailbox() {
        return MAILBOX;
    }

    @Override
    public void push(long address, int length, Runnable taken) {
        push(Memory.toArray(address, length));
        taken.run();
    }

    @Override
    public void write(long address, int length) {
        push(Memory.toArray(address, length));
    }

    @Override
    public void onLoop(Runnable task) {
        tasks.add(task);
    }

    @Override
    public void schedule(Runnable task, long delayNs) {
        timers.add(new Timer(task, nowNs + delayNs));
    }
}
