package dev.torc.proxy.client;

import dev.torc.commands.call.spec.CommandSpec;
import dev.torc.commands.call.spec.Trait;
import dev.torc.protocol.reply.Bytes;
import dev.torc.protocol.request.PartialRequest;
import dev.torc.protocol.request.RequestLimits;
import dev.torc.protocol.request.RequestParser;
import dev.torc.protocol.request.Requests;
import dev.torc.proxy.link.NodeLink;
import dev.torc.proxy.merge.Merge;
import dev.torc.proxy.merge.Merges;
import dev.torc.proxy.resp.CommandWords;
import dev.torc.proxy.resp.Encoder;
import dev.torc.proxy.resp.Resp;
import dev.torc.proxy.topology.Placement;
import dev.torc.proxy.topology.Shard;
import dev.torc.store.hashing.Slots;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Divides a transaction among the shards, and assembles the reply to EXEC from theirs. A command without keys goes to
 * the last shard, which decides, so it takes effect only if the transaction commits.
 */
final class TransactionParts {
    /** Reads queued commands again. One per event loop. */
    static final class Reader {
        private final Requests requests = new Requests(1);
        private final RequestParser parser = new RequestParser(requests);
        private final CommandWords words = new CommandWords(requests);
        private final KeyGroups keys = new KeyGroups();

        /** Returns the groups that the keys of a kept request have now, with {@link KeyGroups#SEVERAL}. */
        Set<Integer> groupsOf(Client client, ClientRequest request) {
            Set<Integer> groups = new HashSet<>();
            long end = request.address() + request.length();
            var _ = forEach(
                    client.loop(),
                    request.address(),
                    end,
                    spec -> groups.add(spec.coversKeyspace() ? KeyGroups.SEVERAL : keys.of(spec, words, client)));
            groups.remove(ClientRequest.ANY_GROUP);
            return groups;
        }

        /** Points {@link #words} at each command in turn. Returns an error, or null. */
        private @Nullable String forEach(ClientLoop loop, long start, long end, Consumer<CommandSpec> action) {
            PartialRequest partial = new PartialRequest();
            for (long at = start; at < end; at += requests.consumed()) {
                var _ = parser.parse(at, (int) (end - at), partial, RequestLimits.DEFAULT, 1);
                if (requests.commands() == 0) {
                    return "ERR not executed: " + requests.error();
                }
                words.turnTo(0, at);
                action.accept(Objects.requireNonNull(loop.proxy().commands().resolve(words)));
            }
            return null;
        }
    }

    /** One shard's commands, and their progress. */
    static final class Part {
        final Shard shard;

        /** A slot of the shard. */
        final int slot;

        /** MULTI and the commands. */
        final Encoder commands;

        /** The shard's array of replies. */
        final Bytes replies;

        int count;

        @Nullable NodeLink link;

        /** Whether keys are watched on {@link #link}. */
        boolean isWatching;

        /** Whether the shard may have prepared the part. */
        boolean mayBePrepared;

        private long nextReply;

        private Part(ClientLoop loop, Shard shard, int slot) {
            this.shard = shard;
            this.slot = slot;
            this.commands = new Encoder(loop.memory().pool()).command(1).word("MULTI");
            this.replies = new Bytes(loop.memory().pool());
        }
    }

    /** @param merge null if the command is whole in one part */
    private record Command(List<Part> parts, @Nullable Merge merge) {}

    private final Client client;
    private final ClientLoop loop;
    private final Placement placement;
    private final Reader reader;
    private final Encoder queued;

    /** By the lowest slot of their shards, which is the order in which all proxies prepare them. */
    private final TreeMap<Integer, Part> parts = new TreeMap<>();

    private final List<Command> commands = new ArrayList<>();
    private boolean needsAllShards;
    private @Nullable String problem;

    /** @param queued MULTI and the commands, encoded */
    TransactionParts(Client client, Encoder queued, Set<Integer> watchedGroups) {
        this.client = client;
        this.loop = client.loop();
        this.placement = loop.placement();
        this.reader = loop.transactionReader();
        this.queued = queued;
        watchedGroups.forEach(this::partOf);
        forEachCommand(this::findShards);
        if (parts.isEmpty() && problem == null) {
            problem = "CLUSTERDOWN no shard is known";
        }
        if (problem == null) {
            forEachCommand(this::add);
        }
    }

