package dev.torc.commands.feature.combinations;

import dev.torc.commands.call.AdmissionCheck;
import dev.torc.commands.call.Call;
import dev.torc.commands.call.CommandRegistry;
import dev.torc.commands.call.Locking;
import dev.torc.commands.call.Verdict;
import dev.torc.commands.call.client.KeptRequest;
import dev.torc.commands.call.client.Transaction;
import dev.torc.commands.call.environment.Cluster;
import dev.torc.commands.call.environment.ClusterView;
import dev.torc.commands.call.spec.AclCategory;
import dev.torc.commands.call.spec.CommandSpec;
import dev.torc.commands.call.spec.KeyPositions;
import dev.torc.commands.call.spec.SortOptions;
import dev.torc.commands.call.spec.Trait;
import dev.torc.commands.call.state.StateKey;
import dev.torc.commands.feature.combinations.Combination.Need;
import dev.torc.memory.Memory;
import dev.torc.memory.NativeBuffer;
import dev.torc.store.hashing.Hasher;
import dev.torc.store.notes.TransactionNotes;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Set;
import java.util.function.LongFunction;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Observes commands as they are admitted, so a blocking command counts even if it finds nothing. One per event loop.
 *
 * <p>A script is routed by its first key. Each key that it goes on to use is therefore recorded together with that one,
 * and the script's other keys need not be remembered. A script without keys is routed by the rule for the empty name,
 * which takes the place of its first key.
 */
public final class CombinationChecks {
    private static final StateKey<Call, CombinationChecks> KEY = new StateKey<>(CombinationChecks::new);

    /** A proxy's session can use these in ways that its shared connections to several shards cannot. */
    private static final Set<String> OF_SESSIONS = Set.of("swapdb", "client|tracking");

    /** A proxy with several shards answers these itself, or walks the shards for them. */
    private static final Set<String> OF_PROXIES = Set.of(
            "auth", "client", "cluster", "commandlog", "hello", "readonly", "readwrite", "scan", "select", "slowlog");

    private static final int SCRIPT_NAME_BYTES = 40;
    private static final long NO_KEY = 0;

    private final Call call;
    private final CommandRegistry registry;
    private final Combinations combinations;
    private final UsedKeys used = new UsedKeys();
    private final FrequentTransactions transactions;

    /** Copies of the latest script's first key, and of its digest or function name. */
    private final NativeBuffer firstKey = NativeBuffer.automatic(UsedKeys.NAME_BYTES);

    private final byte[] scriptName = new byte[SCRIPT_NAME_BYTES];
    private @Nullable CommandSpec script;
    private int scriptNameLength;
    private int scriptDb;
    private int firstKeyLength;
    private long firstKeyHash;
    private int firstKeyHome;

    private CombinationChecks(Call call) {
        this.call = call;
        this.registry = call.server().commands();
        this.combinations = Combinations.of(call.server());
        this.transactions = new FrequentTransactions(call, combinations);
    }

    /** Returns the check for requests and for the commands that EXEC runs. */
    public static AdmissionCheck ofCommands(Call call) {
        CombinationChecks checks = call.states().get(KEY);
        return checks.observing(checks::mayNeedOneShard, _ -> {
            checks.observeCommand();
            return Verdict.RUN;
        });
    }

    /** Returns the check for the commands of scripts. */
    public static AdmissionCheck inScripts(Call call) {
        CombinationChecks checks = call.states().get(KEY);
        return checks.observing(spec -> hasKeys(spec) || spec.name().equals("spublish"), checks::checkInScript);
    }

    /**
     * Records that the running script needs more than its keys on one shard, if the cluster has only one.
     *
     * @param cause a command's full name, or a script flag
     */
    public static void observeScript(Call call, Need need, String cause) {
        CombinationChecks checks = call.states().get(KEY);
        if (checks.hasOneShard()) {
            checks.used.clear();
            checks.record(call.db() == checks.scriptDb ? need : Need.SEVERAL_DATABASES, cause);
        }
    }

    private AdmissionCheck observing(Predicate<CommandSpec> applies, LongFunction<Verdict> observer) {
        return new AdmissionCheck() {
            @Override
            public boolean isOn() {
                return call.server().cluster() != null;
            }

            @Override
            public boolean appliesTo(CommandSpec spec) {
                return applies.test(spec);
            }

            @Override
            public Verdict check(Call checked, long hash, Context context) {
                return observer.apply(hash);
            }
        };
    }

    private static boolean hasKeys(CommandSpec spec) {
        return !spec.keySpecs().isEmpty() || spec.hasMovableKeys();
    }

    private boolean mayNeedOneShard(CommandSpec spec) {
        boolean hasSeveral = (hasKeys(spec) && registry.locking(spec) != Locking.KEY) || spec.mayTouchUnnamedKeys();
        return spec.name().equals("exec")
                || OF_SESSIONS.contains(spec.fullName())
                || failsInsideMulti(spec)
                || (hasSeveral
                        && !spec.has(Trait.DIVISIBLE)
                        && !spec.isAdmin()
                        && !spec.name().equals("watch"));
    }

