package dev.torc.copy;

import dev.torc.nodes.Cluster;
import dev.torc.nodes.SlotMap;
import dev.torc.protocol.reply.ErrorKind;
import dev.torc.terminal.Problem;
import dev.torc.topology.Node;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;

/** Sends each command once to the primary of its slot, and reports those that failed or may not have run. */
final class CommandWriter implements AutoCloseable {
    private final Cluster cluster;
    private final BiConsumer<Command, String> failed;

    private final Map<Node, CommandPipe> pipes = new HashMap<>();
    private SlotMap map;

    /** @param failed gets a command and the reason */
    CommandWriter(Cluster cluster, BiConsumer<Command, String> failed) throws IOException {
        this.cluster = cluster;
        this.failed = (command, why) -> {
            if (ErrorKind.of(why).isTemporary()) {
                cluster.forget();
            }
            failed.accept(command, why);
        };
        this.map = cluster.map();
    }

    SlotMap map() {
        return map;
    }

    /** Sends a command, or several as one transaction. */
    void send(List<Command> commands) {
        Node node = map.primary(commands.getFirst().slot(map.homes()));
        try {
            CommandPipe pipe = pipes.get(node);
            if (pipe == null) {
                pipe = new CommandPipe(cluster.access().connect(node), failed);
                pipes.put(node, pipe);
            }
            pipe.send(commands);
        } catch (IOException e) {
            commands.forEach(command -> failed.accept(command, Problem.of(e)));
            lose(node, e);
        }
    }

    /** Waits until all commands are answered. */
    void drain() {
        for (Map.Entry<Node, CommandPipe> pipe : Map.copyOf(pipes).entrySet()) {
            try {
                pipe.getValue().drain();
            } catch (IOException e) {
                lose(pipe.getKey(), e);
            }
        }
    }

    /** Takes over the latest primaries. No command may be unanswered. */
    void refresh() throws IOException {
        map = cluster.retry(Copier.PATIENCE, latest -> latest);
    }

    private void lose(Node node, IOException why) {
        CommandPipe pipe = pipes.remove(node);
        if (pipe != null) {
            pipe.abandon(Problem.of(why));
        }
        cluster.forget();
    }

    @Override
    public void close() {
        pipes.values().forEach(CommandPipe::close);
    }
}
