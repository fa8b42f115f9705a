package dev.torc.proxy.client;

import dev.torc.commands.call.spec.CommandSpec;
import dev.torc.commands.call.spec.CommandTable;
import dev.torc.commands.call.spec.Rejection;
import dev.torc.commands.call.spec.Trait;
import dev.torc.commands.feature.scripting.RunningScripts;
import dev.torc.commands.feature.users.User;
import dev.torc.commands.feature.users.UserCheck;
import dev.torc.protocol.reply.Errors;
import dev.torc.proxy.hotkeys.HotKeys;
import dev.torc.proxy.hotkeys.WrittenKeys;
import dev.torc.proxy.link.LinkKind;
import dev.torc.proxy.link.LinkTable;
import dev.torc.proxy.link.NodeLink;
import dev.torc.proxy.link.Request;
import dev.torc.proxy.link.Term;
import dev.torc.proxy.merge.Merges;
import dev.torc.proxy.resp.Answer;
import dev.torc.proxy.resp.CommandWords;
import dev.torc.proxy.resp.Encoder;
import dev.torc.proxy.resp.MultiFetch;
import dev.torc.proxy.resp.Resp;
import dev.torc.proxy.topology.NodeAddress;
import dev.torc.proxy.topology.Placement;
import dev.torc.proxy.topology.Shard;
import dev.torc.proxy.zone.ReadOrder;
import dev.torc.server.hosting.LocalHosting;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** Routes each command to the nodes that own its keys. One per event loop. */
final class Dispatcher {
    /**
     * Settings that clients may read by CONFIG GET, because libraries and tools ask for them. Others may hold the
     * nodes' passwords, which the proxy's clients do not have.
     */
    private static final Set<String> SETTINGS_SHOWN = Set.of(
            "appendonly",
            "databases",
            "maxclients",
            "maxmemory",
            "maxmemory-policy",
            "notify-keyspace-events",
            "proto-max-bulk-len",
            "replica-read-only",
            "save",
            "slave-read-only",
            "timeout");

    /** What an operator needs to inspect an isolated proxy. */
    private static final Set<String> SERVED_IN_ISOLATION = Set.of("auth", "hello", "info", "client", "slowlog", "quit");

    /** Most unread replies in bytes with which a client still gets the values of {@link HotKeys}. */
    private static final int HOT_UNREAD_MAX = 64 << 10;

    private final ClientLoop loop;
    private final CommandTable<Boolean> commands;
    private final Route[] routes;

    /** By command index, whether a node executes nothing else on the connection until other nodes have confirmed. */
    private final boolean[] awaitsCluster;

    /** By command index, whether it runs a script that may write. */
    private final boolean[] runsScript;

    private final CommandWords words;
    private final UserCheck rights = new UserCheck();
    private final KeyGroups keys = new KeyGroups();
    private final Encoder encoder;
    private final LocalCommands local;
    private final Splitter splitter;
    private final KeyScans scans;
    private final AdminCommands admin;
    private boolean isSendingApart;

    Dispatcher(ClientLoop loop) {
        this.loop = loop;
        this.commands = loop.proxy().commands();
        this.words = new CommandWords(loop.requests());
        this.encoder = new Encoder(loop.memory().pool());
        this.local = new LocalCommands(loop);
        this.routes = Route.of(commands, LocalCommands.NAMES);
        this.awaitsCluster = new boolean[routes.length];
        this.runsScript = new boolean[routes.length];
        for (CommandSpec spec : commands.all()) {
            runsScript[spec.index()] = spec.group().equals("scripting") && spec.hasMovableKeys() && !spec.isReadonly();
            awaitsCluster[spec.index()] = awaitsCluster(spec);
            spec.subcommands().forEach(sub -> awaitsCluster[sub.index()] = awaitsCluster(sub));
        }
        this.splitter = new Splitter(loop, this);
        this.scans = new KeyScans(loop);
        this.admin = new AdminCommands(loop, splitter);
    }

    private static boolean awaitsCluster(CommandSpec spec) {
        return Merges.isPassedOn(spec)
                || spec.isWrite() && spec.has(Trait.WAITS_FOR_THREADS)
                || Set.of("acl|setuser", "acl|deluser", "config|set", "torc|placement")
                        .contains(spec.fullName());
    }

