package dev.torc.proxy.client;

import dev.torc.commands.call.spec.AclCategory;
import dev.torc.commands.call.spec.CommandSpec;
import dev.torc.commands.call.spec.Rejection;
import dev.torc.commands.call.spec.Trait;
import dev.torc.protocol.reply.BufferPool;
import dev.torc.protocol.reply.Errors;
import dev.torc.proxy.hotkeys.WrittenKeys;
import dev.torc.proxy.merge.Merge;
import dev.torc.proxy.merge.Merges;
import dev.torc.proxy.merge.PrefixesMerge;
import dev.torc.proxy.resp.CommandWords;
import dev.torc.proxy.resp.Encoder;
import dev.torc.proxy.topology.NodeAddress;
import dev.torc.proxy.topology.Placement;
import dev.torc.proxy.topology.Shard;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.IntFunction;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Sends commands in parts to several nodes. */
final class Splitter {
    private final ClientLoop loop;
    private final Dispatcher dispatcher;
    private final Encoder encoder;
    private final BufferPool pool;

    Splitter(ClientLoop loop, Dispatcher dispatcher) {
        this.loop = loop;
        this.dispatcher = dispatcher;
        this.pool = loop.memory().pool();
        this.encoder = new Encoder(pool);
    }

    /** Sends one part for each group of keys. */
    boolean split(Client client, CommandSpec spec, CommandWords words, KeyGroups keys) {
        if (!KeySplit.isComplete(spec, words)) {
            return client.refuse(Rejection.wrongArity(spec));
        }
        loop.warmUp().forget(client, spec, words);
        KeySplit split = new KeySplit(client, spec, words, keys);
        while (split.next()) {
            split.encode(encoder);
            send(client, spec, words, split.group(), split.merge(), loop.hotKeys() == null ? null : split.written());
        }
        return true;
    }

    private void send(
            Client client, CommandSpec spec, CommandWords words, int group, Merge merge, int @Nullable [] written) {
        ClientRequest request = new ClientRequest(client.queue());
        request.group = group;
        request.readOnly = spec.isReadonly();
        // A replica does not know when slots are being handed over.
        request.needsPrimary = ReplicaReads.needsPrimary(spec, words)
                || client.hasBegunAllKeys() && loop.placement().shards().size() > 1;
        request.keyWord = Math.max(0, spec.firstKey());
        request.merge = merge;
        request.isSeparable = dispatcher.isSeparable(client, spec);
        request.written = loop.hotKeys() == null ? null : written;
        dispatcher.send(client, request, encoder);
    }

    /** Sends a command to every shard. */
    boolean toAll(Client client, CommandSpec spec, CommandWords words) {
        IntFunction<Merge> merges = parts -> Merges.of(spec, pool, parts);
        boolean listsKeys = spec.has(Trait.LISTS_KEYS);
        if ((listsKeys || spec.isWrite() && spec.in(AclCategory.KEYSPACE))
                && loop.placement().isCluster()
                && !loop.placement().shards().isEmpty()) {
            return client.allKeys()
                    .advance(
                            listsKeys,
                            kept -> toAll(client, spec, words, words.count(), parts -> kept.apply(merges.apply(parts))),
                            client::refuse);
        }
        return toAll(client, spec, words, words.count(), merges);
    }

    /** Sends REGION FRESH or REGION WAIT. Returns false if the command must first wait for earlier replies. */
    boolean toReaders(Client client, CommandSpec spec, CommandWords words) {
        boolean waits = spec.isBlocking();
        if (waits && client.mustWaitForAll()) {
            return false;
        }
        List<Shard> shards = loop.placement().shards();
        if (shards.isEmpty()) {
            return client.refuse(Errors.CLUSTER_DOWN);
        }
        Merge merge = Merges.of(spec, pool, shards.size());
        for (Shard shard : shards) {
            ClientRequest request = new ClientRequest(client.queue());
            request.group = shard.group();
            request.readOnly = true;
            request.demandsFreshness = true;
            request.alone = waits;
            request.merge = merge;
            // A commit that a client waits for is its own write, so all clients of the proxy see it.
            request.written = waits && loop.hotKeys() != null ? WrittenKeys.ALL : null;
            dispatcher.send(client, request, encoder.all(words));
        }
        if (waits && !client.queue().isEmpty()) {
            client.waitForAll();
        }
        return true;
    }

    /** Sends SCRIPT KILL or the like to every shard, past the shared connections that a script may hold up. */
    boolean control(Client client, CommandSpec spec, CommandWords words) {
        return control(client, spec, loop.placement().shards(), () -> encoder.all(words));
    }

