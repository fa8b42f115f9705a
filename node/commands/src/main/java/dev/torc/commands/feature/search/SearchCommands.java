package dev.torc.commands.feature.search;

import dev.torc.commands.call.Call;
import dev.torc.commands.call.ServerState;
import dev.torc.commands.call.client.Client;
import dev.torc.commands.call.client.LateAnswer;
import dev.torc.commands.call.environment.Cluster;
import dev.torc.commands.call.environment.ClusterView;
import dev.torc.commands.call.state.StateKey;
import dev.torc.commands.feature.search.ShardSearch.Question;
import dev.torc.commands.feature.users.User;
import dev.torc.memory.MemoryExhaustedException;
import dev.torc.protocol.reply.Errors;
import dev.torc.search.index.Scope;
import dev.torc.search.index.SearchIndex;
import dev.torc.search.request.Part;
import dev.torc.search.request.Request;
import dev.torc.search.request.Result;
import dev.torc.search.request.ResultBudget;
import dev.torc.search.schema.Schema;
import dev.torc.search.schema.SearchException;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * FT.SEARCH and FT.AGGREGATE. The event loop parses a request, and a worker runs it while the client is postponed. Then
 * the command comes again, passes all checks once more, and gets the result.
 */
final class SearchCommands {
    private static final int INDEX = 1;
    private static final int QUERY = 2;

    private static final StateKey<ServerState, ResultBudget> BUDGET = new StateKey<>(_ -> new ResultBudget());

    /** How a request has ended: with a result, or else with an error. */
    private record Outcome(Request request, @Nullable Result result, String error, long elapsedNs) {}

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
            reply(call, prepare(call, question).run(), 0); // the command's own time has the search's
            return;
        }
        Outcome outcome = LateAnswer.ask(call.client(), question, late -> start(call, question, late));
        if (outcome != null) {
            reply(call, outcome, outcome.elapsedNs);
        }
    }

    private static void start(Call call, Question question, LateAnswer<Outcome> late) {
        Cluster cluster = call.server().cluster();
        ClusterView began = cluster == null ? null : cluster.view();
        Search search = prepare(call, question);
        late.whenDropped(search.request::close);
        if (began == null) {
            SearchState.of(call.server()).workers(call.client().user()).execute(() -> late.answer(search.run()));
        } else {
            ClusterJob job = new ClusterJob(search, late);
            ClusterSearch.start(call, began, search.index.schema(), search.scope.deadline(), question, job);
        }
    }

    private static Search prepare(Call call, Question question) {
        ServerState server = call.server();
        long startNs = server.nanoTime();
        SearchState state = SearchState.of(server);
        SearchIndex index = state.require(call, call.text(INDEX));
        Client client = call.client();
        User user = state.user(client);
        Request request = parse(call, question, index.schema(), QUERY);
        Scope scope = state.scope(user, state.deadline(request.timeoutMs()));
        return new Search(server, index, request, scope, !client.noTouch(), startNs);
    }

    /** @param query where the query stands among the call's arguments */
    static Request parse(Call call, Question question, Schema schema, int query) {
        List<String> words = new ArrayList<>();
        for (int i = query; i < call.count() && words.size() <= Request.ARGUMENTS_MAX; i++) {
            words.add(call.text(i));
        }
        return question == Question.SEARCH
                ? Request.search(schema, words, budget(call.server()))
                : Request.aggregate(schema, words, budget(call.server()));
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

    /** A client's search, from its parsed request to its outcome. */
    private record Search(
            ServerState server, SearchIndex index, Request request, Scope scope, boolean touches, long startNs) {
        /** Searches this server alone. Never throws, because a client waits for the outcome. */
        Outcome run() {
            try {
                return finish(request.run(index, scope));
            } catch (RuntimeException | OutOfMemoryError | StackOverflowError e) {
                return failed(e);
            }
        }

        Outcome finish(Part all) {
            Result result = request.finish(all);
            if (touches && server.cluster() == null) {
                SearchState.of(server).indexes().touch(result.usedKeys());
            } else if (touches) {
                ClusterSearch.touch(server, result.usedKeys());
            }
            return new Outcome(request, result, "", server.nanoTime() - startNs);
        }

        Outcome failed(Throwable problem) {
            request.close();
            return new Outcome(request, null, errorOf(server, problem), server.nanoTime() - startNs);
        }
    }

    private record ClusterJob(Search search, LateAnswer<Outcome> late) implements ClusterSearch.Job<Part> {
        @Override
        public Part own() {
            return search.request.run(search.index, search.scope);
        }

        @Override
        public Part decode(byte[] part) {
            return search.request.decode(part);
        }

        @Override
        public Part merge(Part one, Part other) {
            return search.request.merge(one, other);
        }

        @Override
        public void finish(Part all) {
            late.answer(search.finish(all));
        }

        @Override
        public void fail(Throwable problem) {
            late.answer(search.failed(problem));
        }
    }

    private static void reply(Call call, Outcome outcome, long elsewhereNs) {
        call.searched(elsewhereNs);
        if (outcome.result == null) {
            call.reply().error(outcome.error);
        } else {
            ResultReply.write(call, outcome.result, outcome.request);
        }
    }
}
