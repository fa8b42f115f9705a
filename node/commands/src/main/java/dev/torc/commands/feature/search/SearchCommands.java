package dev.torc.commands.feature.search;

import dev.torc.commands.call.Call;
import dev.torc.commands.call.ServerState;
import dev.torc.commands.call.client.Client;
import dev.torc.commands.call.client.LateAnswer;
import dev.torc.commands.call.state.StateKey;
import dev.torc.commands.feature.users.User;
import dev.torc.memory.MemoryExhaustedException;
import dev.torc.protocol.reply.Errors;
import dev.torc.search.index.Scope;
import dev.torc.search.index.SearchIndex;
import dev.torc.search.request.Request;
import dev.torc.search.request.Result;
import dev.torc.search.request.ResultBudget;
import dev.torc.search.schema.SearchException;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * FT.SEARCH and FT.AGGREGATE. The event loop parses a request, and a worker runs it while the client is postponed. Then the
 * command comes again, passes all checks once more, and gets the result.
 */
final class SearchCommands {
    private static final int INDEX = 1;
    private static final int QUERY = 2;

    private static final StateKey<ServerState, ResultBudget> BUDGET = new StateKey<>(_ -> new ResultBudget());

    /** What the client's open {@link LateAnswer} asks. */
    private enum Kind {
        SEARCH,
        AGGREGATE
    }

    /** How a request has ended: with a result, or else with an error. */
    private record Outcome(Request request, @Nullable Result result, String error, long elapsedNs) {}

    private SearchCommands() {}

    static ResultBudget budget(ServerState server) {
        return server.states().get(BUDGET);
    }

    static void search(Call call) {
        run(call, Kind.SEARCH);
    }

    static void aggregate(Call call) {
        run(call, Kind.AGGREGATE);
    }

    private static void run(Call call, Kind kind) {
        if (!call.mayWait()) {
            reply(call, prepare(call, kind).run(), 0); // the command's own time has the search's
            return;
        }
        Outcome outcome = LateAnswer.ask(call.client(), kind, late -> start(call, kind, late));
        if (outcome != null) {
            reply(call, outcome, outcome.elapsedNs);
        }
    }

    private static void start(Call call, Kind kind, LateAnswer<Outcome> late) {
        LocalSearch search = prepare(call, kind);
        late.whenDropped(search.request::close);
        SearchState.of(call.server()).workers(call.client().user()).execute(() -> late.answer(search.run()));
    }

    private static LocalSearch prepare(Call call, Kind kind) {
        ServerState server = call.server();
        long startNs = server.nanoTime();
        SearchState state = SearchState.of(server);
        SearchIndex index = state.require(call, call.text(INDEX));
        List<String> words = new ArrayList<>(call.count());
        for (int i = QUERY; i < call.count() && words.size() <= Request.ARGUMENTS_MAX; i++) {
            words.add(call.text(i));
        }
        Client client = call.client();
        User user = state.user(client);
        Request request = kind == Kind.SEARCH
                ? Request.search(index.schema(), words, budget(server))
                : Request.aggregate(index.schema(), words, budget(server));
        Scope scope = state.scope(user, state.deadline(request.timeoutMs()));
        return new LocalSearch(server, index, request, scope, !client.noTouch(), startNs);
    }

    /** A search of this server's own entries. */
    private record LocalSearch(
            ServerState server, SearchIndex index, Request request, Scope scope, boolean touches, long startNs) {
        /** Never throws, because a client waits for the outcome. */
        Outcome run() {
            try {
                Result result = request.finish(request.run(index, scope));
                if (touches) {
                    SearchState.of(server).indexes().touch(result.usedKeys());
                }
                return new Outcome(request, result, "", server.nanoTime() - startNs);
            } catch (SearchException e) {
                return failed(e.reply());
            } catch (MemoryExhaustedException _) {
                return failed(Errors.MEMORY_EXHAUSTED.text());
            } catch (RuntimeException | OutOfMemoryError | StackOverflowError e) {
                server.log().error("A search failed", e);
                return failed("ERR internal error");
            }
        }

        private Outcome failed(String error) {
            request.close();
            return new Outcome(request, null, error, server.nanoTime() - startNs);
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
