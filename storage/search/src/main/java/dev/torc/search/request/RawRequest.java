package dev.torc.search.request;

import dev.torc.search.schema.Schema;
import dev.torc.search.schema.SearchException;
import java.util.List;

/**
 * The arguments of one FT.SEARCH or FT.AGGREGATE from the query on, before they are parsed. It is quick to make,
 * whereas parsing may take many milliseconds. It counts against a {@link ResultBudget} until it or its {@link Request}
 * is closed. Any thread. Each method may throw {@link SearchException}.
 */
public final class RawRequest implements AutoCloseable {
    public static final int ARGUMENTS_MAX = 20_000;

    private final List<String> words;
    private final ResultBudget.Share share;

    public RawRequest(List<String> words, ResultBudget budget) {
        if (words.size() > ARGUMENTS_MAX) {
            throw new SearchException("ERR too many arguments for a search (expected: at most " + ARGUMENTS_MAX + ")");
        }
        this.words = words;
        this.share = budget.new Share();
        share.add(2 * Cells.bytes(words)); // as they came, and parsed
    }

    public List<String> words() {
        return words;
    }

    public Request parseSearch(Schema schema) {
        Arguments arguments = arguments(schema);
        SearchParser parser = new SearchParser(arguments);
        return new Request(parser.parse(), parser.shape(), arguments.timeoutMs(), share);
    }

    public Request parseAggregate(Schema schema) {
        Arguments arguments = arguments(schema);
        return new Request(
                new AggregateParser(arguments).parse(), Result.Shape.AGGREGATE, arguments.timeoutMs(), share);
    }

    private Arguments arguments(Schema schema) {
        share.add(0); // the client may have left while the request waited
        return new Arguments(schema, words);
    }

    /** Does what {@link Request#close} does, also if parsing has failed or not yet begun. */
    @Override
    public void close() {
        share.close();
    }
}
