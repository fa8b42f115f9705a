package dev.torc.commands.feature.region;

import dev.torc.commands.call.Call;
import dev.torc.commands.call.CommandException;
import dev.torc.commands.call.environment.Cluster;
import dev.torc.commands.call.environment.ClusterView;
import dev.torc.protocol.reply.Errors;
import dev.torc.store.Record;
import dev.torc.store.hashing.Homes;
import dev.torc.store.hashing.SlotSet;
import java.util.Arrays;

/**
 * The keys of a hash slot that one command covers. Regions describe keys by hash slot, because their placement rules
 * may differ. Rules spread a hash slot over several shards, so a relay asks for each share in turn:
 *
 * <pre>
 * no option               all keys, which requires that this shard has all rules' keys
 * RULES digest ""         the keys under no rule
 * RULES digest homes      the keys under the rules with these home slots
 * </pre>
 *
 * <p>The digest proves that all shares were divided by the same rules, so that no key falls between them.
 */
final class KeyShare {
    private static final int WORDS = 3;

    private final Call call;
    private final Homes homes;
    private final boolean isAll;

    /** The home slots of the rules whose keys are covered, ascending. */
    private final int[] ruleSlots;

    /** @param at the index of the option, which must end the command if it is there */
    KeyShare(Call call, int at) {
        this.call = call;
        this.homes = call.keyspace().homes();
        this.isAll = call.count() == at;
        if (isAll) {
            this.ruleSlots = homes.slotsOfRules(RegionCommands.DB);
            return;
        }
        if (call.count() != at + WORDS || !call.is(at, "rules")) {
            throw new CommandException(Errors.SYNTAX);
        }
        if (call.requireInt(at + 1) != homes.digest()) {
            throw new CommandException(RegionErrors.OTHER_RULES);
        }
        this.ruleSlots = slotsIn(call, at + 2).stream().toArray();
    }

    static SlotSet slotsIn(Call call, int i) {
        try {
            return SlotSet.parse(call.text(i));
        } catch (IllegalArgumentException e) {
            throw new CommandException(RegionErrors.BAD_SLOT_SET);
        }
    }

    private boolean hasUnruledKeys() {
        return isAll || ruleSlots.length == 0;
    }

    /** Whether a record of database 0, or its stamps, belong to the share. */
    boolean has(long record) {
        if (isAll) {
            return true;
        }
        long layout = Record.layout(record);
        int home = homes.ofRule(RegionCommands.DB, Record.keyAddress(record, layout), Record.keyLength(layout));
        return home == Homes.NO_SLOT ? hasUnruledKeys() : Arrays.binarySearch(ruleSlots, home) >= 0;
    }

    /**
     * Whether this server is the primary for the share's keys of a hash slot, whose partition is locked.
     *
     * @throws CommandException if repeating the command cannot succeed, because the rules or their shards have changed
     */
    boolean isHere(int hashSlot) {
        if (!(call.server().cluster() instanceof Cluster cluster)) {
            return true;
        }
        ClusterView view = cluster.view(); // first, because a node sets the rules before it shows their topology
        if (!homes.equals(call.keyspace().homes()) || !Arrays.stream(ruleSlots).allMatch(view::has)) {
            throw new CommandException(RegionErrors.OTHER_RULES);
        }
        return Arrays.stream(ruleSlots).allMatch(view::leads) && (!hasUnruledKeys() || view.leads(hashSlot));
    }

    /** Fails unless {@link #isHere}. */
    void requireHere(int hashSlot) {
        if (!isHere(hashSlot)) {
            throw new CommandException("TRYAGAIN slot " + hashSlot + " is moving, or is another shard's");
        }
    }
}
