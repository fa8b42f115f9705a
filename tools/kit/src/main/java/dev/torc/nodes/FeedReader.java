package dev.torc.nodes;

import dev.torc.journal.BadFrameException;
import dev.torc.journal.Effects;
import dev.torc.journal.FrameCheck;
import dev.torc.memory.NativeBuffer;
import dev.torc.store.Keyspace;
import dev.torc.store.hashing.SlotSet;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Reads a server's feed, and tells it to a {@link FeedListener}. Not thread-safe, except for {@link #close}.
 *
 * <pre>{@code
 * try (FeedReader feed = FeedReader.open(client, position)) {
 *     while (isWanted) {
 *         feed.next(listener);
 *     }
 * }
 * }</pre>
 *
 * <p>A message is read whole before the listener hears of it. So a broken link never leaves the listener with changes
 * behind its last position.
 */
public final class FeedReader implements AutoCloseable {
    /**
     * The option that asks for a DELETE of each key that an INVALIDATE ends, so that the tool can ignore the
     * INVALIDATE. They follow soon after it, perhaps after the end of a copy. Until then the feed is at least one byte
     * behind, and {@link #wholeOffset} stays before the INVALIDATE. A replica cannot tell these keys: its feed ends
     * with READONLY at the first invalidation.
     */
    public static final String DEAD_KEYS = "DEADKEYS";

    private static final Pattern START = Pattern.compile("\\+(COPY|CONTINUE) ([0-9]{1,18}) (users|no-users)");
    private static final Pattern MESSAGE = Pattern.compile("\\+(ENTRIES|CHANGES|COPIED|AT (\\S+) ([0-9]{1,18}))");
    private static final Pattern LENGTH = Pattern.compile("\\$[0-9]{1,10}");
    private static final int PIECE = 256 << 10;

    private final NodeClient client;
    private final FrameCheck check = new FrameCheck(Keyspace.HIDDEN);
    private final Effects effects = new Effects();
    private final boolean copies;
    private final long keys;
    private final boolean hasUsers;
    private final SlotSet slots;
    private boolean begun;

    private FeedReader(NodeClient client, String start) throws IOException {
        this.client = client;
        Matcher words = parse(START, start);
        this.copies = words.group(1).equals("COPY");
        this.keys = Long.parseLong(words.group(2));
        this.hasUsers = words.group(3).equals("users");
        try (NativeBuffer text = body()) {
            this.slots = SlotSet.parse(new String(text.toArray(), StandardCharsets.US_ASCII));
        } catch (IllegalArgumentException e) {
            throw new IOException(client.address() + ": " + e.getMessage(), e);
        }
    }

    /**
     * Turns a connection into a feed of all the server's slots, which ends when it gains or loses some. The reader
     * closes the connection; after an exception it stays the caller's.
     *
     * @param position from {@link FeedListener#reached} or CLIENT POSITION. If it is null, or the server cannot go on
     *     there, a copy comes first
     * @param options further words of TORC FEED, such as {@link #DEAD_KEYS}
     * @throws NoFeedException if the server has none
     * @throws RefusedException if it has none just now, or the position is none
     */
    public static FeedReader open(NodeClient client, @Nullable String position, String... options) throws IOException {
        List<String> words = new ArrayList<>(List.of("TORC", "FEED"));
        words.addAll(List.of(options));
        if (position != null) {
            words.addAll(List.of("FROM", position));
        }
        client.send(NodeClient.words(words.toArray()));
        try {
            return new FeedReader(client, client.line());
        } catch (RefusedException e) {
            String error = e.error();
            if (error.startsWith("NOPERM") || error.startsWith("ERR") && !error.startsWith("ERR position")) {
                throw new NoFeedException(client.address(), e);
            }
            throw e;
        }
    }

    /** Returns the offset in the server's journal of a position from a feed or from CLIENT POSITION. */
    public static long offset(String position) {
        return Long.parseLong(position.split("-", -1)[1]);
    }

    /** Returns the offset before which a position has everything, also the deletes of {@link #DEAD_KEYS}. */
    public static long wholeOffset(String position) {
        String[] parts = position.split("-owed-", -1);
        return parts.length == 2 ? Long.parseLong(parts[1]) : offset(position);
    }

    /** Returns whether the feed begins with a copy. */
    public boolean copies() {
        return copies;
    }

    /** Returns the slots whose keys the feed shows. A FLUSH concerns only these. */
    public SlotSet slots() {
        return slots;
    }

    /** Returns about how many keys the server had at the start, in all its slots. */
    public long keys() {
        return keys;
    }

    /** Returns whether the feed shows users. It does if its own user may run ACL LIST. */
    public boolean hasUsers() {
        return hasUsers;
    }

    /**
     * Waits for the next message and tells it to a listener. After a copy, one comes ten times a second at least.
     *
     * @throws RefusedException if the server ends the feed, as when slots move; a new one may go on
     */
    public void next(FeedListener to) throws IOException {
        if (!begun && copies) {
            begun = true;
            to.copyBegins();
            return;
        }
        Matcher message = parse(MESSAGE, client.line());
        boolean areEntries = message.group(1).equals("ENTRIES");
        try (NativeBuffer body = body()) {
            check(body);
            for (effects.of(body.address(), body.size()); effects.hasNext(); ) {
                if (areEntries) {
                    to.entry(effects.next());
                } else {
                    to.change(effects.next());
                }
            }
        }
        if (message.group(1).equals("COPIED")) {
            to.copied();
        } else if (message.group(2) != null) {
            to.reached(message.group(2), Long.parseLong(message.group(3)));
        }
    }

    private void check(NativeBuffer body) throws IOException {
        try {
            check.effects(body.address(), body.size());
        } catch (BadFrameException e) {
            throw new IOException(client.address() + ": " + e.getMessage(), e);
        }
    }

    private Matcher parse(Pattern form, String line) throws IOException {
        Matcher matcher = form.matcher(line);
        if (!matcher.matches()) {
            throw new IOException(client.address() + ": '" + line + "' (expected: a message of a feed)");
        }
        return matcher;
    }

    /** Reads a bulk string. Its length is only trusted as far as its bytes have come. */
    private NativeBuffer body() throws IOException {
        long length = Long.parseLong(parse(LENGTH, client.line()).group().substring(1));
        InputStream in = client.input();
        NativeBuffer body = NativeBuffer.confined(Math.min(length, 4L * PIECE));
        try {
            for (long done = 0; done < length; done += PIECE) {
                int wanted = (int) Math.min(PIECE, length - done);
                byte[] piece = in.readNBytes(wanted);
                if (piece.length < wanted) {
                    throw new EOFException("the connection was closed in the middle of a message");
                }
                if (done + wanted > body.size()) {
                    body = widened(body, Math.min(length, 4 * done));
                }
                body.put(done, piece);
            }
            return body;
        } catch (IOException e) {
            body.close();
            throw new IOException(client.address() + ": " + e.getMessage(), e);
        }
    }

    private static NativeBuffer widened(NativeBuffer full, long size) {
        NativeBuffer wider = NativeBuffer.confined(size);
        try (full) {
            for (long at = 0; at < full.size(); at += PIECE) {
                wider.put(at, full.toArray(at, PIECE));
            }
        }
        return wider;
    }

    /** Closes the connection. Another thread may call this to end {@link #next}. */
    @Override
    public void close() throws IOException {
        client.close();
    }
}
