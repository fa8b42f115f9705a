package dev.torc.proxy.client;

import dev.torc.commands.call.spec.CommandFlag;
import dev.torc.commands.call.spec.CommandSpec;
import dev.torc.commands.call.spec.KeyPositions;
import dev.torc.protocol.reply.Errors;
import dev.torc.proxy.hotkeys.WrittenKeys;
import dev.torc.proxy.link.LinkTable;
import dev.torc.proxy.link.NodeLink;
import dev.torc.proxy.merge.Merge;
import dev.torc.proxy.merge.Merges;
import dev.torc.proxy.resp.Answer;
import dev.torc.proxy.resp.CommandWords;
import dev.torc.proxy.resp.Encoder;
import dev.torc.proxy.resp.Resp;
import dev.torc.proxy.topology.Placement;
import dev.torc.proxy.topology.Shard;
import dev.torc.store.hashing.Homes;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The transaction of one client, from WATCH or MULTI to EXEC. The proxy queues the commands. If all keys are of one
 * group, it sends them to their node in one piece, so no other client's command comes between them, and no connection
 * is tied up. Otherwise EXEC starts a {@link CrossShardTransaction}, or with the option split-multi a
 * {@link SplitTransaction}.
 *
 * <p>A command that Redis would queue gets QUEUED here too, and a refusal shows only at EXEC. Some clients stay inside
 * MULTI for good after any other reply.
 */
final class Transaction {
    /** Most bytes of commands that a client may queue. */
    private static final int BYTES_MAX = 64 << 20;

    /**
     * Commands that a node may run in a transaction although the proxy normally answers them. Others would change the
     * shared connection: SELECT would send other clients to another database, and CLIENT REPLY would mix up their
     * replies.
     */
    private static final Set<String> HARMLESS = Set.of("ping", "echo", "info", "role", "unwatch");

    private static final int ENCODED_EXEC_BYTES = "*1\r\n$4\r\nEXEC\r\n".length();

    private static final String FOR_WHICH_SHARD =
            "REGION FRESH or WAIT would ask only one shard (expected: outside of MULTI, or beside commands on keys)";

    private static final String NEW_SHARD =
            "a shard was added since MULTI (expected: commands for all shards outside of MULTI)";

    private final ClientLoop loop;
    private final Client client;
    private final KeyPositions positions = new KeyPositions();
    private final SplitTransaction parts = new SplitTransaction();
    private Encoder commands;
    private boolean open;

    /** Whether the option split-multi was on at MULTI. */
    private boolean maySplit;

    private boolean hasSeveralGroups;
    private boolean hasCommandWithoutKeys;
    private boolean writesToAllShards;
    private boolean hasReads;

    /** Whether a command concerns all shards, and becomes a command in each part. */
    private boolean needsAllShards;

    /** Whether a command concerns all shards, but cannot be divided. */
    private boolean needsOneShard;

    /** Whether a single command needs parts even if there is only one shard. */
    private boolean hasSpanningCommand;

    /** The error for EXEC, because the proxy cannot run a queued command; or null. */
    private @Nullable String problem;

    /** Whether a queued command waits for other nodes, such as INVALIDATE. */
    boolean awaitsCluster;

    private boolean refused;
    private boolean readOnly;
    private boolean demandsFreshness;
    private int count;
    private int group = ClientRequest.ANY_GROUP;
    private int[] written = WrittenKeys.NONE;

    /** Null if no key is watched. */
    private @Nullable Watches watch;

    /** The placement by which the latest group was found. */
    private Placement placement;

    /** The placement rules at MULTI. */
    private Homes homes = Homes.NONE;

    /** Whether a reload has changed the groups since the first key was watched or queued. EXEC then runs nothing. */
    private boolean regrouped;

    Transaction(ClientLoop loop, Client client) {
        this.loop = loop;
        this.client = client;
        this.placement = loop.placement();
        this.commands = new Encoder(loop.memory().pool());
    }

    static boolean controls(CommandSpec spec) {
        return switch (spec.fullName()) {
            case "multi", "exec", "discard", "watch", "quit", "reset" -> true;
            default -> false;
        };
    }

    boolean isOpen() {
        return open;
    }

    /**
     * Whether keys are watched. What the client reads meanwhile decides whether EXEC is right, so it must come from the
     * nodes.
     */
    boolean isWatching() {
        return watch != null;
    }

    /** Returns how many keys WATCH has named. */
    int watchedKeys() {
        return watch == null ? 0 : watch.keys();
    }

    /** Returns how many commands MULTI has queued; -1 outside of MULTI. */
    int queuedCommands() {
        return open ? count : -1;
    }

