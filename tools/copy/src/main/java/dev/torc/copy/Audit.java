package dev.torc.copy;

import dev.torc.nodes.Cluster;
import dev.torc.nodes.ClusterClient;
import dev.torc.nodes.NodeClient;
import dev.torc.nodes.RefusedException;
import dev.torc.nodes.SlotMap;
import dev.torc.nodes.Work;
import dev.torc.store.hashing.PlacementRules.Group;
import dev.torc.store.hashing.SlotSet;
import java.io.IOException;
import java.time.Duration;
import java.util.BitSet;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.IntPredicate;

/**
 * Carries a source's functions, rules, indexes and users to a target, and counts the losses that no write shows: such
 * things and scripts that stay behind, and keys that the target has evicted. It also notices when moving slots or a
 * failing target spoil a copy. It asks both sides, so it works for every kind of source. Safe for use by several
 * threads.
 *
 * <p>A sync takes functions only from here, and ignores those in snapshots, commands and feeds. So a cluster's library
 * is not loaded once for each shard.
 */
public final class Audit implements AutoCloseable {
    private static final Duration PATIENCE = Duration.ofSeconds(10);
    private static final String OTHER_RULES =
            "placement rules move keys of the source. Start again when the change is done";

    /**
     * Which primary of the source has which keys.
     *
     * @param rules the placement rules, or an empty text if one primary has all keys
     */
    private record Layout(List<BitSet> slots, String rules) {}

    private final ClusterClient from;
    private final ClusterClient to;
    private final boolean replaces;
    private final boolean addsUsers;
    private final Losses losses;

    private final Definitions definitions;
    private final IntPredicate isCopied;
    private final Layout layout;
    final TargetMonitor watch;
    private boolean hadDefinitions;

    /** Whether a source that looks like a single server may be a cluster's proxy. */
    private boolean mayHideRules = true;

    /**
     * Takes the first look at both sides, which must come before the copy.
     *
     * @param replaces whether the source's library replaces one of the target with the same name
     * @param addsUsers whether to create the users that the target lacks, and to follow their changes. The target's own
     *     users never change
     * @param isCopied selects the databases whose placement rules are carried
     */
    public Audit(
            Cluster source, Cluster target, IntPredicate isCopied, boolean replaces, boolean addsUsers, Losses losses)
            throws IOException {
        this.from = new ClusterClient(source, PATIENCE);
        this.to = new ClusterClient(target, PATIENCE);
        this.replaces = replaces;
        this.addsUsers = addsUsers;
        this.losses = losses;
        this.definitions = new Definitions(to, losses);
        this.isCopied = isCopied;
        this.layout = layout();
        this.watch = new TargetMonitor(to);
    }

    private Layout layout() throws IOException {
        if (!from.atAll(from::leavingSlots).stream().allMatch(BitSet::isEmpty)) {
            throw new FatalException("slots of the source are moving. Start again when the migration is done");
        }
        SlotMap map = from.cluster().retry(PATIENCE, _ -> from.cluster().now());
        if (map.homes().isChanging()) {
            throw new FatalException(OTHER_RULES);
        }
        List<BitSet> slots = map.primaries().stream().map(map::slotsOf).toList();
        return new Layout(slots, slots.size() > 1 ? map.homes().text() : "");
    }

    /** Returns a text that stays the same until keys of the source move, or the target may have lost writes. */
    String sides() {
        return layout.slots.stream().map(SlotSet::of).toList() + layout.rules + " " + watch.processes;
    }

    /** Returns a text that stays the same until a primary of the source restarts or fails over. */
    public synchronized String sourceProcesses() throws IOException {
        return TargetMonitor.processes(from).toString();
    }

