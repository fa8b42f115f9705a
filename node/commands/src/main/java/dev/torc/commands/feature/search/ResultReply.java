package dev.torc.commands.feature.search;

import dev.torc.commands.call.Call;
import dev.torc.protocol.reply.LongReply;
import dev.torc.protocol.reply.Reply;
import dev.torc.search.request.Request;
import dev.torc.search.request.Result;
import dev.torc.search.request.Result.Hit;
import dev.torc.search.request.ResultBudget;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Iterator;
import java.util.List;

/** Writes a search's result in Redis's shapes. A large one is written in pieces while its client reads. */
final class ResultReply implements LongReply {
    /** A result with more bytes is written in pieces. */
    private static final int LONG_BYTES = 256 << 10;

    private static final int PIECE_BYTES = 32 << 10;

    /** Texts are not ranked, so all hits have this score. */
    private static final String SCORE = "1";

    /** What follows the fields of a hit, and the hits, in RESP3. */
    private enum End {
        HIT,
        RESULT
    }

    private final Result result;
    private final Result.Shape shape;
    private final Request request;
    private final ResultBudget budget;

    /** What is still to be written, the innermost list first. */
    private final Deque<Iterator<?>> open = new ArrayDeque<>();

    private ResultReply(Result result, Request request, ResultBudget budget) {
        this.result = result;
        this.shape = result.shape();
        this.request = request;
        this.budget = budget;
    }

    /** Writes the reply, and closes the request when that is done. */
    static void write(Call call, Result result, Request request) {
        Reply to = call.reply();
        ResultReply reply = new ResultReply(result, request, SearchCommands.budget(call.server()));
        // A transaction copies the whole reply of a search at once.
        if (result.bytes() > LONG_BYTES && call.mayWait()) {
            reply.begin(to);
            to.output().append(reply, to.isResp3() ? 3 : 2);
            return;
        }
        try (reply) {
            reply.begin(to);
            while (!reply.open.isEmpty()) {
                reply.writeOne(to);
            }
        }
    }

    private void begin(Reply to) {
        if (to.isResp3()) {
            to.map(5);
            to.simple("attributes");
            to.array(0);
            to.simple("format");
            to.simple("STRING");
            to.simple("results");
            to.array(result.hits().size());
            open.push(List.of(End.RESULT).iterator());
        } else {
            to.array(1 + (long) result.hits().size() * partsOfHit());
            to.integer(result.leadingNumber());
        }
        open.push(result.hits().iterator());
    }

    private int partsOfHit() {
        return (shape.hasKeys() ? 1 : 0)
                + (shape.hasScores() ? 1 : 0)
                + (shape.hasSortKeys() ? 1 : 0)
                + (shape.hasFields() ? 1 : 0);
    }

    @Override
    public boolean writeNext(Reply to) {
        long enough = to.output().pendingBytes() + PIECE_BYTES;
        while (!open.isEmpty()
                && to.output().pendingBytes() < enough
                && !to.output().discarding()) {
            writeOne(to);
        }
        return !open.isEmpty();
    }

    private void writeOne(Reply to) {
        Iterator<?> innermost = open.element();
        if (!innermost.hasNext()) {
            open.pop();
            return;
        }
        switch (innermost.next()) {
            case String text -> to.bulk(text);
            case Hit hit -> beginHit(to, hit);
            case List<?> list -> {
                to.array(list.size());
                open.push(list.iterator());
            }
            case End end -> end(to, end);
            case null, default -> to.nullValue();
        }
    }

    private void beginHit(Reply to, Hit hit) {
        if (to.isResp3()) {
            to.map(partsOfHit() + 1L);
            open.push(List.of(End.HIT).iterator());
        }
        if (shape.hasKeys()) {
            name(to, "id");
            to.bulk(hit.key());
        }
        if (shape.hasScores()) {
            name(to, "score");
            to.doubleText(SCORE);
        }
        if (shape.hasSortKeys()) {
            name(to, "sortkey");
            to.bulkOrNull(hit.sortKey());
        }
        if (shape.hasFields()) {
            name(to, "extra_attributes");
            to.map(hit.fields().size() / 2);
            open.push(hit.fields().iterator());
        }
    }

    private static void name(Reply to, String part) {
        if (to.isResp3()) {
            to.simple(part);
        }
    }

    private void end(Reply to, End end) {
        if (end == End.RESULT) {
            to.simple("total_results");
            to.integer(result.total());
        }
        to.simple(end == End.RESULT ? "warning" : "values");
        to.array(0);
    }

    /** A client that does not read must not keep the heap from other searches. Its own buffer has its own limits. */
    @Override
    public boolean isUrgent() {
        return budget.isTight();
    }

    @Override
    public void close() {
        request.close();
    }
}
