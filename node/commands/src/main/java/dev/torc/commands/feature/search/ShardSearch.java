package dev.torc.commands.feature.search;

import dev.torc.commands.call.Call;
import dev.torc.commands.call.CommandException;
import dev.torc.commands.call.ServerState;
import dev.torc.commands.call.client.Wait;
import dev.torc.commands.call.environment.AllShards;
import dev.torc.commands.call.environment.Cluster;
import dev.torc.commands.call.environment.ClusterView;
import dev.torc.commands.feature.users.Users;
import dev.torc.protocol.reply.Errors;
import dev.torc.search.index.Scope;
import dev.torc.search.index.SearchIndex;
import dev.torc.search.request.RawRequest;
import dev.torc.search.request.Request;
import dev.torc.search.schema.Schema;
import dev.torc.search.schema.SearchException;
import dev.torc.store.hashing.Slots;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * A primary's side of a {@link ClusterSearch}: {@code TORC SEARCH user definition milliseconds question index [argument
 * ...]} and {@code TORC USED key [key ...]}.
 *
 * <p><b>Why no entry is missed or duplicated.</b> A part has the slots that the shard owns in one version of the
 * topology, so a migration's target omits its copy, and the source omits what it has yet to delete. The part counts
 * only if a GET of each of these slots would be answered under that version, both before and after the search:
 *
 * <ul>
 *   <li>The primary has its lease, so no successor has acknowledged a write.
 *   <li>None of its slots is frozen. A source freezes slots before it gives them away, until it has the next version,
 *       so no target has acknowledged a write.
 * </ul>
 */
final class ShardSearch {
    private static final int USER = 2;
    private static final int DEFINITION = 3;
    private static final int LIMIT = 4;
    private static final int QUESTION = 5;
    private static final int INDEX = 6;

    /** An error travels as one line, whose length a link limits. */
    private static final int ERROR_MAX = 1_000;

    /** @param closing gives back the memory of the part */
    @SuppressWarnings("ArrayRecordComponent") // may be large, and is never compared
    private record Outcome(byte @Nullable [] part, String error, long elapsedNs, Runnable closing) {}

    private ShardSearch() {}

    /** Returns TORC SEARCH for a client's FT command. */
    static List<String> command(SearchOrigin origin, long limitMs) {
        Schema schema = origin.schema();
        List<String> words = new ArrayList<>(List.of("TORC", "SEARCH", origin.user(), fingerprint(schema)));
        words.addAll(List.of(Long.toString(limitMs), origin.question().name(), schema.name()));
        words.addAll(origin.arguments());
        return words;
    }

    /** Java specifies the hash codes of lists and strings, so all nodes get the same. */
    private static String fingerprint(Schema schema) {
        return Integer.toString(schema.words().hashCode());
    }

    /** Returns why this server cannot vouch now for all of its slots in a topology, or null. Any thread. */
    static @Nullable String obstacle(ServerState server, ClusterView began) {
        boolean hasLease = server.replication().changesSince().isKnownHere(server.wallMs());
        ClusterView now = Objects.requireNonNull(server.cluster()).view();
        ClusterView.Shard mine = now.myShard();
        if (now.epoch() != began.epoch()) {
            return "slots or roles have just changed";
        }
        if (mine == null || !mine.served() || !now.isPrimary() || !hasLease) {
            return "it has no primary lease";
        }
        boolean mayLose = now.hasFrozen()
                && IntStream.range(0, Slots.COUNT).anyMatch(slot -> now.has(slot) && now.isFrozen(slot));
        return mayLose ? "its slots are moving" : null;
    }

    static void search(Call call) {
        Outcome outcome;
        try {
            outcome = Wait.ask(call.client(), ShardSearch.class, late -> start(call, late));
        } catch (SearchException e) {
            throw new CommandException(lasting(e.reply()));
        }
        if (outcome == null) {
            return;
        }
        call.searched(outcome.elapsedNs);
        try {
            if (outcome.part == null) {
                call.reply().error(outcome.error);
            } else {
                call.reply().bulk(outcome.part);
            }
        } finally {
            outcome.closing.run();
        }
    }

    /** A member without the cluster's secret logs in as {@code masteruser}. That user may read every key anyway. */
    private static Cluster requireMember(Call call, String command) {
        Cluster cluster = call.server().cluster();
        if (cluster == null) {
            throw new CommandException(Errors.NO_CLUSTER);
        }
        if (!Users.of(call.server()).mayRunOnAllKeys(call.client(), command)) {
            throw new CommandException(
                    "NOPERM this command is for a cluster's nodes (expected: cluster-password, or a masteruser"
                            + " that may read all keys)");
        }
        return cluster;
    }

    private static void start(Call call, Wait<Outcome> late) {
        ClusterView began = requireMember(call, "torc|search").view();
        ServerState server = call.server();
        long startNs = server.nanoTime();
        Question question = Arrays.stream(Question.values())
                .filter(each -> each.name().equals(call.text(QUESTION)))
                .findFirst()
                .orElseThrow(() -> new CommandException(Errors.SYNTAX));
        String obstacle = obstacle(server, began);
        if (obstacle != null) {
            throw new CommandException(passing(obstacle));
        }
        SearchState state = SearchState.of(server);
        SearchIndex index = state.indexes().find(call.text(INDEX));
        if (index == null || !fingerprint(index.schema()).equals(call.text(DEFINITION))) {
            throw new CommandException(passing("it has another definition of the index, or none"));
        }
        Scope scope = state.scope(state.requireUser(call.text(USER)), state.deadline(call.requireInteger(LIMIT)));
        Supplier<byte[]> part;
        Runnable closing;
        if (question == Question.INFO) {
            part = () -> ClusterIndexInfo.encode(IndexInfo.figures(index, scope));
            closing = () -> {};
        } else {
            RawRequest raw = SearchCommands.copy(call, INDEX + 1);
            part = () -> {
                Request request = SearchCommands.parse(raw, question, index.schema());
                return request.encode(request.run(index, scope));
            };
            closing = raw::close;
        }
        late.onCancel(closing);
        state.workers(call.text(USER)).execute(() -> {
            byte[] found = null;
            String error = "";
            try {
                found = part.get();
            } catch (RuntimeException | OutOfMemoryError | StackOverflowError e) {
                error = lasting(SearchCommands.errorOf(server, e));
            }
            String since = obstacle(server, began);
            long elapsedNs = server.nanoTime() - startNs;
            late.answer(
                    since == null
                            ? new Outcome(found, error, elapsedNs, closing)
                            : new Outcome(null, passing(since), elapsedNs, closing));
        });
    }

    /** Returns an error after which the other node asks again. */
    private static String passing(String why) {
        return "TRYAGAIN " + why;
    }

    /** Returns an error that the other node gives its client at once. */
    private static String lasting(String error) {
        return AllShards.FAILED + error.substring(0, Math.min(error.length(), ERROR_MAX));
    }

    static void used(Call call) {
        var _ = requireMember(call, "torc|used");
        List<String> keys = call.texts(2);
        SearchState.of(call.server()).indexes().touch(keys);
        call.reply().ok();
    }
}