    /** Whether a proxy with several shards cannot run a command in a transaction. */
    private static boolean failsInsideMulti(CommandSpec spec) {
        boolean isForAll =
                spec.tips().contains("request_policy:all_shards") || spec.tips().contains("request_policy:all_nodes");
        boolean isDivided =
                spec.in(AclCategory.KEYSPACE) || spec.has(Trait.INVALIDATES) || spec.has(Trait.IN_EACH_PART);
        return OF_PROXIES.contains(
                        Objects.requireNonNullElse(spec.container(), spec).name())
                || (isForAll
                        && !isDivided
                        && !spec.name().equals("ping")
                        && !spec.name().equals("info"));
    }

    private boolean hasOneShard() {
        return call.server().cluster() instanceof Cluster cluster
                && cluster.view().shards().size() == 1;
    }

    private void observeCommand() {
        CommandSpec spec = call.spec();
        if (registry.isScript(spec)) {
            beginScript();
        }
        if (!hasOneShard()) {
            return;
        }
        if (!hasKeys(spec)) {
            observeSession(spec);
            return;
        }
        if (call.client().transaction() != null) {
            return; // it is only being queued, and may run in another database
        }
        if (observeOtherDatabase()) {
            return;
        }
        KeyPositions keys = call.keys();
        if (keys.count() > 1 || (keys.count() == 1 && spec.mayTouchUnnamedKeys())) {
            used.clear();
            observeKeys(call.hash(keys.position(0)));
        }
    }

    /**
     * Records the key that MOVE or COPY gives to another database, in both databases.
     *
     * @return whether no rule can help the command, so that its keys need none
     */
    private boolean observeOtherDatabase() {
        boolean isCopy = call.spec().name().equals("copy");
        int at = call.spec().name().equals("move") ? 2 : 0;
        for (int i = 3; isCopy && i + 1 < call.count(); i++) {
            at = call.is(i, "db") ? i + 1 : at;
        }
        long db = at > 0 && call.isInteger(at) ? call.integer(at) : -1;
        if (db < 0
                || db >= call.server().databases()
                || db == call.db()
                || call.server().areApart(call.db(), (int) db)) {
            return false;
        }
        used.clear();
        if (isCopy && Hasher.slot(call.hash(1)) != Hasher.slot(call.hash(2))) {
            record(Need.ONLY_SHARD, "copy to another slot and database");
            return true;
        }
        int key = isCopy ? 2 : 1;
        used.addKeyAndTag(call.address(key), call.length(key));
        record(call.db(), Need.NO_RULE, call.spec().fullName());
        record((int) db, Need.NO_RULE, call.spec().fullName());
        return false;
    }

    private void observeSession(CommandSpec spec) {
        Transaction transaction = call.client().transaction();
        String cause = null;
        if (spec.name().equals("exec")) {
            if (transaction != null && !transaction.isAborted()) {
                transactions.observe(transaction, used);
                cause = isTooLarge(transaction)
                        ? "multi of over " + (TransactionNotes.COMMAND_BYTES_MAX >> 20) + " MB"
                        : null;
            }
        } else if (transaction != null && failsInsideMulti(spec)) {
            cause = spec.fullName() + " inside multi";
        } else if (OF_SESSIONS.contains(spec.fullName())) {
            cause = spec.name().equals("tracking") ? unsharedTracking() : spec.name();
        }
        if (cause != null && call.client().hosted() != null) {
            used.clear();
            record(Need.ONLY_SHARD, cause);
        }
    }

    private static boolean isTooLarge(Transaction transaction) {
        if (transaction.bytes() <= TransactionNotes.COMMAND_BYTES_MAX) {
            return false;
        }
        int slot = Hasher.slot(KeptRequest.keyHash(transaction.first()));
        for (long at = transaction.first(); at != 0; at = KeptRequest.next(at)) {
            if (KeptRequest.keyHash(at) == 0 || Hasher.slot(KeptRequest.keyHash(at)) != slot) {
                return true;
            }
        }
        return false;
    }

    private @Nullable String unsharedTracking() {
        for (int i = 3; i < call.count(); i++) {
            if (call.is(i, "redirect")) {
                return "client tracking redirect";
            }
        }
        return call.is(2, "on") && call.client().protocol() == 2 ? "client tracking without resp3" : null;
    }

    private void beginScript() {
        script = call.spec();
        scriptDb = call.db();
        boolean hasSource = script.name().equals("eval") || script.name().equals("eval_ro");
        scriptNameLength = hasSource ? 0 : Math.min(call.length(1), SCRIPT_NAME_BYTES);
        Memory.copy(call.address(1), scriptName, 0, scriptNameLength);
        firstKeyLength = 0;
        firstKeyHash = NO_KEY;
        if (call.keys().count() > 0) {
            int first = call.keys().position(0);
            firstKeyHash = call.hash(first);
            firstKeyHome = call.home(first);
            firstKeyLength = Math.min(call.length(first), UsedKeys.NAME_BYTES);
            Memory.copy(call.address(first), firstKey.address(), firstKeyLength);
        }
    }

