package dev.torc.proxy.client;

import dev.torc.commands.call.spec.CommandFlag;
import dev.torc.commands.call.spec.CommandSpec;
import dev.torc.commands.call.spec.KeyPositions;
import dev.torc.protocol.reply.Errors;
import dev.torc.proxy.hotkeys.WrittenKeys;
import dev.torc.proxy.link.LinkTable;
import dev.torc.proxy.link.NodeLink;
import dev.torc.proxy.merge.Merges;
import dev.torc.proxy.resp.Answer;
import dev.torc.proxy.resp.CommandWords;
import dev.torc.proxy.resp.Encoder;
import dev.torc.proxy.topology.Placement;
import dev.torc.proxy.topology.Shard;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The transaction of one client, from MULTI to EXEC. The proxy queues the commands and sends them to their node in one
 * piece. So no other client's command comes between them, and no connection is tied up. All keys must be of one group,
 * unless the option split-multi allows a {@link SplitTransaction}.
 *
 * <p>WATCH needs a connection of its own until EXEC, DISCARD or UNWATCH, because a node keeps the watched keys for each
 * connection.
 *
 * <p>The proxy itself answers MULTI and QUEUED, so a command that the node refuses shows only at EXEC.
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

    private static final String FOR_WHICH_SHARD =
            "REGION FRESH or WAIT would ask only one shard (expected: outside of MULTI, or beside commands on keys)";

    private static final String NEW_SHARD = "a shard was added since MULTI (expected: the flush outside of MULTI)";

    private final ClientLoop loop;
    private final Client client;
    private final Encoder commands;
    private final KeyPositions positions = new KeyPositions();
    private final SplitTransaction parts = new SplitTransaction();
    private boolean open;

    /** Whether the option split-multi was on at MULTI. */
    private boolean maySplit;

    private boolean hasSeveralGroups;
    private boolean hasCommandWithoutKeys;
    private boolean writesToAllShards;

    /** Whether a queued command waits for other nodes, such as INVALIDATE. */
    boolean awaitsCluster;

    private boolean refused;
    private boolean readOnly;
    private boolean demandsFreshness;
    private int count;
    private int group = ClientRequest.ANY_GROUP;
    private int[] written = WrittenKeys.NONE;

    /** Connection that watches keys, or null if no key is watched. */
    private @Nullable NodeLink watch;

    private int watchedGroup;
    private int watchedKeys;

    /** The placement by which the latest group was found. */
    private Placement placement;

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
        return watch == null ? 0 : watchedKeys;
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
        boolean isKeyless = keys == ClientRequest.ANY_GROUP;
        boolean spans = hasSeveralGroups
                || !isKeyless && group != ClientRequest.ANY_GROUP && !placement.areTogether(keys, group) && !regrouped;
        String error = null;
        if (route == Route.REFUSED || route == Route.SUBSCRIBE || spec.has(CommandFlag.NO_MULTI)) {
            error = Errors.NOT_INSIDE_MULTI.text();
        } else if (route == Route.LOCAL && !HARMLESS.contains(spec.name())) {
            error = "ERR '" + spec.fullName().replace('|', ' ') + "' inside MULTI (expected: before MULTI)";
        } else if ((route == Route.ALL || route == Route.SCAN)
                && loop.placement().shards().size() > 1) {
            error = "ERR '" + spec.name() + "' inside MULTI (expected: commands on keys of one hash slot)";
        } else if (isForOtherServers(spec)) {
            error = "ERR '" + spec.fullName().replace('|', ' ')
                    + "' inside MULTI (expected: outside of it, because the servers are independent)";
        } else if (keys == KeyGroups.SEVERAL || spans && (watch != null || isKeyless || hasCommandWithoutKeys)) {
            // A command without keys belongs to no part, and may count on all before it.
            error = KeyGroups.crossSlot(loop.placement());
        } else if (spans && !maySplit) {
            error = KeyGroups.crossSlotInMulti(loop.placement());
        } else if (commands.length() + words.encodedLength() > BYTES_MAX) {
            error = Errors.TRANSACTION_TOO_LARGE.text();
        }
        if (error != null) {
            refused = true;
            client.refuse(error);
            return;
        }
        group = isKeyless ? group : keys;
        hasSeveralGroups = spans;
        hasCommandWithoutKeys |= isKeyless;
        writesToAllShards |= route == Route.ALL && spec.isWrite();
        if (maySplit) {
            parts.add(keys);
        }
        readOnly &= spec.isReadonly();
        demandsFreshness |= route == Route.READERS;
        if (loop.hotKeys() != null) {
            written = WrittenKeys.join(written, WrittenKeys.of(spec, words, positions));
        }
        loop.warmUp().forget(client, spec, words);
        count++;
        commands.all(words);
        client.queue().answer(Answer.QUEUED);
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
        NodeLink own = watch;
        if (own != null && mustWaitForWatch()) {
            return false;
        }
        if (refused) {
            discard();
            return client.refuse(Errors.EXEC_ABORTED);
        }
        if (writesToAllShards) {
            ShardCheck.Result shards = client.checkShards();
            if (shards == ShardCheck.Result.PENDING) {
                return false;
            }
            boolean hasFailed = shards == ShardCheck.Result.FAILED;
            if (hasFailed || loop.placement().shards().size() > 1) {
                discard();
                return client.refuse(Errors.execAborted(hasFailed ? ShardCheck.FAILURE : NEW_SHARD));
            }
        }
        if (demandsFreshness
                && group == ClientRequest.ANY_GROUP
                && loop.placement().shards().size() > 1) {
            discard();
            return client.refuse(Errors.execAborted(FOR_WHICH_SHARD));
        }
        notePlacement();
        if (regrouped && own == null) {
            discard();
            return client.refuse(Errors.execAborted("the proxy has changed to other pools or routes"));
        }
        boolean otherGroup = own != null
                && group != ClientRequest.ANY_GROUP
                && !placement.areTogether(group, watchedGroup)
                && !regrouped;
        if (own != null && (!reachesWatchedKeys(own) || otherGroup)) {
            discard();
            // The null array says that a watched key may have changed.
            return otherGroup
                    ? client.refuse(KeyGroups.crossSlot(loop.placement()))
                    : client.answer(new Answer(client.state().resp3).nullArray().bytes());
        }
        if (hasSeveralGroups && commands.isComplete()) {
            parts.send(client, commands, readOnly, this::newRequest);
            clear();
            return true;
        }
        ClientRequest request = newRequest();
        request.group = own == null ? group : watchedGroup;
        request.repliesBefore = count + 1;
        request.own = own;
        request.watched = own != null;
        watch = null;
        commands.command(1).word("EXEC");
        loop.dispatcher().send(client, request, commands);
        if (own != null) {
            client.waitForAll();
        }
        clear();
        return true;
    }

    /** Whether earlier replies are missing, or the watching connection has yet to follow a SELECT or HELLO. */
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

    private boolean reachesWatchedKeys(NodeLink link) {
        Shard shard = regrouped ? null : placement.shard(watchedGroup);
        return shard != null && shard.primary().equals(link.node()) && link.isUsable();
    }

    /** Runs WATCH. Returns false if the command must first wait for earlier replies. */
    boolean watch(CommandWords words, int keys) {
        if (open) {
            return client.refuse(Errors.WATCH_INSIDE_MULTI);
        }
        if (mustWaitForWatch()) {
            return false;
        }
        notePlacement();
        if (keys == KeyGroups.SEVERAL || watch != null && !placement.areTogether(keys, watchedGroup) && !regrouped) {
            return client.refuse(KeyGroups.crossSlot(loop.placement()));
        }
        NodeLink link = watch;
        if (link == null) {
            Shard shard = loop.placement().shard(keys);
            link = shard == null ? null : client.links().take(shard.primary(), client.linkKind());
            if (link == null && shard != null && client.links().lacksMemoryFor(shard.primary())) {
                return client.refuse("ERR " + LinkTable.NO_MEMORY);
            }
        }
        if (link == null) {
            return client.refuse(Errors.SLOT_NOT_SERVED);
        }
        watchedKeys = watchedKeys() + words.count() - 1;
        watch = link;
        watchedGroup = keys;
        ClientRequest request = new ClientRequest(client.queue());
        request.group = keys;
        request.own = link;
        request.keepsOwn = true;
        request.written = loop.hotKeys() == null ? null : WrittenKeys.NONE;
        loop.dispatcher().send(client, request, commands.all(words));
        client.waitForAll();
        return true;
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
        awaitsCluster = false;
        parts.clear();
        written = WrittenKeys.NONE;
        group = ClientRequest.ANY_GROUP;
        commands.clear();
    }
}
