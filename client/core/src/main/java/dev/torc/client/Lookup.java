package dev.torc.client;

import dev.torc.client.near.NearCache.Read;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** One key of a read of many. The ways to read it are tried in turn, until one has an outcome. */
final class Lookup<V> {
    final String key;
    final byte[] name;

    /** The read on the connection that reports changes, or null if the near cache will not keep the value. */
    final @Nullable Read near;

    @Nullable ReadOutcome<V> outcome;

    Lookup(String key, byte[] name, @Nullable Read near) {
        this.key = key;
        this.name = name;
        this.near = near;
    }

    /** Returns those that have no outcome yet. */
    static <V> List<Lookup<V>> open(List<Lookup<V>> all) {
        return all.stream().filter(lookup -> lookup.outcome == null).toList();
    }
}
