package dev.torc.member;

import dev.torc.commands.call.ServerState;
import dev.torc.commands.feature.formats.FormatLimit;
import dev.torc.commands.feature.formats.OlderServers;
import dev.torc.links.Connector;
import dev.torc.links.Login;
import dev.torc.protocol.client.InfoReply;
import dev.torc.store.hashing.Homes;
import dev.torc.store.hashing.PlacementRules;
import dev.torc.store.hashing.PlacementRules.Names;
import dev.torc.store.hashing.WholeDatabases;
import dev.torc.topology.Coordination;
import dev.torc.topology.Coordination.Outcome;
import dev.torc.topology.Node;
import dev.torc.topology.RuleChange;
import dev.torc.topology.Topology;
import java.io.IOException;
import java.net.Socket;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.function.ToIntFunction;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Carries out TORC PLACEMENT ADD and REMOVE. The rules are part of the topology, so one compare-and-set orders each
 * change with all slot migrations and failovers: a node that knows of a migration also knows the rules before it. With
 * several shards, this only begins a {@link RuleChange}, which the managers finish. Thread-safe.
 */
final class RuleChanges {
    private static final long POLL_MS = 20;
    private static final long PATIENCE_NANOS = TimeUnit.SECONDS.toNanos(10);
    private static final int WAITING_MAX = 64;
    private static final int REPLY_MAX = 64 << 10;

    /** Replaces the topology, unless it has changed since {@code before}. */
    @FunctionalInterface
    interface Committer {
        CompletableFuture<Outcome> commit(Topology before, Topology next);
    }

    /** Ends a change with an error reply. */
    private static final class Refusal extends Exception {
        private static final long serialVersionUID = 1;

        Refusal(String error) {
            super(error);
        }
    }

    private final ServerState server;
    private final NodePlace place;
    private final BooleanSupplier areNodesCurrent;
    private final Supplier<@Nullable Coordination> tree;
    private final Connector connector;
    private final Committer committer;
    private final Semaphore room = new Semaphore(WAITING_MAX);
    private volatile boolean isClosed;

    RuleChanges(
            ServerState server,
            NodePlace place,
            BooleanSupplier areNodesCurrent,
            Supplier<@Nullable Coordination> tree,
            Connector connector,
            Committer committer) {
        this.server = server;
        this.place = place;
        this.areNodesCurrent = areNodesCurrent;
        this.tree = tree;
        this.connector = connector;
        this.committer = committer;
    }

    @FunctionalInterface
    private interface Work {
        void run() throws Refusal, InterruptedException;
    }

    /** @param done gets the error reply, or an empty string */
    void begin(boolean adds, int db, Names names, Consumer<String> done) {
        start(adds ? () -> add(db, names) : () -> remove(db, names), done);
    }

    /** Takes the keys of the running change back to their former shards. */
    void cancel(Consumer<String> done) {
        start(this::reverse, done);
    }

    void close() {
        isClosed = true;
    }

    private void start(Work work, Consumer<String> done) {
        if (!room.tryAcquire()) {
            done.accept("TRYAGAIN " + WAITING_MAX + " changes of placement rules are waiting");
            return;
        }
        Thread.ofVirtual().name("torc-placement").start(() -> {
            String error = "ERR the change of placement rules was interrupted. See TORC PLACEMENT LIST";
            try {
                work.run();
                awaitNodes();
                error = "";
            } catch (Refusal e) {
                error = String.valueOf(e.getMessage());
            } catch (IllegalArgumentException e) {
                error = "ERR " + e.getMessage();
            } catch (InterruptedException _) {
                Thread.currentThread().interrupt();
            } finally {
                room.release();
                done.accept(error);
            }
        });
    }

    private void add(int db, Names names) throws Refusal, InterruptedException {
        requireCurrentNodes();
        requireCurrentManagers();
        change(
                rules -> rules.with(db, names),
                next -> next.overlapping(db, names).getFirst().slot(),
                true);
    }

    /** Changes one group at a time, because a change has one pivot. */
    private void remove(int db, Names names) throws Refusal, InterruptedException {
        for (int slot :
                Homes.of(WholeDatabases.NONE, place.topology().placement()).slotsOfRules(db)) {
            UnaryOperator<PlacementRules> edit = rules -> rules.of(db).stream()
                    .filter(group -> group.slot() == slot)
                    .findAny()
                    .map(group -> rules.without(group, names))
                    .orElse(rules);
            change(edit, _ -> slot, false);
        }
    }

