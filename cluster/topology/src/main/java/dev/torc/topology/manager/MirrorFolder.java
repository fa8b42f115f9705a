package dev.torc.topology.manager;

import dev.torc.topology.Clocks;
import dev.torc.topology.Coordination;
import dev.torc.topology.Coordination.Outcome;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Copies of all values in one folder of the coordination tree, by name. */
final class MirrorFolder<T> {
    private final Coordination coordination;
    private final Clocks clocks;
    private final String path;
    private final Function<byte[], T> decoder;
    private final long rereadNanos;
    private final Consumer<String> log;
    private final Coordination.Watch watch;
    private final Map<String, Mirror<T>> mirrors = new TreeMap<>();
    private boolean listed;
    private boolean isOld = true;
    private boolean reading;
    private boolean closed;

    MirrorFolder(
            Coordination coordination,
            Clocks clocks,
            String path,
            Function<byte[], T> decoder,
            long rereadNanos,
            Consumer<String> log) {
        this.coordination = coordination;
        this.clocks = clocks;
        this.path = path;
        this.decoder = decoder;
        this.rereadNanos = rereadNanos;
        this.log = log;
        this.watch = coordination.watch(path, this::relist);
    }

    private void relist() {
        isOld = true;
        list();
    }

    void refresh() {
        relist();
        mirrors.values().forEach(Mirror::refresh);
    }

    /** Returns whether the folder and its values were read after their last notices. */
    boolean isFresh() {
        return listed && !isOld && !reading && mirrors.values().stream().allMatch(Mirror::isFresh);
    }

    void tick(long now) {
        if (isOld) {
            list();
        }
        mirrors.values().forEach(mirror -> mirror.tick(now));
    }

    private void list() {
        if (reading || closed) {
            return;
        }
        reading = true;
        isOld = false;
        coordination.children(path, (outcome, names) -> {
            reading = false;
            if (closed) {
                return;
            }
            if (outcome == Outcome.DONE) {
                adopt(names);
            } else {
                isOld = true;
            }
        });
    }

    private void adopt(List<String> names) {
        listed = true;
        Set<String> present = new HashSet<>(names);
        mirrors.entrySet().removeIf(entry -> {
            boolean gone = !present.contains(entry.getKey());
            if (gone) {
                entry.getValue().close();
            }
            return gone;
        });
        for (String name : names) {
            mirrors.computeIfAbsent(
                    name, key -> new Mirror<>(coordination, clocks, path + "/" + key, decoder, rereadNanos, log));
        }
    }

    boolean isLoaded() {
        return listed && mirrors.values().stream().allMatch(Mirror::isLoaded);
    }

    @Nullable Mirror<T> get(String name) {
        return mirrors.get(name);
    }

    Map<String, Mirror<T>> all() {
        return mirrors;
    }

    void close() {
        closed = true;
        watch.close();
        mirrors.values().forEach(Mirror::close);
    }
}
