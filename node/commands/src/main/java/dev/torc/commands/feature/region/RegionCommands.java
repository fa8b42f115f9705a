package dev.torc.commands.feature.region;

import dev.torc.commands.call.Call;
import dev.torc.commands.call.CommandException;
import dev.torc.commands.call.CommandRegistry;
import dev.torc.commands.call.Locking;
import dev.torc.commands.call.MemoryNeed;
import dev.torc.commands.call.TurnWrites;
import dev.torc.commands.call.state.StateKey;
import dev.torc.commands.feature.region.state.KeyState;
import dev.torc.commands.feature.region.state.StateFormat;
import dev.torc.protocol.reply.Reply;
import dev.torc.snapshot.rdb.RdbFormatException;
import dev.torc.store.Partition;
import dev.torc.store.hashing.Key;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** REGION: events for other regions, and those of others. One object per event loop. */
public final class RegionCommands {
    /** The database that regions keep in step. */
    static final int DB = 0;

    private static final StateKey<Call, RegionCommands> KEY = new StateKey<>(RegionCommands::new);

    private final LocalRegion regions;
    private final InvalidateMode invalidated = new InvalidateMode();
    private final EventCheck check = new EventCheck();
    private final ReplicateMode replicated;
    private final OutdatedValues outdated;
    private final SlotStates slots;

    private RegionCommands(Call call) {
        this.regions = LocalRegion.of(call.server());
        this.replicated = new ReplicateMode(regions, call.keyspace());
        this.outdated = new OutdatedValues(regions, replicated);
        this.slots = new SlotStates(regions, replicated);
    }

    public static void register(CommandRegistry.Builder commands) {
        commands.on("region|changed", call -> of(call).tell(call, false))
                .on("region|outdated", call -> of(call).tell(call, true))
                .on("region|state", call -> of(call).tellState(call))
                .on("region|shards", Locking.NONE, ShardsCommand::shards)
                .on("region|match", Locking.NONE, MatchCommand::match)
                .on("region|merge", RegionCommands::memoryToMerge, call -> of(call).merge(call))
                .on("region|marks", Locking.FIRST, MarksCommand::marks)
                .on("region|past", Locking.ALL, PastCommand::run)
                .onAllShards("region|forget", Locking.ALL, ForgetCommand::forget)
                .onAllShards("region|invalidate", Locking.NONE, HeardTagsCommand::invalidate)
                .onAllShards("region|retold", Locking.ALL, HeardTagsCommand::retold)
                .on("region|history", Locking.NONE, HistoryCommand::run)
                .on("region|retain", Locking.NONE, call -> RetainCommand.run(call, of(call).replicated))
                .on("region|digest", Locking.NONE, call -> of(call).slots.digest(call))
                .on("region|events", Locking.NONE, call -> of(call).slots.events(call))
                .on("region|info", Locking.NONE, call -> of(call).info(call));
    }

    private static RegionCommands of(Call call) {
        return call.states().get(KEY);
    }

    /** @param isShort whether events must do without values */
    private void tell(Call call, boolean isShort) {
        if (!regions.config().isOn()) {
            throw new CommandException(RegionErrors.NO_REGION);
        }
        TurnWrites.of(call).addTelling();
        call.reply().array(call.count() - 2);
        for (int i = 2; i < call.count(); i++) {
            Key key = call.key(i);
            if (regions.config().isReplicated(key.address(), key.length())) {
                byte[] event = isShort ? outdated.instead(call.partition(key), key, call.nowMs()) : state(call, key);
                if (event == null) {
                    call.reply().nullValue();
                } else {
                    call.reply().bulk(event);
                }
            } else {
                call.reply().bulk(invalidated.event(call.partition(key), key, call.nowMs()));
            }
        }
    }

    /** REGION STATE key: replies like REGION CHANGED, but also with a state that only other regions have written. */
    private void tellState(Call call) {
        Key key = call.key(2);
        Partition partition = call.partition(key);
        TurnWrites.of(call).addTelling();
        call.reply().array(1);
        KeyState head = replicated.stamps().read(partition, key, call.nowMs(), Set.of());
        if (head == null) {
            call.reply().nullValue();
            return;
        }
        StateEvent told = replicated.toTell(partition, key, call.nowMs(), ReplicateMode.WHOLE_BYTES);
        call.reply()
                .bulk((told == null
                                ? new StateEvent(replicated.read(partition, key, call.nowMs(), Set.of()), false)
                                : told)
                        .toEvent());
    }

