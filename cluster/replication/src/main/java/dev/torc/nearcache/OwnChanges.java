package dev.torc.nearcache;

import dev.torc.commands.call.ServerState;
import dev.torc.commands.call.client.Client;
import dev.torc.commands.call.client.LateAnswers;
import dev.torc.commands.call.environment.ChangesSince;
import dev.torc.feed.Bookmark;
import dev.torc.feed.Feed;
import dev.torc.journal.EpochTable;
import dev.torc.journal.Journal;
import dev.torc.journal.PositionGoneException;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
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
    private final LateAnswers<ChangesSince.Own> answers = new LateAnswers<>();
    private final ThreadPoolExecutor thread = new ThreadPoolExecutor(
            1,
            1,
            10,
            TimeUnit.SECONDS,
            new ArrayBlockingQueue<>(WAITING_MAX),
            task -> Thread.ofPlatform().name("torc-own-changes").daemon().unstarted(task));

    public OwnChanges(ServerState server) {
        this.server = server;
        thread.allowCoreThreadTimeOut(true);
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
            return unknown(Bookmark.NONE);
        }
        long nowMs = server.wallMs(); // read before the end, so that a write in between is only reported too early
        Bookmark end = Bookmark.of(journal.epochs(), journal.endPosition());
        if (since.equals(end)) {
            return new ChangesSince.Own(position, nowMs, List.of(), List.of(), false);
        }
        return answers.ask(client, new Question(position, keysMax), asked -> {
            try {
                thread.execute(() -> asked.answer(read(journal, since, end, nowMs, keysMax)));
            } catch (RejectedExecutionException e) {
                asked.answer(
                        new ChangesSince.Own(position, 0, List.of(), List.of(), false)); // the relay will ask again
            }
        });
    }

    /** Called when a client has disconnected. */
    public void forget(Client client) {
        answers.forget(client);
    }

    @Override
    public void close() {
        thread.shutdown();
        try {
            if (!thread.awaitTermination(10, TimeUnit.SECONDS)) {
                server.log().warn("The journal was being read for a relay when the server ended");
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private static ChangesSince.Own unknown(Bookmark end) {
        return new ChangesSince.Own(end.toString(), 0, null, List.of(), false);
    }

    /** @param end end of the journal at the time {@code endMs} */
    private ChangesSince.Own read(Journal journal, Bookmark since, Bookmark end, long endMs, int keysMax) {
        // A failed primary may have had more of its last epoch than this server. Nobody has those writes any more.
        long epochEnd = journal.epochs().endOf(since.epoch());
        long start = Math.min(since.position(), epochEnd);
        if (epochEnd == EpochTable.GONE || start > end.position()) {
            return unknown(end);
        }
        long deadlineNs = server.nanoTime() + READ_NS;
        OwnNames names = new OwnNames(start, keysMax);
        try (Feed feed = new Feed(journal, start)) {
            feed.readUpTo(
                    end.position(),
                    (frame, _, at, next) -> names.add(frame, at, next),
                    () -> !names.isFull() && server.nanoTime() - deadlineNs < 0);
        } catch (PositionGoneException e) {
            server.log().debug("A relay has missed too much: {}", e.getMessage());
            return unknown(end);
        } catch (IOException | RuntimeException e) {
            server.log().warn("Reading the journal for a relay failed: {}", e.toString());
            return unknown(end);
        }
        long reached = names.reached();
        return new ChangesSince.Own(
                Bookmark.of(journal.epochs(), reached).toString(),
                reached >= end.position() ? endMs : 0,
                names.keys(),
                names.tags(),
                names.isEmptied());
    }
}
