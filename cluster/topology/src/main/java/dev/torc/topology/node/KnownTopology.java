package dev.torc.topology.node;

import dev.torc.topology.Coordination;
import dev.torc.topology.Coordination.Change;
import dev.torc.topology.Coordination.CommitReply;
import dev.torc.topology.Coordination.Outcome;
import dev.torc.topology.MalformedException;
import dev.torc.topology.Paths;
import dev.torc.topology.Topology;
import dev.torc.topology.TopologyFormat;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;

/** The cluster's topology as this node read it last. It reads a newer one as soon as it hears of one. */
final class KnownTopology {
    private final Coordination coordination;
    private final Consumer<Topology> onNew;
    private final Runnable onAnswer;
    private final Consumer<String> log;
    private Function<byte[], Topology> format = TopologyFormat::decode;

    private Topology topology = Topology.EMPTY;
    private int version = -1;

    /** The version that was read last, even if its content was malformed. */
    private int seenVersion = -1;

    private boolean isReading;
    private boolean isCommitting;
    private boolean isOld = true;

    /**
     * @param onNew gets each topology that is newer than the one before
     * @param onAnswer run when the coordination service has answered
     */
    KnownTopology(Coordination coordination, Consumer<Topology> onNew, Runnable onAnswer, Consumer<String> log) {
        this.coordination = coordination;
        this.onNew = onNew;
        this.onAnswer = onAnswer;
        this.log = log;
    }

    void readBy(Function<byte[], Topology> decoder) {
        format = decoder;
    }

    /**
     * Reads each new topology from now on.
     *
     * @param onNotice run at each change, when the read is on its way
     */
    void follow(Runnable onNotice) {
        coordination.watch(Paths.TOPOLOGY, () -> {
            isOld = true;
            if (!isCommitting) { // mostly the notice of that commit, whose answer has the topology
                read();
            }
            onNotice.run();
        });
    }

    Topology current() {
        return topology;
    }

    /** Returns the version that {@link #current} has in the coordination tree. */
    int version() {
        return version;
    }

    /** Notes that a newer topology must exist. {@link #refresh} then reads it. */
    void expire() {
        isOld = true;
    }

    /** Reads the topology again if it is known to be old. */
    void refresh() {
        if (isOld) {
            read();
        }
    }

    void read() {
        if (isReading) {
            return;
        }
        isReading = true;
        isOld = false;
        coordination.read(Paths.TOPOLOGY, (outcome, found) -> {
            isReading = false;
            if (outcome != Outcome.DONE) {
                isOld = true;
                return;
            }
            onAnswer.run();
            if (found != null && found.version() != seenVersion) {
                adopt(found.value(), found.version());
            }
        });
    }

    /**
     * Replaces the cluster's topology by {@code next}, unless somebody else has replaced it meanwhile.
     *
     * @param others changes that are made together with it, or not at all
     */
    void commit(Topology next, List<Change> others, CommitReply reply) {
        int expected = version;
        byte[] value = TopologyFormat.encode(next);
        List<Change> changes = new ArrayList<>(others);
        changes.add(new Change.Put(Paths.TOPOLOGY, value, expected));
        isCommitting = true;
        coordination.commit(changes, outcome -> {
            isCommitting = false;
            reply.committed(outcome);
            if (outcome == Outcome.DONE && seenVersion == expected) {
                adopt(value, expected + 1);
            } else {
                isOld = true;
                read();
            }
        });
    }

    /** Continues with the topology of a new connection, whose versions may be unrelated to the last one's. */
    void restartAt(Topology verified, int itsVersion) {
        version = itsVersion;
        seenVersion = itsVersion;
        isOld = true; // it may have changed while it was verified
        if (!verified.equals(topology)) {
            topology = verified;
            onNew.accept(verified);
        }
    }

    private void adopt(byte[] value, int itsVersion) {
        seenVersion = itsVersion;
        try {
            Topology read = format.apply(value);
            if (read.epoch() > topology.epoch()) {
                topology = read;
                version = itsVersion;
                onNew.accept(read);
            }
        } catch (MalformedException e) {
            log.accept("Cannot read the topology; keeping the previous one: " + e.getMessage());
        }
    }
}
