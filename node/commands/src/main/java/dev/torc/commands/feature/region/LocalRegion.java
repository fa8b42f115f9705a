package dev.torc.commands.feature.region;

import dev.torc.commands.call.Call;
import dev.torc.commands.call.Locking;
import dev.torc.commands.call.ServerState;
import dev.torc.commands.call.spec.KeyPositions;
import dev.torc.commands.call.state.StateKey;
import dev.torc.commands.feature.caching.PatternInvalidations;
import dev.torc.commands.feature.stats.RegionClocks;
import dev.torc.settings.RegionSettings;
import dev.torc.settings.Setting;
import dev.torc.store.Invalidations;
import dev.torc.store.Keyspace;
import dev.torc.store.hashing.Key;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** What a server knows of the regions: the settings, and what came of the events of others. Any thread. */
public final class LocalRegion {
    private static final StateKey<ServerState, LocalRegion> KEY = new StateKey<>(LocalRegion::new);

    private final RegionSettings settings;
    private final Keyspace keyspace;

    /** What commands write to keys in replicate mode. */
    final OwnWrites writes = new OwnWrites(this);

    private volatile RegionConfig config = RegionConfig.OFF;

    /** Gives the writes of this server their stamps. */
    final RegionClock clock = new RegionClock();

    final MatchedKeys matched;
    final ThirdRegions thirds;

    private final RegionFigures figures = new RegionFigures();
    private final StampTidying tidying;

    private LocalRegion(ServerState server) {
        this.settings = server.settings().regions;
        this.keyspace = server.keyspace();
        this.tidying = new StampTidying(this, keyspace);
        this.matched = new MatchedKeys(this, keyspace);
        this.thirds = new ThirdRegions(number -> heardMs(server, number));
        PatternInvalidations.of(server).deletion(matched);
        use(RegionConfig.of(settings));
        Setting.Listener listener = this::settingsChanged;
        List.of(settings.region, settings.regions, settings.replicated, settings.homes)
                .forEach(setting -> setting.onChange(listener));
    }

    public static LocalRegion of(ServerState server) {
        return server.states().get(KEY);
    }

    /** Nothing is on its way from the own region, or from one that the settings do not know. */
    private long heardMs(ServerState server, int number) {
        return config.numbers().entrySet().stream()
                .filter(region -> region.getValue() == number && number != config.number())
                .mapToLong(region -> RegionClocks.of(server).heardMs(region.getKey()))
                .findAny()
                .orElse(Long.MAX_VALUE);
    }

    /** Returns why these settings contradict each other, or null. */
    public static @Nullable String faultOf(RegionSettings settings) {
        return RegionConfig.of(settings).fault();
    }

    private @Nullable String settingsChanged() {
        RegionConfig next = RegionConfig.of(settings);
        String fault = next.fault();
        if (fault == null) {
            use(next);
        }
        return fault;
    }

    private void use(RegionConfig next) {
        config = next;
        keyspace.invalidations()
                .replicated(
                        next.replicated().isEmpty()
                                ? null
                                : new Invalidations.Replicated(next::isReplicated, this::keptMs));
        keyspace.follower(next.replicated().isEmpty() ? null : writes);
    }

    /** Whether this server is in a region. */
    public boolean isOn() {
        return config.isOn();
    }

    /** Whether {@link WriteStamps} must run a command that writes: it may touch a replicated key or one with a home. */
    public boolean needsStamps(Call call) {
        RegionConfig now = config;
        return !(now.replicated().isEmpty() && now.homes().isEmpty()) && mayTouchRegionalKey(call, now);
    }

    private static boolean mayTouchRegionalKey(Call call, RegionConfig now) {
        KeyPositions keys = call.keys();
        for (int i = 0; i < keys.count(); i++) {
            long key = call.address(keys.position(i));
            int length = call.length(keys.position(i));
            if (now.isReplicated(key, length) || now.home(key, length) != null) {
                return true;
            }
        }
        return keys.count() == 0 || call.server().commands().locking(call.spec(), call) == Locking.ALL;
    }

    /** Whether a key of database 0 may be written here, because no other region is its home. */
    public boolean mayWrite(Key key) {
        RegionConfig now = config;
        String home = now.home(key.address(), key.length());
        return home == null || home.equals(now.name());
    }

    /** Returns what is wrong with the settings that the server starts with, or null. */
    public @Nullable String fault() {
        return config.fault();
    }

    RegionConfig config() {
        return config;
    }

    public RegionFigures figures() {
        return figures;
    }

    /** Returns the background work on stamps. */
    public StampTidying tidying() {
        return tidying;
    }

    /** Returns how much memory the stamps of missing keys may take. */
    long deletesBytesMax() {
        return settings.deletesMemory.longValue();
    }

    /** Returns for how long the stamps of a deleted or expired key are kept. */
    long keptMs() {
        return settings.deletesSeconds.longValue() * 1_000;
    }
}
