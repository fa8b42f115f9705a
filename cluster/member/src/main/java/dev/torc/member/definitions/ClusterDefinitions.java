package dev.torc.member.definitions;

import dev.torc.commands.call.ServerState;
import dev.torc.commands.call.environment.ChangeResult;
import dev.torc.commands.call.environment.ChangeResult.Failure;
import dev.torc.commands.call.environment.Definitions;
import dev.torc.commands.feature.users.UserGate;
import dev.torc.commands.feature.users.Users;
import dev.torc.retry.IdlePace;
import dev.torc.text.Plural;
import dev.torc.topology.Coordination;
import dev.torc.topology.Node;
import dev.torc.topology.Paths;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * A cluster's definitions at one node. One thread follows the managers, and each change has a thread of its own. They
 * take turns at {@link DefinitionSync}.
 */
public final class ClusterDefinitions implements Definitions, AutoCloseable {
    /**
     * How long things may take.
     *
     * @param managersMs how long a new process waits for the managers before it trusts its copy, and a change too
     * @param nodesMs how long a change waits until each node has it, or is known to have ended
     */
    public record Patience(long managersMs, long nodesMs) {
        public static final Patience DEFAULT = new Patience(5_000, 10_000);

        /** Returns how long a change waits for the nodes if its event loop stands still meanwhile. */
        long nodesAtOnceMs() {
            return nodesMs / 10;
        }
    }

    /** An error that further changes get without a wait, or else a long transaction would stop its loop for long. */
    private record Unconfirmed(ChangeResult error, Deadline valid) {}

    private static final long CLOSING_MS = 1_000;

    private final ServerState server;
    private final Membership membership;
    private final Patience patience;
    private final UserGate gate;
    private final ReentrantLock turn = new ReentrantLock(true);
    private final Semaphore wakeUps = new Semaphore(0);
    private final AtomicBoolean isOld = new AtomicBoolean(true);
    private volatile @Nullable LocalEdition local;
    private volatile @Nullable DefinitionSync following;
    private volatile @Nullable Thread thread;

    /** The last wait of an event loop that was in vain. */
    private volatile @Nullable Unconfirmed unconfirmed;

    private String lastProblem = "";

    /** Lets no client in from now on, until the users are known. */
    public ClusterDefinitions(ServerState server, Membership membership, Patience patience) {
        this.server = server;
        this.membership = membership;
        this.patience = patience;
        this.gate = Users.of(server).gate();
        gate.shut();
    }

    /** Reads the copy in a node's folder, applies its settings, and begins to wait for {@link #follow}. */
    public void start(Path directory, String node) {
        LocalEdition edition = new LocalEdition(server, directory, new ShardMemory(server, node, membership));
        local = edition;
        server.settings().memory.shield.onChange(() -> {
            wake();
            return null;
        });
        thread = Thread.ofPlatform().name("torc-definitions").daemon().start(() -> run(edition));
    }

    /** Follows the definitions of these managers. Called once, when they are known to be this node's. */
    public void follow(String node, Coordination service) {
        following = new DefinitionSync(server, node, membership, Objects.requireNonNull(local), service);
        service.watch(Paths.DEFINITIONS, () -> {
            isOld.set(true);
            wakeUps.release();
        });
    }

    /** Must be called when the topology or this node's role has changed. Any thread may call this. */
    public void wake() {
        wakeUps.release();
    }

    private void run(LocalEdition edition) {
        Deadline start = new Deadline(patience.managersMs());
        IdlePace pace = new IdlePace();
        try {
            while (true) {
                turn.lockInterruptibly();
                try {
                    step();
                    if (!gate.isOpen() && start.isOver() && !edition.fallBack()) {
                        gate.stopHolding();
                    }
                } catch (RuntimeException e) {
                    server.log().error("Cannot update the cluster's users and functions; will retry", e);
                } finally {
                    turn.unlock();
                }
                long pauseMs = pace.nextPauseMs(server.keyspace().memory().usedBytes());
                if (wakeUps.tryAcquire(pauseMs, TimeUnit.MILLISECONDS) || !gate.isOpen() || isOld.get()) {
                    pace.reset();
                }
                wakeUps.drainPermits();
            }
        } catch (InterruptedException e) {
            server.log().debug("The cluster's users and functions are not followed any more");
        }
    }

