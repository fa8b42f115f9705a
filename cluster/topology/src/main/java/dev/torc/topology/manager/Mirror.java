package dev.torc.topology.manager;

import dev.torc.topology.Clocks;
import dev.torc.topology.Coordination;
import dev.torc.topology.MalformedException;
import java.util.Arrays;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** A copy of a value in the coordination tree. It is read again after each notice, and regularly without one. */
final class Mirror<T> extends Watched {
    private final Clocks clocks;
    private final Function<byte[], T> decoder;
    private final long rereadNanos;
    private final Consumer<String> log;

    private @Nullable T value;
    private byte @Nullable [] bytes;
    private int version = -1;
    private int previousVersion = -1;
    private long seenNanos;
    private long previousSeenNanos;
    private long readNanos;

    Mirror(
            Coordination coordination,
            Clocks clocks,
            String path,
            Function<byte[], T> decoder,
            long rereadNanos,
            Consumer<String> log) {
        super(coordination, path);
        this.clocks = clocks;
        this.decoder = decoder;
        this.rereadNanos = rereadNanos;
        this.log = log;
    }

    @Override
    void tick(long now) {
        readIfOld();
        if (now - readNanos > rereadNanos) {
            read();
        }
    }

    @Override
    void ask() {
        coordination.read(path, (outcome, found) -> {
            if (answered(outcome)) {
                readNanos = clocks.nanos();
                accept(found);
                readIfOld();
            }
        });
    }

    private void accept(Coordination.@Nullable Versioned found) {
        int newVersion = found == null ? -1 : found.version();
        byte[] newBytes = found == null ? null : found.value();
        // Versions begin again where a value was deleted and created anew.
        if (newVersion == version && Arrays.equals(newBytes, bytes)) {
            return;
        }
        bytes = newBytes;
        try {
            value = found == null ? null : decoder.apply(found.value());
        } catch (MalformedException e) {
            log.accept(path + " cannot be read: " + e.getMessage());
            value = null;
        }
        previousVersion = version;
        previousSeenNanos = seenNanos;
        version = newVersion;
        seenNanos = clocks.nanos();
    }

    @Nullable T value() {
        return value;
    }

    int version() {
        return version;
    }

    /** Returns a time at which the value already had its current version. */
    long seenNanos() {
        return seenNanos;
    }

    /** Returns a time at which the value already had its previous version, or the current one if that is not known. */
    long seenBeforeNanos() {
        return previousVersion == version - 1 && previousVersion >= 0 ? previousSeenNanos : seenNanos;
    }
}
