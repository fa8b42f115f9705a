package dev.torc.sync;

import dev.torc.copy.DatabaseKey;
import dev.torc.copy.scan.KeyFetch;
import dev.torc.journal.Effects;
import dev.torc.nodes.FeedListener;
import dev.torc.nodes.FeedReader;
import dev.torc.nodes.NoFeedException;
import dev.torc.nodes.NodeClient;
import dev.torc.nodes.RefusedException;
import dev.torc.nodes.SlotMap;
import dev.torc.store.Change;
import dev.torc.store.Keyspace;
import dev.torc.store.hashing.SlotSet;
import dev.torc.sync.Progress.Phase;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Reads Torc by its feed: entries, and then each effect. A target of Torc gets the effects as they are. For other
 * targets, a key that changes in part becomes stale and is read whole.
 *
 * <p>A value that was read may contain effects that the feed has yet to bring, and these must not be made twice. So
 * until the feed has passed the moment of the read, each change makes the key stale again ({@code ahead}). A feed that
 * continues treats all keys so until it has caught up, because the target may be ahead of its position.
 */
final class FeedSource implements FeedListener {
    /** Least time between two waits for the target, and between two reads of a key that changes all the time. */
    private static final long SETTLE_NANOS = TimeUnit.MILLISECONDS.toNanos(20);

    private final NodeClient source;
    private final KeyFetch fetch;
    private final Copy copy;
    private final Progress progress;

    /** Keys that were read, each with an offset of the source's journal after the read. */
    private final Map<DatabaseKey, Long> ahead = new HashMap<>();

    /** The patterns of INVALIDATE MATCH whose deletes are still to come. The target is behind until then. */
    private final Set<String> matches = new HashSet<>();

    private long unsureUntil;
    private long offset = -1;
    private long end = Long.MAX_VALUE;
    private long settledNanos = System.nanoTime() - SETTLE_NANOS;
    private boolean isDone;

    private FeedSource(NodeClient source, KeyFetch fetch, Copy copy) {
        this.source = source;
        this.fetch = fetch;
        this.copy = copy;
        this.progress = copy.progress();
    }

    /** @throws NoFeedException if the server has no feed, or this user may not read it */
    static void run(SourceServer server, Copy copy) throws IOException {
        try (NodeClient client = server.link();
                NodeClient link = server.link();
                FeedReader feed = FeedReader.open(link, start(client, copy.position()), FeedReader.DEAD_KEYS);
                KeyFetch fetch = new KeyFetch(client, false)) {
            if (!feed.slots().equals(SlotSet.of(copy.slots()))) {
                throw new RefusedException(client.address(), "TRYAGAIN it has other slots than before");
            }
            if (!feed.slots().equals(SlotSet.ALL) && !copy.hasHomes(SlotMap.homes(client.ask("CLUSTER", "SLOTS")))) {
                throw new RefusedException(client.address(), "TRYAGAIN it has other placement rules than before");
            }
            FeedSource listener = new FeedSource(client, fetch, copy);
            listener.unsureUntil = feed.copies() ? 0 : listener.offsetNow();
            try {
                while (!listener.isDone) {
                    feed.next(listener);
                }
            } finally {
                copy.stale().addAll(listener.ahead.keySet()); // a successor may lack what was read
            }
            copy.confirm(listener.offset >= listener.unsureUntil);
        }
    }

    /** Returns where the feed can go on, or null if a copy is needed. */
    private static @Nullable String start(NodeClient client, Position since) throws IOException {
        String position = since.history();
        if (!position.contains("-")) { // the ids of Redis have no dash
            return null;
        }
        // The target may have later writes of a primary that has failed since. No change of its successor undoes them.
        String epoch = position.substring(0, position.indexOf('-') + 1);
        return since.isExact() || client.call("CLIENT", "POSITION").text().startsWith(epoch) ? position : null;
    }

    private long offsetNow() throws IOException {
        return FeedReader.offset(source.call("CLIENT", "POSITION").text());
    }

