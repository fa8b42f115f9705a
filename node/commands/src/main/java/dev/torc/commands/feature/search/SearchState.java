package dev.torc.commands.feature.search;

import static dev.torc.commands.feature.search.StoredIndexes.quoted;

import dev.torc.commands.call.Call;
import dev.torc.commands.call.ServerState;
import dev.torc.commands.call.client.Client;
import dev.torc.commands.call.environment.Cluster;
import dev.torc.commands.call.environment.ClusterView;
import dev.torc.commands.call.environment.TaskPool;
import dev.torc.commands.feature.users.User;
import dev.torc.commands.feature.users.Users;
import dev.torc.search.index.Indexes;
import dev.torc.search.index.MaintenanceThreads;
import dev.torc.search.index.Scope;
import dev.torc.search.index.SearchIndex;
import dev.torc.search.schema.Deadline;
import dev.torc.search.schema.Schema;
import dev.torc.search.schema.SchemaParser;
import dev.torc.search.schema.SearchException;
import dev.torc.settings.SearchSettings;
import dev.torc.store.hashing.Homes;
import dev.torc.store.notes.IndexDefinition;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** A server's indexes and their threads. It is made with the first index or the first search. Any thread. */
public final class SearchState {
    private final ServerState server;
    private final StoredIndexes stored;
    private final TaskPool workers;
    private final TaskPool upkeep;
    private final SearchQueue queue;
    private final Indexes indexes;

    /** The schemas by the texts of their definitions; empty for those that this version cannot read. */
    private Map<String, Optional<Schema>> schemas = Map.of();

    /** Added to the clock of searches, so that they end when the server does. */
    private volatile long skippedNs;

    SearchState(ServerState server, StoredIndexes stored) {
        this.server = server;
        this.stored = stored;
        int cores = server.process().cores();
        int threads = 2 * cores + 1; // a search may sleep until its index is built
        this.workers = server.process().newPool("torc-search", threads, false);
        // An index has a task for each core, and a long search may stall them all. The last thread serves the others.
        this.upkeep = server.process().newPool("torc-index", cores + 1, true);
        this.queue = new SearchQueue(workers, threads);
        this.indexes = new Indexes(server.keyspace(), new PooledUpkeep(upkeep, cores), server::wallMs, server.random());
    }

    private record PooledUpkeep(TaskPool pool, int threads) implements MaintenanceThreads {
        @Override
        public void after(long delayNs, Runnable task) {
            pool.after(delayNs, task);
        }
    }

    public static SearchState of(ServerState server) {
        return StoredIndexes.of(server).search();
    }

    /** Puts all definitions in force. Only {@link StoredIndexes} calls it, under its monitor. */
    void define(Map<String, String> texts) {
        Map<String, Optional<Schema>> next = new LinkedHashMap<>();
        texts.forEach((name, text) -> {
            Optional<Schema> known = schemas.get(text);
            next.put(text, known != null ? known : parse(name, text));
        });
        schemas = next;
        indexes.define(next.values().stream().flatMap(Optional::stream).toList());
    }

    private Optional<Schema> parse(String name, String text) {
        IndexDefinition definition = IndexDefinition.of(text);
        String fault = "it is damaged";
        try {
            if (definition != null) {
                return Optional.of(SchemaParser.parse(definition.words()));
            }
        } catch (SearchException e) {
            fault = e.reply();
        }
        server.log().error("The definition of the index {} is kept, but cannot be used: {}", quoted(name), fault);
        return Optional.empty();
    }

    public Indexes indexes() {
        return indexes;
    }

    /** Returns an index, or throws {@link SearchException}. */
    public SearchIndex require(Call call, String name) {
        SearchIndex index = indexes.find(name);
        if (index != null) {
            return index;
        }
        throw new SearchException(
                stored.all().containsKey(name)
                        ? "ERR this server cannot read the definition of the index " + quoted(name)
                                + ", see its log (expected: FT.DROPINDEX, then FT.CREATE)"
                        : StoredIndexes.missing(name));
    }

    /**
     * Begins the time of a search.
     *
     * @param timeoutMs -1 for that of the setting; 0 for the longest one
     */
    public Deadline deadline(long timeoutMs) {
        return deadline(timeoutMs, 0);
    }

    /** Like {@link #deadline(long)}, for a search that has waited for some of its time. */
    Deadline deadline(long timeoutMs, long waitedNs) {
        long wanted = timeoutMs < 0 ? server.settings().search.timeoutMs.longValue() : timeoutMs;
        long limitMs = wanted == 0 ? SearchSettings.TIMEOUT_MS_MAX : Math.min(wanted, SearchSettings.TIMEOUT_MS_MAX);
        long spentNs = waitedNs + skippedNs; // no time is left once the server has ended
        return new Deadline(() -> server.nanoTime() + skippedNs, limitMs, spentNs);
    }

    /** Returns the user whose rights limit what a client finds, or null if nothing limits that. */
    public @Nullable User user(Client client) {
        if (client.member()) {
            return null;
        }
        User user = requireUser(client.user());
        return user.readableKeys(StoredIndexes.DB) == null ? null : user;
    }

    /** @throws SearchException if this server lacks the user */
    public User requireUser(String name) {
        return requireUser(server, name);
    }

    static User requireUser(ServerState server, String name) {
        User user = Users.of(server).find(name);
        if (user == null) {
            throw new SearchException("NOPERM this server has no user " + quoted(name));
        }
        return user;
    }

    /** Returns the scope of a search in this shard's present slots. A null user may read all keys. */
    public Scope scope(@Nullable User user, Deadline deadline) {
        Cluster cluster = server.cluster();
        Predicate<String> readable = user == null ? null : user.readableKeys(StoredIndexes.DB);
        if (cluster == null) {
            return new Scope(readable, null, deadline);
        }
        ClusterView view = cluster.view();
        Homes homes = server.keyspace().homes();
        Scope.Owned owned = homes.hasRules(StoredIndexes.DB)
                ? (_, name) -> view.has(homes.ofLatin1(StoredIndexes.DB, name.get()))
                : (slot, _) -> view.has(slot);
        return new Scope(readable, owned, deadline);
    }

    /** Returns the workers for a user's tasks. They throw {@link SearchException} if too many wait. */
    public Executor workers(String user) {
        return task -> queue.add(user, task);
    }

    public int workerCount() {
        return queue.threads();
    }

    /** Returns how many searches wait for a worker. */
    public int waitingSearches() {
        return queue.waiting();
    }

    /** Returns how many searches were refused because too many waited. */
    public long rejectedSearches() {
        return queue.rejected();
    }

    /** Runs the handler of a command that searches, and replies with its error if it throws one. */
    static void guarded(Call call, Runnable handler) {
        long mark = call.reply().mark();
        try {
            handler.run();
        } catch (SearchException e) {
            call.reply().truncate(mark);
            call.reply().error(e.reply());
        }
    }

    void close() {
        skippedNs = TimeUnit.MILLISECONDS.toNanos(SearchSettings.TIMEOUT_MS_MAX + 1);
        indexes.close();
        workers.stop();
        upkeep.stop();
    }
}