    /**
     * Runs or forwards a command.
     *
     * @param input where the parsed input begins
     * @return false if the command must be repeated once the client's reason to wait has gone
     */
    boolean dispatch(Client client, int command, long input) {
        if (client.queue().isOrderAtRisk()) {
            client.waitForAll();
            return false;
        }
        words.turnTo(command, input);
        CommandSpec spec = commands.resolve(words);
        if (spec != null && couldOvertakeRead(client, spec)) {
            client.waitForAll();
            return false;
        }
        client.activity().lastCommand = spec;
        if (spec == null && (words.is(0, "post") || words.is(0, "host:"))) {
            // guards against cross-protocol scripting, as Redis does
            client.breakOff("a web page made a browser talk to this port");
            return true;
        }
        if (loop.proxy().isIsolated() && SERVED_IN_ISOLATION.stream().noneMatch(name -> words.is(0, name))) {
            client.closeAfterReplies();
            return client.refuse("CLUSTERDOWN " + ProxyState.ISOLATED);
        }
        String refusal = refusal(client, spec);
        if (refusal == null && spec != null && loop.placement().isMemcached() && !isServedBeforeMemcached(spec)) {
            refusal = "ERR the servers behind the proxy are memcached (expected: a client of memcached's protocol)";
        }
        Route route = spec == null ? Route.REFUSED : admin.route(client, spec, routes[spec.index()]);
        if (refusal == null && spec != null) {
            refusal = admin.refusal(client, spec, route, words);
        }
        if (refusal == null && route == Route.SETTINGS && !showsSettings()) {
            refusal = "ERR only some settings are served by the proxy (expected: sent to a node itself, or one of "
                    + String.join(", ", new TreeSet<>(SETTINGS_SHOWN)) + ")";
        }
        if (refusal == null && route == Route.SEARCH && hasUnconnectedServers()) {
            refusal = "ERR search is not supported for pools or routes, because their servers are independent"
                    + " (expected: a proxy for one server or one cluster)";
        }
        User user = client.user();
        if (refusal == null
                && user != null
                && spec != null
                && (route.needsCheck() || client.transaction().isOpen())) {
            refusal = rights.refusal(user, spec, words, client.state().database);
            if (refusal != null && !client.knowsUsers()) {
                return false;
            }
        }
        if (refusal != null && spec != null && spec.name().equals("exec")) {
            client.transaction().discard();
            return client.refuse(Errors.execAborted(refusal.replaceFirst("^ERR ", "")));
        }
        if (refusal != null || spec == null) {
            client.transaction().refused();
            return client.refuse(String.valueOf(refusal));
        }
        if (loop.proxy().localNode() instanceof LocalHosting node
                && node.isStandingIn()
                && answersWhileBusy(client, spec, node.scripts())) {
            return true;
        }
        if (loop.proxy().pause().holds(spec)) {
            client.waitForPause();
            return false;
        }
        if (needsShardCheck(spec, route) && !client.hasBegunAllKeys()) {
            ShardCheck.Result shards = client.checkShards();
            if (shards == ShardCheck.Result.PENDING) {
                return false;
            }
            if (shards == ShardCheck.Result.FAILED) {
                client.transaction().refused();
                return client.refuse("ERR " + ShardCheck.FAILURE);
            }
        }
        if (client.transaction().isOpen() && !Transaction.controls(spec)) {
            client.transaction().add(spec, route, words, keys.of(spec, words, client));
            client.transaction().awaitsCluster |= awaitsCluster[spec.index()];
            return true;
        }
        if (client.subscriptions().takes(spec, route)) {
            return client.subscriptions().dispatch(spec, words, encoder);
        }
        boolean isApart = awaitsCluster[spec.index()] || client.transaction().awaitsCluster;
        boolean taken = isApart && loop.placement().isCluster()
                ? dispatchApart(client, spec, route)
                : dispatch(client, spec, route);
        if (taken && !words.is(0, "client")) {
            client.tracking().taken();
        }
        return taken;
    }