    /** Whether a command concerns all shards, and a part can hold it. */
    static boolean isForAllShards(CommandSpec spec) {
        return spec.has(Trait.IN_EACH_PART)
                || spec.has(Trait.INVALIDATES) && Merges.isPassedOn(spec)
                || spec.coversKeyspace();
    }

    /** Returns the error that keeps the transaction from being divided, or null. */
    @Nullable String problem() {
        return problem;
    }

    List<Part> inOrder() {
        return List.copyOf(parts.values());
    }

    /** Returns the number of shards if the transaction must reach all of them, and otherwise 0. */
    int requiredShards() {
        return needsAllShards ? parts.size() : 0;
    }

    private void forEachCommand(Consumer<CommandSpec> action) {
        long end = queued.address() + queued.length();
        long first = queued.address() + Resp.lengthOf(queued.address(), end);
        if (reader.forEach(loop, first, end, action) instanceof String error) {
            problem = error;
        }
    }

    private void findShards(CommandSpec spec) {
        int group = reader.keys.of(spec, reader.words, client);
        if (isForAllShards(spec)) {
            needsAllShards = true;
            placement.shards().forEach(shard -> partOf(shard.group()));
        } else if (group == KeyGroups.SEVERAL && spec.has(Trait.DIVISIBLE)) {
            for (long key : reader.keys.sorted(reader.words, client)) {
                partOf((int) (key >> 32));
            }
        } else if (group == KeyGroups.SEVERAL) {
            problem = CrossSlot.report(client, spec, reader.words);
        } else if (group != ClientRequest.ANY_GROUP) {
            partOf(group);
        }
    }

    private @Nullable Part partOf(int group) {
        if (group >= Slots.COUNT || !placement.isCluster()) {
            problem = KeyGroups.crossSlot(placement); // a route has sent the key to a pool
            return null;
        }
        if (!(placement.shard(group) instanceof Shard shard)) {
            problem = "CLUSTERDOWN no node serves hash slot " + group;
            return null;
        }
        return parts.computeIfAbsent(shard.group(), _ -> new Part(loop, shard, group));
    }

    private void add(CommandSpec spec) {
        int group = reader.keys.of(spec, reader.words, client);
        List<Part> to;
        Merge merge = null;
        if (isForAllShards(spec)) {
            to = inOrder();
            merge = Merges.of(spec, loop.memory().pool(), to.size());
            to.forEach(part -> part.commands.all(reader.words));
        } else if (group == KeyGroups.SEVERAL) {
            KeySplit split = new KeySplit(client, spec, reader.words, reader.keys);
            to = new ArrayList<>();
            merge = split.merge();
            while (split.next()) {
                to.add(Objects.requireNonNull(partOf(split.group())));
                split.encode(to.getLast().commands);
            }
        } else {
            Part part = group == ClientRequest.ANY_GROUP ? parts.lastEntry().getValue() : partOf(group);
            to = List.of(Objects.requireNonNull(part));
            part.commands.all(reader.words);
        }
        to.forEach(part -> part.count++);
        commands.add(new Command(to, merge));
    }

    /** Writes the reply to EXEC, once each part has its replies. Returns false if there is no memory for it. */
    boolean writeReply(Bytes output) {
        parts.values().forEach(part -> part.nextReply = Resp.firstElement(part.replies.first()));
        boolean isWritten = Resp.writeLine(output, '*', commands.size());
        for (Command command : commands) {
            for (Part part : command.parts) {
                long reply = part.nextReply;
                int length = Resp.lengthOf(reply, part.replies.first() + part.replies.length());
                part.nextReply += length;
                isWritten &=
                        command.merge == null ? output.append(reply, length) : command.merge.add(reply, length, output);
            }
        }
        return isWritten;
    }

    /** Frees the commands and replies. */
    void release() {
        for (Part part : parts.values()) {
            part.commands.clear();
            part.replies.release();
        }
    }
}