    private Verdict checkInScript(long hash) {
        CommandSpec spec = call.spec();
        if (spec.name().equals("spublish")) {
            if (Hasher.slot(call.hash(1)) != Hasher.slot(firstKeyHash)) {
                observeScript(call, Need.ONLY_SHARD, spec.name());
            }
            return Verdict.RUN;
        }
        boolean isFirstKey = hash == firstKeyHash && registry.locking(spec) == Locking.KEY;
        if ((isFirstKey && !spec.mayTouchUnnamedKeys() && call.db() == scriptDb)
                || call.keys().count() == 0) {
            return Verdict.RUN;
        }
        if (hasOneShard()) {
            observeInScript();
            return Verdict.RUN;
        }
        return call.db() == scriptDb ? checkUndeclaredKeys() : Verdict.RUN;
    }

    /** Refuses a key of another shard as the slot check would, but names the missing rule. No proxy sees such a key. */
    private Verdict checkUndeclaredKeys() {
        ClusterView view = Objects.requireNonNull(call.server().cluster()).view();
        KeyPositions keys = call.keys();
        for (int i = 0; i < keys.count(); i++) {
            int key = keys.position(i);
            if (!view.has(call.home(key))) {
                List<NamePattern> both = List.of(
                        firstKeyLength == 0
                                ? NamePattern.key("")
                                : Refusals.patternOf(firstKey.address(), firstKeyLength),
                        Refusals.patternOf(call.address(key), call.length(key)));
                Combination refused = new Combination(
                        call.db(),
                        Need.ONE_SHARD,
                        both,
                        command(call.spec().fullName()),
                        UsedKeys.describe(call.client()));
                Refusals.of(call.server()).addOwn(refused);
                return Verdict.refuse("ERR Script attempted to access a non local key in a cluster node"
                        + " (CROSSSLOT). Run: " + refused.remedy());
            }
            if (firstKeyHash != NO_KEY && call.home(key) != firstKeyHome) {
                used.clear();
                used.addKey(firstKey.address(), firstKeyLength);
                used.addKey(call.address(key), call.length(key));
                record(Need.BY_CHANCE);
            }
        }
        return Verdict.RUN;
    }

    private void observeInScript() {
        if (observeOtherDatabase()) {
            return;
        }
        used.clear();
        if (call.db() != scriptDb) {
            record(Need.SEVERAL_DATABASES);
        } else {
            used.addKey(firstKey.address(), firstKeyLength);
            observeKeys(firstKeyHash);
        }
    }

    /** Records the command's keys together with those in {@link #used}, unless all have the given hash. */
    private void observeKeys(long firstHash) {
        KeyPositions keys = call.keys();
        for (int i = 0; i < keys.count(); i++) {
            used.addKey(call.address(keys.position(i)), call.length(keys.position(i)));
        }
        if (call.spec().mayTouchUnnamedKeys()
                && call.spec().name().startsWith("sort")
                && SortOptions.leadToOtherKeys(call)) {
            used.clear();
            record(Need.DATABASE);
            return;
        }
        if (used.areKnown(combinations.table(), call.db(), Need.ONE_SHARD)) {
            return;
        }
        boolean isOneKey = true;
        boolean isOneSlot = true;
        for (int i = 0; i < keys.count(); i++) {
            long hash = call.hash(keys.position(i));
            isOneKey &= hash == firstHash;
            isOneSlot &= Hasher.slot(hash) == Hasher.slot(firstHash);
        }
        if (!isOneSlot || firstHash == NO_KEY) {
            record(Need.ONE_SHARD);
        } else if (!isOneKey && record(Need.ONE_SLOT)) {
            used.keepTagged();
            if (!used.isEmpty()) {
                record(Need.HASH_TAG);
            }
        }
    }

    /** Returns whether the combination is new. */
    private boolean record(Need need) {
        return record(need, call.spec().fullName());
    }

    private boolean record(Need need, String cause) {
        return record(call.db(), need, cause);
    }

    private boolean record(int db, Need need, String cause) {
        CombinationTable table = combinations.table();
        if (!need.isOfCommand() && used.areKnown(table, db, need)) {
            return false;
        }
        Combination seen = used.toCombination(db, need, command(cause), call.client());
        Combination added = need.isOfCommand() ? table.toAdd(seen) : seen;
        if (added != null) {
            combinations.add(added);
        }
        return added != null;
    }

    /** Describes the command, such as {@code BRPOP} or {@code HSET in EVALSHA 1f3c...}. */
    private String command(String cause) {
        String own = cause.replace('|', ' ').toUpperCase(Locale.ROOT);
        if (script == null || (!call.inScript() && !registry.isScript(call.spec()))) {
            return own;
        }
        String name = new String(scriptName, 0, scriptNameLength, StandardCharsets.ISO_8859_1);
        String outer = (script.name().toUpperCase(Locale.ROOT) + " " + name).strip();
        return cause.equals(script.fullName()) ? outer : own + " in " + outer;
    }
}
