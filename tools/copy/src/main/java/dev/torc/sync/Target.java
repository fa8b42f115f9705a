package dev.torc.sync;

import dev.torc.nodes.AskedOwners;
import dev.torc.nodes.ClusterWriter;
import dev.torc.nodes.NodeAccess;
import dev.torc.nodes.NodeClient;
import dev.torc.nodes.Owners;
import dev.torc.snapshot.UnsupportedKeys;
import dev.torc.store.Slots;
import dev.torc.topology.Node;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.IntStream;

/**
 * The server or cluster that gets the keys. Values are written with RESTORE, changes with the source's own commands.
 */
final class Target implements AutoCloseable {
    private final NodeAccess access;
    private final AskedOwners owners;
    private final Consumer<Command> failed;
    private final ClusterWriter writer;
    private final TargetFormat format;
    private final UnsupportedKeys unsupported = new UnsupportedKeys();
    private final Map<Node, CommandPipe> pipes = new HashMap<>();
    private final RecentKeys recent = new RecentKeys();
    private Owners.Table table;
    private boolean isUnsure;

    /** @param failed gets commands that did not have the same effect as at the source */
    Target(NodeAccess access, AskedOwners owners, Consumer<Command> failed) throws IOException {
        this.access = access;
        this.owners = owners;
        this.failed = command -> {
            isUnsure = true;
            failed.accept(command);
        };
        this.table = owners.now();
        this.writer = new ClusterWriter(access, this::ownersAfterFailure, table, true);
        writer.skipUnsupported(unsupported);
        try (NodeClient client = access.connect(table.primary(0))) {
            format = TargetFormat.of(client);
        }
    }

    static byte[] ascii(String text) {
        return text.getBytes(StandardCharsets.US_ASCII);
    }

    boolean isCluster() {
        return owners.isCluster();
    }

    /** Returns the keys whose values the target cannot store. */
    UnsupportedKeys unsupported() {
        return unsupported;
    }

    /** Asks for the keys again whose writes a failed primary may have acknowledged but not replicated. */
    private void writesMayBeLost() {
        List<DatabaseKey> keys = recent.take();
        if (!keys.isEmpty()) {
            failed.accept(new Command(0, List.of(), keys));
        }
    }

    private Owners.Table ownersAfterFailure() throws IOException {
        writesMayBeLost();
        return owners.now();
    }

    /** Replaces a value. {@link #finishValues} waits until the target has it. */
    void restore(DatabaseKey key, long expireAtMs, byte[] payload) throws IOException {
        recent.add(key);
        byte[] name = key.bytes();
        writer.select(key.database());
        writer.add(Slots.of(name), name, expireAtMs, format.of(payload));
    }

    void finishValues() throws IOException {
        writer.finish();
    }

    /** Returns whether one node has all keys of a command, so that it can run there. */
    boolean canRun(Command command) {
        if (isCluster() && !command.keys().isEmpty()) {
            int slot = slot(command);
            return command.keys().stream().allMatch(key -> Slots.of(key.bytes()) == slot);
        }
        return true;
    }

    private static int slot(Command command) {
        return command.keys().isEmpty() ? 0 : Slots.of(command.keys().getFirst().bytes());
    }

    void run(Command command) throws IOException {
        command.keys().forEach(recent::add);
        Node node = table.primary(slot(command));
        try {
            pipe(node).send(command);
        } catch (IOException e) {
            failed.accept(command);
            lose(node);
        }
    }

    /** Runs commands as one transaction. The target must not be a cluster. */
    void runTransaction(List<Command> commands) throws IOException {
        commands.forEach(command -> command.keys().forEach(recent::add));
        Node node = table.primary(0);
        try {
            pipe(node).sendTransaction(commands);
        } catch (IOException e) {
            commands.forEach(failed);
            lose(node);
        }
    }

    /** Runs a command without keys on all nodes. */
    void runEverywhere(Command command) throws IOException {
        for (Node node : owners.primaries()) {
            try {
                pipe(node).send(command);
            } catch (IOException e) {
                lose(node);
                pipe(node).send(command);
            }
        }
        drain();
    }

    /** Waits until all commands are answered. */
    void drain() throws IOException {
        for (Node node : new ArrayList<>(pipes.keySet())) {
            try {
                pipe(node).drain();
            } catch (IOException e) {
                lose(node);
            }
        }
    }

    private CommandPipe pipe(Node node) throws IOException {
        CommandPipe pipe = pipes.get(node);
        if (pipe == null) {
            pipe = new CommandPipe(access.connect(node), failed);
            pipes.put(node, pipe);
        }
        return pipe;
    }

    /** Asks for the keys of all commands without an answer, because it is unknown whether these commands ran. */
    private void lose(Node node) throws IOException {
        CommandPipe pipe = pipes.remove(node);
        if (pipe != null) {
            pipe.abandon();
        }
        writesMayBeLost();
    }

    /** Asks for the owners of all slots again if there was a failure. */
    void refreshIfUnsure() throws IOException {
        if (isUnsure) {
            Owners.Table before = table;
            table = owners.now();
            isUnsure = false;
            if (IntStream.range(0, Slots.COUNT)
                    .anyMatch(slot -> !table.primary(slot).equals(before.primary(slot)))) {
                writesMayBeLost();
            }
        }
    }

    @Override
    public void close() throws IOException {
        writer.close();
        for (CommandPipe pipe : pipes.values()) {
            pipe.close();
        }
    }
}
