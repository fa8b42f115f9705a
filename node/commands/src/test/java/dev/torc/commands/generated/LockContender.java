package dev.torc.commands.generated;

import dev.torc.commands.CommandFixture;
import dev.torc.commands.call.ServerState;
import dev.torc.commands.call.environment.ChangeResult;
import dev.torc.commands.call.environment.Cluster;
import dev.torc.commands.call.environment.Definitions;
import dev.torc.commands.call.environment.Persistence;
import dev.torc.commands.call.environment.Replication;
import dev.torc.commands.call.environment.ServerProcess;
import dev.torc.commands.call.environment.WriteLog;
import dev.torc.store.Keyspace;
import dev.torc.store.Partition;
import dev.torc.store.lock.LongWait;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadInfo;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Stands for all other threads of a server while a transaction or a script holds its locks. From the beginning of the
 * journal's group to its end, the contender holds every other partition, and the settings as CONFIG SET does. On a real
 * server, a command that waits for any of these can be in a deadlock. Here it is noted as a fault, and goes on.
 */
final class LockContender implements WriteLog, LongWait, AutoCloseable {
    /** The methods of a server's surroundings that wait for threads which need partitions. */
    private static final Set<String> WAITING = Set.of(
            "Persistence.save",
            "Persistence.reload",
            "Persistence.reloadJournal",
            "ServerProcess.rewriteConfig",
            "ServerProcess.shutdown",
            "Replication.serve",
            "Replication.serveFeed",
            "Replication.changesSince",
            "Cluster.slotLinks",
            "Cluster.answer",
            "Definitions.changeAtOnce");

    private static final long NAP_NS = TimeUnit.MILLISECONDS.toNanos(5);

    /** The thread that runs the commands. */
    private final Thread loop = Thread.currentThread();

    private final ServerState server;
    private final Keyspace keyspace;
    private final ExecutorService other = Executors.newSingleThreadExecutor();
    private final List<Partition> taken = new ArrayList<>();
    private final List<String> faults = new CopyOnWriteArrayList<>();
    private Runnable releaseSettings = () -> {};
    private boolean watches;
    private boolean inGroup;
    private int groups;

    LockContender(CommandFixture commands) {
        server = commands.server();
        keyspace = commands.keyspace();
        commands.log(this);
        keyspace.longWait(this);
        keyspace.sink(_ -> {
            if (watches && !inGroup) {
                faults.add("a change is outside of the journal's group");
            }
        });
        server.persistence(watched(Persistence.class, server.persistence()));
        server.process(watched(ServerProcess.class, server.process()));
        server.replication(watched(Replication.class, server.replication()));
        Cluster cluster = server.cluster();
        if (cluster != null) {
            server.cluster(watched(Cluster.class, withManagers(cluster)));
        }
    }

    /** Runs one transaction or script beside the contender, and returns its reply. */
    String during(Supplier<String> request) {
        groups = 0;
        watches = true;
        try {
            return request.get();
        } finally {
            watches = false;
        }
    }

    List<String> faults() {
        return faults;
    }

    // ---- the journal's group, which lasts as long as the locks are held

    @Override
    public void beginGroup() {
        if (!watches) {
            return;
        }
        if (++groups > 1) {
            faults.add("the locks were given back, and the journal's group is split");
        }
        inGroup = true;
        for (int i = 0; i < keyspace.partitions(); i++) {
            if (keyspace.partition(i).tryLock()) {
                taken.add(keyspace.partition(i));
            }
        }
        holdSettings();
    }

    @Override
    public void endGroup() {
        if (!inGroup) {
            return;
        }
        inGroup = false;
        releasePartitions();
        releaseSettings.run();
    }

    @Override
    public boolean hasRoomFor(long bytes) {
        return true;
    }

    @Override
    public boolean isComplete() {
        return false;
    }

    // ---- partitions

    @Override
    public boolean begins() {
        // The thread of a search index locks partitions too. It may wait, and so may the loop while it holds none.
        if (!Thread.currentThread().equals(loop) || !inGroup) {
            return false;
        }
        faults.add("it locks a partition while it holds others (expected: the trait locks_partitions)");
        releasePartitions();
        return true;
    }

    @Override
    public void ends() {}

    private void releasePartitions() {
        taken.forEach(Partition::unlock);
        taken.clear();
    }

    // ---- settings

    private void holdSettings() {
        CompletableFuture<Thread> holder = new CompletableFuture<>();
        CompletableFuture<Boolean> over = new CompletableFuture<>();
        CompletableFuture<?> released = CompletableFuture.runAsync(
                () -> {
                    synchronized (server.settings()) {
                        holder.complete(Thread.currentThread());
                        do {
                            LockSupport.parkNanos(NAP_NS);
                        } while (!over.isDone() && !blocksLoop());
                    }
                },
                other);
        Thread thread = holder.join();
        releaseSettings = () -> {
            over.complete(true);
            LockSupport.unpark(thread);
            released.join();
        };
    }

    /** Returns whether the loop waits for a monitor of the calling thread, and notes that as a fault. */
    private boolean blocksLoop() {
        ThreadInfo info = ManagementFactory.getThreadMXBean().getThreadInfo(loop.threadId());
        boolean blocks = info.getLockOwnerId() == Thread.currentThread().threadId();
        if (blocks) {
            waitsFor("the settings");
        }
        return blocks;
    }

    // ---- surroundings

    private <T> T watched(Class<T> type, T target) {
        return Stage.proxy(type, (_, method, arguments) -> {
            String name = type.getSimpleName() + "." + method.getName();
            if (inGroup && WAITING.contains(name)) {
                waitsFor(name);
            }
            return Stage.call(target, method, arguments);
        });
    }

    private void waitsFor(String what) {
        faults.add("it waits for " + what + " while it holds partitions (expected: the trait waits_for_threads)");
    }

    /** Returns the cluster with managers that keep its users and functions, and that agree to each change. */
    private Cluster withManagers(Cluster cluster) {
        Definitions managers = watched(Definitions.class, new Definitions() {
            @Override
            public void change(Edit edit, Consumer<ChangeResult> answer) {
                answer.accept(changeAtOnce(edit));
            }

            @Override
            public ChangeResult changeAtOnce(Edit edit) {
                return edit.apply(new HashMap<>());
            }
        });
        return Stage.proxy(
                Cluster.class,
                (_, method, arguments) ->
                        method.getName().equals("definitions") ? managers : Stage.call(cluster, method, arguments));
    }

    @Override
    public void close() {
        other.close();
    }
}
