package dev.torc.topology;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The coordination service as the cluster's decisions need it: a tree of small versioned values, changed by
 * compare-and-set.
 *
 * <p>Nothing here blocks. Answers and notices come one at a time on the thread (or the simulator's queue) that the
 * owner handed in, in an order that agrees with the service's order of changes. A read may be older than the newest
 * change, but never older than what this client has read or written before.
 *
 * <p>There are no sessions and no nodes that vanish by themselves: a connection that lives proves nothing about who may
 * act. Whoever wants to be seen alive renews a value.
 */
public interface Coordination {
    /** The outcome of a request. */
    enum Outcome {
        /** The request was carried out. */
        DONE,
        /** An expected version or existence was wrong, so nothing was changed. */
        CONFLICT,
        /**
         * The connection was lost, or the answer took too long. The request may have been carried out, or may still be.
         * Read the value to find out.
         */
        UNKNOWN,
        /** The request was not sent, or refused because the service has no majority. It will never be carried out. */
        UNAVAILABLE
    }

    /**
     * A value and its version. The next change of the value must name that version. Versions start at 0 and grow by one
     * with each change.
     */
    record Versioned(byte[] value, int version) {}

    /** One change of a {@link #commit}. Paths are absolute, like {@code /a/b}, and their parents must exist. */
    sealed interface Change {
        String path();

        /** Returns the change that replaces a value of this version. For -1 it creates the value. */
        static Change write(String path, byte[] value, int version) {
            return version < 0 ? new Create(path, value) : new Put(path, value, version);
        }

        /** Returns the change that replaces a value that was read, or creates one that was not found. */
        static Change write(String path, byte[] value, @Nullable Versioned found) {
            return write(path, value, found == null ? -1 : found.version());
        }

        /** Creates a value. The path must not exist. */
        record Create(String path, byte[] value) implements Change {}

        /** Replaces a value, which must have the expected version. */
        record Put(String path, byte[] value, int expectedVersion) implements Change {}

        /** Deletes a value, which must have the expected version and no children. */
        record Delete(String path, int expectedVersion) implements Change {}

        /** Changes nothing, but the commit fails if the value has another version. */
        record Check(String path, int expectedVersion) implements Change {}
    }

    interface ReadReply {
        /** @param found null if the path does not exist or the outcome is not DONE */
        void read(Outcome outcome, @Nullable Versioned found);
    }

    interface VersionReply {
        /** @param version -1 if the path does not exist or the outcome is not DONE */
        void version(Outcome outcome, int version);
    }

    interface ChildrenReply {
        /** @param names names of the children in order; empty if the path does not exist or the outcome is not DONE */
        void children(Outcome outcome, List<String> names);
    }

    interface CommitReply {
        void committed(Outcome outcome);
    }

    /**
     * Returns a number that changes before each new connection is used. The servers may have lost their data, or been
     * restored from a copy, between two connections.
     */
    long connection();

    void read(String path, ReadReply reply);

    /** Reads the version of a value without the value. */
    void version(String path, VersionReply reply);

    void children(String path, ChildrenReply reply);

    /** Makes all changes together, or none. */
    void commit(List<Change> changes, CommitReply reply);

    /**
     * Calls {@code notice} whenever the value at a path, its existence or its set of children may have changed, and
     * after each time that the connection came back. Several changes may give one notice. The first notice comes soon
     * after the call.
     */
    Watch watch(String path, Runnable notice);

    /** Ends a watch. No notice comes after {@link #close}. */
    interface Watch extends AutoCloseable {
        @Override
        void close();
    }
}
