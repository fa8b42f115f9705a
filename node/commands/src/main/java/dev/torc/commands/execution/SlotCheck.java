package dev.torc.commands.execution;

import dev.torc.commands.call.AdmissionCheck;
import dev.torc.commands.call.Call;
import dev.torc.commands.call.CommandRegistry;
import dev.torc.commands.call.Locking;
import dev.torc.commands.call.Verdict;
import dev.torc.commands.call.environment.Cluster;
import dev.torc.commands.call.environment.ClusterEndpoints;
import dev.torc.commands.call.environment.ClusterView;
import dev.torc.commands.call.spec.CommandSpec;
import dev.torc.commands.call.spec.KeyPositions;
import dev.torc.commands.call.spec.Trait;
import dev.torc.commands.call.state.StateKey;
import dev.torc.commands.feature.caching.ScriptInvalidations;
import dev.torc.commands.feature.cluster.KeyspaceReads;
import dev.torc.commands.feature.cluster.LeasedReads;
import dev.torc.commands.feature.cluster.LocalReads;
import dev.torc.commands.feature.maintenance.HandOverNotices;
import dev.torc.commands.feature.pubsub.MovingSubscribers;
import dev.torc.memory.CheckedMode;
import dev.torc.protocol.reply.Errors;
import dev.torc.settings.ClusterSettings;
import dev.torc.store.hashing.Hasher;
import dev.torc.store.hashing.Homes;
import dev.torc.store.hashing.Slots;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Checks whether this node of a cluster has the home slots of all keys of a command ({@link Homes}). One per event
 * loop.
 *
 * <p>It is asked before a command runs and never after, because a client that gets MOVED sends the command again, to
 * another node.
 */
final class SlotCheck implements AdmissionCheck {
    private static final StateKey<Call, SlotCheck> KEY = new StateKey<>(SlotCheck::new);
    private static final Verdict CROSS_SLOT = refuse(Errors.CROSS_SLOT.text());
    private static final Verdict NOT_SERVED = refuse(Errors.SLOT_NOT_SERVED.text());
    private static final Verdict MISSES_SHARDS = Verdict.refuse(
            "ERR INVALIDATE would reach only this shard (expected: outside of MULTI, or through a proxy)");

    private static final Verdict WAS_SPLIT = refuse("TRYAGAIN the transaction was planned for a single shard");
    private static final Verdict AHEAD_OF_SUBSCRIBERS = refuse("TRYAGAIN the channel's subscribers are moving");

    private final Call call;
    private final ClusterSettings settings;
    private final CommandRegistry registry;
    private final HandOverNotices handOvers;
    private final KeyspaceReads keyspaceReads;

    /** The topology in which the running script or transaction was admitted. */
    private @Nullable ClusterView admittedIn;

    /** The slot that a script's or transaction's commands have used so far, or -1. */
    private int sharedSlot;

    private boolean scriptCrossesSlots;

    /** Whether the running transaction is this shard's share of a cross-shard one, so that it may use any slots. */
    private boolean isCrossShard;

    private SlotCheck(Call call) {
        this.call = call;
        this.settings = call.server().settings().cluster;
        this.registry = call.server().commands();
        this.keyspaceReads = KeyspaceReads.of(call);
        this.handOvers = HandOverNotices.of(call.server());
    }

    static SlotCheck of(Call call) {
        return call.states().get(KEY);
    }

    @Override
    public boolean isOn() {
        return call.server().cluster() != null;
    }

    @Override
    public Verdict check(Call call, long hash, Context context) {
        Cluster cluster = Objects.requireNonNull(call.server().cluster());
        ClusterView view = cluster.view();
        Verdict freshness = keyspaceReads.check(view, context.mayWait());
        if (!(freshness instanceof Verdict.Run)) {
            return freshness;
        }
        Verdict verdict = locate(view, hash);
        if (context == Context.SCRIPT) {
            return inScript(verdict, view, hash);
        }
        while (verdict instanceof Verdict.Wait) {
            if (!context.mayWait()) {
                return Verdict.RUN; // nobody changes frozen keys, and a blocked command is checked again afterwards
            }
            if (cluster.current().postpone(call.client(), view)) {
                return verdict;
            }
            view = cluster.view();
            verdict = locate(view, hash);
        }
        if (context == Context.COMMAND
                && call.client().transaction() != null
                && verdict instanceof Verdict.Refuse refusal
                && refusal.isForwardable()) {
            return Verdict.RUN; // EXEC forwards the whole transaction
        }
        if (context == Context.COMMAND && verdict instanceof Verdict.Run && overtakesSubscribers()) {
            return AHEAD_OF_SUBSCRIBERS;
        }
        if (context == Context.QUEUED) {
            return verdict instanceof Verdict.Run && !isCrossShard ? inTransaction(view, hash) : verdict;
        }
        if (registry.locking(call.spec()) != Locking.KEY) {
            admittedIn = view;
            sharedSlot = -1;
            isCrossShard = call.spec().has(Trait.CROSS_SHARD);
        }
        return verdict;
    }

