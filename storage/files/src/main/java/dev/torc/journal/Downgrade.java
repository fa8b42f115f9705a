package dev.torc.journal;

import dev.torc.memory.Memory;
import dev.torc.store.Change;
import dev.torc.store.FormatLevel;
import dev.torc.store.InvalidatedTags;
import dev.torc.store.Keyspace;
import dev.torc.store.Record;
import dev.torc.store.notes.Notes;
import dev.torc.store.types.StreamType;
import dev.torc.store.types.ValueType;
import dev.torc.values.Collection;
import dev.torc.values.CollectionHead;
import dev.torc.values.Kind;
import dev.torc.values.Operations;
import dev.torc.values.View;
import dev.torc.values.stream.Rows;
import org.jspecify.annotations.Nullable;

/**
 * Makes effects fit for a server of a lower {@link FormatLevel}. Marks that only regions need are cleared, because
 * level 1 would take them for a part of the encoding. Data that the server cannot hold is refused. No effect changes
 * its length, so positions stay the same. Not thread-safe.
 */
public final class Downgrade {
    /** The words for an effect that an older server would pass over, so that it kept old values. */
    public static final String TAG_FAMILY = "the invalidation of a family of tags";

    /** Level 1 knows the causes command, expired and evicted. */
    private static final int FIRST_CAUSES = 3;

    private static final int FIRST_NOTE_MAX = 500;

    private static final int LEVEL_OF_ALL_DATA = Math.max(ValueType.levelOfAll(), FormatLevel.STREAM_EXTRAS);

    private final int level;
    private final Effects effects = new Effects();
    private final Checksum checksum = new Checksum(0, 0);

    public Downgrade(int level) {
        this.level = level;
    }

    public int level() {
        return level;
    }

    /** Returns false if the server reads all effects as they are. */
    public boolean isNeeded() {
        return level < LEVEL_OF_ALL_DATA;
    }

    /** Returns the words for a key that the server cannot hold, such as {@code a stream}, or null if it can. */
    public @Nullable String obstacle(int db, int type) {
        if (db == Keyspace.HIDDEN && level < FormatLevel.STREAMS) {
            return "the stamps of a key that regions replicate";
        }
        ValueType held = ValueType.exists(type) ? ValueType.of(type) : null; // effects without a value have no type
        return held != null && held.formatLevel() > level ? held.description() : null;
    }

    /** Returns the words for a stream that the server cannot hold although it has streams, or null. */
    public @Nullable String obstacle(Collection stream) {
        return level < FormatLevel.STREAM_EXTRAS && Rows.hasExtras(stream) ? StreamType.WITH_EXTRAS : null;
    }

    /** Returns whether an effect gives a stream producers or a claim queue. Its value may be malformed. */
    public static boolean hasStreamExtras(Change change) {
        long value = change.value();
        int length = change.valueLength();
        if (change.type() != Record.STREAM) {
            return false;
        }
        if (change.effect() == Change.Effect.SET && CollectionHead.isPacked(Kind.STREAM, value, length)) {
            View view = new View();
            view.of(value, length);
            return Rows.hasExtras(new Collection(view, 0).open(Kind.STREAM, null));
        }
        boolean[] found = {false};
        if (change.effect() == Change.Effect.EDIT && Operations.areWellFormed(Kind.STREAM, value, length)) {
            Operations.visit(Kind.STREAM, value, length, (_, name, nameLength, row, rowLength) -> {
                found[0] |= Rows.isExtra(name, nameLength, row, rowLength);
            });
        }
        return found[0];
    }

    /** Returns the words for a note that the server cannot hold, or null if it can. */
    public @Nullable String obstacle(String note) {
        if (level >= FormatLevel.STREAMS) {
            return null;
        }
        if (note.startsWith(Notes.FUNCTION)) {
            return "a library of functions";
        }
        if (note.startsWith(Notes.USER)) {
            return "a cluster's users";
        }
        return note.length() > FIRST_NOTE_MAX ? "a note of more than " + FIRST_NOTE_MAX + " bytes" : null;
    }

    /** Returns the words for the first effect in a frame that the server cannot hold, or null. */
    public @Nullable String obstacleIn(long frame) {
        for (effects.of(frame); effects.hasNext(); ) {
            String obstacle = obstacle(effects.next());
            if (obstacle != null) {
                return obstacle;
            }
        }
        return null;
    }

    private @Nullable String obstacle(Change change) {
        if (change.effect() == Change.Effect.NOTE) {
            return obstacle(Memory.toLatin1(change.value(), change.valueLength()));
        }
        if (change.effect() == Change.Effect.INVALIDATE) {
            return level < FormatLevel.TAG_FAMILIES && InvalidatedTags.hasFamily(change) ? TAG_FAMILY : null;
        }
        String ofType = obstacle(change.db(), change.type());
        return ofType == null && level < FormatLevel.STREAM_EXTRAS && hasStreamExtras(change)
                ? StreamType.WITH_EXTRAS
                : ofType;
    }

    /** Changes a copy of a frame in place, and gives it a new checksum. */
    public void frame(long frame) throws BeyondLevelException {
        if (isNeeded() && fit(effects.of(frame))) {
            long length = Frame.length(Memory.getLong(frame));
            Memory.putInt(frame + length - Frame.TRAILER, checksum.of(frame, length - Frame.TRAILER));
        }
    }

    /** Changes effects that are not in a frame, in place. */
    public void effects(long address, long length) throws BeyondLevelException {
        if (isNeeded()) {
            fit(effects.of(address, length));
        }
    }

    /** Returns whether any effect was changed. */
    private boolean fit(Effects all) throws BeyondLevelException {
        boolean isChanged = false;
        while (all.hasNext()) {
            long detailAt = all.address() + 1;
            Change change = all.next();
            String obstacle = obstacle(change);
            if (obstacle != null) {
                throw new BeyondLevelException(obstacle);
            }
            if (level >= FormatLevel.STREAMS) {
                continue;
            }
            int detail = Memory.getUnsignedByte(detailAt);
            boolean hasType = change.effect() == Change.Effect.SET || change.effect() == Change.Effect.EDIT;
            int plain = hasType ? change.type() | change.encoding() << 4 : detail < FIRST_CAUSES ? detail : 0;
            Memory.putByte(detailAt, plain);
            isChanged |= plain != detail;
        }
        return isChanged;
    }
}
