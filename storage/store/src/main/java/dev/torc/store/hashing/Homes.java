package dev.torc.store.hashing;

import dev.torc.memory.NativeBuffer;
import dev.torc.store.hashing.PlacementRules.Group;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Objects;
import java.util.function.IntUnaryOperator;
import java.util.stream.Stream;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/**
 * Gives each key its <em>home slot</em>. The shard that owns this slot serves the key, migrates it and backs it up.
 * Immutable.
 *
 * <p>The home slot is the key's hash slot, unless a {@linkplain PlacementRules placement rule} matches the key's name,
 * or else its hash tag. A {@linkplain WholeDatabases pinned database} has a built-in rule for the empty prefix. A key
 * keeps its name, its hash and its partition, so only code that asks who owns a key needs this class.
 *
 * <p>While rules change in a cluster with several shards, a key follows the next rules once the home slot that it has
 * apart from the changing group is <em>switched</em>. The topology's {@code RuleChange} explains this.
 */
public final class Homes {
    /** The field of CLUSTER SLOTS that has {@link #text}, among the facts about the first range's primary. */
    public static final String FIELD = "placement";

    public static final Homes NONE = new Homes(WholeDatabases.NONE, PlacementRules.NONE, null, "");

    /** The result of a look-up that no single slot answers. */
    public static final int NO_SLOT = RuleTable.NO_RULE;

    /** The position of a script's first argument in EVAL, EVALSHA or FCALL without keys. */
    public static final int SCRIPT_ARGUMENTS = 3;

    private static final int[] NO_SLOTS = {};

    /** The hidden database has the regions' stamps for database 0, which must stay with their keys. */
    private static final int HIDDEN = 0xFFFF;

    /** @param slots the home slots of its rules, ascending */
    private record Database(RuleTable table, @Nullable RuleTable next, int[] slots) {}

    /** @param pivot the home slot of the group that changes */
    private record Change(PlacementRules next, int pivot, SlotSet switched) {
        boolean applies(int home, int nextHome) {
            return switched.contains(home == pivot ? nextHome : home);
        }
    }

    private final WholeDatabases pinned;
    private final PlacementRules rules;
    private final @Nullable Change change;
    private final String text;
    private final int digest;
    private final @Nullable Database[] databases;

    private Homes(WholeDatabases pinned, PlacementRules rules, @Nullable Change change, String text) {
        this.pinned = pinned;
        this.rules = rules;
        this.change = change;
        this.text = text;
        CRC32C sum = new CRC32C();
        sum.update(text.getBytes(StandardCharsets.US_ASCII));
        this.digest = (int) sum.getValue();
        PlacementRules next = change == null ? rules : change.next;
        int ruled =
                both(rules.groups(), next.groups()).mapToInt(Group::db).max().orElse(-1) + 1;
        this.databases = new Database[Math.max(ruled, pinned.databases())];
        for (int db = 0; db < databases.length; db++) {
            List<Group> now = pinned.has(db) ? List.of(WholeDatabases.ruleOf(db)) : rules.of(db);
            List<Group> then = pinned.has(db) ? now : next.of(db);
            int[] slots =
                    both(now, then).mapToInt(Group::slot).distinct().sorted().toArray();
            if (slots.length > 0) {
                databases[db] = new Database(new RuleTable(now), then.equals(now) ? null : new RuleTable(then), slots);
            }
        }
    }

    private static Stream<Group> both(List<Group> first, List<Group> second) {
        return Stream.concat(first.stream(), second.stream());
    }

    /**
     * @param text the result of {@link #text}
     * @throws IllegalArgumentException if the text is malformed
     */
    public static Homes of(WholeDatabases pinned, String text) {
        String[] parts = text.split("/", -1);
        if (parts.length != 1 && parts.length != 4) {
            throw new IllegalArgumentException("malformed change of placement rules");
        }
        Change change = parts.length == 1
                ? null
                : new Change(PlacementRules.parse(parts[1]), Integer.parseInt(parts[2]), SlotSet.parse(parts[3]));
        return new Homes(pinned, PlacementRules.parse(parts[0]), change, text);
    }

    /** Returns the placement rules as ASCII text without spaces. It is empty if there are none. */
    public String text() {
        return text;
    }

    /** Returns a {@link #text} that gives the same home slots to the keys that a filter's rules cover. */
    public String text(PlacementRules.Filter filter) {
        String[] parts = text.split("/", -1);
        parts[0] = rules.only(filter).toString();
        if (change != null) {
            parts[1] = change.next.only(filter).toString();
        }
        return String.join("/", parts);
    }

    /** Returns a checksum of the {@link #text}. */
    public int digest() {
        return digest;
    }

    /** Whether keys are on their way to other shards because the rules change. */
    public boolean isChanging() {
        return change != null;
    }

    /** Whether a slot is the home of the rule that is changing, so that its keys may be on several shards. */
    public boolean isPivot(int slot) {
        return change != null && change.pivot == slot;
    }

