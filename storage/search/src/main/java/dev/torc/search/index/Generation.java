package dev.torc.search.index;

import dev.torc.search.schema.Deadline;
import dev.torc.search.schema.Schema;
import dev.torc.search.schema.SearchException;
import dev.torc.store.CountedHeap;
import dev.torc.store.KeyspaceMemory;
import dev.torc.store.Partition;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/**
 * One build of an index, with its heap and its lock. It ends when the index is dropped or must begin anew. Searches
 * that hold the lock then finish, and nobody else gets it. Any thread.
 */
final class Generation {
    /**
     * A build may exceed {@code maxmemory} by this part of it. Otherwise a full server could not finish after a
     * restart.
     */
    private static final int BUILD_EXCESS_PART = 32;

    /**
     * A search waits longer for the build of a tiny index, whose time goes into loading classes and waiting for a CPU.
     */
    private static final long TINY_BUILD_NS = TimeUnit.SECONDS.toNanos(10);

    private static final int TINY_DOCUMENTS = 100;

    private static final long FREE_RETRY_NS = TimeUnit.MILLISECONDS.toNanos(1);

    private final IndexContext host;
    private final Schema schema;
    private final BiConsumer<Generation, Throwable> onFailure;
    private final Consumer<Generation> onFreed;
    private final ReentrantReadWriteLock lock = new ReentrantReadWriteLock(true);
    private final CountedHeap heap;
    private final Contents contents;
    private final Pace pace;
    private final Backlog backlog;
    private final IndexMaintenance maintenance;
    private volatile boolean hasEnded;

    /** Guarded by the write lock. */
    private boolean isFreed;

    /** @param onFailure must {@link #end} the generation */
    Generation(
            IndexContext host,
            Schema schema,
            BiConsumer<Generation, Throwable> onFailure,
            Consumer<Generation> onFreed) {
        this.host = host;
        this.schema = schema;
        this.onFailure = onFailure;
        this.onFreed = onFreed;
        this.heap = host.keyspace().memory().newHeap();
        try {
            this.contents = new Contents(host, schema, heap);
        } catch (RuntimeException e) {
            heap.close();
            throw e;
        }
        this.pace = new Pace(host, contents);
        this.backlog = new Backlog(host.keyspace(), schema, heap, pace);
        this.maintenance = new IndexMaintenance(this, host);
    }

    IndexContext host() {
        return host;
    }

    Schema schema() {
        return schema;
    }

    /** Returns the documents, which the read-write lock guards. */
    Contents contents() {
        return contents;
    }

    Backlog backlog() {
        return backlog;
    }

    Pace pace() {
        return pace;
    }

    // ---- changes

    /** Notes that a key has changed. Its partition is locked. */
    void note(Partition partition, long key, int keyLength, boolean isEvicted) {
        boolean isNoted = backlog.of(partition.number()).add(key, keyLength);
        if (isNoted && isEvicted && host.keyspace().memory().isFarOver()) {
            pace.evicted();
        }
        maintenance.wake();
    }

    /** Has the upkeep look for work. */
    void wake() {
        maintenance.wakeForContents();
    }

    /**
     * Returns when the index has all changes that were made before this call, or has ended. The calling thread helps.
     *
     * @throws SearchException if the time is over, or the build lacks memory
     */
    void catchUp(Deadline deadline) {
        for (KeyQueue next = backlog.unbuilt(); next != null && !hasEnded; next = backlog.unbuilt()) {
            if (!makeRoomToBuild()) {
                throw incomplete("OOM", "the rest does not fit into maxmemory (raise it, or delete keys)");
            }
            deadline.grace(contents.size() < TINY_DOCUMENTS ? TINY_BUILD_NS : 0);
            try {
                help(next, deadline);
            } catch (SearchException e) {
                throw deadline.leftNs() < 0 ? incomplete("ERR", "try again later") : e;
            }
        }
        long[] counts = backlog.changeCounts();
        for (int i = 0; i < counts.length; i++) {
            while (!backlog.of(i).hasIndexed(counts[i]) && !hasEnded) {
                help(backlog.of(i), deadline);
            }
        }
    }

    private void help(KeyQueue first, Deadline deadline) {
        deadline.check();
        acquire(first.turn(), deadline);
        try {
            new Batch(this, deadline).run(first.number(), true);
        } catch (SearchException e) {
            throw e;
        } catch (RuntimeException e) {
            fail(e); // the search gets the error when it asks for the next generation
        } finally {
            first.turn().unlock();
            wake();
        }
    }

    private SearchException incomplete(String code, String advice) {
        int percent = (int) (100 * backlog.builtShare());
        return new SearchException(
                code + " the index " + schema.name() + " is being built, " + percent + " % are done: " + advice);
    }

    /** Evicts entries if memory is short, and returns whether the build may go on. The caller holds no lock. */
    boolean makeRoomToBuild() {
        KeyspaceMemory memory = host.keyspace().memory();
        return memory.makeRoom(0, host.nowMs(), host.random())
                || !memory.isShortOf(-memory.maxmemory() / BUILD_EXCESS_PART);
    }

    // ---- the lock

    /** Takes the read lock, unless the generation has ended. Returns whether it did. */
    boolean lockToRead(Deadline deadline) {
        return enter(lock.readLock(), deadline);
    }

    void unlockRead() {
        lock.readLock().unlock();
    }

    /** Changes the contents under the write lock, unless the generation has ended. A change that throws ends it. */
    void write(Deadline deadline, Runnable change) {
        if (enter(lock.writeLock(), deadline)) {
            try {
                change.run();
            } catch (RuntimeException | Error e) {
                fail(e);
                throw e;
            } finally {
                lock.writeLock().unlock();
            }
        }
    }

    private boolean enter(Lock side, Deadline deadline) {
        if (hasEnded) {
            return false;
        }
        acquire(side, deadline);
        if (hasEnded) {
            side.unlock();
            return false;
        }
        return true;
    }

    private static void acquire(Lock wanted, Deadline deadline) {
        try {
            if (!wanted.tryLock(deadline.leftNs(), TimeUnit.NANOSECONDS)) {
                throw deadline.over();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new SearchException("ERR the server is shutting down");
        }
    }

    // ---- the end

    boolean hasEnded() {
        return hasEnded;
    }

    void fail(Throwable cause) {
        onFailure.accept(this, cause);
    }

    /** Ends the generation. Its memory stops counting at once, and the upkeep frees it. Never waits. */
    void end() {
        hasEnded = true;
        backlog.close();
        pace.end();
        heap.discard();
        host.upkeep().after(0, this::freeIfUnused);
    }

    private void freeIfUnused() {
        if (lock.getReadLockCount() > 0) {
            host.upkeep().after(FREE_RETRY_NS, this::freeIfUnused);
        } else {
            free();
        }
    }

    /** Frees the memory of a generation that has ended, and waits for its last users. */
    void free() {
        lock.writeLock().lock();
        try {
            if (!isFreed) {
                isFreed = true;
                backlog.awaitLastWriters();
                heap.close();
            }
        } finally {
            lock.writeLock().unlock();
        }
        onFreed.accept(this);
    }
}
