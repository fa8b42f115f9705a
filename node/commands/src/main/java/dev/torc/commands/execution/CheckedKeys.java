package dev.torc.commands.execution;

import dev.torc.commands.call.Call;
import dev.torc.commands.call.environment.Cluster;
import dev.torc.commands.call.spec.AclCategory;
import dev.torc.commands.call.spec.CommandSpec;
import dev.torc.commands.call.spec.KeyPositions;
import dev.torc.commands.call.spec.SortOptions;
import dev.torc.commands.call.spec.Trait;
import dev.torc.commands.call.state.StateKey;
import dev.torc.memory.CheckedMode;
import dev.torc.memory.Memory;
import dev.torc.store.KeyGuard;
import dev.torc.store.hashing.Hasher;
import dev.torc.store.hashing.Key;
import java.util.Arrays;
import java.util.BitSet;

/**
 * Remembers for which keys rights and slot were checked, and asserts that a handler uses no other key. Only the
 * {@link CheckedMode} has one, for each event loop.
 */
final class CheckedKeys extends KeyGuard {
    private static final StateKey<Call, CheckedKeys> KEY = new StateKey<>(CheckedKeys::new);

    private final Call call;

    /** The slots that this node was found to serve, since the request began. */
    private final BitSet slots = new BitSet(1 << 14);

    /** The hashes of the keys of the command whose rights were checked last, in ascending order. */
    private long[] hashes = new long[16];

    private int count;
    private boolean readsAnyKey;

    private CheckedKeys(Call call) {
        this.call = call;
    }

    static CheckedKeys of(Call call) {
        return call.states().get(KEY);
    }

    /** Forgets all checks, because another request begins. */
    void clear() {
        slots.clear();
        clearRights();
    }

    /** Forgets the check of rights, because another command is checked. */
    void clearRights() {
        count = 0;
        readsAnyKey = false;
    }

    /** Notes that the client has the rights for the command that the call points at. */
    void hasRights(CommandSpec spec) {
        KeyPositions keys = call.keys(spec);
        if (keys.count() > hashes.length) {
            hashes = new long[2 * keys.count()];
        }
        for (count = 0; count < keys.count(); count++) {
            hashes[count] = call.hash(keys.position(count));
        }
        Arrays.sort(hashes, 0, count);
        readsAnyKey = spec.mayTouchUnnamedKeys() && SortOptions.firstWithPattern(call) != null;
    }

    /** Notes that this node serves the keys of the command that the call points at. */
    void hasSlots(CommandSpec spec) {
        KeyPositions keys = call.keys(spec);
        for (int i = 0; i < keys.count(); i++) {
            slots.set(Hasher.slot(call.hash(keys.position(i))));
        }
    }

    @Override
    protected void check(Key key) {
        if (call.spec().in(AclCategory.ADMIN) && call.spec().keySpecs().isEmpty()) {
            return; // an administrator's command that names no keys may use any
        }
        if (call.spec().has(Trait.CHECKS_KEYS)) {
            return;
        }
        if (!readsAnyKey && Arrays.binarySearch(hashes, 0, count, key.hash()) < 0) {
            throw unchecked("rights", key);
        }
        if (call.server().cluster() != null
                && !slots.get(key.slot())
                && !isInWholeDatabase()
                && !isPatternInOnlyShard()) {
            throw unchecked("slot", key);
        }
    }

    /** Whether the command was cleared for a database whose keys are all at this node. */
    private boolean isInWholeDatabase() {
        return !slots.isEmpty() && call.keyspace().homes().isWhole(call.db());
    }

    private AssertionError unchecked(String what, Key key) {
        String name = Memory.toLatin1(key.address(), Math.min(key.length(), 100));
        return new AssertionError(call.spec() + " uses the key '" + name + "' without a check of its " + what);
    }

    /** Whether SORT follows a pattern in a cluster whose only shard has every slot. */
    private boolean isPatternInOnlyShard() {
        return readsAnyKey
                && !slots.isEmpty()
                && call.server().cluster() instanceof Cluster cluster
                && cluster.view().shards().size() == 1;
    }
}
