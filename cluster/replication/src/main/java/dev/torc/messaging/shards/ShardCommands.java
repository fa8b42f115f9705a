package dev.torc.messaging.shards;

import dev.torc.commands.call.ServerState;
import dev.torc.commands.call.client.Client;
import dev.torc.commands.call.client.Wait;
import dev.torc.commands.call.environment.AllShards;
import dev.torc.commands.call.environment.Cluster;
import dev.torc.commands.call.environment.ClusterView;
import dev.torc.commands.feature.crossshard.TransactionRecovery;
import dev.torc.links.Login;
import dev.torc.links.LoopConnector;
import dev.torc.protocol.client.RespClient;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;

/**
 * Runs commands on all shards' primaries, each as a {@link Broadcast} or a {@link ScatterGather}. An event loop sends
 * them and reads the answers, so a command that all confirm needs no other thread and no timer.
 */
public final class ShardCommands implements AllShards, AutoCloseable {
    /** Most questions of this node at a time. */
    private static final int QUESTIONS_MAX = 10_000;

    /** Most bytes of questions and of their answers, and of hints on their way. */
    private static final int GATHERED_BYTES_MAX = 64 << 20;

    private static final int HINT_BYTES_MAX = 4 << 20;

    private final ServerState server;
    private final ShardLinks links;
    private final HotCopies copies;
    private final TransactionRecovery recovery;
    private final Set<Rounds> underWay = ConcurrentHashMap.newKeySet();
    private final Semaphore questions = new Semaphore(QUESTIONS_MAX);
    private final Semaphore gatheredBytes = new Semaphore(GATHERED_BYTES_MAX);
    private final Semaphore hintBytes = new Semaphore(HINT_BYTES_MAX);

    public ShardCommands(ServerState server, LoopConnector connector) {
        this.server = server;
        this.links = new ShardLinks(server, connector);
        this.copies = new HotCopies(server, links);
        this.recovery = new TransactionRecovery(
                server,
                (view, shard, words) ->
                        links.forHints(view, shard).send(Login.command(words)).thenApply(ShardLink.Answer::line));
    }

    @Override
    public Result run(Client client, int db, List<byte[]> words) {
        byte[] command = RespClient.encode(words);
        int loop = client.connection().loopNumber();
        Result result = Wait.<Result>ask(client, ByteBuffer.wrap(command), wait -> {
            var _ = start(loop, db, command, NOT_RUN).thenAccept(wait::answer);
        });
        return result == null ? new Pending() : result;
    }

    @Override
    public void run(int db, List<byte[]> words) {
        var _ = runAndLog(db, words, NOT_RUN);
    }

    @Override
    public CompletableFuture<Result> passOn(List<byte[]> words, long epoch) {
        return runAndLog(0, words, epoch);
    }

    private CompletableFuture<Result> runAndLog(int db, List<byte[]> words, long ranHereUnder) {
        String name = new String(words.getFirst(), StandardCharsets.ISO_8859_1);
        return start(0, db, RespClient.encode(words), ranHereUnder).whenComplete((answer, _) -> {
            if (answer instanceof Failed(String error)) {
                server.log().warn("{}: {}", name, error);
            }
        });
    }

    private CompletableFuture<Result> start(int loop, int db, byte[] command, long ranHereUnder) {
        Broadcast broadcast = new Broadcast(server, links, loop, db, command, ranHereUnder);
        underWay.add(broadcast);
        CompletableFuture<Result> result = broadcast.result().whenComplete((_, _) -> underWay.remove(broadcast));
        broadcast.beginRound();
        return result;
    }

    @Override
    public void gather(int loop, List<String> words, long workMs, Gatherer gatherer) {
        if (!questions.tryAcquire()) {
            gatherer.failed("TRYAGAIN " + QUESTIONS_MAX + " searches of this node wait for shards");
            return;
        }
        ScatterGather gathering = new ScatterGather(server, links, loop, Login.command(words), workMs, gatheredBytes);
        underWay.add(gathering);
        gathering.begin(gatherer, () -> {
            underWay.remove(gathering);
            questions.release();
        });
    }

    @Override
    public void hint(ClusterView view, ClusterView.Shard shard, List<String> words) {
        byte[] command = Login.command(words);
        int bytes = command.length;
        if (hintBytes.tryAcquire(bytes)) {
            var _ = links.forHints(view, shard).send(command).whenComplete((_, _) -> hintBytes.release(bytes));
        }
    }

    @Override
    public int keepCopies(byte[] key, long forMs) {
        return copies.keep(key, forMs);
    }

    @Override
    public long copiesLeftMs(byte[] key) {
        return copies.leftMs(key);
    }

    /**
     * Ends overdue commands and outdated links, updates the copies of hot keys, and finishes abandoned transactions.
     * Called ten times a second.
     */
    public void look() {
        recovery.look();
        Cluster cluster = server.cluster();
        if (cluster == null) {
            return;
        }
        links.closeOutdated(cluster.view());
        for (Rounds rounds : underWay) {
            if (rounds.isOverdue()) {
                rounds.finish();
            }
        }
        copies.look(cluster);
    }

    @Override
    public void close() {
        links.close();
    }
}