    public WholeDatabases pinned() {
        return pinned;
    }

    /** Returns the rules, without those of pinned databases. A change counts when it is complete. */
    public PlacementRules rules() {
        return rules;
    }

    private @Nullable Database database(int db) {
        int number = db == HIDDEN ? 0 : db;
        return number >= 0 && number < databases.length ? databases[number] : null;
    }

    /** Whether any key of a database may have another home than its hash slot. */
    public boolean hasRules(int db) {
        return database(db) != null;
    }

    /** Returns the home slot of a key whose hash slot is known. */
    public int of(int db, int hashSlot, long key, int length) {
        int slot = ofRule(db, key, length);
        return slot == NO_SLOT ? hashSlot : slot;
    }

    public int of(int db, Key key) {
        return of(db, key.slot(), key.address(), key.length());
    }

    public int of(int db, byte[] key) {
        try (NativeBuffer copy = NativeBuffer.copyOf(key)) {
            return of(db, Slots.of(copy.address(), key.length), copy.address(), key.length);
        }
    }

    /** Returns the home slot of a key with one character for each byte. */
    public int ofLatin1(int db, String key) {
        return of(db, key.getBytes(StandardCharsets.ISO_8859_1));
    }

    /** Returns the slot of the rule that applies to a key, or {@link #NO_SLOT}. */
    public int ofRule(int db, long key, int length) {
        Database database = database(db);
        if (database == null) {
            return NO_SLOT;
        }
        int slot = database.table.home(key, length);
        if (database.next == null) {
            return slot;
        }
        int next = database.next.home(key, length);
        return isSwitched(slot, next, key, length) ? next : slot;
    }

    /** Whether a change has given a key another home. */
    boolean isSwitched(int db, long key, int length) {
        Database database = database(db);
        return database != null
                && database.next != null
                && isSwitched(database.table.home(key, length), database.next.home(key, length), key, length);
    }

    private boolean isSwitched(int slot, int next, long key, int length) {
        if (slot == next || change == null) {
            return false;
        }
        int hashSlot = Slots.of(key, length);
        return change.applies(slot == NO_SLOT ? hashSlot : slot, next == NO_SLOT ? hashSlot : next);
    }

    /** Returns the home slot that all keys of a database share, or {@link #NO_SLOT}. */
    public int ofWhole(int db) {
        Database database = database(db);
        int slot = database == null ? NO_SLOT : database.table.homeOfAll();
        return database == null || database.next == null || database.next.homeOfAll() == slot ? slot : NO_SLOT;
    }

    /** Whether one rule covers all keys with some names. */
    public boolean keepsTogether(int db, PlacementRules.Names names) {
        return isWhole(db)
                || rules.of(db).stream().anyMatch(group -> group.names().covers(names));
    }

    public boolean isWhole(int db) {
        return ofWhole(db) != NO_SLOT;
    }

    /**
     * Returns the home slot of a script without KEYS: that of the rule for the empty key name, or else that of the
     * first argument under a rule, or {@link #NO_SLOT}.
     *
     * @param ruleOfArgument calls {@link #ofRule} for an argument, from 0 to {@code arguments - 1}
     */
    public int ofScript(int db, int arguments, IntUnaryOperator ruleOfArgument) {
        int slot = ofRule(db, 0, 0);
        for (int i = 0; i < arguments && slot == NO_SLOT; i++) {
            slot = ruleOfArgument.applyAsInt(i);
        }
        return slot;
    }

    /** Returns the home slots of a database's rules in ascending order. The array must not be changed. */
    public int[] slotsOfRules(int db) {
        Database database = database(db);
        return database == null ? NO_SLOTS : database.slots;
    }

    /** Whether some slots include the home of one of a database's rules. */
    public boolean hasRuleIn(int db, SlotSet homes) {
        for (int slot : slotsOfRules(db)) {
            if (homes.contains(slot)) {
                return true;
            }
        }
        return false;
    }

    /** Returns the hash slots in which the keys of some home slots may lie. */
    public SlotSet hashSlots(SlotSet homes) {
        for (int db = 0; db < databases.length; db++) {
            if (hasRuleIn(db, homes)) {
                return SlotSet.ALL;
            }
        }
        return homes;
    }

    /** Returns the hash slots in which one database's keys of some home slots may lie. */
    public SlotSet hashSlots(int db, SlotSet homes) {
        return hasRuleIn(db, homes) ? SlotSet.ALL : homes;
    }

    /** Selects the keys of some home slots. */
    public KeySelection select(SlotSet homes) {
        return new KeySelection(this, homes);
    }

    /** Selects the keys that the switched slots of a change give another home. */
    public KeySelection selectSwitched() {
        return new KeySelection(this, null);
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof Homes that && pinned.count() == that.pinned.count() && text.equals(that.text);
    }

    @Override
    public int hashCode() {
        return Objects.hash(pinned.count(), text);
    }
}
