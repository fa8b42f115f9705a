package dev.torc.nodes;

import dev.torc.protocol.client.RespValue;
import dev.torc.snapshot.UnsupportedKeys;
import dev.torc.topology.Node;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Writes keys into a cluster with RESTORE, sending many before their replies are read. Slots may move and primaries may
 * change meanwhile: keys that were not written go to the slot's next owner. Only one thread may use a writer.
 */
public final class ClusterWriter implements AutoCloseable {
    private static final long BATCH_BYTES = 1 << 20;
    private static final int BATCH_KEYS = 1_000;
    private static final long PATIENCE_NS = 60_000_000_000L;
    private static final long PAUSE_MS = 200;
    private static final byte[] RESTORE = "RESTORE".getBytes(StandardCharsets.US_ASCII);
    private static final byte[] REPLACE = "REPLACE".getBytes(StandardCharsets.US_ASCII);
    private static final byte[] ABSOLUTE = "ABSTTL".getBytes(StandardCharsets.US_ASCII);

    /** Beginning of a node's error for a value of a type that it does not support. */
    private static final String UNKNOWN_KIND = "ERR Bad data format";

    /** How Redis refuses a value that a newer server wrote. */
    private static final String UNKNOWN_VERSION = "ERR DUMP payload version";

    private record Entry(int slot, byte[] key, byte[] expiry, byte[] payload) {}

    /** Keys that go to one node together. */
    private static final class Batch {
        private final List<Entry> entries = new ArrayList<>();
        private long bytes;
    }

    private final NodeAccess access;
    private final Owners owners;
    private final Map<Node, Batch> batches = new HashMap<>();
    private final Map<Node, NodeClient> clients = new HashMap<>();
    private final boolean replaces;
    private Owners.Table table;
    private int database;
    private long kept;
    private @Nullable UnsupportedKeys unsupported;

    /**
     * @param first the primaries of all slots, as far as known
     * @param replaces whether existing keys get the new value
     */
    public ClusterWriter(NodeAccess access, Owners owners, Owners.Table first, boolean replaces) {
        this.access = access;
        this.owners = owners;
        this.table = first;
        this.replaces = replaces;
    }

    /** Returns the number of keys that existed and kept their values. */
    public long kept() {
        return kept;
    }

    /** Collects keys whose values the nodes cannot store. Without this call, the first of them ends the writing. */
    public void skipUnsupported(UnsupportedKeys keys) {
        unsupported = keys;
    }

    /** Sets the database for keys that are added from now on. A cluster has only database 0. */
    public void select(int database) throws IOException {
        if (database != this.database) {
            finish();
            close();
            clients.clear();
            this.database = database;
        }
    }

    /**
     * Adds a key with its value. It may be written later.
     *
     * @param expireAtMs 0 for never
     */
    public void add(int slot, byte[] key, long expireAtMs, byte[] payload) throws IOException {
        try (LargeCollection large = LargeCollection.of(payload)) {
            if (large != null) {
                write(slot, key, expireAtMs, large);
                return;
            }
        }
        Node node = add(new Entry(slot, key, Long.toString(expireAtMs).getBytes(StandardCharsets.US_ASCII), payload));
        Batch batch = batches.get(node);
        if (batch != null && (batch.bytes >= BATCH_BYTES || batch.entries.size() >= BATCH_KEYS)) {
            batches.remove(node);
            write(node, batch);
        }
    }

    /** Builds a large value under another name first, so that clients never see a part of it. */
    private void write(int slot, byte[] key, long expireAtMs, LargeCollection large) throws IOException {
        long deadline = System.nanoTime() + PATIENCE_NS;
        while (true) {
            Node to = table.primary(slot);
            String problem;
            try {
                Draft draft = new Draft(client(to), slot);
                if (!draft.become(key, expireAtMs, large, replaces)) {
                    kept++;
                }
                return;
            } catch (RefusedException e) {
                forget(to); // the connection may still have unread replies
                if (!e.isForTheMoment()) {
                    throw e;
                }
                problem = e.getMessage();
            } catch (IOException e) {
                forget(to);
                problem = e.getMessage();
            }
            if (System.nanoTime() - deadline > 0) {
                throw new IOException(problem);
            }
            pause();
            table = owners.now();
        }
    }