    private void reverse() throws Refusal, InterruptedException {
        long deadline = server.nanoTime() + PATIENCE_NANOS;
        Topology first = place.topology();
        for (Topology now = first; now.ruleChange() != null; now = place.topology()) {
            if (now.rules().equals(first.rules())) {
                committer.commit(now, now.withRuleChangeReversed()).join();
            } else {
                deadline = server.nanoTime() + PATIENCE_NANOS;
            }
            pause(deadline, "UNCERTAIN no majority of the managers answers");
        }
        if (!place.topology().rules().equals(first.rules())) {
            throw new Refusal("ERR the change was complete before it could be cancelled");
        }
    }

    /** The managers need a moment to publish the format levels of a new cluster. */
    private void requireCurrentNodes() throws Refusal, InterruptedException {
        long deadline = server.nanoTime() + PATIENCE_NANOS;
        while (!areNodesCurrent.getAsBoolean()) {
            FormatLimit limit = OlderServers.of(server).limit();
            if (!limit.equals(FormatLimit.NONE)) {
                throw new Refusal(limit.refusal("placement rules", FormatLimit.NONE.level()));
            }
            pause(deadline, "TRYAGAIN the managers have not reported the nodes' versions yet");
        }
    }

    /** A manager that is connecting, or whose successor is about to take over, looks like an older one for a moment. */
    private void requireCurrentManagers() throws Refusal, InterruptedException {
        long deadline = server.nanoTime() + PATIENCE_NANOS;
        String error = OlderManagers.refusal(tree.get());
        while (!error.isEmpty()) {
            pause(deadline, error);
            error = OlderManagers.refusal(tree.get());
        }
    }

    /** Returns when the rules are such that {@code edit} leaves them as they are. */
    private void change(UnaryOperator<PlacementRules> edit, ToIntFunction<PlacementRules> pivot, boolean gathers)
            throws Refusal, InterruptedException {
        long deadline = server.nanoTime() + PATIENCE_NANOS;
        boolean hasBegun = false;
        boolean isInDoubt = false;
        while (true) {
            Topology before = place.topology();
            RuleChange running = before.ruleChange();
            PlacementRules rules = PlacementRules.parse(running == null ? before.rules() : running.next());
            PlacementRules next = edit.apply(rules);
            if (next.equals(rules)) {
                PlacementRules settled = PlacementRules.parse(before.rules());
                if (edit.apply(settled).equals(settled)) {
                    return;
                }
                hasBegun = true;
                deadline = server.nanoTime() + PATIENCE_NANOS; // keys take as long as they take
            } else if (hasBegun) {
                throw new Refusal("ERR the change of placement rules was cancelled");
            } else if (running != null) {
                pause(deadline, "TRYAGAIN another change of placement rules is moving keys");
                continue;
            } else if (before.isFormed()) {
                Topology changed = before.shards().size() == 1
                        ? before.withRules(next.toString())
                        : before.withRules(
                                before.rules(),
                                new RuleChange(next.toString(), pivot.applyAsInt(next), gathers, List.of()));
                isInDoubt |= committer.commit(before, changed).join() == Outcome.UNKNOWN;
            }
            pause(
                    deadline,
                    (isInDoubt ? "UNCERTAIN the rules may have changed: " : "TRYAGAIN ")
                            + "no majority of the managers answers");
        }
    }

    private void pause(long deadline, String error) throws Refusal, InterruptedException {
        if (isClosed) {
            throw new InterruptedException();
        }
        if (server.nanoTime() - deadline > 0) {
            throw new Refusal(error);
        }
        Thread.sleep(POLL_MS);
    }

    /** A node that cannot be asked is skipped, because it reads the topology before it takes part in a migration. */
    private void awaitNodes() throws Refusal, InterruptedException {
        long deadline = server.nanoTime() + PATIENCE_NANOS;
        Topology topology = place.topology();
        for (Node node : topology.nodes()) {
            while (!place.hasFailed(node) && isBehind(node, topology.epoch())) {
                pause(deadline, "PARTIAL the rules are stored, but " + node.address() + " has not read them yet");
            }
        }
    }

    private boolean isBehind(Node node, long epoch) {
        int port = node.linkPort(server.settings().tls.replication.isOn());
        try (Socket socket = connector.connect(node.host(), port)) {
            socket.setSoTimeout(Connector.CONNECT_MS);
            String info = Login.client(socket, server, REPLY_MAX)
                    .call("CLUSTER", "INFO")
                    .text();
            return InfoReply.parse(info).number("cluster_current_epoch") < epoch;
        } catch (IOException _) {
            return false;
        }
    }
}
