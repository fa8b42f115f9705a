package dev.torc.commands.feature.survey;

import dev.torc.commands.call.Call;
import dev.torc.commands.call.ServerState;
import dev.torc.protocol.kinds.KeyKind;
import dev.torc.store.Keyspace;
import dev.torc.store.curve.DeleteObserver;
import dev.torc.store.hashing.Key;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Pairs a server's misses with the SETs that follow them, and counts by kind of key what a shield would have prevented.
 * Commands call it with the key's partition locked. The setting {@code hit-curve} turns it off.
 */
public final class LoadSurvey implements DeleteObserver {
    final KindTree kinds = new KindTree();
    private final Keyspace keyspace;
    private final PartitionLoads[] partitions;
    private final StoredKeys stored;

    private LoadSurvey(Keyspace keyspace) {
        KeySample sample = new KeySample();
        this.keyspace = keyspace;
        this.partitions = Stream.generate(() -> new PartitionLoads(sample, kinds, keyspace.partitions()))
                .limit(keyspace.partitions())
                .toArray(PartitionLoads[]::new);
        this.stored = new StoredKeys(keyspace, kinds);
    }

    /** Forgets all figures, and begins again if the setting allows it. */
    public static void restart(ServerState server) {
        boolean isOn = server.settings().memory.hitCurve.value();
        server.keyspace().curve().deleteObserver(isOn ? new LoadSurvey(server.keyspace()) : null);
    }

    /** Returns null while the survey is off. */
    public static @Nullable LoadSurvey of(Keyspace keyspace) {
        return (LoadSurvey) keyspace.curve().deleteObserver();
    }

    private PartitionLoads at(long hash) {
        return partitions[keyspace.partitionOf(hash).number()];
    }

    /** Notes that a reader of a string or a JSON document gets a miss. */
    public static void missed(Call call, Key key) {
        missed(call, key, true);
    }

    /** Notes that EXISTS finds no key. */
    public static void askedInVain(Call call, Key key) {
        missed(call, key, false);
    }

    private static void missed(Call call, Key key, boolean isRead) {
        LoadSurvey survey = of(call.keyspace());
        if (survey != null && !call.client().noTouch()) {
            survey.at(key.hash()).missed(call.db(), key.hash(), isRead, call.nowMs());
        }
    }

    /** Notes a command that stores only missing keys, like SET NX. If the key is missing, {@link #stored} follows. */
    public static void adding(Call call, Key key, boolean exists) {
        LoadSurvey survey = of(call.keyspace());
        if (survey != null) {
            survey.at(key.hash()).adding(call.db(), key, exists, call.nowMs());
        }
    }

    /** Notes that a client stores a string or a JSON document of some bytes. */
    public static void stored(Call call, Key key, int length) {
        LoadSurvey survey = of(call.keyspace());
        if (survey != null) {
            survey.at(key.hash()).stored(call.db(), key, length, call.nowMs());
        }
    }

    @Override
    public void deleted(int db, long hash) {
        at(hash).deleted(db, hash);
    }

    /** Looks at some more of the stored keys, and returns all kinds. Takes the partitions' locks. */
    public List<KeyKind> kinds(long nowMs) {
        stored.lookAtMore(nowMs);
        return kinds.list();
    }
}