    int queuedBytes() {
        return commands.length();
    }

    /** Returns the memory that the queued commands take. */
    int queuedCapacity() {
        return commands.capacity() + parts.capacity();
    }

    /** Remembers that a command was refused instead of queued. EXEC will then fail. */
    void refused() {
        refused |= open;
    }

    boolean begin() {
        if (open) {
            return client.refuse(Errors.NESTED_MULTI);
        }
        open = true;
        homes = loop.placement().homes();
        maySplit = loop.settings().splitsMulti();
        readOnly = true;
        demandsFreshness = false;
        commands.command(1).word("MULTI");
        return client.answer(Answer.OK);
    }

    private void notePlacement() {
        boolean hasKeys = group != ClientRequest.ANY_GROUP || watch != null;
        regrouped = hasKeys && (regrouped || !loop.placement().hasGroupsOf(placement));
        placement = loop.placement();
    }

    void add(CommandSpec spec, Route route, CommandWords words, int keys) {
        notePlacement();
        if (spec.has(CommandFlag.NO_MULTI) || commands.length() + words.encodedLength() > BYTES_MAX) {
            refused = true;
            client.refuse(spec.has(CommandFlag.NO_MULTI) ? Errors.NOT_INSIDE_MULTI : Errors.TRANSACTION_TOO_LARGE);
            return;
        }
        boolean isForAllShards = canSpanShards() && TransactionParts.isForAllShards(spec);
        if (problem == null && !isForAllShards) {
            problem = problemOf(spec, route, words, keys);
        }
        boolean isKeyless = keys == ClientRequest.ANY_GROUP;
        if (isForAllShards && route != Route.ALL || keys == KeyGroups.SEVERAL) {
            hasSpanningCommand = true;
        } else if (!isKeyless) {
            hasSeveralGroups |= group != ClientRequest.ANY_GROUP && !placement.areTogether(keys, group) && !regrouped;
            group = keys;
        }
        hasCommandWithoutKeys |= isKeyless;
        writesToAllShards |= route == Route.ALL && spec.isWrite();
        needsAllShards |= isForAllShards;
        needsOneShard |= (route == Route.ALL || route == Route.SCAN) && !isForAllShards;
        if (maySplit) {
            parts.add(keys);
        }
        readOnly &= spec.isReadonly();
        hasReads |= spec.isReadonly();
        demandsFreshness |= route == Route.READERS;
        if (loop.hotKeys() != null) {
            written = WrittenKeys.join(written, WrittenKeys.of(spec, words, positions));
        }
        loop.warmUp().forget(client, spec, words);
        count++;
        commands.all(words);
        client.queue().answer(Answer.QUEUED);
    }

    private boolean canSpanShards() {
        return placement.isCluster()
                && placement.connected().size() == placement.shards().size();
    }

    /** Returns the error for EXEC if the proxy cannot run a command in a transaction, or else null. */
    private @Nullable String problemOf(CommandSpec spec, Route route, CommandWords words, int keys) {
        if (keys == KeyGroups.SEVERAL) {
            if (route != Route.SPLIT) {
                return CrossSlot.report(client, spec, words);
            }
            return KeySplit.isComplete(spec, words) ? null : aborted(spec, "lacks a value");
        }
        if (route == Route.REFUSED
                || route == Route.SUBSCRIBE
                || route == Route.LOCAL && !HARMLESS.contains(spec.name())) {
            return aborted(spec, "inside MULTI (expected: before MULTI)");
        }
        if ((route == Route.ALL || route == Route.SCAN) && placement.shards().size() > 1) {
            return aborted(spec, "inside MULTI would reach only one shard (expected: outside of MULTI)");
        }
        return isForOtherServers(spec)
                ? aborted(spec, "inside MULTI (expected: outside of it, because the servers are independent)")
                : null;
    }

    private static String aborted(CommandSpec spec, String why) {
        return Errors.execAborted("'" + spec.fullName().replace('|', ' ') + "' " + why);
    }

    /** Whether a command in the transaction concerns all servers, but would reach only the one that has the keys. */
    private boolean isForOtherServers(CommandSpec spec) {
        return (spec.name().equals("publish") || Merges.isPassedOn(spec))
                && placement.connected().size() < placement.shards().size();
    }

