package dev.torc.replication;

import dev.torc.commands.call.ServerState;
import dev.torc.commands.call.environment.Replication.Link;
import dev.torc.journal.Journal;
import dev.torc.links.Connector;
import dev.torc.persistence.ReplicationJournal;
import dev.torc.replication.primary.ConnectedReplicas;
import dev.torc.replication.replica.PrimaryLink;
import dev.torc.replication.replica.Target;
import java.io.IOException;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * A restarted primary may have lost writes that a replica still has. It has stored its replicas' addresses, asks them,
 * and copies lost writes back before it serves clients.
 *
 * <p>Used by the thread {@code torc-replication}, except for methods that say otherwise.
 */
final class RestartedPrimary {
    /** How long a replica with more data may take to answer. */
    private static final long PATIENCE_NS = TimeUnit.SECONDS.toNanos(10);

    private final ServerState server;
    private final ReplicationJournal log;
    private final Connector connector;
    private final ServerRole role;
    private final ConnectedReplicas connectedReplicas;
    private final KnownReplicas known;

    /** Whether a replica may have more data than this server. No client is served meanwhile. */
    private volatile boolean recovering;

    /** The replica from which lost writes are copied back, or null. */
    private LostWrites.@Nullable Source lost;

    private long deadlineNs;
    private boolean rememberingFailed;

    RestartedPrimary(
            ServerState server,
            ReplicationJournal log,
            Connector connector,
            ServerRole role,
            ConnectedReplicas connectedReplicas) {
        this.server = server;
        this.log = log;
        this.connector = connector;
        this.role = role;
        this.connectedReplicas = connectedReplicas;
        this.known = new KnownReplicas(
                server.settings().persistence.directory.value(),
                server.settings().network.port.intValue());
    }

    /** Reads the stored replicas. Called before the server loads its data. */
    void readReplicas() {
        known.load();
        recovering = !known.addresses().isEmpty();
    }

    boolean isRecovering() {
        return recovering;
    }

    void askReplicas() {
        if (!recovering) {
            return;
        }
        LostWrites.Source source = new LostWrites(server, connector).find(known, log.journal());
        if (source == null) {
            recovering = false;
            return;
        }
        KnownReplicas.Address replica = source.address();
        server.log()
                .warn(
                        "Replica {}:{} has changes that this server has lost: they are copied back before clients are served",
                        replica.host(),
                        replica.port());
        lost = source;
        deadlineNs = server.nanoTime() + PATIENCE_NS;
        role.copyBackFrom(new Target(replica.host(), replica.port(), 0, false));
    }

    /** Leads again as soon as this server has its lost writes. */
    void look() {
        LostWrites.Source source = lost;
        if (source == null) {
            return;
        }
        PrimaryLink current = role.link();
        boolean there = current != null && current.state() == Link.CONNECTED && current.applied() >= source.offset();
        boolean inVain = (current == null || current.state() != Link.SYNC) && server.nanoTime() - deadlineNs >= 0;
        if (there || inVain) {
            if (inVain && !there) {
                server.log().error("The replica with newer data is gone; continuing with this server's data");
            }
            lost = null;
            role.lead();
            recovering = false;
        }
    }

    /**
     * Stores the current replicas. Called once a second, and before a replica counts as linked, because after a crash
     * it may have the only data.
     */
    synchronized void remember() {
        if (recovering) {
            return;
        }
        Journal journal = log.journal();
        try {
            if (!role.isPrimary()) {
                known.forget();
            } else if (journal != null) {
                known.update(journal.epochs().newest(), connectedReplicas.all());
            }
        } catch (IOException e) {
            if (!rememberingFailed) {
                server.log().warn("This server will not know its replicas after a restart: {}", e.getMessage());
            }
            rememberingFailed = true;
        }
    }
}
