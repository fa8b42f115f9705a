package dev.torc.feed.tool;

import dev.torc.commands.call.ServerState;
import dev.torc.commands.call.client.Client;
import dev.torc.journal.Epoch;
import dev.torc.journal.Journal;
import dev.torc.journal.JournalClosedException;
import dev.torc.journal.PositionGoneException;
import dev.torc.links.Outbox;
import dev.torc.persistence.ReplicationJournal;
import dev.torc.transport.thread.Joining;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongPredicate;
import org.jspecify.annotations.Nullable;

/** The feeds that tools read from this server. Each has a thread. Thread-safe. */
public final class ToolFeeds implements AutoCloseable {
    private static final int MAX = 16;

    /** From this position on, a journal has a DELETE for each dead key that was freed in this epoch. */
    private record JournaledDeletes(Journal journal, Epoch epoch, long from) {}

    private record Link(Thread thread, Outbox out, boolean wantsDeadKeys) {}

    private final ServerState server;
    private final ReplicationJournal log;
    private final LongPredicate leads;
    private final Map<Client, Link> links = new ConcurrentHashMap<>();
    private @Nullable JournaledDeletes deletes;
    private long lastLeftNs;
    private long deadKeysLeftNs;
    private boolean closed;

    /** @param leads whether this server is a primary that may answer reads, at a wall time */
    public ToolFeeds(ServerState server, ReplicationJournal log, LongPredicate leads) {
        this.server = server;
        this.log = log;
        this.leads = leads;
        this.lastLeftNs = server.nanoTime();
    }

    /** Makes a client's connection a feed; returns the error to reply, or null. */
    public @Nullable String serve(Client client, List<String> arguments) {
        ToolRequest request;
        try {
            request = ToolRequest.parse(arguments);
        } catch (IllegalArgumentException e) {
            return "ERR " + e.getMessage();
        }
        FeedScope scope = new FeedScope(server, client, request.slots(), leads);
        String refusal = client.replica() ? "ERR this connection is a link already" : scope.refusal();
        return refusal != null ? refusal : start(client, request, scope);
    }

    private synchronized @Nullable String start(Client client, ToolRequest request, FeedScope scope) {
        if (closed) {
            return "TRYAGAIN the server is shutting down";
        }
        if (links.size() >= MAX) {
            return "TRYAGAIN too many feeds (expected: at most " + MAX + ")";
        }
        Outbox out = new Outbox(client, server);
        Thread thread = out.start("torc-feed", () -> run(client, request, scope, out));
        links.put(client, new Link(thread, out, request.deadKeys()));
        return null;
    }

    private void run(Client client, ToolRequest request, FeedScope scope, Outbox out) {
        String tool = client.connection().remoteAddress();
        try (out) {
            server.log().info("A tool at {} is reading the replication stream", tool);
            String error = send(request, scope, out);
            server.log().info("The replication stream to {} closed: {}", tool, error.substring(error.indexOf(' ') + 1));
            out.refuse(error);
        } catch (IOException e) {
            server.log().debug("The tool at {} does not hear why its feed ends: {}", tool, e.getMessage());
        } catch (RuntimeException | Error e) {
            server.log().error("The replication stream to {} failed", tool, e);
        } finally {
            remove(client, request);
        }
    }

    /** Sends a feed until it ends. Returns the error that says why. */
    private String send(ToolRequest request, FeedScope scope, Outbox out) {
        try {
            Journal journal = log.want();
            long deletesFrom = request.deadKeys() && !scope.isOnReplica() ? journalDeletes(journal) : Long.MAX_VALUE;
            try (ToolSender sender = new ToolSender(server, request, scope, out, journal, deletesFrom)) {
                sender.run();
            }
            throw new IllegalStateException("a feed ends only with an exception");
        } catch (ToolSender.Refusal e) {
            return String.valueOf(e.getMessage());
        } catch (IOException | JournalClosedException e) {
            return "TRYAGAIN " + e.getMessage();
        } catch (PositionGoneException e) {
            return "TRYAGAIN the journal does not have the feed's next changes any more (expected: a faster reader, or a"
                    + " larger repl-backlog-size)";
        }
    }

    /** Lets the store journal the deletes of dead keys. Returns the position from which it does. */
    private synchronized long journalDeletes(Journal journal) throws PositionGoneException {
        Epoch epoch = journal.epochs().newest();
        if (deletes == null || !deletes.journal.equals(journal) || !deletes.epoch.equals(epoch)) {
            server.keyspace().reportDeadKeys(true);
            deletes = new JournaledDeletes(journal, epoch, journal.endIfOpen());
        }
        return deletes.from;
    }

    private synchronized void remove(Client client, ToolRequest request) {
        links.remove(client);
        lastLeftNs = server.nanoTime();
        deadKeysLeftNs = request.deadKeys() ? lastLeftNs : deadKeysLeftNs;
    }

    /**
     * Ends what was only kept for tools that may come back.
     *
     * @return whether no tool has needed the journal for this long
     */
    public synchronized boolean forgetAfter(long absentNs) {
        long nowNs = server.nanoTime();
        if (deletes != null
                && nowNs - deadKeysLeftNs > absentNs
                && links.values().stream().noneMatch(link -> link.wantsDeadKeys)) {
            server.keyspace().reportDeadKeys(false);
            deletes = null;
        }
        return links.isEmpty() && nowNs - lastLeftNs > absentNs;
    }

    /** Called when a client has disconnected. It may have been a tool. */
    public void forget(Client client) {
        Link link = links.get(client);
        if (link != null) {
            link.out.cut();
        }
    }

    /** Ends all feeds, and waits until none reads the journal. */
    @Override
    public void close() {
        synchronized (this) {
            closed = true;
        }
        List<Link> all = List.copyOf(links.values());
        all.forEach(link -> link.out.cut());
        all.forEach(link -> Joining.await(link.thread));
    }
}