    /** Runs EXEC. Returns false if the command must first wait for earlier replies. */
    boolean execute() {
        if (!open) {
            return client.refuse(Errors.EXEC_WITHOUT_MULTI);
        }
        if (watch != null && mustWaitForWatch()) {
            return false;
        }
        if (refused || problem != null) {
            String error = refused ? Errors.EXEC_ABORTED.text() : Objects.requireNonNull(problem);
            discard();
            return client.refuse(error);
        }
        if (writesToAllShards) {
            ShardCheck.Result shards = client.checkShards();
            if (shards == ShardCheck.Result.PENDING) {
                return false;
            }
            if (shards == ShardCheck.Result.FAILED) {
                discard();
                return client.refuse(Errors.execAborted(ShardCheck.FAILURE));
            }
        }
        notePlacement();
        if (placement.shards().size() > 1 && (needsOneShard || needsAllShards && !canSpanShards())) {
            discard();
            return client.refuse(Errors.execAborted(NEW_SHARD));
        }
        hasSpanningCommand |= needsAllShards && placement.shards().size() > 1;
        if (regrouped && watch == null) {
            discard();
            return client.refuse(Errors.execAborted("the proxy has changed to other pools or routes"));
        }
        if (watch != null && (regrouped || !watch.areIntact(placement))) {
            discard();
            // The null array says that a watched key may have changed.
            return client.answer(new Answer(client.state().resp3).nullArray().bytes());
        }
        int anyGroup = group == ClientRequest.ANY_GROUP && watch != null
                ? watch.groups().iterator().next()
                : group;
        boolean spans = hasSeveralGroups || hasSpanningCommand || watch != null && !watch.areWith(anyGroup, placement);
        if (demandsFreshness
                && (spans || group == ClientRequest.ANY_GROUP)
                && placement.shards().size() > 1) {
            discard();
            return client.refuse(Errors.execAborted(FOR_WHICH_SHARD));
        }
        if (spans && commands.isComplete()) {
            return executeInParts();
        }
        ClientRequest request = newRequest();
        request.group = anyGroup;
        request.repliesBefore = count + 1;
        request.isSeparable = hasRules(homes) || hasRules(placement.homes());
        if (watch != null) {
            request.own =
                    watch.take(Objects.requireNonNull(placement.shard(anyGroup)).primary());
            request.watched = true;
            unwatch();
        }
        commands.command(1).word("EXEC");
        loop.dispatcher().send(client, request, commands);
        // If rules or a split have moved its keys, the EXEC is repeated, and later commands must not overtake it.
        if (request.watched || needsAllShards || !homes.equals(placement.homes())) {
            client.waitForAll();
        }
        clear();
        return true;
    }

    private boolean hasRules(Homes some) {
        return some.hasRules(client.state().database);
    }

    private boolean executeInParts() {
        // A command without keys belongs to no part, and may count on all before it.
        if (maySplit && watch == null && !hasSpanningCommand && !hasCommandWithoutKeys) {
            parts.send(client, commands, readOnly, this::newRequest);
            clear();
            return true;
        }
        if (!placement.isCluster()) {
            discard();
            return client.refuse(maySplit ? KeyGroups.crossSlot(placement) : KeyGroups.crossSlotInMulti(placement));
        }
        if (client.mustWaitForAll()) {
            return false;
        }
        ClientRequest request = newRequest();
        request.group = Math.max(group, 0);
        client.queue().add(request);
        client.waitForAll();
        // Nodes do not track what is read on the parts' connections.
        Runnable afterReply = hasReads && client.tracking().isOn() ? client.tracking()::allChanged : () -> {};
        CrossShardTransaction started = new CrossShardTransaction(client, request, commands, watch, afterReply);
        commands = new Encoder(loop.memory().pool());
        watch = null;
        clear();
        started.start();
        return true;
    }

    /**
     * Routes a WATCH, EXEC or divisible command again before it is repeated, because a placement rule may have given
     * its keys another group, or the only shard may have been split. Other commands follow the node's redirect instead.
     *
     * @return false if the keys have been separated
     */
    boolean regroup(ClientRequest request) {
        Placement now = loop.placement();
        Set<Integer> groups = loop.transactionReader().groupsOf(client, request);
        if (groups.isEmpty() || groups.equals(Set.of(request.group))) {
            return true;
        }
        int first = groups.iterator().next();
        if (groups.size() > 1 || first == KeyGroups.SEVERAL) {
            return now.shards().size() == 1;
        }
        if (request.keepsOwn) {
            request.group = first;
        } else if (now.shard(first) instanceof Shard shard) {
            request.redirect = shard.primary(); // the old group still tells which later requests it must precede
        }
        return true;
    }