    private Verdict inTransaction(ClusterView view, long hash) {
        if (registry.isForAllShards(call.spec()) && !call.client().forOneShard() && view.shardsWithSlots() > 1) {
            return MISSES_SHARDS;
        }
        if (call.spec().coversKeyspace() && missesShards(view)) {
            return WAS_SPLIT;
        }
        return sharesSlot(view, hash) ? Verdict.RUN : CROSS_SLOT;
    }

    /** Whether a proxy's client means all shards, although the proxy has sent its transaction to this one alone. */
    private boolean missesShards(ClusterView view) {
        return call.client().hidesShards()
                && view.shardsWithSlots() > 1
                && (call.spec().has(Trait.ALL_DATABASES)
                        || call.keyspace().homes().ofWhole(call.db()) == Homes.NO_SLOT);
    }

    /** Begins the call's script. Unless it may cross slots, its commands must stay with its first key. */
    void beginScript(boolean crossesSlots) {
        scriptCrossesSlots = crossesSlots;
        sharedSlot = crossesSlots || !isOn() ? -1 : firstSlot(0);
    }

    private Verdict inScript(Verdict now, ClusterView view, long hash) {
        // A migration that froze the slot after the script began waits for the script's end.
        Verdict verdict = now instanceof Verdict.Wait ? locate(Objects.requireNonNull(admittedIn), hash) : now;
        if (verdict instanceof Verdict.Wait && needsNoFrozenSlot(view)) {
            return Verdict.RUN;
        }
        if (!(verdict instanceof Verdict.Run)) {
            return Verdict.refuse("ERR Script attempted to access a non local key in a cluster node");
        }
        return scriptCrossesSlots || sharesSlot(view, hash)
                ? Verdict.RUN
                : Verdict.refuse("ERR Script attempted to access keys that do not hash to the same slot");
    }

    /**
     * Whether a script's command without keys may run while slots are frozen. An invalidation of tags is repeated for
     * those slots, and a pinned database has only one.
     */
    private boolean needsNoFrozenSlot(ClusterView view) {
        CommandSpec spec = call.spec();
        int home = call.keyspace().homes().ofWhole(call.db());
        return ScriptInvalidations.covers(spec)
                || spec.has(Trait.LISTS_KEYS)
                || (spec.has(Trait.IN_DATABASE) || spec.name().equals("flushdb"))
                        && home != Homes.NO_SLOT
                        && !view.isFrozen(home);
    }

    /**
     * Checks a blocked command whose key another command has just changed. It cannot wait any longer.
     *
     * @param changed the hash of that key
     * @param wasWritten whether the key has a value, so that its slot has been checked for the writer. A key that is
     *     gone may have moved to another shard
     */
    Verdict checkServed(ClusterView view, long changed, boolean wasWritten) {
        KeyPositions keys = call.keys();
        for (int i = 0; i < keys.count(); i++) {
            if (!wasWritten || slotOfKey(keys, i) != slotOfKey(keys, 0)) {
                Verdict verdict = locate(view, changed);
                return verdict instanceof Verdict.Wait ? NOT_SERVED : verdict;
            }
        }
        return noted(Verdict.RUN);
    }

    /** Decides by one topology. {@link Verdict#WAIT} means that a slot is frozen; the client is not postponed yet. */
    Verdict locate(ClusterView view, long hash) {
        if (registry.locking(call.spec()) != Locking.KEY) {
            return noted(locateKeys(view, call.spec()));
        }
        int slot = home(hash);
        return noted(view.leads(slot) && view.isOk() ? Verdict.RUN : locateSlot(view, slot, Hasher.slot(hash)));
    }

    private Verdict noted(Verdict verdict) {
        if (CheckedMode.ON && !(verdict instanceof Verdict.Refuse)) {
            CheckedKeys.of(call).hasSlots(call.spec());
        }
        return verdict;
    }

