package dev.torc.commands.feature.search;

import dev.torc.commands.call.Call;
import dev.torc.commands.call.ServerState;
import dev.torc.commands.call.client.Client;
import dev.torc.commands.call.client.Wait;
import dev.torc.commands.call.state.StateKey;
import dev.torc.commands.feature.users.User;
import dev.torc.memory.MemoryExhaustedException;
import dev.torc.protocol.reply.Errors;
import dev.torc.search.index.Scope;
import dev.torc.search.index.SearchIndex;
import dev.torc.search.request.Part;
import dev.torc.search.request.RawRequest;
import dev.torc.search.request.Request;
import dev.torc.search.request.Result;
import dev.torc.search.request.ResultBudget;
import dev.torc.search.schema.Schema;
import dev.torc.search.schema.SearchException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;

/**
 * FT.SEARCH and FT.AGGREGATE. The event loop only copies a request. A worker parses and runs it while the client is
 * postponed. Then the command comes again, passes all checks once more, and gets the result.
 */
final class SearchCommands {
    private static final int INDEX = 1;
    private static final int QUERY = 2;

    private static final StateKey<ServerState, ResultBudget> BUDGET = new StateKey<>(_ -> new ResultBudget());

    /** How a search has ended. */
    private sealed interface Outcome {
        long elapsedNs();
    }

    private record Found(Request request, Result result, long elapsedNs) implements Outcome {}

    private record Failed(String error, long elapsedNs) implements Outcome {}

    private SearchCommands() {}

    static ResultBudget budget(ServerState server) {
        return server.states().get(BUDGET);
    }

    static void search(Call call) {
        run(call, Question.SEARCH);
    }

    static void aggregate(Call call) {
        run(call, Question.AGGREGATE);
    }

    private static void run(Call call, Question question) {
        if (!call.mayWait() && call.server().cluster() == null) {
            reply(call, accept(call, question).run(), 0); // the command's own time has the search's
            return;
        }
        Outcome outcome = Wait.ask(call.client(), question, late -> start(call, question, late));
        if (outcome != null) {
            reply(call, outcome, outcome.elapsedNs());
        }
    }

    private static void start(Call call, Question question, Wait<Outcome> late) {
        PendingSearch search = accept(call, question);
        late.onCancel(search.raw::close);
        Executor workers = SearchState.of(call.server()).workers(call.client().user());
        if (call.server().cluster() == null) {
            workers.execute(() -> late.answer(search.run()));
        } else {
            SearchOrigin origin = SearchOrigin.of(call, search.index.schema(), question, search.raw.words());
            workers.execute(() -> searchCluster(search, origin, late));
        }
    }

    private static void searchCluster(PendingSearch search, SearchOrigin origin, Wait<Outcome> late) {
        try {
            Parsed parsed = search.parse();
            ClusterSearch.run(origin, parsed.scope.deadline(), new ClusterJob(search, parsed, late));
        } catch (RuntimeException | OutOfMemoryError | StackOverflowError e) {
            late.answer(search.failed(e));
        }
    }

    private static PendingSearch accept(Call call, Question question) {
        ServerState server = call.server();
        long startNs = server.nanoTime();
        SearchState state = SearchState.of(server);
        SearchIndex index = state.require(call, call.text(INDEX));
        Client client = call.client();
        User user = state.user(client);
        return new PendingSearch(server, question, index, user, copy(call, QUERY), !client.noTouch(), startNs);
    }

    /** @param query where the query stands among the call's arguments */
    static RawRequest copy(Call call, int query) {
        List<String> words = new ArrayList<>();
        for (int i = query; i < call.count() && words.size() <= RawRequest.ARGUMENTS_MAX; i++) {
            words.add(call.text(i));
        }
        return new RawRequest(words, budget(call.server()));
    }

    static Request parse(RawRequest raw, Question question, Schema schema) {
        return question == Question.SEARCH ? raw.parseSearch(schema) : raw.parseAggregate(schema);
    }

    /** Returns the client's error for what a search has thrown. Logs what is not expected. */
    static String errorOf(ServerState server, Throwable problem) {
        return switch (problem) {
            case SearchException e -> e.reply();
            case MemoryExhaustedException _ -> Errors.MEMORY_EXHAUSTED.text();
            default -> {
                server.log().error("A search failed", problem);
                yield "ERR internal error";
            }
        };
    }

    private record Parsed(Request request, Scope scope) {}

    /** A client's search, from its arguments to its outcome. A null user may read all keys. */
    private record PendingSearch(
            ServerState server,
            Question question,
            SearchIndex index,
            @Nullable User user,
            RawRequest raw,
            boolean touches,
            long startNs) {
        /** Searches this server alone. Never throws, because a client waits for the outcome. */
        Outcome run() {
            try {
                Parsed parsed = parse();
                return finish(parsed.request, parsed.request.run(index, parsed.scope));
            } catch (RuntimeException | OutOfMemoryError | StackOverflowError e) {
                return failed(e);
            }
        }

        /** The wait for a worker counts towards the time limit. Parsing does not: a new JVM needs long for it. */
        Parsed parse() {
            long waitedNs = server.nanoTime() - startNs;
            Request request = SearchCommands.parse(raw, question, index.schema());
            SearchState state = SearchState.of(server);
            return new Parsed(request, state.scope(user, state.deadline(request.timeoutMs(), waitedNs)));
        }

        Outcome finish(Request request, Part all) {
            Result result = request.finish(all);
            if (touches && server.cluster() == null) {
                SearchState.of(server).indexes().touch(result.usedKeys());
            } else if (touches) {
                ClusterSearch.touch(server, result.usedKeys());
            }
            return new Found(request, result, server.nanoTime() - startNs);
        }

        Outcome failed(Throwable problem) {
            raw.close();
            return new Failed(errorOf(server, problem), server.nanoTime() - startNs);
        }
    }

    private record ClusterJob(PendingSearch search, Parsed parsed, Wait<Outcome> late)
            implements ClusterSearch.Job<Part> {
        @Override
        public Part own() {
            return parsed.request.run(search.index, parsed.scope);
        }

        @Override
        public Part decode(byte[] part) {
            return parsed.request.decode(part);
        }

        @Override
        public Part merge(Part one, Part other) {
            return parsed.request.merge(one, other);
        }

        @Override
        public void finish(Part all) {
            late.answer(search.finish(parsed.request, all));
        }

        @Override
        public void fail(Throwable problem) {
            late.answer(search.failed(problem));
        }
    }

    private static void reply(Call call, Outcome outcome, long elsewhereNs) {
        call.searched(elsewhereNs);
        switch (outcome) {
            case Found found -> ResultReply.write(call, found.result, found.request);
            case Failed failed -> call.reply().error(failed.error);
        }
    }
}