    /** Sends a command on connections that reads do not use. The client's other commands must not overlap with it. */
    private boolean dispatchApart(Client client, CommandSpec spec, Route route) {
        if (client.mustWaitForAll()) {
            return false;
        }
        if (spec.has(Trait.USES_FUNCTIONS)) {
            loop.proxy().invalidatingScripts().clear();
        }
        isSendingApart = true;
        try {
            return dispatch(client, spec, route);
        } finally {
            isSendingApart = false;
            client.waitForAll();
        }
    }

    private boolean needsShardCheck(CommandSpec spec, Route route) {
        return (route == Route.ALL || route == Route.SCAN)
                && (spec.isWrite() || loop.placement().isGuess());
    }

    private boolean couldOvertakeRead(Client client, CommandSpec spec) {
        ReadOrder order = client.queue().order();
        return order.hasReads()
                && spec.allowsArguments(words.count())
                && (routes[spec.index()] != Route.LOCAL || Transaction.controls(spec))
                && order.couldOvertake(ReplicaReads.suitsLease(spec, words));
    }

    /** A script of the node in this process holds up this event loop, so no request can reach any node. */
    private boolean answersWhileBusy(Client client, CommandSpec spec, RunningScripts scripts) {
        if (client.transaction().isOpen() || !scripts.isBusy()) {
            return false;
        }
        if (!spec.isAllowBusy()) {
            return client.refuse(scripts.busyError());
        }
        boolean isFunction = spec.fullName().equals("function|kill");
        if (!isFunction && !spec.fullName().equals("script|kill")) {
            return false;
        }
        String error =
                client.user() instanceof User user ? rights.refusal(user, spec, words, client.state().database) : null;
        error = error == null ? scripts.kill(isFunction) : error;
        return error == null ? client.answer(Answer.OK) : client.refuse(error);
    }

    private boolean isServedBeforeMemcached(CommandSpec spec) {
        boolean needsNode = List.of("multi", "exec", "watch", "wait", "waitaof").contains(spec.name()) || isInfoNodes();
        return routes[spec.index()] == Route.LOCAL && !needsNode;
    }

    private boolean isInfoNodes() {
        return words.count() == 2 && words.is(0, "info") && words.is(1, "nodes");
    }

    private boolean showsSettings() {
        for (int i = 2; i < words.count(); i++) {
            if (!SETTINGS_SHOWN.contains(words.text(i).toLowerCase(Locale.ROOT))) {
                return false;
            }
        }
        return true;
    }

    private @Nullable String refusal(Client client, @Nullable CommandSpec spec) {
        if (!client.state().isAuthenticated()
                && spec != null
                && spec.allowsArguments(words.count())
                && !spec.isNoAuth()) {
            return Errors.NO_AUTH.text();
        }
        if (spec == null) {
            return Rejection.unknown(commands, words);
        }
        if (client.state().debugsNextScript && spec.name().startsWith("eval")) {
            client.state().debugsNextScript = false;
            return "ERR Torc has no debugger for scripts. This script has not run";
        }
        return spec.allowsArguments(words.count()) ? null : Rejection.wrongArity(spec);
    }

    private boolean dispatch(Client client, CommandSpec spec, Route route) {
        return switch (route) {
            case LOCAL -> isInfoNodes() ? splitter.describeNodes(client, spec, words) : local.run(client, spec, words);
            case BY_KEY -> byKey(client, spec, null);
            case BLOCKING -> byKey(client, spec, blocking(client, spec));
            case ANY, SETTINGS ->
                isForEachServer(spec)
                        ? splitter.toAll(client, spec, words)
                        : send(client, spec, groupOfKeyless(spec), null);
            case SPLIT -> {
                if (loop.placement().hasFormer() && MultiFetch.standsForGet(spec, words)) {
                    yield client.answer(MultiFetch.askAlone(words, client.state().resp3));
                }
                int group = keys.of(spec, words, client);
                yield group == KeyGroups.SEVERAL
                        ? splitter.split(client, spec, words, keys)
                        : send(client, spec, group, null);
            }
            case ALL ->
                spec.isAllowBusy() ? splitter.control(client, spec, words) : splitter.toAll(client, spec, words);
            case READERS -> splitter.toReaders(client, spec, words);
            case PREFIXES -> splitter.sumPrefixes(client, words);
            case ADMIN -> admin.send(client, spec, words);
            case SEARCH -> search(client, spec);
            case SCAN -> scans.send(client, words);
            case SUBSCRIBE, USERS, REFUSED -> {
                if (spec.fullName().equals("config|set")
                        && words.count() == 4
                        && words.is(2, "notify-keyspace-events")) {
                    yield splitter.configure(client, spec, words);
                }
                if (spec.fullName().equals("script|debug")) {
                    client.state().debugsNextScript = !words.is(2, "no"); // redis-cli --ldb ignores the error
                }
                yield client.refuse("ERR '" + spec.fullName().replace('|', ' ')
                        + "' is not served by the proxy; send it directly to a node"
                        + (spec.fullName().equals("config|set") ? ", or use 'torc cluster config set' for all" : ""));
            }
        };
    }