    /** Returns the event with a key's state, or null if this region has not contributed to it. */
    private byte @Nullable [] state(Call call, Key key) {
        byte[] lost = outdated.ifLost(call.partition(key), key, call.nowMs());
        if (lost != null) {
            return lost;
        }
        StateEvent told = replicated.toTell(call.partition(key), key, call.nowMs(), ReplicateMode.WHOLE_BYTES);
        if (told == null) {
            told = replicated.lostToTell(call.partition(key), key, call.nowMs());
        }
        return told != null
                        && (told.state().isPartlyOf(regions.config().number()) || MatchedKeys.hasDeleted(told.state()))
                ? told.toEvent()
                : null;
    }

    /** An invalidation stores nothing, so it passes a server whose memory is full. */
    private static long memoryToMerge(Call call) {
        RegionConfig config = LocalRegion.of(call.server()).config();
        for (int i = 2; i + 1 < call.count(); i += 2) {
            if (config.isReplicated(call.address(i), call.length(i)) && !storesNothing(call.bytes(i + 1))) {
                return 0;
            }
        }
        return MemoryNeed.NOTHING;
    }

    private static boolean storesNothing(byte[] event) {
        return !isState(event) || event.length > 1 && event[1] == KeyState.DELETED;
    }

    private void merge(Call call) {
        if (!regions.config().isOn()) {
            throw new CommandException(RegionErrors.NO_REGION);
        }
        if (call.count() % 2 != 0) {
            throw new CommandException(RegionErrors.BAD_PAIRS);
        }
        call.reply().array((call.count() - 2) / 2);
        for (int i = 2; i < call.count(); i += 2) {
            merge(call, i);
        }
    }

    private void merge(Call call, int i) {
        Key key = call.key(i);
        boolean isReplicated = regions.config().isReplicated(key.address(), key.length());
        byte[] event = call.bytes(i + 1);
        String refusal = isReplicated ? mergeState(call, key, event) : mergeDigest(call, key, event);
        if (refusal != null) {
            // Whatever the event was to say, the value here may be older.
            call.partition(key).forget(DB, key);
            call.partition(key).outdate(DB, key);
            regions.figures().refused.increment();
            call.reply().error(RegionErrors.FORGOTTEN + refusal);
        }
    }

    private @Nullable String mergeDigest(Call call, Key key, byte[] bytes) {
        if (!InvalidateMode.isEvent(bytes)) {
            return isState(bytes) ? RegionErrors.OTHER_MODE : RegionErrors.BAD_EVENT;
        }
        reply(call, invalidated.merge(call.partition(key), key, bytes, call.nowMs()));
        return null;
    }

    private static boolean isState(byte[] event) {
        return event.length > 0 && event[0] == StateFormat.KIND;
    }

    private @Nullable String mergeState(Call call, Key key, byte[] bytes) {
        boolean isOutdated = OutdatedValues.isEvent(bytes);
        StateEvent event = StateEvent.read(isOutdated ? OutdatedValues.inner(bytes) : bytes);
        if (event == null) {
            return InvalidateMode.isEvent(bytes) ? RegionErrors.OTHER_MODE : RegionErrors.BAD_EVENT;
        }
        String fault = check.fault(event.state(), call.nowMs());
        if (fault != null) {
            return fault;
        }
        regions.clock.saw(event.state().newest());
        try {
            Partition partition = call.partition(key);
            boolean isNews = isOutdated
                    ? outdated.merge(partition, key, event, call.nowMs())
                    : replicated.merge(partition, key, event, call.nowMs());
            if (isNews) {
                regions.matched.deleteIfOvertaken(partition, key, event.state().oldestWrite(), call.nowMs());
            }
            reply(call, isNews);
        } catch (RdbFormatException e) {
            return RegionErrors.BAD_EVENT;
        }
        return null;
    }

    private void reply(Call call, boolean isNews) {
        (isNews ? regions.figures().applied : regions.figures().known).increment();
        call.reply().integer(isNews ? 1 : 0);
    }

    private void info(Call call) {
        RegionConfig config = regions.config();
        Reply reply = call.reply();
        RegionFigures figures = regions.figures();
        reply.map(9);
        reply.field("region", config.name());
        reply.field("number", config.number());
        reply.field("last-stamp", regions.clock.last());
        reply.field("events-applied", figures.applied.sum());
        reply.field("events-known", figures.known.sum());
        reply.field("events-refused", figures.refused.sum());
        reply.field("values-too-large", figures.tooLarge.sum());
        reply.field("missing-keys-bytes", figures.missingBytes());
        reply.field("missing-keys-forgotten", figures.forgotten.sum());
    }
}
