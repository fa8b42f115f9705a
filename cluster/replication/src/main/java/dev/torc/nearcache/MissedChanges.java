package dev.torc.nearcache;

import dev.torc.commands.call.ServerState;
import dev.torc.commands.call.client.Client;
import dev.torc.commands.call.client.Wait;
import dev.torc.commands.call.environment.ChangesSince;
import dev.torc.feed.Bookmark;
import dev.torc.feed.Feed;
import dev.torc.journal.Journal;
import dev.torc.journal.PositionGoneException;
import dev.torc.server.TaskThread;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;

/**
 * Reads the journal for clients that cache keys and ask what they have missed. One thread reads, and ends when nobody
 * asks. Clients that ask meanwhile are served together by the next pass, because after a network failure all of them
 * ask at once.
 */
public final class MissedChanges implements AutoCloseable {
    /** Maximum number of names in an answer. A client that has missed more should drop its cache. */
    private static final int NAMES_MAX = 100_000;

    /** Maximum size of all names in an answer in bytes. */
    private static final long BYTES_MAX = 8 << 20;

    /**
     * Maximum time of a pass over the journal. Clients whose changes were not reached are told that the changes are
     * unknown.
     */
    private static final long PASS_NS = 2_000_000_000;

    /**
     * @param end end of the journal, which only an event loop may read, because the journal's memory may be freed
     *     otherwise
     */
    private record Question(Wait<ChangesSince.Missed> asked, Bookmark since, Journal journal, Bookmark end) {}

    private final ServerState server;
    private final ConcurrentLinkedQueue<Question> questions = new ConcurrentLinkedQueue<>();
    private final AtomicBoolean called = new AtomicBoolean();
    private final TaskThread thread;

    public MissedChanges(ServerState server) {
        this.server = server;
        this.thread = new TaskThread("torc-changes", server.log());
    }

    /** Returns a journal's end as text. Only event loops may call this. */
    public static String end(Journal of) {
        return bookmark(of).toString();
    }

    private static Bookmark bookmark(Journal of) {
        long end = of.endPosition(); // read before the epochs, so that a new epoch begins after it
        return Bookmark.of(of.epochs(), end);
    }

    /**
     * Returns the keys that changed since a position. Called on the client's event loop.
     *
     * @return null if the client is postponed and its command comes again
     * @throws NumberFormatException if the text is not a position
     */
    public ChangesSince.@Nullable Missed missed(Client client, String position, @Nullable Journal journal) {
        Bookmark since = Bookmark.parse(position);
        if (journal == null) {
            return new ChangesSince.Missed(Bookmark.NONE.toString(), null, false);
        }
        return Wait.ask(client, since, asked -> {
            questions.add(new Question(asked, since, journal, bookmark(journal)));
            if (called.compareAndSet(false, true)) {
                thread.submit(this::answer);
            }
        });
    }

    @Override
    public void close() {
        thread.end();
    }

    // ---- on the thread

    private void answer() {
        called.set(false);
        List<Question> asked = new ArrayList<>();
        for (Question next = questions.poll(); next != null; next = questions.poll()) {
            asked.add(next);
        }
        while (!asked.isEmpty()) { // mostly once, because all clients have the same journal
            Journal journal = asked.getFirst().journal;
            List<Question> together =
                    asked.stream().filter(each -> each.journal == journal).toList();
            asked.removeAll(together);
            answer(journal, together);
        }
    }

    private void answer(Journal journal, List<Question> asked) {
        Bookmark end = asked.stream()
                .map(Question::end)
                .max(Comparator.comparingLong(Bookmark::position))
                .orElseThrow();
        ChangedNames names = nothingBefore(end.position());
        try {
            names = read(journal, end.position(), asked);
        } catch (IOException | RuntimeException e) {
            server.log().warn("Reading the journal for clients failed: {}", e.toString());
        }
        for (Question question : asked) {
            boolean isHere = question.since.isIn(journal.epochs(), end.position());
            List<byte[]> keys = isHere ? names.since(question.since.position()) : null;
            boolean tags = names.hasUnnamedSince(question.since.position());
            question.asked.answer(new ChangesSince.Missed(end.toString(), keys, tags));
        }
    }

    /**
     * Returns the names of the keys that changed before the end. Begins at the first wanted position that the journal
     * still has.
     */
    private ChangedNames read(Journal journal, long end, List<Question> asked) throws IOException {
        long startNs = server.nanoTime();
        long[] starts = asked.stream()
                .filter(question -> question.since.isIn(journal.epochs(), end))
                .mapToLong(question -> question.since.position())
                .filter(start -> start < end)
                .distinct()
                .sorted()
                .toArray();
        for (long start : starts) {
            ChangedNames names = new ChangedNames(start, NAMES_MAX, BYTES_MAX);
            try (Feed feed = new Feed(journal, start)) {
                feed.readUpTo(
                        end,
                        (frame, _, at, next) -> names.add(frame, at, next),
                        () -> server.nanoTime() - startNs <= PASS_NS);
                return feed.position() < end ? nothingBefore(end) : names;
            } catch (PositionGoneException e) {
                server.log().debug("A client has missed too much: {}", e.getMessage());
            }
        }
        return nothingBefore(end);
    }

    private static ChangedNames nothingBefore(long position) {
        return new ChangedNames(position, NAMES_MAX, BYTES_MAX);
    }
}
