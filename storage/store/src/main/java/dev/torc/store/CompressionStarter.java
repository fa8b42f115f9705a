package dev.torc.store;

import java.lang.invoke.MethodHandles;
import org.jspecify.annotations.Nullable;

/**
 * Creates and starts a keyspace's {@link Compression} when the setting, a full memory or compressed data calls for it.
 * Until then the server loads no zstd and runs no thread for it. Thread-safe.
 */
public final class CompressionStarter {
    private final Keyspace keyspace;
    private final CompressionNote note;
    private Compression.Host host = Compression.Host.NONE;
    private volatile boolean isAutomatic;
    private volatile boolean lacksZstd;

    static {
        // The JIT compiles a call into an uninitialized class as a trap, so the start of compression would discard the
        // machine code of all writes and evictions.
        try {
            MethodHandles.lookup().ensureInitialized(Compression.class);
            MethodHandles.lookup().ensureInitialized(CompressionQueue.class);
        } catch (IllegalAccessException e) {
            throw new AssertionError(e);
        }
    }

    CompressionStarter(Keyspace keyspace) {
        this.keyspace = keyspace;
        this.note = new CompressionNote(keyspace);
    }

    public synchronized void host(Compression.Host to) {
        host = to;
    }

    CompressionNote note() {
        return note;
    }

    /**
     * Applies the setting. AUTO creates no {@link Compression} while there is room.
     *
     * @throws LinkageError if the mode needs zstd now, and that cannot be loaded
     */
    public void mode(Compression.Mode mode) {
        isAutomatic = mode == Compression.Mode.AUTO;
        keyspace.featureSwitched();
        if (prepareIf(isAutomatic && !keyspace.memory().hasPlentyOfRoom(0)) != null
                || mode == Compression.Mode.YES
                || mode == Compression.Mode.FORCED) {
            prepare().mode(mode);
        }
    }

    /** Whether values are compressed, or {@link #startIfFull} may begin that. */
    public boolean mayCompress() {
        return isAutomatic || keyspace.compression() != null;
    }

    /**
     * Prepares for compressed values, without turning compression on.
     *
     * @throws LinkageError if zstd cannot be loaded
     */
    public synchronized Compression prepare() {
        Compression compression = keyspace.compression();
        if (compression == null) {
            compression = new Compression(keyspace, host, note, isAutomatic);
            keyspace.compression(compression);
            host.start(compression);
        }
        return compression;
    }

    /** Returns the keyspace's compression, after preparing it if it is needed, memory is limited and zstd loads. */
    public @Nullable Compression prepareIf(boolean isNeeded) {
        return isNeeded && keyspace.memory().maxmemory() != 0 ? tryPrepare() : keyspace.compression();
    }

    private @Nullable Compression tryPrepare() {
        if (keyspace.compression() == null && !lacksZstd) {
            try {
                prepare();
            } catch (LinkageError e) {
                lacksZstd = true;
                host.cannotLoad(e);
            }
        }
        return keyspace.compression();
    }

    /** Starts automatic compression if so many more bytes would nearly fill the memory. No lock may be held. */
    public void startIfFull(long bytes) {
        if (!keyspace.memory().hasPlentyOfRoom(bytes) && prepareIf(isAutomatic) instanceof Compression compression) {
            compression.start();
        }
    }

    /** Lets compression, rather than eviction, deal with a lower limit. */
    void limitWillBe(long maxmemory) {
        KeyspaceMemory memory = keyspace.memory();
        boolean isNeeded = memory.usedBytes() > maxmemory && memory.mayFitCompressed(maxmemory);
        if ((isNeeded && isAutomatic ? tryPrepare() : keyspace.compression()) instanceof Compression compression) {
            compression.tolerateExcess();
            if (isNeeded) {
                compression.start();
            }
        }
    }

    /** Compresses on the calling thread while loaded or replicated data exceeds the limit. No lock may be held. */
    void makeRoomForLoad() {
        startIfFull(0);
        if (prepareIf(note.isPresent()) instanceof Compression compression) {
            compression.makeRoomForLoad();
        }
    }

    /** Called before a restarted or promoted server may evict. */
    void loadEnded() {
        if (prepareIf(note.isPresent()) instanceof Compression compression) {
            compression.loadEnded();
        }
    }
}
