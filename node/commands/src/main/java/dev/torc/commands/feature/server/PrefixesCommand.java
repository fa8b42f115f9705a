package dev.torc.commands.feature.server;

import dev.torc.commands.call.Call;
import dev.torc.commands.call.CommandException;
import dev.torc.commands.call.ServerState;
import dev.torc.commands.call.client.Wait;
import dev.torc.commands.call.environment.TaskPool;
import dev.torc.commands.call.spec.CommandSpec;
import dev.torc.commands.call.state.StateKey;
import dev.torc.commands.feature.users.User;
import dev.torc.commands.feature.users.Users;
import dev.torc.protocol.reply.Errors;
import dev.torc.protocol.reply.Reply;
import dev.torc.store.KeyCensus;
import dev.torc.store.prefixes.Figure;
import dev.torc.store.prefixes.Prefix;
import dev.torc.store.prefixes.PrefixTotals;
import dev.torc.store.prefixes.PrefixTotals.Sums;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** TORC PREFIXES [READS] [UNMERGED]. The census runs on a thread of its own, so it delays no event loop. */
public final class PrefixesCommand {
    private static final StateKey<ServerState, Worker> WORKER = new StateKey<>(_ -> new Worker());

    /** The thread of the censuses. Most servers never need it. */
    private static final class Worker {
        private @Nullable TaskPool pool;

        synchronized void submit(ServerState server, Runnable task) {
            if (pool == null) {
                pool = server.process().newPool("torc-prefixes", 1, false);
            }
            pool.after(0, task);
        }

        synchronized void stop() {
            if (pool != null) {
                pool.stop();
            }
        }
    }

    private final ServerState server;
    private final CommandSpec spec;

    /** Null for a member of the cluster, which sees everything. */
    private final @Nullable User user;

    private final boolean isReadsOnly;
    private final boolean isUnmerged;

    private PrefixesCommand(Call call) {
        List<String> options = call.texts(2);
        this.server = call.server();
        this.spec = call.spec();
        this.user = Users.of(server).limiting(call.client());
        this.isReadsOnly = options.stream().anyMatch("READS"::equalsIgnoreCase);
        this.isUnmerged = options.stream().anyMatch("UNMERGED"::equalsIgnoreCase);
        if (!options.stream().allMatch(option -> option.matches("(?i)reads|unmerged"))) {
            throw new CommandException(Errors.SYNTAX);
        }
    }

    /** Waits for a running census. Call it before the keyspace is freed. */
    public static void stop(ServerState server) {
        server.states().get(WORKER).stop();
    }

    static void run(Call call) {
        PrefixesCommand command = new PrefixesCommand(call);
        // The user is the topic, so a change of permissions discards the answer.
        Object topic = Objects.requireNonNullElse(command.user, command.spec);
        Optional<List<Map.Entry<Prefix, Sums>>> rows = Wait.ask(call.client(), topic, command::start);
        if (rows != null) {
            command.write(
                    rows.orElseThrow(() -> new CommandException("ERR cannot count the keys; see the server's log")),
                    call.reply());
        }
    }

    private void start(Wait<Optional<List<Map.Entry<Prefix, Sums>>>> late) {
        AtomicBoolean isWanted = new AtomicBoolean(true);
        late.onCancel(() -> isWanted.set(false));
        server.states().get(WORKER).submit(server, () -> {
            List<Map.Entry<Prefix, Sums>> rows = null;
            try {
                rows = isWanted.get() ? rows() : null;
            } finally {
                late.answer(Optional.ofNullable(rows));
            }
        });
    }

    private List<Map.Entry<Prefix, Sums>> rows() {
        // A compressed size says how much a value resembles those of other users.
        PrefixTotals all = isReadsOnly
                ? new PrefixTotals()
                : KeyCensus.take(server.keyspace(), user != null && !user.isUnrestricted(), server.random());
        server.keyspace().addPrefixCounters(all);
        PrefixTotals visible = new PrefixTotals();
        List<Figure> figures = figures();
        all.forEach((prefix, sums) -> {
            if ((user == null || user.mayRead(prefix, spec))
                    && figures.stream().anyMatch(figure -> sums.get(figure) > 0)) {
                visible.add(new Prefix(prefix.db(), prefix.text()), sums);
            }
        });
        return isUnmerged ? visible.unmerged() : visible.rows();
    }

    private List<Figure> figures() {
        return Stream.of(Figure.values())
                .filter(figure -> !isReadsOnly || figure.isRead())
                .toList();
    }

    private void write(List<Map.Entry<Prefix, Sums>> rows, Reply reply) {
        List<Figure> figures = figures();
        reply.map(2);
        reply.bulk("prefixes");
        reply.array(rows.size());
        for (Map.Entry<Prefix, Sums> row : rows) {
            reply.map(2 + figures.size());
            reply.bulk("prefix");
            reply.bulk(row.getKey().text().getBytes(StandardCharsets.UTF_8));
            reply.field("database", row.getKey().db());
            figures.forEach(figure -> reply.field(figure.field(), row.getValue().get(figure)));
        }
        reply.bulk("missing"); // only a proxy has any
        reply.array(0);
    }
}