    /**
     * @throws FatalException if slots of the source move. One primary then deletes keys that another one writes, and a
     *     scan may find them at neither
     * @throws CopyAgainException if the target may have lost writes
     */
    public synchronized void run() throws IOException {
        Layout now = layout();
        if (!now.slots.equals(layout.slots)) {
            throw new FatalException("slots of the source have moved. Start again when the migration is done");
        }
        if (!now.rules.equals(layout.rules)) {
            throw new FatalException(OTHER_RULES);
        }
        watch.check(losses);
        carryPlacement();
        carry(
                Loss.FUNCTIONS,
                Definitions::libraries,
                (wanted, deletes) -> definitions.carryLibraries(wanted, replaces, deletes));
        carry(
                Loss.SHIELD_RULES,
                Definitions::rules,
                (wanted, deletes) -> definitions.carryRules(wanted, replaces, deletes));
        carry(
                Loss.INDEXES,
                Definitions::indexes,
                (wanted, deletes) -> definitions.carryIndexes(wanted, replaces, deletes));
        carryUsers();
        countScripts();
    }

    private void carryPlacement() throws IOException {
        SlotMap map = from.cluster().map();
        List<Group> groups = map.homes().rules().groups();
        if (!map.isCluster() && mayHideRules) {
            try {
                groups = from.atSlot(0, Definitions::placement);
            } catch (RefusedException e) {
                if (e.isForTheMoment()) {
                    throw e;
                }
                mayHideRules = false;
                boolean isProxy = e.error().contains("requires the admin password")
                        || from.atSlot(
                                0, node -> node.info("server").text("torc_role").equals("proxy"));
                if (isProxy && !e.error().matches(".*(need a cluster|unknown (sub)?command).*")) {
                    losses.set(Loss.PLACEMENT_RULES, List.of("any that there are (" + e.getMessage() + ")"));
                }
            }
        }
        if (map.isCluster() || mayHideRules) {
            definitions.carryPlacement(
                    groups.stream().filter(group -> isCopied.test(group.db())).toList());
        }
    }

    /** Names what is certain to stay behind, and changes nothing. */
    public synchronized List<String> foresee() throws IOException {
        if (!addsUsers) {
            carryUsers();
        }
        carry(Loss.INDEXES, Definitions::indexes, (wanted, _) -> {
            wanted.values().removeIf(Definitions::isWhole);
            definitions.carryIndexes(wanted, false, false);
        });
        countScripts();
        return losses.lines();
    }

    /** No server lists its scripts, so they cannot be copied. */
    private void countScripts() throws IOException {
        List<Long> scripts =
                from.atAll(node -> TargetMonitor.info(node, "memory").number("number_of_cached_scripts"));
        losses.set(Loss.SCRIPTS, Collections.max(scripts));
    }

    private void carryUsers() throws IOException {
        carry(Loss.USERS, Definitions::users, (wanted, deletes) -> definitions.carryUsers(wanted, addsUsers, deletes));
    }

    /** Brings definitions of one kind to the target. */
    private interface Carrier<T> {
        void carry(Map<String, T> wanted, boolean deletes) throws IOException;
    }

    private <T> void carry(Loss what, Work.Step<ClusterClient, List<Map<String, T>>> list, Carrier<T> carrier)
            throws IOException {
        Map<String, T> wanted = new TreeMap<>();
        try {
            list.run(from).forEach(wanted::putAll);
        } catch (RefusedException e) {
            if (e.isForTheMoment()) {
                throw e;
            }
            losses.set(what, List.of("any that there are (" + e.getMessage() + ")"));
            return;
        }
        wanted.keySet().removeIf(name -> what == Loss.USERS && name.equals("default")); // every server has it
        hadDefinitions |= !wanted.isEmpty();
        // A source that has lost everything by a restart must not empty the target.
        boolean deletes = replaces
                && hadDefinitions
                && !(wanted.isEmpty()
                        && from.atAll(NodeClient::databases).stream().allMatch(Map::isEmpty));
        carrier.carry(wanted, deletes);
    }

    @Override
    public synchronized void close() {
        from.close();
        to.close();
    }
}