    private void step() {
        DefinitionSync managers = following;
        if (managers == null) {
            return;
        }
        try {
            if (isOld.getAndSet(false)) {
                managers.read();
            }
            managers.step();
            lastProblem = "";
        } catch (IOException e) {
            isOld.set(true);
            String problem = String.valueOf(e.getMessage());
            if (!problem.equals(lastProblem)
                    && gate.isOpen()
                    && !Thread.currentThread().isInterrupted()) {
                lastProblem = problem;
                server.log().warn("Keeping this node's current users and functions: {}", problem);
            }
        }
    }

    @Override
    public void change(Edit edit, Consumer<ChangeResult> answer) {
        Thread.ofVirtual().name("torc-definition").start(() -> {
            ChangeResult reply = new Failure("ERR internal error");
            try {
                reply = make(edit, (appliedVersions, made) -> awaitNodes(appliedVersions, made, patience.nodesMs()));
            } catch (RuntimeException e) {
                server.log().error("A change of users or functions failed", e);
            } finally {
                answer.accept(reply);
            }
        });
    }

    @Override
    public ChangeResult changeAtOnce(Edit edit) {
        return make(edit, (appliedVersions, made) -> {
            Unconfirmed last = unconfirmed;
            if (last != null && !last.valid.isOver()) {
                return last.error;
            }
            ChangeResult reply = awaitNodes(appliedVersions, made, patience.nodesAtOnceMs());
            if (reply instanceof Failure) {
                unconfirmed = new Unconfirmed(reply, new Deadline(patience.nodesAtOnceMs()));
            }
            return reply;
        });
    }

    @Override
    public long changeCount() {
        LocalEdition edition = local;
        return edition == null ? 0 : edition.shown().head().count();
    }

    /** @param confirm returns the reply to a change that the managers have */
    private ChangeResult make(Edit edit, BiFunction<AppliedVersions, DefinitionSync.Made, ChangeResult> confirm) {
        Deadline deadline = new Deadline(patience.managersMs());
        String refusal = "CLUSTERDOWN nothing was changed: this node has not joined its cluster";
        do {
            DefinitionSync managers = following;
            try {
                DefinitionSync.Made made = managers == null ? null : attempt(managers, edit, deadline);
                if (managers != null && made != null) {
                    return made.reply() instanceof Failure
                            ? made.reply()
                            : confirm.apply(managers.appliedVersions(), made);
                }
                refusal = managers == null ? refusal : "TRYAGAIN nothing was changed: other changes came first";
            } catch (DefinitionTree.UncertainException e) {
                return new Failure("UNCERTAIN the change may or may not have been made: " + e.getMessage());
            } catch (IOException e) {
                refusal = "CLUSTERDOWN nothing was changed: " + e.getMessage();
            }
        } while (deadline.pause());
        return new Failure(refusal);
    }

    private DefinitionSync.@Nullable Made attempt(DefinitionSync managers, Edit edit, Deadline deadline)
            throws IOException {
        turn.lock();
        try {
            return managers.change(edit, deadline);
        } finally {
            turn.unlock();
            wakeUps.release();
        }
    }

    private ChangeResult awaitNodes(AppliedVersions appliedVersions, DefinitionSync.Made made, long ms) {
        Deadline deadline = new Deadline(ms);
        List<String> nodes =
                membership.topology().nodes().stream().map(Node::id).toList();
        while (deadline.pause()) {
            try {
                nodes = appliedVersions.lacking(nodes, progress -> progress.has(made.edition()));
            } catch (IOException e) {
                continue; // the managers may be back before the deadline
            }
            // Asking for a node's end takes time, and one node that may run is reason enough to wait.
            nodes = nodes.stream().dropWhile(this::isGone).toList();
            if (nodes.isEmpty()) {
                return made.reply();
            }
        }
        Node first = nodes.isEmpty() ? null : membership.topology().node(nodes.getFirst());
        return new Failure("PARTIAL the managers have the change, but " + Plural.of(nodes.size(), "node")
                + " did not confirm it in time"
                + (first == null ? "" : ", among them " + first.address())
                + ". It applies there as soon as they reach the managers");
    }

    private boolean isGone(String id) {
        Node node = membership.topology().node(id);
        return node == null || membership.hasEnded(node);
    }

    @Override
    public void close() {
        Thread running = thread;
        if (running != null) {
            running.interrupt();
            try {
                running.join(CLOSING_MS);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        }
    }
}
