package dev.torc.nodes;

import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.store.Change;
import dev.torc.store.ChangeReplay;
import dev.torc.store.Keyspace;
import dev.torc.store.hashing.Key;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/** Makes a feed's changes in a keyspace. Like Redis, it knows nothing of invalidations. */
final class FeedMirror implements FeedListener {
    /** Each note as its number and its text. */
    final List<String> notes = new ArrayList<>();

    int copies;
    int entries;
    boolean isCopied;
    long behind = -1;

    @Nullable String position;

    private final Keyspace keyspace;
    private final Key key = new Key();

    FeedMirror(Keyspace keyspace) {
        this.keyspace = keyspace;
    }

    void readUntil(FeedReader feed, BooleanSupplier done) throws IOException {
        long deadlineNs = System.nanoTime() + Duration.ofSeconds(60).toNanos();
        while (!done.getAsBoolean()) {
            assertThat(deadlineNs - System.nanoTime()).isPositive();
            feed.next(this);
        }
    }

    /** Reads until the feed has passed a position of CLIENT POSITION, and owes nothing. */
    void catchUp(FeedReader feed, String end) throws IOException {
        behind = -1;
        readUntil(feed, () -> behind == 0 && position != null && FeedReader.offset(position) >= FeedReader.offset(end));
    }

    @Override
    public void copyBegins() {
        copies++;
        isCopied = false;
        keyspace.lockAll();
        try {
            keyspace.clear();
        } finally {
            keyspace.unlockAll();
        }
    }

    @Override
    public void entry(Change piece) {
        entries++;
        change(piece);
    }

    @Override
    public void change(Change change) {
        switch (change.effect()) {
            case NOTE -> notes.add(change.number() + " " + new String(change.valueToArray(), StandardCharsets.UTF_8));
            case INVALIDATE -> {}
            default -> ChangeReplay.apply(keyspace, change, key, System.currentTimeMillis());
        }
    }

    @Override
    public void copied() {
        isCopied = true;
    }

    @Override
    public void reached(String at, long bytesBehind) {
        position = at;
        behind = bytesBehind;
    }
}
