package dev.torc.commands.call.environment;

/** Tells where the writes have arrived that this server had made at one moment. Cheap; any thread. */
public interface WriteCopies {
    /** The copies of a server that has neither journal nor replicas. */
    WriteCopies NONE = new WriteCopies() {
        @Override
        public int replicas() {
            return 0;
        }

        @Override
        public int replicaDisks() {
            return 0;
        }

        @Override
        public boolean isOnDisk() {
            return false;
        }

        @Override
        public void hurry(boolean ownDisk, boolean replicaDisks) {}
    };

    /** Returns how many replicas have applied the writes. */
    int replicas();

    /** Returns how many replicas would load the writes from their journal's files after a crash. */
    int replicaDisks();

    /** Whether this server would load the writes from its journal's files after a crash. */
    boolean isOnDisk();

    /** Asks the replicas to report at once, and the named disks to sync before their second is over. */
    void hurry(boolean ownDisk, boolean replicaDisks);
}