    private Node add(Entry entry) {
        Node node = table.primary(entry.slot);
        Batch batch = batches.computeIfAbsent(node, _ -> new Batch());
        batch.entries.add(entry);
        batch.bytes += entry.key.length + entry.payload.length;
        return node;
    }

    /** Writes all keys that were added, and returns when that is done. */
    public void finish() throws IOException {
        while (!batches.isEmpty()) {
            Map.Entry<Node, Batch> next = batches.entrySet().iterator().next();
            batches.remove(next.getKey());
            write(next.getKey(), next.getValue());
        }
    }

    private void write(Node node, Batch batch) throws IOException {
        long deadline = System.nanoTime() + PATIENCE_NS;
        List<Entry> left = batch.entries;
        Node to = node;
        while (!left.isEmpty()) {
            String problem;
            try {
                List<Entry> refused = new ArrayList<>();
                problem = send(to, left, refused);
                left = refused;
            } catch (RefusedException e) {
                throw e;
            } catch (IOException e) { // a key may be written twice, which does no harm
                problem = String.valueOf(e.getMessage());
                forget(to);
            }
            if (left.isEmpty()) {
                return;
            }
            if (System.nanoTime() - deadline > 0) {
                throw new IOException(problem);
            }
            pause();
            table = owners.now();
            to = table.primary(left.getFirst().slot);
            List<Entry> mine = new ArrayList<>();
            for (Entry entry : left) {
                if (table.primary(entry.slot).equals(to)) {
                    mine.add(entry);
                } else {
                    add(entry);
                }
            }
            left = mine;
        }
    }

    /** Sends entries and collects the refused ones. Returns the last temporary reason for a refusal. */
    private String send(Node to, List<Entry> entries, List<Entry> refused) throws IOException {
        NodeClient client = client(to);
        for (Entry entry : entries) {
            if (replaces) {
                client.send(RESTORE, entry.key, entry.expiry, entry.payload, ABSOLUTE, REPLACE);
            } else {
                client.send(RESTORE, entry.key, entry.expiry, entry.payload, ABSOLUTE);
            }
        }
        String problem = "";
        for (Entry entry : entries) {
            RespValue answer = client.receive();
            String error = answer.isError() ? answer.text() : "";
            if (error.startsWith("BUSYKEY")) {
                kept++;
            } else if (unsupported != null && (error.startsWith(UNKNOWN_KIND) || error.startsWith(UNKNOWN_VERSION))) {
                String kind = error.startsWith(UNKNOWN_VERSION)
                        ? ""
                        : error.substring(UNKNOWN_KIND.length()).replaceFirst("^, ", "");
                unsupported.add(database, entry.key, kind.isEmpty() ? "of a kind that the target does not have" : kind);
            } else if (answer.isError()) {
                problem = client.address() + ": " + error;
                if (!RefusedException.isForTheMoment(error)) {
                    String key = new String(entry.key, StandardCharsets.UTF_8);
                    throw new RefusedException("key '" + key + "' at " + client.address(), error);
                }
                refused.add(entry);
            }
        }
        return problem;
    }

    private NodeClient client(Node of) throws IOException {
        NodeClient client = clients.get(of);
        if (client == null) {
            client = access.connect(of);
            clients.put(of, client);
            if (database != 0) {
                client.select(database);
            }
        }
        return client;
    }

    private void forget(Node node) throws IOException {
        NodeClient client = clients.remove(node);
        if (client != null) {
            client.close();
        }
    }

    private static void pause() throws IOException {
        try {
            Thread.sleep(PAUSE_MS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("interrupted", e);
        }
    }

    @Override
    public void close() throws IOException {
        for (NodeClient client : clients.values()) {
            client.close();
        }
    }
}