    /** Applies CONFIG SET to a whole cluster, or to each independent server. */
    boolean configure(Client client, CommandSpec spec, CommandWords words) {
        Placement placement = loop.placement();
        if (!placement.isCluster()) {
            return control(client, spec, words);
        }
        if (placement.connected().size() < placement.shards().size()) {
            return client.refuse(
                    "ERR 'config set' is not served by a proxy for both a cluster and pools; send it to the nodes");
        }
        return control(
                client,
                spec,
                placement.shards().stream().limit(1).toList(),
                () -> encoder.command(1 + words.count()).word("TORC").words(words, 0, words.count()));
    }

    private boolean control(Client client, CommandSpec spec, List<Shard> shards, Supplier<Encoder> command) {
        if (client.mustWaitForAll()) {
            return false;
        }
        if (shards.isEmpty()) {
            return client.refuse(Errors.CLUSTER_DOWN);
        }
        Merge merge = Merges.of(spec, pool, shards.size());
        for (Shard shard : shards) {
            ClientRequest request = new ClientRequest(client.queue());
            request.group = shard.group();
            request.alone = true;
            request.isControl = true;
            request.merge = merge;
            dispatcher.send(client, request, command.get());
        }
        client.waitForAll();
        return true;
    }

    /** Sends an administrative command to primaries, on connections of its own because it may take long. */
    boolean administer(
            Client client, CommandWords words, List<Shard> shards, boolean readOnly, Supplier<Merge> merges) {
        if (client.mustWaitForAll()) {
            return false;
        }
        if (shards.isEmpty()) {
            return client.refuse(Errors.CLUSTER_DOWN);
        }
        Merge merge = merges.get();
        for (Shard shard : shards) {
            ClientRequest request = new ClientRequest(client.queue());
            request.group = shard.group();
            request.readOnly = readOnly;
            request.needsPrimary = true;
            request.alone = true;
            request.merge = merge;
            dispatcher.send(client, request, encoder.all(words));
        }
        client.waitForAll();
        return true;
    }

    /** Sends TORC PREFIXES to every node once. A node that fails is reported as missing instead of being retried. */
    boolean sumPrefixes(Client client, CommandWords words) {
        if (client.mustWaitForAll()) {
            return false;
        }
        Map<NodeAddress, Shard> nodes = new LinkedHashMap<>();
        loop.placement().shards().forEach(shard -> nodes.putIfAbsent(shard.primary(), shard));
        loop.placement().shards().forEach(shard -> shard.replicas().forEach(node -> nodes.putIfAbsent(node, shard)));
        if (nodes.isEmpty()) {
            return client.refuse(Errors.CLUSTER_DOWN);
        }
        Merge merge = new PrefixesMerge(
                        nodes.keySet().stream().map(NodeAddress::toString).toList(),
                        IntStream.range(2, words.count()).anyMatch(i -> words.is(i, "unmerged")),
                        client.state().resp3)
                .begin(pool);
        nodes.forEach((node, shard) -> {
            ClientRequest request = new ClientRequest(client.queue());
            request.group = shard.group();
            request.redirect = node;
            request.readOnly = true;
            request.needsPrimary = true; // no other replica may answer in its place
            request.once = true;
            request.alone = true;
            request.isControl = true;
            request.merge = merge;
            boolean isReplica = !node.equals(shard.primary());
            encoder.command(words.count() + (isReplica ? 2 : 1))
                    .words(words, 0, words.count())
                    .word("UNMERGED");
            dispatcher.send(client, request, isReplica ? encoder.word("READS") : encoder);
        });
        client.waitForAll();
        return true;
    }

    /** Answers INFO NODES with what every primary replies to INFO. */
    boolean describeNodes(Client client, CommandSpec info, CommandWords words) {
        boolean resp3 = client.state().resp3;
        return toAll(client, info, words, 1, parts -> Merges.ofNodesInfo(pool, parts, resp3));
    }

    /** @param count how many of the words the shards get */
    private boolean toAll(Client client, CommandSpec spec, CommandWords words, int count, IntFunction<Merge> merges) {
        List<Shard> shards = loop.placement().shards();
        if (shards.isEmpty()) {
            return client.refuse(Errors.CLUSTER_DOWN);
        }
        Merge merge = merges.apply(shards.size());
        for (Shard shard : shards) {
            encoder.command(count).words(words, 0, count);
            send(client, spec, words, shard.group(), merge, null);
        }
        return true;
    }
}