    /**
     * Whether a command must go to each server, because each counts only its own subscribers. The nodes of a cluster
     * pass INVALIDATE and the shield's rules on; the servers of a pool do not.
     */
    private boolean isForEachServer(CommandSpec spec) {
        return (Merges.isPubSub(spec) && channelShardOf(spec) == null)
                || (Merges.isPassedOn(spec) && hasUnconnectedServers());
    }

    /** Returns the shard that has all patterns and channels, for a command that should count each once; or null. */
    private @Nullable Shard channelShardOf(CommandSpec spec) {
        return spec.name().equals("publish") || spec.name().equals("numpat")
                ? loop.placement().channelShard()
                : null;
    }

    private int groupOfKeyless(CommandSpec spec) {
        return channelShardOf(spec) instanceof Shard shard ? shard.group() : ClientRequest.ANY_GROUP;
    }

    private boolean hasUnconnectedServers() {
        Placement placement = loop.placement();
        return placement.connected().size() < placement.shards().size();
    }

    /**
     * Sends a command of search. It may concern any key, so it waits for the client's earlier commands, and the later
     * ones wait for it.
     */
    private boolean search(Client client, CommandSpec spec) {
        if (client.mustWaitForAll()) {
            return false;
        }
        ClientRequest request = new ClientRequest(client.queue());
        request.readOnly = spec.isReadonly();
        request.needsPrimary = true;
        request.alone = true;
        request.isSearch = true;
        send(client, request, encoder.all(words));
        client.waitForAll();
        return true;
    }

    /** Returns the command if it needs a connection of its own, because it may wait for a key. */
    private @Nullable BlockingCommand blocking(Client client, CommandSpec spec) {
        BlockingCommand command = BlockingCommand.of(spec, words);
        // A client that tracks keys shares no connection, and a plain FETCH is tracked only on the usual one.
        return command != null && !command.namesTimeout() && client.tracking().isOn() ? null : command;
    }

    private boolean byKey(Client client, CommandSpec spec, @Nullable BlockingCommand blocking) {
        int group = keys.of(spec, words, client);
        if (group == KeyGroups.SEVERAL) {
            // No node sees this command, and a report would advise a rule for keys that are not the user's.
            String refusal = client.user() instanceof User user
                    ? rights.refusal(user, spec, words, client.state().database)
                    : null;
            if (refusal != null && !client.knowsUsers()) {
                return false;
            }
            return client.refuse(refusal != null ? refusal : CrossSlot.report(client, spec, words));
        }
        return send(client, spec, group, blocking);
    }

    /** Sends a command in the bytes that the client has sent. */
    private boolean send(Client client, CommandSpec spec, int group, @Nullable BlockingCommand blocking) {
        HotKeys hot = loop.hotKeys();
        if (hot != null && spec.fullName().equals("get") && mayGetHotKeys(client)) {
            byte[] known = hot.get(
                    words.address(1), words.length(1), group, client.queue().freshness());
            if (known != null) {
                loop.proxy().countHotReply();
                return client.answer(known);
            }
        }
        boolean alone = blocking != null;
        if (alone && client.mustWaitForAll()) {
            return false;
        }
        if (!alone && !hasRoom(client, group)) {
            return false;
        }
        ClientRequest request = new ClientRequest(client.queue());
        request.group = group;
        request.readOnly = spec.isReadonly();
        request.needsPrimary = ReplicaReads.needsPrimary(spec, words);
        request.keyWord = Math.max(0, spec.firstKey());
        request.alone = alone;
        request.isSeparable = isSeparable(client, spec);
        request.written = hot == null ? null : keys.written(spec, words);
        request.mayWarmUp = loop.placement().hasFormer() && spec.fullName().equals("get");
        loop.warmUp().forget(client, spec, words);
        boolean holdsLaterCommands = alone || runsScript[spec.index()] && mayInvalidateElsewhere(client, request);
        if (blocking != null) {
            request.blocking = blocking;
            request.repliesBefore = blocking.questions();
            send(client, request, blocking.encode(words, encoder));
        } else if (words.isEncoded()) {
            send(client, request, words.start(), words.encodedLength());
        } else {
            encoder.all(words);
            send(client, request, encoder);
        }
        if (holdsLaterCommands) {
            client.waitForAll();
        }
        return true;
    }

