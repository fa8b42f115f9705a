package dev.torc.nearcache;

import dev.torc.commands.call.ServerState;
import dev.torc.commands.call.client.Client;
import dev.torc.commands.call.client.Wait;
import dev.torc.commands.call.environment.ChangesSince;
import dev.torc.feed.Bookmark;
import dev.torc.feed.Feed;
import dev.torc.journal.EpochTable;
import dev.torc.journal.Journal;
import dev.torc.journal.PositionGoneException;
import dev.torc.server.TaskThread;
import dev.torc.store.notes.Notes;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/**
 * Reads the journal for relays, which tell other regions what clients have changed here. A relay asks repeatedly, and
 * each time continues after the last answer, so an answer may be short. One thread reads, and ends when nobody asks.
 */
public final class OwnChanges implements AutoCloseable {
    /** Maximum time for one answer. The next answer contains the rest. */
    private static final long READ_NS = 500_000_000;

    /**
     * Maximum number of waiting questions. There is one relay, perhaps another one that takes over, and perhaps a user.
     */
    private static final int WAITING_MAX = 100;

    private record Question(String position, int keysMax) {}

    private final ServerState server;
    private final TaskThread thread;

    public OwnChanges(ServerState server) {
        this.server = server;
        this.thread = new TaskThread("torc-own-changes", server.log());
    }

    /**
     * Returns the changes since a position. Called on the client's event loop.
     *
     * @return null if the client is postponed and its command comes again
     * @throws NumberFormatException if the text is not a position
     */
    public ChangesSince.@Nullable Own since(Client client, String position, int keysMax, @Nullable Journal journal) {
        Bookmark since = Bookmark.parse(position);
        if (journal == null) {
            return ChangesSince.Own.unknown(Bookmark.NONE.toString(), false);
        }
        long nowMs = completeMs(); // read before the end, so that a write in between is only reported too early
        Bookmark end = Bookmark.of(journal.epochs(), journal.endPosition());
        if (since.equals(end)) {
            return ChangesSince.Own.nothing(position, nowMs);
        }
        return Wait.ask(client, new Question(position, keysMax), asked -> {
            if (thread.waiting() < WAITING_MAX) {
                thread.submit(() -> asked.answer(read(journal, since, end, nowMs, keysMax)));
            } else {
                asked.answer(ChangesSince.Own.nothing(position, 0)); // the relay will ask again
            }
        });
    }

    /**
     * Returns the time before which all writes are in the journal. A waiting pattern holds it up: until its walk has
     * deleted them, old values may still be told to other regions.
     */
    private long completeMs() {
        long completeMs = server.wallMs();
        for (Notes.Note pattern : server.keyspace().notes().of(Notes.MATCH)) {
            completeMs = pattern.db() == 0 ? Math.min(completeMs, pattern.number() - 1) : completeMs;
        }
        return completeMs;
    }

    @Override
    public void close() {
        thread.end();
    }

    /** @param end end of the journal at the time {@code endMs} */
    private ChangesSince.Own read(Journal journal, Bookmark since, Bookmark end, long endMs, int keysMax) {
        boolean wentBack = !since.equals(Bookmark.NONE) && !since.isIn(journal.epochs(), end.position());
        ChangesSince.Own unknown = ChangesSince.Own.unknown(end.toString(), wentBack);
        // A failed primary may have had more of its last epoch than this server. Only other regions have those writes.
        long epochEnd = journal.epochs().endOf(since.epoch());
        long start = Math.min(since.position(), epochEnd);
        if (epochEnd == EpochTable.GONE || start > end.position()) {
            return unknown;
        }
        long deadlineNs = server.nanoTime() + READ_NS;
        OwnNames names = new OwnNames(start, keysMax);
        try (Feed feed = new Feed(journal, start)) {
            feed.readUpTo(
                    end.position(),
                    (frame, _, _, next) -> names.add(frame, next),
                    () -> !names.isFull() && server.nanoTime() - deadlineNs < 0);
        } catch (PositionGoneException e) {
            server.log().debug("A relay has missed too much: {}", e.getMessage());
            return unknown;
        } catch (IOException | RuntimeException e) {
            server.log().warn("Reading the journal for a relay failed: {}", e.toString());
            return unknown;
        }
        return names.answer(journal.epochs(), end.position(), endMs, wentBack);
    }
}
