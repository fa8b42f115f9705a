package dev.torc.backup;

import static dev.torc.nodes.NodeClient.words;

import dev.torc.backup.Sources.Source;
import dev.torc.nodes.NodeAccess;
import dev.torc.nodes.NodeClient;
import dev.torc.nodes.RefusedException;
import dev.torc.nodes.Work;
import dev.torc.store.notes.TransactionNotes;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Ends the files of all shards at one moment, so that they have all of each cross-shard transaction or none of it.
 *
 * <p>The barrier is itself such a transaction, which reserves all keys of all shards and then aborts. Isolation puts
 * every other transaction before it on all shards, or after it. Each feed shows that point as the note of the barrier's
 * part. If this process dies, the shards abort the barrier as they do any abandoned transaction. Thread-safe.
 */
final class Barrier {
    /** A shard aborts a part after two seconds, so a slower attempt may not have held all shards together. */
    private static final long HOLD_NS = TimeUnit.MILLISECONDS.toNanos(1_500);

    private static final int ANSWER_MS = 10_000;
    private static final int ATTEMPTS = 20;
    private static final long PAUSE_MS = 500;

    private final String name = "backup-" + UUID.randomUUID();
    private final NodeAccess access;

    /** In the order in which proxies prepare shards, which rules out deadlocks. */
    private final List<Source> shards;

    private int copying;
    private @Nullable String passedId;
    private volatile @Nullable String refusal;

    /** @param shards those with slots */
    Barrier(NodeAccess access, List<Source> shards) {
        this.access = access;
        this.shards = shards.stream()
                .sorted(Comparator.comparingInt(shard -> shard.slots().first()))
                .toList();
        this.copying = shards.size();
    }

    /** Called when a shard's copy is complete. The last call runs the barrier. */
    synchronized void copied() throws IOException {
        if (--copying > 0) {
            return;
        }
        List<NodeClient> clients = new ArrayList<>();
        try {
            for (Source shard : shards) {
                clients.add(access.connect(shard.node(), ANSWER_MS));
            }
            run(clients);
        } finally {
            clients.forEach(NodeClient::close);
        }
    }

    private void run(List<NodeClient> clients) throws IOException {
        String problem = "the shards answer too slowly";
        for (int attempt = 0; attempt < ATTEMPTS; attempt++) {
            String id = name + "." + attempt;
            try {
                if (holdAll(clients, id)) {
                    passedId = id;
                    return;
                }
            } catch (RefusedException e) {
                if (!e.isForTheMoment() && !e.error().matches("EXECABORT .*(TRYAGAIN|CLUSTERDOWN) .*")) {
                    refuse(String.valueOf(e.getMessage()));
                    return;
                }
                problem = String.valueOf(e.getMessage());
            }
            Work.pause(PAUSE_MS, TimeUnit.MILLISECONDS);
        }
        throw new IOException("no moment was found between transactions across shards (" + problem + "): try again");
    }

    /** Returns whether all shards were reserved at the same time. They are free again afterwards. */
    private boolean holdAll(List<NodeClient> clients, String id) throws IOException {
        long startNs = System.nanoTime();
        int held = 0;
        try {
            for (; held < clients.size() && System.nanoTime() - startNs < HOLD_NS; held++) {
                int slot = shards.get(held).slots().first();
                // DBSIZE needs all keys. No shard will decide, so each is its own decider.
                clients.get(held)
                        .askAll(List.of(words("MULTI"), words("DBSIZE"), words("TORC", "PREPARE", id, slot, 0, slot)));
            }
            return System.nanoTime() - startNs < HOLD_NS;
        } finally {
            release(clients.subList(0, held), id);
        }
    }

    private void release(List<NodeClient> clients, String id) throws IOException {
        for (int i = 0; i < clients.size(); i++) {
            clients.get(i)
                    .send(words("TORC", "FINISH", id, shards.get(i).slots().first(), "ABORT"));
            clients.get(i).flush();
        }
        for (NodeClient client : clients) {
            client.receive(); // after an error, the shard aborts the part by itself
        }
    }

    /** Whether a file ends before a note. For a note of the barrier, this waits until the outcome is known. */
    boolean isAt(String note) {
        if (!note.startsWith(TransactionNotes.PART + name)) {
            return false;
        }
        synchronized (this) {
            return passedId != null && note.startsWith(TransactionNotes.PART + passedId + " ");
        }
    }

    /** Gives up the barrier, so that each file may end anywhere. */
    void refuse(String reason) {
        refusal = reason;
    }

    /** Returns why there will be no barrier, or null. */
    @Nullable String refusal() {
        return refusal;
    }
}