    private Verdict locateKeys(ClusterView view, CommandSpec spec) {
        if (spec.keySpecs().isEmpty() && !spec.hasMovableKeys()) {
            // A flush must not come between the copy of frozen slots and their change of owner, and KEYS must not
            // list them by an owner that has changed without this node knowing.
            return view.hasFrozen() && (spec.isWrite() || spec.has(Trait.LISTS_KEYS)) ? frozen(view) : Verdict.RUN;
        }
        if (spec.group().equals("pubsub")) {
            return locateChannels(view);
        }
        if (spec.has(Trait.SLOT_CURSOR)) {
            return call.is(1, "0") ? Verdict.RUN : locateSlot(view, Slots.of(call.address(1), call.length(1)));
        }
        KeyPositions keys = call.keys();
        if (keys.count() == 0) { // a script may build the names of its keys
            return locateWithoutKeys(view);
        }
        if (hasFrozenKey(view)) {
            return frozen(view);
        }
        int slot = slotOfKey(keys, 0);
        return view.owner(slot) != null && !canServeTogether(keys, slot, view)
                ? CROSS_SLOT
                : locateSlot(view, slot, Hasher.slot(call.hash(keys.position(0))));
    }

    private Verdict locateWithoutKeys(ClusterView view) {
        Homes homes = call.keyspace().homes();
        int db = call.db();
        if (!homes.hasRules(db)) {
            return locateOnAnyShard(view);
        }
        int arguments = call.spec().group().equals("scripting") ? call.count() - Homes.SCRIPT_ARGUMENTS : 0;
        int slot = homes.ofScript(
                db,
                arguments,
                i -> homes.ofRule(
                        db, call.address(Homes.SCRIPT_ARGUMENTS + i), call.length(Homes.SCRIPT_ARGUMENTS + i)));
        return slot == Homes.NO_SLOT ? locateOnAnyShard(view) : locateSlot(view, slot);
    }

    /** A replica with local reads runs no script, so it leaves even one that names no key to its primary. */
    private Verdict locateOnAnyShard(ClusterView view) {
        if (view.isPrimary()
                || !call.client().readOnly()
                || !ForwardedReads.isScript(call.spec())
                || !LocalReads.of(call.server()).isOnFor(call.client())
                || !(view.myShard() instanceof ClusterView.Shard shard)) {
            return Verdict.RUN;
        }
        List<ClusterView.SlotRange> slots = view.slots(view.shards().indexOf(shard));
        return slots.isEmpty() ? Verdict.RUN : locateSlot(view, slots.getFirst().first());
    }

    /** Whether one of the call's keys is in a slot that is changing its owner. */
    boolean hasFrozenKey(ClusterView view) {
        KeyPositions keys = call.keys();
        for (int i = 0; view.hasFrozen() && i < keys.count(); i++) {
            if (view.isFrozen(slotOfKey(keys, i))) {
                return true;
            }
        }
        return false;
    }

    /** Whether the command may join the earlier ones of its script or transaction. */
    private boolean sharesSlot(ClusterView view, long hash) {
        int slot = firstSlot(hash);
        if (slot >= 0 && sharedSlot >= 0 && !mayBeTogether(sharedSlot, slot, view)) {
            return false;
        }
        sharedSlot = slot >= 0 ? slot : sharedSlot;
        return true;
    }

    /** Returns the slot of the command's first key, or -1. */
    private int firstSlot(long hash) {
        if (registry.locking(call.spec()) == Locking.KEY) {
            return home(hash);
        }
        return call.keys().count() > 0 ? slotOfKey(call.keys(), 0) : -1;
    }

    /** Whether one command or transaction may have keys of both slots. */
    private boolean mayBeTogether(int slot, int other, ClusterView view) {
        return slot == other || settings.multiSlotCommands.isOn() && view.areTogether(slot, other);
    }

    /**
     * Checks shard channels. They have slots like keys, but replicas serve them too, and those of frozen slots need not
     * wait.
     */
    private Verdict locateChannels(ClusterView view) {
        int last = call.spec().has(Trait.PUBLISHES) ? 1 : call.count() - 1;
        int slot = last == 0 ? 0 : Slots.of(call.address(1), call.length(1));
        for (int i = 2; i <= last; i++) {
            if (!mayBeTogether(slot, Slots.of(call.address(i), call.length(i)), view)) {
                return CROSS_SLOT;
            }
        }
        return last == 0 || view.has(slot) ? Verdict.RUN : locateSlot(view, slot);
    }

