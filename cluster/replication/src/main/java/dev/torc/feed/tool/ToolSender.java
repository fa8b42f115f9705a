package dev.torc.feed.tool;

import dev.torc.commands.call.ServerState;
import dev.torc.feed.Bookmark;
import dev.torc.feed.Feed;
import dev.torc.feed.HashRange;
import dev.torc.feed.RangeSource;
import dev.torc.journal.Effects;
import dev.torc.journal.EpochTable;
import dev.torc.journal.Journal;
import dev.torc.journal.PositionGoneException;
import dev.torc.links.Buffer;
import dev.torc.links.CopyRate;
import dev.torc.links.Outbox;
import dev.torc.store.Change;
import dev.torc.store.Keyspace;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.locks.LockSupport;

/** Sends a feed to a tool. Each message is a line and a bulk string; docs/format/replication.md lists them. */
final class ToolSender implements AutoCloseable {
    /** Longest time without a position. */
    private static final long REPORT_NS = 100_000_000;

    /** How long changes gather. Each message costs both sides some system calls. */
    private static final long GATHER_NS = 1_000_000;

    /** Time between two looks at a sweep. */
    private static final long SWEEP_WAIT_NS = 5_000_000;

    /** Ends a feed. The message is the error that the tool gets. */
    static final class Refusal extends IOException {
        Refusal(String error) {
            super(error);
        }
    }

    private final Keyspace keyspace;
    private final ToolRequest request;
    private final FeedScope scope;
    private final Outbox out;
    private final Journal journal;
    private final EpochTable epochs;
    private final boolean copies;
    private final Feed feed;
    private final FedDefinitions definitions;
    private final PendingDeletes owed;
    private final String slotsChecksum;
    private final Effects effects = new Effects();
    private final Buffer body;

    /** @param deletesFrom the position from which the journal has the deletes of dead keys */
    ToolSender(ServerState server, ToolRequest request, FeedScope scope, Outbox out, Journal journal, long deletesFrom)
            throws IOException, PositionGoneException {
        this.keyspace = server.keyspace();
        this.request = request;
        this.scope = scope;
        this.out = out;
        this.journal = journal;
        this.epochs = journal.epochs();
        this.definitions = new FedDefinitions(server, scope.hasUsers());
        this.owed = new PendingDeletes(keyspace.invalidations().sweeps(), journal);
        this.slotsChecksum = ToolPosition.checksum(scope.slots(), scope.homes());
        ToolPosition from = request.from();
        long start =
                from != null && canGoOn(from, deletesFrom) ? from.bookmark().position() : -1;
        this.copies = start < 0;
        if (!copies && request.deadKeys() && from != null) {
            owed.add(from.owedFrom());
        }
        this.feed = new Feed(journal, copies ? journal.endIfOpen() : start);
        this.body = new Buffer(keyspace.pages());
    }

    private boolean canGoOn(ToolPosition from, long deletesFrom) throws IOException, PositionGoneException {
        long position = from.bookmark().position();
        if (!from.isFor(slotsChecksum) || !from.bookmark().isIn(epochs, journal.endIfOpen())) {
            return false;
        }
        if (!request.deadKeys() || deletesFrom < position) {
            return Feed.canBeginAt(journal, position);
        }
        // Dead keys may have been freed here without a trace.
        return !from.isOwedDeletes() && Feed.canBeginAt(journal, position, deletesFrom, this::invalidatesNothing);
    }

    private boolean invalidatesNothing(long frame) {
        for (effects.of(frame); effects.hasNext(); ) {
            if (effects.next().effect() == Change.Effect.INVALIDATE) {
                return false;
            }
        }
        return true;
    }

    /** Serves the tool until the link breaks. */
    void run() throws IOException, PositionGoneException {
        byte[] slots = scope.slots().toString().getBytes(StandardCharsets.US_ASCII);
        body.append(slots, 0, slots.length);
        send((copies ? "COPY " : "CONTINUE ") + keyspace.size() + (scope.hasUsers() ? " users" : " no-users"));
        out.flush();
        if (copies) {
            copy();
        }
        follow();
    }

    private void send(String line) throws IOException {
        String refusal = scope.refusal();
        if (refusal != null) {
            throw new Refusal(refusal);
        }
        Feed.requireEpoch(journal, epochs);
        out.write("+" + line + "\r\n$" + body.length() + "\r\n");
        out.write(body.address(), body.length());
        out.write("\r\n");
        body.clear();
    }

    // ---- the copy

    private void copy() throws IOException, PositionGoneException {
        CopyRate rate = new CopyRate(request.maxRate());
        List<HashRange> ranges = HashRange.of(scope.keys().hashSlots());
        feed.copy(keyspace, scope.keys(), ranges, (frame, _, at, _) -> addToCopy(frame, at), (slice, _) -> {
            sendChanges();
            addEntries(slice);
            long bytes = body.length();
            if (bytes > 0) {
                send("ENTRIES");
                rate.sent(bytes, out, () -> send("CHANGES"));
            }
        });
        definitions.addChanges(body);
        send("COPIED");
    }

    private void addEntries(Buffer slice) {
        effects.of(slice.address() + RangeSource.HEADER, slice.length() - RangeSource.HEADER);
        while (effects.hasNext()) {
            long from = effects.address();
            if (!FedDefinitions.isDefinition(effects.next())) {
                body.append(from, effects.address() - from);
            }
        }
    }

    private void addToCopy(long frame, long position) throws IOException {
        add(frame, position);
        if (body.length() >= Feed.MESSAGE) {
            sendChanges();
        }
    }

    private void sendChanges() throws IOException {
        if (body.length() > 0) {
            send("CHANGES");
        }
    }

    // ---- changes

    private void add(long frame, long position) throws Refusal {
        feed.select(frame, scope.keys(), keyless -> !FedDefinitions.isDefinition(keyless), body);
        if (request.deadKeys() && !invalidatesNothing(frame)) {
            if (scope.isOnReplica()) {
                throw new Refusal(
                        "READONLY a replica cannot tell which keys were invalidated (expected: a feed from its primary)");
            }
            owed.add(position);
        }
    }

    private void follow() throws IOException, PositionGoneException {
        long nextReportNs = System.nanoTime();
        boolean wasBehind = false;
        while (true) {
            out.requireOpen();
            int read = feed.read((frame, _, at, _) -> add(frame, at));
            long owedFrom = owed.firstAt(feed.position());
            boolean owes = owedFrom != PendingDeletes.NONE;
            long behind = Math.max(feed.bytesBehind(), owes ? 1 : 0);
            long nowNs = System.nanoTime();
            if (read > 0 || wasBehind && behind == 0 || nowNs - nextReportNs >= 0) {
                definitions.addChanges(body);
                send("AT " + new ToolPosition(Bookmark.of(epochs, feed.position()), slotsChecksum, owedFrom) + " "
                        + behind);
                out.flush();
                wasBehind = behind > 0;
                nextReportNs = nowNs + REPORT_NS;
            }
            if (read == 0) {
                feed.await(owes ? SWEEP_WAIT_NS : nextReportNs - nowNs);
            } else if (behind < Feed.MESSAGE) {
                LockSupport.parkNanos(this, GATHER_NS);
            }
        }
    }

    @Override
    public void close() throws IOException {
        body.close();
        feed.close();
    }
}