    @Override
    public void copyBegins() throws IOException {
        copy.begin(source);
    }

    @Override
    public void entry(Change piece) throws IOException {
        progress.checkStopped();
        boolean isFirst = piece.effect() == Change.Effect.SET && piece.db() != Keyspace.HIDDEN;
        if (isFirst) {
            DatabaseKey key = DatabaseKey.of(piece.db(), piece.keyToArray());
            if (copy.job().filter().has(key)) {
                copy.announce(key);
            }
        }
        if (take(piece)) {
            long bytes = (long) piece.keyLength() + piece.valueLength();
            progress.read(isFirst ? 1 : 0, bytes);
            copy.pace(bytes);
        }
    }

    @Override
    public void change(Change change) throws IOException {
        take(change);
        progress.followed(Effects.size(change));
    }

    /** Returns whether the change is one of a key that is copied. */
    private boolean take(Change change) throws IOException {
        if (change.db() == Keyspace.HIDDEN) {
            return false;
        }
        switch (change.effect()) {
            case INVALIDATE -> {} // its keys follow as deletes
            case NOTE -> note(change); // the audit carries functions and users
            case FLUSH -> copy.empty(change.db(), ahead.keySet());
            case SWAP -> copy.swap(change.db(), change.offset(), isUnsure(), ahead.keySet());
            case SET, DELETE, EDIT, SET_RANGE, EXPIRE_AT, EXTEND -> {
                return take(DatabaseKey.of(change.db(), change.keyToArray()), change);
            }
        }
        return false;
    }

    private boolean take(DatabaseKey key, Change change) throws IOException {
        if (!copy.job().filter().has(key)) {
            return false;
        }
        if (isUnsure() || ahead.containsKey(key) || copy.stale().contains(key)) {
            copy.stale().add(key);
        } else {
            copy.copier().change(change);
        }
        if (copy.stale().size() >= Copy.STALE_MAX) {
            settle();
        }
        return true;
    }

    private void note(Change note) {
        String text = new String(note.valueToArray(), StandardCharsets.ISO_8859_1);
        if (text.startsWith("match ") && note.number() != 0) {
            matches.add(note.db() + text);
        } else {
            matches.remove(note.db() + text);
        }
    }

    private boolean isUnsure() {
        return unsureUntil > 0 && offset < unsureUntil;
    }

    @Override
    public void copied() throws IOException {
        copy.end(source, _ -> {}); // a late effect does not fit a deleted key, which then becomes stale
    }

    @Override
    public void reached(String position, long bytesBehind) throws IOException {
        offset = FeedReader.offset(position);
        copy.position(new Position(position, 0, 0));
        if (progress.isEnding() && end == Long.MAX_VALUE) {
            end = offsetNow();
        }
        long behind = bytesBehind + matches.size();
        boolean isWhole = FeedReader.wholeOffset(position) >= end && matches.isEmpty();
        boolean isLast = progress.isStopped() || isWhole && bytesBehind <= Progress.OWED_BYTES;
        if (isLast || System.nanoTime() - settledNanos >= SETTLE_NANOS) {
            settle();
            ahead.values().removeIf(read -> read <= offset);
            copy.confirm(false);
            copy.report(isUnsure() ? Phase.CATCHES_UP : Phase.FOLLOWS, behind);
            isDone = isLast && (progress.isStopped() || copy.stale().isEmpty());
        }
    }

    private void settle() throws IOException {
        List<DatabaseKey> read = new ArrayList<>();
        copy.settle(source, fetch, value -> read.add(value.key()));
        settledNanos = System.nanoTime();
        read.forEach(key -> ahead.put(key, Long.MAX_VALUE)); // in case the source fails at the next question
        long now = read.isEmpty() ? 0 : offsetNow();
        read.forEach(key -> ahead.put(key, now));
        if (ahead.size() > Copy.STALE_MAX) {
            unsureUntil = Collections.max(ahead.values());
            ahead.clear();
        }
    }
}