    boolean isSeparable(Client client, CommandSpec spec) {
        return spec.has(Trait.DIVISIBLE) && loop.placement().homes().hasRules(client.state().database);
    }

    private boolean mayInvalidateElsewhere(Client client, ClientRequest request) {
        if (loop.placement().connected().size() <= 1) {
            return false;
        }
        if (client.tracking().isOn()) {
            return true; // its own connections do not reveal an invalidation, so no read could be repeated
        }
        request.script = InvalidatingScripts.idOf(words);
        return loop.proxy().invalidatingScripts().mayInvalidate(request.script);
    }

    /** Whether the proxy's own copy of a value may answer a client. If not, the nodes serve it. */
    private static boolean mayGetHotKeys(Client client) {
        return !client.tracking().isOn()
                && !client.state().noTouch
                && client.user() == null
                && client.state().database == 0
                && !client.queue().hasWrites()
                && !client.transaction().isWatching()
                && client.outputLength() <= HOT_UNREAD_MAX;
    }

    /** Whether a group's node accepts more requests at the moment. If not, the client waits for the node. */
    boolean hasRoom(Client client, int group) {
        Shard shard = shard(client, group);
        NodeLink link = shard == null ? null : link(client, shard.primary(), client.linkKind());
        if (link == null || !link.isFull()) {
            return true;
        }
        client.waitForNode();
        link.whenRoomy(client::nodeIsReady);
        return false;
    }

    /**
     * Returns the connection to a node for requests that do not block. It is shared, or the client's own if nodes
     * report changed keys to it.
     */
    private @Nullable NodeLink link(Client client, NodeAddress node, int kind) {
        return client.tracking().isOn()
                ? client.tracking().link(node)
                : client.links().shared(node, kind);
    }

    private @Nullable Shard shard(Client client, int group) {
        if (group != ClientRequest.ANY_GROUP) {
            return loop.placement().shard(group);
        }
        List<Shard> shards = loop.placement().connected();
        return shards.isEmpty() ? null : shards.get((int) (client.id() % shards.size()));
    }

    /** Sends the encoder's content and clears it. */
    void send(Client client, ClientRequest request, Encoder from) {
        if (from.isComplete()) {
            send(client, request, from.address(), from.length());
        } else {
            client.evict("there is no memory for its request");
        }
        from.clear();
    }

    /** Sends a new request, or keeps it until it can be sent. */
    void send(Client client, ClientRequest request, long address, int length) {
        if (loop.hotKeys() != null && request.written == null) {
            request.written = request.readOnly ? WrittenKeys.NONE : WrittenKeys.ALL;
        }
        byte[] caching = client.tracking().caching();
        if (caching == null || request.alone || request.own != null) {
            begin(client, request, address, length);
            return;
        }
        Encoder both = new Encoder(loop.memory().pool()).bytes(caching);
        if (both.appendCopy(address, length)) {
            request.repliesBefore++;
            request.keyWord = 0; // the key's index in the client's words does not hold for other bytes
            begin(client, request, both.address(), both.length());
        } else {
            client.evict("there is no memory for its request");
        }
        both.clear();
    }

    private void begin(Client client, ClientRequest request, long address, int length) {
        request.awaitsCluster = isSendingApart;
        client.queue().add(request);
        if (loop.placement().homes().isPivot(request.group)) {
            client.waitForAll(); // its keys are moving one shard at a time, so a later command could overtake it
        }
        String problem = trySend(client, request, address, length);
        if (problem != null) {
            if (request.keep(loop.memory().pool(), address, length)) {
                client.queue().failed(request, Request.Fate.NOT_EXECUTED, problem);
            } else {
                client.evict("there is no memory for its request");
            }
        }
    }

