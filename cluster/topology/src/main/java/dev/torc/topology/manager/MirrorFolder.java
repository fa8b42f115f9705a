package dev.torc.topology.manager;

import dev.torc.topology.Clocks;
import dev.torc.topology.Coordination;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Copies of all values in one folder of the coordination tree, by name. */
final class MirrorFolder<T> extends Watched {
    private final Function<String, Mirror<T>> newMirror;
    private final Map<String, Mirror<T>> mirrors = new TreeMap<>();

    MirrorFolder(
            Coordination coordination,
            Clocks clocks,
            String path,
            Function<byte[], T> decoder,
            long rereadNanos,
            Consumer<String> log) {
        super(coordination, path);
        newMirror = name -> new Mirror<>(coordination, clocks, path + "/" + name, decoder, rereadNanos, log);
    }

    @Override
    boolean isFresh() {
        return super.isFresh() && mirrors.values().stream().allMatch(Mirror::isFresh);
    }

    @Override
    void tick(long now) {
        readIfOld();
        mirrors.values().forEach(mirror -> mirror.tick(now));
    }

    @Override
    void ask() {
        coordination.children(path, (outcome, names) -> {
            if (answered(outcome)) {
                adopt(names);
            }
        });
    }

    private void adopt(List<String> names) {
        Set<String> present = new HashSet<>(names);
        mirrors.entrySet().removeIf(entry -> {
            boolean gone = !present.contains(entry.getKey());
            if (gone) {
                entry.getValue().close();
            }
            return gone;
        });
        names.forEach(name -> mirrors.computeIfAbsent(name, newMirror));
    }

    @Override
    boolean isLoaded() {
        return super.isLoaded() && mirrors.values().stream().allMatch(Mirror::isLoaded);
    }

    @Nullable Mirror<T> get(String name) {
        return mirrors.get(name);
    }

    Map<String, Mirror<T>> all() {
        return mirrors;
    }

    @Override
    void close() {
        super.close();
        mirrors.values().forEach(Mirror::close);
    }
}
