package dev.torc.commands.feature.search;

import dev.torc.commands.call.Call;
import dev.torc.commands.call.ServerState;
import dev.torc.commands.call.client.Client;
import dev.torc.commands.call.environment.ClusterView;
import dev.torc.protocol.reply.Errors;
import dev.torc.search.schema.Schema;
import dev.torc.search.schema.SearchException;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Executor;

/**
 * What a search keeps of its client's call.
 *
 * @param began the topology from before the job's scope was made
 * @param arguments those behind the index's name, which the shards get
 */
record SearchOrigin(
        ServerState server,
        int loop,
        String user,
        ClusterView began,
        Schema schema,
        Question question,
        List<String> arguments) {
    /** @throws SearchException inside MULTI */
    static SearchOrigin of(Call call, Schema schema, Question question, List<String> arguments) {
        if (!call.mayWait()) {
            throw new SearchException(Errors.NOT_INSIDE_MULTI.text());
        }
        Client client = call.client();
        ClusterView began = Objects.requireNonNull(call.server().cluster()).view();
        return new SearchOrigin(
                call.server(), client.connection().loopNumber(), client.user(), began, schema, question, arguments);
    }

    /** Returns the user's workers. They throw {@link SearchException} if too many searches wait. */
    Executor workers() {
        return SearchState.of(server).workers(user);
    }
}