    /** Repeats a request whose keys have been separated, as a transaction. The client has no other one in flight. */
    void repeatAcrossShards(ClientRequest request) {
        Encoder queued = new Encoder(loop.memory().pool());
        long start = request.address();
        long end = start + request.length();
        if (request.isExec) {
            queued.appendCopy(start, request.length() - ENCODED_EXEC_BYTES);
        } else {
            for (int i = 0; i < request.repliesBefore; i++) { // ASKING or CLIENT CACHING
                start += Resp.lengthOf(start, end);
            }
            queued.command(1).word("MULTI").appendCopy(start, (int) (end - start));
        }
        if (!queued.isComplete()) {
            queued.clear();
            client.evict("there is no memory for its request");
            return;
        }
        client.waitForAll();
        Runnable afterReply = client.tracking().isOn() ? client.tracking()::allChanged : () -> {};
        loop.later(0, new CrossShardTransaction(client, request, queued, null, afterReply)::start);
    }

    /** Whether earlier replies are missing, or a watching connection has yet to follow a SELECT or HELLO. */
    private boolean mustWaitForWatch() {
        if (client.mustWaitForAll()) {
            return true;
        }
        boolean isSwitching = watch != null && watch.switchTo(client.linkKind(), client::nodeIsReady);
        if (isSwitching) {
            client.waitForNode();
        }
        return isSwitching;
    }

    private ClientRequest newRequest() {
        ClientRequest request = new ClientRequest(client.queue());
        request.isExec = true;
        request.readOnly = readOnly;
        request.written = loop.hotKeys() == null ? null : written;
        return request;
    }

    /** Runs WATCH. Returns false if the command must first wait for earlier replies. */
    boolean watch(CommandSpec spec, CommandWords words, KeyGroups groups) {
        if (open) {
            return client.refuse(Errors.WATCH_INSIDE_MULTI);
        }
        if (mustWaitForWatch()) {
            return false;
        }
        notePlacement();
        int keys = groups.of(spec, words, client);
        boolean spans = keys == KeyGroups.SEVERAL || watch != null && !watch.areWith(keys, placement) && !regrouped;
        if (spans && !placement.isCluster()) {
            return client.refuse(KeyGroups.crossSlot(placement));
        }
        Watches watches = watch == null ? new Watches() : watch;
        watch = watches;
        watches.begin(words.count() - 1);
        if (keys == KeyGroups.SEVERAL) {
            KeySplit split = new KeySplit(client, spec, words, groups);
            while (split.next()) {
                watch(watches, split.group(), split.encode(commands), split.merge());
            }
        } else {
            watch(watches, keys, commands.all(words), null);
        }
        if (watches.groups().isEmpty()) {
            unwatch();
        }
        if (!client.queue().isEmpty()) {
            client.waitForAll();
        }
        return true;
    }

    private void watch(Watches watches, int keys, Encoder command, @Nullable Merge merge) {
        ClientRequest request = new ClientRequest(client.queue());
        request.group = keys;
        request.keepsOwn = true;
        request.isSeparable = hasRules(placement.homes());
        request.merge = merge;
        request.written = loop.hotKeys() == null ? null : WrittenKeys.NONE;
        Shard shard = placement.shard(keys);
        request.own = shard == null ? null : watches.linkFor(client, keys, shard);
        if (request.own != null) {
            loop.dispatcher().send(client, request, command);
            return;
        }
        command.clear();
        watches.breakOff();
        client.queue().add(request);
        if (shard != null && client.links().lacksMemoryFor(shard.primary())) {
            client.queue().conclude(request, "ERR " + LinkTable.NO_MEMORY);
        } else {
            client.queue().conclude(request, Errors.SLOT_NOT_SERVED.text());
        }
    }

    /** Returns the connection for a WATCH that is repeated, or null if there is none. */
    @Nullable NodeLink linkToWatch(int keys) {
        return watch != null && loop.placement().shard(keys) instanceof Shard shard
                ? watch.linkFor(client, keys, shard)
                : null;
    }

    /** Makes EXEC reply as if a key had changed, because a WATCH has reached no node. */
    void missedWatch() {
        if (watch != null) {
            watch.breakOff();
        }
    }

    /** Stops watching keys, for UNWATCH or because a transaction is not executed. */
    void unwatch() {
        if (watch != null) {
            watch.close();
            watch = null;
        }
    }

    /** Drops the transaction and its queued commands. */
    void discard() {
        unwatch();
        clear();
    }

    private void clear() {
        open = false;
        refused = false;
        count = 0;
        hasSeveralGroups = false;
        hasCommandWithoutKeys = false;
        writesToAllShards = false;
        hasReads = false;
        needsAllShards = false;
        needsOneShard = false;
        hasSpanningCommand = false;
        problem = null;
        awaitsCluster = false;
        parts.clear();
        written = WrittenKeys.NONE;
        group = ClientRequest.ANY_GROUP;
        commands.clear();
    }
}