    /** Whether a proxy should repeat an SPUBLISH, which would otherwise overtake the channel's subscribers. */
    private boolean overtakesSubscribers() {
        return call.spec().has(Trait.PUBLISHES)
                && !call.spec().keySpecs().isEmpty()
                && call.client().isSharedByProxy()
                && call.client().transaction() == null
                && MovingSubscribers.of(call.server())
                        .areExpectedAt(Slots.of(call.address(1), call.length(1)), call.nowMs());
    }

    private static Verdict frozen(ClusterView view) {
        return view.refusesFrozen() ? NOT_SERVED : Verdict.WAIT;
    }

    private int slotOfKey(KeyPositions keys, int i) {
        return call.home(keys.position(i));
    }

    /** Returns the home slot of a command's only key. */
    private int home(long hash) {
        return call.keyspace().homes().hasRules(call.db())
                ? call.home(call.spec().firstKey())
                : Hasher.slot(hash);
    }

    /** Whether all keys are in the first key's slot, or in slots of the same shard if the spec or settings allow it. */
    private boolean canServeTogether(KeyPositions keys, int slot, ClusterView view) {
        boolean allowsSeveral = call.spec().has(Trait.SEVERAL_SLOTS);
        for (int i = 1; i < keys.count(); i++) {
            int other = slotOfKey(keys, i);
            if (!(allowsSeveral ? view.areTogether(slot, other) : mayBeTogether(slot, other, view))) {
                return false;
            }
        }
        return true;
    }

    private Verdict locateSlot(ClusterView view, int slot) {
        return locateSlot(view, slot, slot);
    }

    /** @param hashSlot the slot by which a cluster client has chosen this node */
    private Verdict locateSlot(ClusterView view, int slot, int hashSlot) {
        if (view.isFrozen(slot)) {
            return frozen(view);
        }
        ClusterView.Shard shard = view.owner(slot);
        if (shard == null) {
            return NOT_SERVED;
        }
        boolean up = view.isUp(settings.requireFullCoverage.isOn());
        if (!up || !shard.served()) {
            if (!settings.allowReadsWhenDown.isOn()) {
                return up ? NOT_SERVED : refuse(Errors.CLUSTER_DOWN.text());
            }
            if (call.spec().isWrite()) {
                return refuse(Errors.CLUSTER_DOWN_FOR_WRITES.text());
            }
        }
        boolean readsAtReplica = call.client().readOnly() && !declaresWrites() && view.has(slot);
        if (view.leads(slot) || readsAtReplica && call.spec().name().equals("watch")) {
            return Verdict.RUN;
        }
        boolean isForwardable = false;
        if (readsAtReplica) {
            LeasedReads leased = LeasedReads.of(call);
            boolean isTooOld = call.server().replication().isTooOldForReads(slot, call.nowMs());
            boolean isOut = leased.isOutOfService(isTooOld);
            if (!isOut && !isTooOld && leased.admits()) {
                return Verdict.RUN;
            }
            isForwardable = (isOut || !isTooOld) && ForwardedReads.suits(call.client(), call.spec());
            if ((isOut || !isTooOld)
                    && call.spec().isReadonly()
                    && call.client().transaction() == null) {
                return new Verdict.Refuse(leased.redirect(view, slot), true, isForwardable);
            }
        }
        if (view.has(hashSlot) && !view.has(slot) && isUnderRuleOutsideMulti()) {
            // The client's slot map is right. After MOVED, many clients would compute the slot again and come back.
            return refuse(LeasedReads.of(call).redirect(view, slot));
        }
        if (!isForwardable) {
            handOvers.redirected(call.client(), view);
        }
        ClusterEndpoints endpoints = new ClusterEndpoints(settings, call.client());
        return new Verdict.Refuse(Errors.moved(slot, endpoints.redirectTo(shard.primary())), true, isForwardable);
    }

    /** Functions and scripts with a shebang count as writes unless their flags say otherwise, as in Redis. */
    private boolean declaresWrites() {
        return call.spec().isWrite() || registry.scriptFlags(call.spec(), call) != null && registry.mayWrite(call);
    }

    private boolean isUnderRuleOutsideMulti() {
        return call.client().transaction() == null
                && !call.keyspace().homes().pinned().has(call.db());
    }

    private static Verdict refuse(String error) {
        return new Verdict.Refuse(error, true);
    }
}
