package dev.torc.commands.feature.search;

import dev.torc.commands.call.Call;
import dev.torc.commands.call.ServerState;
import dev.torc.commands.call.client.Wait;
import dev.torc.search.index.Scope;
import dev.torc.search.index.SearchIndex;
import dev.torc.search.index.SearchIndex.Figures;
import dev.torc.search.schema.Schema;
import dev.torc.search.schema.SearchException;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * FT.INFO of a cluster: the figures of its primaries, added up. A shard's part has the numbers of {@link Figures} in
 * their order, eight bytes each. The two texts follow, each behind its length in four bytes; -1 stands for none.
 */
record ClusterIndexInfo(ServerState server, SearchIndex index, Scope scope, Wait<Outcome> late)
        implements ClusterSearch.Job<Figures> {
    private static final int NUMBERS = 10;

    record Outcome(Schema schema, @Nullable Figures figures, String error) {}

    static void info(Call call) {
        Outcome outcome = Wait.ask(call.client(), ClusterIndexInfo.class, late -> start(call, late));
        if (outcome != null && outcome.figures != null) {
            IndexInfo.write(call.reply(), outcome.schema, outcome.figures);
        } else if (outcome != null) {
            call.reply().error(outcome.error);
        }
    }

    private static void start(Call call, Wait<Outcome> late) {
        SearchState state = SearchState.of(call.server());
        SearchIndex index = state.require(call, call.text(1));
        SearchOrigin origin = SearchOrigin.of(call, index.schema(), Question.INFO, List.of());
        Scope scope = state.scope(state.user(call.client()), state.deadline(-1));
        ClusterIndexInfo job = new ClusterIndexInfo(call.server(), index, scope, late);
        origin.workers().execute(() -> ClusterSearch.run(origin, scope.deadline(), job));
    }

    @Override
    public Figures own() {
        return IndexInfo.figures(index, scope);
    }

    /** An index is complete when the slowest shard's is. Each search runs on all shards, and counts once. */
    @Override
    public Figures merge(Figures one, Figures other) {
        Figures failed = one.lastFailure() != null ? one : other;
        return new Figures(
                one.documents() + other.documents(),
                one.terms() + other.terms(),
                one.bytes() + other.bytes(),
                one.termBytes() + other.termBytes(),
                one.vectorBytes() + other.vectorBytes(),
                Math.min(one.builtShare(), other.builtShare()),
                one.waitingKeys() + other.waitingKeys(),
                one.unlinkedVectors() + other.unlinkedVectors(),
                Math.max(one.searches(), other.searches()),
                one.failures() + other.failures(),
                failed.lastFailure(),
                failed.lastFailedKey());
    }

    @Override
    public void finish(Figures all) {
        late.answer(new Outcome(index.schema(), all, ""));
    }

    @Override
    public void fail(Throwable problem) {
        late.answer(new Outcome(index.schema(), null, SearchCommands.errorOf(server, problem)));
    }

    static byte[] encode(Figures figures) {
        int textBytes = Objects.toString(figures.lastFailure(), "").length()
                + Objects.toString(figures.lastFailedKey(), "").length();
        ByteBuffer to = ByteBuffer.allocate(NUMBERS * Long.BYTES + 2 * Integer.BYTES + textBytes)
                .putLong(figures.documents())
                .putLong(figures.terms())
                .putLong(figures.bytes())
                .putLong(figures.termBytes())
                .putLong(figures.vectorBytes())
                .putDouble(figures.builtShare())
                .putLong(figures.waitingKeys())
                .putLong(figures.unlinkedVectors())
                .putLong(figures.searches())
                .putLong(figures.failures());
        putText(to, figures.lastFailure());
        putText(to, figures.lastFailedKey());
        return to.array();
    }

    private static void putText(ByteBuffer to, @Nullable String text) {
        if (text == null) {
            to.putInt(-1);
        } else {
            to.putInt(text.length()).put(text.getBytes(StandardCharsets.ISO_8859_1));
        }
    }

    @Override
    public Figures decode(byte[] part) {
        ByteBuffer from = ByteBuffer.wrap(part);
        try {
            return new Figures(
                    from.getLong(),
                    from.getLong(),
                    from.getLong(),
                    from.getLong(),
                    from.getLong(),
                    from.getDouble(),
                    from.getLong(),
                    from.getLong(),
                    from.getLong(),
                    from.getLong(),
                    text(from),
                    text(from));
        } catch (BufferUnderflowException | IndexOutOfBoundsException _) {
            throw new SearchException("ERR a shard's figures are damaged");
        }
    }

    private static @Nullable String text(ByteBuffer from) {
        int length = from.getInt();
        if (length < 0) {
            return null;
        }
        String text = StandardCharsets.ISO_8859_1
                .decode(from.slice(from.position(), length))
                .toString();
        from.position(from.position() + length);
        return text;
    }
}
