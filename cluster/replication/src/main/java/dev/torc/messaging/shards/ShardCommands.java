package dev.torc.messaging.shards;

import dev.torc.commands.call.ServerState;
import dev.torc.commands.call.client.Client;
import dev.torc.commands.call.client.LateAnswer;
import dev.torc.commands.call.environment.AllShards;
import dev.torc.commands.call.environment.Cluster;
import dev.torc.links.LoopConnector;
import dev.torc.protocol.client.RespClient;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Runs commands on all shards' primaries, each as a {@link Broadcast}. An event loop sends them and reads the answers,
 * so a command that all confirm needs no other thread and no timer.
 */
public final class ShardCommands implements AllShards, AutoCloseable {
    private final ServerState server;
    private final ShardLinks links;
    private final HotCopies copies;
    private final Set<Broadcast> underWay = ConcurrentHashMap.newKeySet();

    public ShardCommands(ServerState server, LoopConnector connector) {
        this.server = server;
        this.links = new ShardLinks(server, connector);
        this.copies = new HotCopies(server, links);
    }

    @Override
    public @Nullable String run(Client client, int db, List<byte[]> words) {
        byte[] command = RespClient.encode(words);
        int loop = client.connection().loopNumber();
        return LateAnswer.<String>ask(
                client, ByteBuffer.wrap(command), asked -> start(loop, db, command, asked::answer));
    }

    @Override
    public void run(int db, List<byte[]> words) {
        start(0, db, RespClient.encode(words), answer -> {
            if (!AllShards.isDone(answer)) {
                server.log().warn("{}: {}", new String(words.getFirst(), StandardCharsets.ISO_8859_1), answer);
            }
        });
    }

    private void start(int loop, int db, byte[] command, Consumer<String> then) {
        Broadcast broadcast = new Broadcast(server, links, loop, db, command);
        underWay.add(broadcast);
        var _ = broadcast.result().thenAccept(answer -> {
            underWay.remove(broadcast);
            then.accept(answer);
        });
        broadcast.beginRound();
    }

    @Override
    public int keepCopies(byte[] key, long forMs) {
        return copies.keep(key, forMs);
    }

    /** Ends overdue commands and outdated links, and updates the copies of hot keys. Called ten times a second. */
    public void look() {
        Cluster cluster = server.cluster();
        if (cluster == null) {
            return;
        }
        links.closeOutdated(cluster.view());
        for (Broadcast broadcast : underWay) {
            if (broadcast.isOverdue()) {
                broadcast.finish();
            }
        }
        copies.look(cluster);
    }

    @Override
    public void close() {
        links.close();
    }
}
