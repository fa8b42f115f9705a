package dev.torc.topology.manager;

import dev.torc.topology.BusyNote;
import dev.torc.topology.Coordination;
import dev.torc.topology.Coordination.Outcome;
import dev.torc.topology.Lease;
import dev.torc.topology.MalformedException;
import dev.torc.topology.Paths;

/** Finds out whether a silent primary runs a script. It reads the {@link BusyNote} only on demand, once per renewal. */
final class BusyCheck {
    private final Coordination coordination;
    private final String path;
    private boolean isReading;

    /** The version of the lease when the note was last read. */
    private int checkedVersion = -1;

    private boolean isBusy;

    BusyCheck(Coordination coordination, String shard) {
        this.coordination = coordination;
        this.path = Paths.busy(shard);
    }

    /** Returns true also until the note has been read. */
    boolean mayBeBusy(Lease lease, int version) {
        if (version != checkedVersion && !isReading) {
            isReading = true;
            coordination.read(path, (outcome, found) -> {
                isReading = false;
                if (outcome == Outcome.DONE) {
                    checkedVersion = version;
                    isBusy = found != null && excuses(found.value(), lease, version);
                }
            });
        }
        return version != checkedVersion || isBusy;
    }

    private static boolean excuses(byte[] note, Lease lease, int version) {
        try {
            return BusyNote.decode(note).excuses(lease, version);
        } catch (MalformedException _) {
            return false;
        }
    }
}
