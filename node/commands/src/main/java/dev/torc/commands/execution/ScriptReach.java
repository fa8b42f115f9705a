package dev.torc.commands.execution;

import dev.torc.commands.call.AdmissionCheck;
import dev.torc.commands.call.Call;
import dev.torc.commands.call.ServerState;
import dev.torc.commands.call.Verdict;
import dev.torc.commands.call.environment.Cluster;
import dev.torc.commands.call.environment.ClusterView;
import dev.torc.commands.call.spec.CommandSpec;
import dev.torc.commands.call.spec.Trait;
import dev.torc.commands.feature.caching.ScriptInvalidations;
import dev.torc.commands.feature.combinations.Combination.Need;
import dev.torc.commands.feature.combinations.CombinationChecks;
import dev.torc.store.hashing.Slots;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Refuses a script's commands that would need other shards, because a script runs on one. If the source shows that such
 * a command is coming, the script's writes are refused too, so that it has no effect. While there is one shard, it
 * records the same commands instead, so that a split can allow for them. One per event loop.
 *
 * <p>{@link ScriptInvalidations} are the exception, except in a transaction: the other shards may be holding its
 * reservations, for which an invalidation would wait.
 */
final class ScriptReach implements AdmissionCheck {
    /** Cluster clients send these to each shard on purpose, but a proxy's clients expect the whole database. */
    private static final Set<String> ON_ALL_KEYS =
            Set.of("dbsize", "flushall", "flushdb", "keys", "randomkey", "scan", "swapdb");

    private static final List<ClusterView.SlotRange> ALL_SLOTS = List.of(new ClusterView.SlotRange(0, Slots.COUNT - 1));

    private final ServerState server;
    private List<CommandSpec> foreseen = List.of();

    /** The topology when the script began, so that a new shard cannot stop it halfway. */
    private @Nullable ClusterView view;

    private boolean isInTransaction;

    ScriptReach(ServerState server) {
        this.server = server;
    }

    /** Does its part of {@link dev.torc.commands.call.InnerCommands#begin}. */
    @Nullable String beginScript(Call call, List<CommandSpec> commands) {
        foreseen = commands;
        view = server.cluster() instanceof Cluster cluster ? cluster.view() : null;
        isInTransaction = call.client().inExec();
        if (view == null
                || view.shards().size() == 1
                || commands.isEmpty()
                || isInTransaction
                || commands.stream().noneMatch(ScriptInvalidations::covers)) {
            return null;
        }
        if (wouldMissAShard(view)) {
            return "TRYAGAIN the script's INVALIDATE would not reach a shard that has no primary";
        }
        if (view.isPrimary()) {
            ScriptInvalidations.of(call).expect();
        }
        return null;
    }

    private static boolean wouldMissAShard(ClusterView view) {
        return view.shards().stream().anyMatch(shard -> shard.primary().failed() && !shard.equals(view.myShard()));
    }

    @Override
    public boolean isOn() {
        return server.cluster() != null;
    }

    @Override
    public Verdict check(Call call, long hash, Context context) {
        if (view == null) {
            return Verdict.RUN_REPEATS;
        }
        String error = refusal(call, call.spec(), view);
        if (call.spec().isWrite() || call.spec().has(Trait.MAY_REPLICATE)) {
            for (int i = 0; error == null && i < foreseen.size(); i++) {
                error = refusal(call, foreseen.get(i), view);
            }
        }
        return error == null ? Verdict.RUN_REPEATS : Verdict.refuse(error);
    }

    /** @param spec the call's own command, or a foreseen one whose arguments are not known yet */
    private @Nullable String refusal(Call call, CommandSpec spec, ClusterView view) {
        boolean isBroadcast = server.commands().isForAllShards(spec);
        if (isBroadcast
                ? !isInTransaction && ScriptInvalidations.covers(spec)
                : !ON_ALL_KEYS.contains(spec.fullName())) {
            return null;
        }
        boolean isInDatabase = isBroadcast
                ? spec.has(Trait.IN_DATABASE)
                : !spec.has(Trait.ALL_DATABASES) && !spec.name().equals("swapdb");
        CombinationChecks.observeScript(call, isInDatabase ? Need.DATABASE : Need.ONLY_SHARD, spec.fullName());
        if (view.shards().size() == 1 || (isInDatabase && isPinned(call))) {
            return null;
        }
        if (isBroadcast) {
            return "ERR a script runs on one shard, so its " + nameOf(spec)
                    + " would not reach the others. Send that command outside the script";
        }
        return !call.client().hidesShards() || hasAllSlots(view)
                ? null
                : "ERR a script runs on one shard, so its " + nameOf(spec)
                        + " would miss the keys of the others. Send that command outside the script"
                        + (isInDatabase ? ", or use a pinned database" : "");
    }

    private static boolean hasAllSlots(ClusterView view) {
        return view.myShard() instanceof ClusterView.Shard mine
                && view.slots(view.shards().indexOf(mine)).equals(ALL_SLOTS);
    }

    /** {@link SlotCheck} admits a script in a pinned database only on that database's shard. */
    private static boolean isPinned(Call call) {
        return call.keyspace().homes().isWhole(call.db());
    }

    private static String nameOf(CommandSpec spec) {
        return spec.fullName().replace('|', ' ').toUpperCase(Locale.ROOT);
    }
}