    /** Sends a request once more. Returns null, or the reason why it cannot be sent now. */
    @Nullable String sendAgain(Client client, ClientRequest request) {
        BlockingCommand blocking = request.blocking;
        if (request.asking || blocking != null) {
            int asking = request.asking ? 1 : 0;
            if (request.asking) {
                request.asking = false;
                request.keyWord = 0;
                encoder.command(1).word("ASKING");
            }
            if (blocking == null) {
                encoder.appendCopy(request.address(), request.length());
                request.repliesBefore += asking;
            } else {
                blocking.encodeAgain(request, (loop.nowNs() - request.arrivedNs) / 1_000_000, encoder);
                request.repliesBefore = asking + blocking.questions();
            }
            boolean kept =
                    encoder.isComplete() && request.keep(loop.memory().pool(), encoder.address(), encoder.length());
            encoder.clear();
            if (!kept) {
                request.once = true;
                return asError(LinkTable.NO_MEMORY);
            }
        }
        return asError(trySend(client, request, request.address(), request.length()));
    }

    private static @Nullable String asError(@Nullable String problem) {
        return problem == null ? null : "ERR not executed: " + problem;
    }

    /** Returns the server that answers while a request's own server cannot be reached; null if there is none. */
    @Nullable NodeAddress standIn(ClientRequest request) {
        return request.address() == 0 ? null : standIn(request, request.address());
    }

    private @Nullable NodeAddress standIn(ClientRequest request, long address) {
        if (request.keyWord == 0 || request.group < 0 || request.alone || request.own != null) {
            return request.standIn;
        }
        long key = Resp.findWord(address, request.keyWord);
        return loop.placement().standIn(request.group, address + (key >>> 32), (int) key);
    }

    /** Returns null, or the reason why the request cannot be sent now. */
    @Nullable String trySend(Client client, ClientRequest request, long address, int length) {
        if (request.isSearch && loop.searches().isFull()) {
            if (!request.keep(loop.memory().pool(), address, length)) {
                return LinkTable.NO_MEMORY;
            }
            loop.searches().await(request);
            return null;
        }
        Term term = request.term == null ? null : request.term.latest();
        if (term != null && term.isHandingOver()) {
            return "its node is handing over";
        }
        NodeAddress node = term == null ? request.redirect : term.node();
        boolean fromReplica = false;
        NodeAddress reader = null;
        if (node == null) {
            Shard shard = shard(client, request.group);
            if (shard == null) {
                return "no node serves hash slot " + request.group;
            }
            reader = loop.replicaReads().readerFor(client, request, shard, address, length, loop.nowNs());
            node = reader != null ? reader : shard.primary();
            fromReplica = !node.equals(shard.primary());
            NodeAddress other = client.links().isDoubtful(node) ? standIn(request, address) : null;
            if (other != null) {
                client.links().shared(node, client.linkKind()); // opening the connection shows when the node is back
                node = other;
            }
        }
        request.replica = fromReplica ? node : null;
        if (reader == null && request.place == ReadOrder.Place.READ_AT_REPLICA) {
            request.moveTo(ReadOrder.Place.READ_AT_PRIMARY);
        }
        int kind = request.isControl ? LinkKind.of(false, false, 0) : client.linkKind(reader != null);
        if (request.reads != null) {
            kind = LinkKind.reading(kind, request.reads);
        }
        if (request.awaitsCluster && !request.alone) {
            kind = LinkKind.awaitingCluster(kind);
        }
        if (request.keepsOwn && request.own == null) {
            request.own = client.transaction().linkToWatch(request.group);
        }
        NodeLink link = request.own;
        if (link == null && !request.keepsOwn) {
            link = request.alone ? client.links().take(node, kind) : link(client, node, kind);
        }
        if (link == null) {
            return client.links().problem(node);
        }
        if (link.busyError() instanceof String busy) {
            return busy;
        }
        request.own = request.alone ? link : request.own;
        if (link.send(request, address, length, request.repliesBefore)) {
            if (request.isSearch) {
                loop.searches().began();
            }
            return null;
        }
        return link.isUsable() ? LinkTable.NO_MEMORY : node + " takes no request";
    }
}
