package dev.torc.commands.feature.crossshard;

import dev.torc.commands.call.AdmissionCheck;
import dev.torc.commands.call.Call;
import dev.torc.commands.call.ServerState;
import dev.torc.commands.call.Verdict;
import dev.torc.commands.call.environment.Cluster;
import dev.torc.commands.call.environment.ClusterView;
import dev.torc.commands.call.spec.CommandSpec;
import dev.torc.commands.call.spec.Trait;
import dev.torc.commands.feature.formats.FormatLimit;
import dev.torc.commands.feature.formats.OlderServers;
import dev.torc.protocol.reply.Errors;
import dev.torc.store.FormatLevel;
import dev.torc.store.hashing.Slots;
import java.util.regex.Pattern;

/** Admits a step of a cross-shard transaction only at the primary of its slot. Each step has an ID and a slot. */
public final class CrossShardCheck implements AdmissionCheck {
    public static final int ID = 2;
    public static final int SLOT = 3;

    private static final int ID_MAX = 64;
    private static final Pattern WELL_FORMED = Pattern.compile("[\\w.-]+");
    private static final Verdict MALFORMED =
            Verdict.refuse("ERR invalid transaction (expected: an ID of letters, digits, dots and dashes, and a slot)");
    private static final Verdict ELSEWHERE = new Verdict.Refuse("TRYAGAIN this node is not the slot's primary", true);
    private static final Verdict DOWN = new Verdict.Refuse(Errors.CLUSTER_DOWN.text(), true);

    private final ServerState server;

    public CrossShardCheck(ServerState server) {
        this.server = server;
    }

    /** Whether an argument is the number of a slot. */
    public static boolean isSlot(Call call, int i) {
        return call.isInteger(i) && call.integer(i) >= 0 && call.integer(i) < Slots.COUNT;
    }

    @Override
    public boolean appliesTo(CommandSpec spec) {
        return spec.has(Trait.CROSS_SHARD);
    }

    @Override
    public Verdict check(Call call, long hash, Context context) {
        if (!call.showsCluster() || !(server.cluster() instanceof Cluster cluster)) {
            return Verdict.refuse(Errors.NO_CLUSTER);
        }
        if (call.length(ID) > ID_MAX || !WELL_FORMED.matcher(call.text(ID)).matches() || !isSlot(call, SLOT)) {
            return MALFORMED;
        }
        FormatLimit limit = OlderServers.of(server).limit();
        if (limit.level() < FormatLevel.TRANSACTIONS && call.spec().has(Trait.ENDS_MULTI)) {
            return Verdict.refuse(limit.refusal("a transaction that spans slots", FormatLevel.TRANSACTIONS));
        }
        ClusterView view = cluster.view();
        while (view.hasFrozen()) {
            if (view.refusesFrozen()) {
                return DOWN;
            }
            if (cluster.current().postpone(call.client(), view)) {
                return Verdict.WAIT;
            }
            view = cluster.view();
        }
        if (!view.leads((int) call.integer(SLOT))) {
            return ELSEWHERE;
        }
        return view.isUp(server.settings().cluster.requireFullCoverage.isOn()) ? Verdict.RUN : DOWN;
    }
}
