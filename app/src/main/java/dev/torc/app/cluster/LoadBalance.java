package dev.torc.app.cluster;

import dev.torc.manager.ClusterReport;
import dev.torc.nodes.LoadMeter;
import dev.torc.nodes.LoadMeter.HotKey;
import dev.torc.nodes.LoadMeter.Measured;
import dev.torc.nodes.LoadMeter.Source;
import dev.torc.nodes.NodeAccess;
import dev.torc.terminal.Json;
import dev.torc.terminal.TextTable;
import dev.torc.text.Plural;
import dev.torc.topology.Topology;
import dev.torc.topology.load.LoadPlacement;
import dev.torc.topology.load.LoadPlacement.Reason;
import dev.torc.topology.load.LoadPlacement.Result;
import dev.torc.topology.load.LoadPlacement.Stuck;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Measured loads of the shards, and the moves of slots that balance them. */
final class LoadBalance {
    /** Least number of operations in ten seconds. Smaller samples do not tell shards apart. */
    private static final double OPERATIONS_MIN = 1_000;

    private final List<Source> sources;
    private final Measured measured;
    private final int seconds;
    private final int[] owners;
    private final Result result;
    private final Map<Stuck, HotKey> keys = new LinkedHashMap<>();

    private LoadBalance(Topology topology, List<Source> sources, Measured measured, int seconds) {
        this.sources = sources;
        this.measured = measured;
        this.seconds = seconds;
        this.owners = topology.owners();
        Result wanted = LoadPlacement.place(measured.shards(), owners, measured.bySlot());
        this.result = isQuiet() ? new Result(owners, 0, wanted.before(), wanted.before(), List.of()) : wanted;
    }

    /** Whether the measured shards still have the same slots. */
    boolean isOf(Topology topology) {
        return Arrays.equals(owners, topology.owners());
    }

    /** @param known an earlier result, which is returned if the shards still have the same slots */
    static LoadBalance measure(@Nullable LoadBalance known, ClusterReport report, NodeAccess nodes, int seconds)
            throws IOException {
        if (known != null && known.isOf(report.topology())) {
            return known;
        }
        LoadMeter meter = new LoadMeter(nodes);
        List<Source> sources = ShownLoad.sources(report);
        LoadBalance balance = new LoadBalance(report.topology(), sources, meter.measure(sources, seconds), seconds);
        for (Stuck stuck : balance.result.stuck()) {
            HotKey key = stuck.reason() == Reason.ONE_SLOT
                    ? meter.hottestKey(sources.get(stuck.shard()).primary(), stuck.slot())
                    : null;
            if (key != null) {
                balance.keys.put(stuck, key);
            }
        }
        return balance;
    }

    private boolean isQuiet() {
        return Arrays.stream(measured.bySlot()).sum() < OPERATIONS_MIN * sources.size();
    }

    /** Returns the topology that balances the load, for the managers to reach. */
    Topology wanted(Topology topology, long maxRate) {
        return topology.withGoal(result.owners(), maxRate);
    }

    private String id(int shard) {
        return sources.get(shard).shard().id();
    }

    List<String> lines() {
        List<String> lines = new ArrayList<>();
        TextTable table = TextTable.ofWords().row("shard", "operations per second", "after the moves");
        for (int i = 0; i < sources.size(); i++) {
            table.row(id(i), rounded(result.before()[i]), rounded(result.after()[i]));
        }
        lines.add("Measured for " + Plural.grouped(seconds, "second") + ":");
        lines.addAll(table.lines());
        if (isQuiet()) {
            lines.add("That is too little traffic to tell which shard is overloaded.");
        } else if (result.moved() == 0 && result.stuck().isEmpty()) {
            lines.add("No shard is 20% above its share: nothing has to move.");
        }
        for (Stuck stuck : result.stuck()) {
            lines.addAll(explain(stuck, keys.get(stuck)));
        }
        return lines;
    }

    private static String rounded(double operations) {
        return String.format(Locale.ROOT, "%,.0f", operations);
    }

    private List<String> explain(Stuck stuck, @Nullable HotKey key) {
        if (stuck.reason() == Reason.NO_ROOM) {
            return List.of(id(stuck.shard())
                    + " keeps more than its share: the other shards have no memory for more slots. Add one:"
                    + " torc cluster add-shard");
        }
        List<String> lines = new ArrayList<>();
        lines.add(String.format(
                Locale.ROOT,
                "%s keeps more than its share: slot %d alone makes %.0f %% of its load, and a slot cannot be divided.",
                id(stuck.shard()),
                stuck.slot(),
                100 * stuck.slotPart()));
        lines.add(
                key == null
                        ? "  Many keys of the slot are used. If they share a hash tag, such as {shop}, give them several."
                        : "  Its busiest key is '" + key.name() + "', with about "
                                + Plural.grouped(key.perSecond(), "use") + " per second.");
        lines.add("  What helps: a near cache in the clients (CLIENT TRACKING), or reads from replicas (READONLY).");
        return lines;
    }

    List<Object> data() {
        List<Object> shards = new ArrayList<>();
        for (int i = 0; i < sources.size(); i++) {
            Json data = new Json()
                    .put("shard", id(i))
                    .put("operationsPerSecond", Math.round(result.before()[i]))
                    .put("operationsPerSecondAfter", Math.round(result.after()[i]));
            for (Stuck stuck : result.stuck()) {
                if (stuck.shard() == i) {
                    data.put("stuck", stuck.reason().name());
                    data.put("busiestSlot", stuck.slot());
                    data.put("busiestSlotPart", stuck.slotPart());
                    HotKey key = keys.get(stuck);
                    if (key != null) {
                        data.put("busiestKey", key.name());
                        data.put("busiestKeyUsesPerSecond", key.perSecond());
                    }
                }
            }
            shards.add(data);
        }
        return shards;
    }
}
