package dev.torc.search.index;

import dev.torc.search.query.Query;
import dev.torc.search.query.Selection;
import dev.torc.search.schema.Schema;
import dev.torc.search.schema.SearchException;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** An index from its definition until it is dropped. It has one {@link Generation} after the other. Any thread. */
final class LiveIndex implements SearchIndex {
    /** The pause between a failure and the next build. */
    private static final long RETRY_NS = TimeUnit.SECONDS.toNanos(1);

    private final IndexContext host;
    private final Schema schema;
    private final Set<Generation> unfreed;
    private final LongAdder searches = new LongAdder();

    /** Null until somebody begins to build. Changes before that need no note, because the build sees them. */
    private volatile @Nullable Generation current;

    /** The error of searches while no generation may be built, or null. */
    private @Nullable String refusal;

    private boolean isDropped;

    /** @param unfreed where generations stay until their memory is freed */
    LiveIndex(IndexContext host, Schema schema, Set<Generation> unfreed) {
        this.host = host;
        this.schema = schema;
        this.unfreed = unfreed;
    }

    @Override
    public Schema schema() {
        return schema;
    }

    @Nullable Generation current() {
        return current;
    }

    @Override
    public <T> T search(Selection selection, Scope scope, Function<Matches, T> reader) {
        searches.increment();
        return run(selection, scope, reader);
    }

    private <T> T run(Selection selection, Scope scope, Function<Matches, T> reader) {
        while (true) {
            Generation generation = generation();
            generation.catchUp(scope.deadline());
            if (generation.lockToRead(scope.deadline())) {
                try {
                    scope.deadline().observe(generation.pace().new Hold());
                    return reader.apply(new IndexSearch(generation, selection, scope).matches());
                } finally {
                    scope.deadline().observe(null);
                    generation.unlockRead();
                }
            }
            scope.deadline().check();
        }
    }

    @Override
    public Figures figures() {
        Generation generation = current;
        return figures(
                generation, generation == null ? 0 : generation.contents().size());
    }

    @Override
    public Figures figures(Scope scope) {
        try {
            long living = run(new Selection(Query.ALL, null), scope, Matches::skipRest);
            return figures(current, living);
        } catch (SearchException e) {
            return figures(); // they tell how far the index has come
        }
    }

    private Figures figures(@Nullable Generation generation, long documents) {
        return generation == null
                ? new Figures(0, 0, 0, 0, 0, 0, 0, 0, searches.sum(), 0, null, null)
                : generation.contents().figures(documents, generation.backlog(), searches.sum());
    }

    // ---- generations

    private Generation generation() {
        Generation generation = current;
        return generation != null && !generation.hasEnded() ? generation : begin();
    }

    private synchronized Generation begin() {
        if (current == null && refusal == null) {
            try {
                Generation made = new Generation(host, schema, this::failed, unfreed::remove);
                unfreed.add(made);
                current = made;
                made.wake();
            } catch (RuntimeException e) {
                refuseForAWhile(e);
            }
        }
        Generation generation = current;
        if (generation == null) {
            throw new SearchException(String.valueOf(refusal));
        }
        return generation;
    }

    /** Has the upkeep begin a generation, unless there is one. */
    void buildSoon() {
        if (current == null) {
            host.upkeep().after(0, this::build);
        }
    }

    private void build() {
        try {
            begin();
        } catch (SearchException e) {
            // The index is dropped, or another attempt is scheduled.
        }
    }

    /** Forgets all documents and builds the index anew. Never waits. */
    synchronized void restart() {
        if (current != null) {
            end();
            buildSoon();
        }
    }

    /** Ends the index for good. Never waits. */
    synchronized void drop() {
        isDropped = true;
        refusal = schema.name() + ": no such index";
        end();
    }

    private void end() {
        Generation ended = current;
        current = null;
        if (ended != null) {
            ended.end();
        }
    }

    private synchronized void failed(Generation generation, Throwable cause) {
        if (generation.equals(current)) {
            end();
            refuseForAWhile(cause);
        }
    }

    private void refuseForAWhile(Throwable cause) {
        String why = cause.toString().replaceAll("\\s+", " ");
        refusal = "ERR the index " + schema.name() + " has failed and is being rebuilt, try again later: " + why;
        host.upkeep().after(RETRY_NS, this::retry);
    }

    private synchronized void retry() {
        if (!isDropped) {
            refusal = null;
            build();
        }
    }
}
