package dev.torc.topology.manager;

import dev.torc.topology.Coordination;
import dev.torc.topology.Coordination.Outcome;

/** A path of the coordination tree that is read again after each notice, by one request at a time. */
abstract sealed class Watched permits Mirror, MirrorFolder {
    final Coordination coordination;
    final String path;
    private final Coordination.Watch watch;
    private boolean loaded;
    private boolean isOld = true;
    private boolean reading;
    private boolean closed;

    Watched(Coordination coordination, String path) {
        this.coordination = coordination;
        this.path = path;
        this.watch = coordination.watch(path, this::readAgain);
    }

    /** Sends the request. Its reply must call {@link #answered}. */
    abstract void ask();

    /** Repeats a request that has failed or is due. */
    abstract void tick(long now);

    final void readAgain() {
        isOld = true;
        readIfOld();
    }

    final void readIfOld() {
        if (isOld) {
            read();
        }
    }

    final void read() {
        if (!reading && !closed) {
            reading = true;
            isOld = false;
            ask();
        }
    }

    /** Ends a request. Returns whether its answer counts. */
    final boolean answered(Outcome outcome) {
        boolean isDone = outcome == Outcome.DONE;
        reading = false;
        isOld |= !isDone;
        loaded |= isDone;
        return isDone && !closed;
    }

    boolean isLoaded() {
        return loaded;
    }

    /** Returns whether everything was read after its last notice. */
    boolean isFresh() {
        return loaded && !isOld && !reading;
    }

    void close() {
        closed = true;
        watch.close();
    }
}
