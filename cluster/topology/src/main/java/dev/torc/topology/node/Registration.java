package dev.torc.topology.node;

import dev.torc.topology.Clocks;
import dev.torc.topology.Coordination;
import dev.torc.topology.Coordination.Change;
import dev.torc.topology.Coordination.Outcome;
import dev.torc.topology.Coordination.Versioned;
import dev.torc.topology.Node;
import dev.torc.topology.Paths;
import dev.torc.topology.Place;
import dev.torc.topology.Timing;
import dev.torc.topology.Topology;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Writes this process into the coordination tree, in the place of its node's last one. Its number is higher than that
 * one's, which proves to everybody that the last one has ended.
 *
 * <p>So it has to know that. At the last one's address this process runs itself. If the last one had another address,
 * it may still run: the node has moved, or somebody has copied its directory. Then this process writes the last
 * registration once more, unchanged. A process that finds its registration written by somebody else writes it again:
 * that answer tells the copy to stay away. Who has no answer for longer than a lease runs takes the place.
 */
final class Registration {
    private final Coordination coordination;
    private final Clocks clocks;
    private final Consumer<String> log;
    private Place place = Place.NONE;
    private Node wanted;
    private @Nullable Node written;
    private boolean busy;
    private @Nullable String problem;

    /** Version of the value that this process wrote last, or -1 if it has written none. */
    private int version = -1;

    private long askedNanos;

    Registration(Coordination coordination, Clocks clocks, Node self, Consumer<String> log) {
        this.coordination = coordination;
        this.clocks = clocks;
        this.wanted = self;
        this.log = log;
    }

    /** Returns the node as it was registered, or null before that. */
    @Nullable Node written() {
        return written;
    }

    /** Returns why this process must not run as its node, as a text for logs, or null if it may. */
    @Nullable String problem() {
        return problem;
    }

    /** Numbers this process above its predecessor in a topology, in case the managers have lost its registration. */
    void succeed(Topology stored) {
        Node last = stored.node(wanted.id());
        if (last != null && last.start() >= wanted.start()) {
            wanted = wanted.withStart(last.start() + 1);
        }
    }

    void runsAt(Place where) {
        place = where;
    }

    /** Changes the address that is registered for this process. */
    void change(Node self) {
        wanted = self.withStart(wanted.start());
    }

    /** Registers this process, or checks its registration. */
    void check(Timing timing) {
        if (!busy && problem == null) {
            busy = true;
            coordination.read(Paths.node(wanted.id()), (outcome, found) -> {
                busy = false;
                if (outcome == Outcome.DONE) {
                    found(found, timing);
                }
            });
        }
    }

    private void found(@Nullable Versioned found, Timing timing) {
        if (found == null) {
            // A new node may keep its number, as nobody else knows its random id.
            write(new Change.Create(Paths.node(wanted.id()), wanted.encode()), wanted);
            return;
        }
        Node there = Node.decode(found.value());
        if (written == null) {
            if (there.equals(wanted)) {
                written = wanted; // the answer to the write was lost
            } else if (isAtMyAddress(there) || hasNotAnswered(there, found, timing)) {
                wanted = wanted.withStart(Math.max(wanted.start(), there.start() + 1));
                put(wanted, found);
            }
        } else if (there.start() > written.start()) {
            problem = "Another process runs as this node, at " + there.address() + ". This one has stopped serving";
        } else if (!there.equals(wanted) || found.version() != version) {
            put(wanted, found);
        }
    }

    private boolean isAtMyAddress(Node there) {
        return there.host().equals(wanted.host())
                && there.port() == wanted.port()
                && there.tlsPort() == wanted.tlsPort();
    }

    private boolean hasNotAnswered(Node there, Versioned found, Timing timing) {
        if (version < 0) {
            log.accept(
                    "This node was last seen at " + there.address() + ": checking whether it is still running there");
            askedNanos = clocks.nanos();
            write(new Change.Put(Paths.node(there.id()), found.value(), found.version()), null);
            return false;
        }
        if (found.version() != version) {
            problem = "This node's directory is a copy: the node runs at " + there.address()
                    + ". This process serves nobody. To have it join as a new node, start it with an empty directory";
            return false;
        }
        return clocks.nanos() - askedNanos >= timing.takeoverNanos();
    }

    private void put(Node node, Versioned found) {
        write(new Change.Put(Paths.node(node.id()), node.encode(), found.version()), node);
    }

    /** @param registered this process if the change registers it, otherwise null */
    private void write(Change change, @Nullable Node registered) {
        busy = true;
        if (registered == null || place.equals(Place.NONE)) {
            commit(List.of(change), registered);
            return;
        }
        // The place is in the same commit, so that no manager puts the node into a shard without knowing it.
        String path = Paths.place(registered.process());
        coordination.commit(
                List.of(new Change.Create(Paths.PLACES, new byte[0])),
                folder -> coordination.version(path, (outcome, found) -> {
                    if (outcome != Outcome.DONE) {
                        busy = false;
                    } else if (found >= 0) {
                        commit(List.of(change, new Change.Check(path, found)), registered);
                    } else {
                        commit(List.of(change, new Change.Create(path, place.encode())), registered);
                    }
                }));
    }

    /** @param changes the change of the registration first */
    private void commit(List<Change> changes, @Nullable Node registered) {
        coordination.commit(changes, outcome -> {
            busy = false;
            if (outcome == Outcome.DONE) {
                version = changes.getFirst() instanceof Change.Put put ? put.expectedVersion() + 1 : 0;
                if (registered != null) {
                    written = registered;
                }
            }
            // After a failure the next check tries again: a manager may have to create the folder first.
        });
    }
}
