package dev.torc.commands.call;

import dev.torc.commands.call.client.Client;
import dev.torc.commands.call.environment.Cluster;
import dev.torc.commands.call.environment.Definitions;
import dev.torc.commands.call.spec.CommandSpec;
import dev.torc.commands.call.state.StateKey;
import dev.torc.protocol.reply.Errors;
import dev.torc.protocol.reply.Reply;
import java.util.Arrays;
import java.util.Objects;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * A client's change of the cluster's {@link Definitions}. The client is postponed until the change has an outcome. Its
 * command then comes again without any check: the change may have taken the client's own rights away.
 */
public final class ClusterChange {
    private static final StateKey<Client, ClusterChange> KEY = new StateKey<>();

    private @Nullable String answer;
    private boolean isReplied;
    private boolean closes;

    private ClusterChange() {}

    /** Returns whether the server's users and functions are a cluster's. */
    public static boolean isNeeded(ServerState server) {
        Cluster cluster = server.cluster();
        return cluster != null && cluster.definitions() != null;
    }

    /**
     * Returns a check that keeps these commands out of transactions in a cluster, because EXEC cannot wait for all
     * nodes.
     */
    public static Function<ServerState, AdmissionCheck> outsideOfMulti(String... fullNames) {
        return server -> {
            boolean[] changes = new boolean[server.commands().table().indexLimit()];
            Arrays.stream(fullNames)
                    .map(server.commands().table()::lookupFullName)
                    .filter(Objects::nonNull)
                    .mapToInt(CommandSpec::index)
                    .forEach(index -> changes[index] = true);
            return AdmissionCheck.allowingRepeats((client, spec, arguments, context) ->
                    changes[spec.index()] && client.transaction() != null && isNeeded(server)
                            ? Errors.NOT_INSIDE_MULTI.text()
                            : null);
        };
    }

    /** Returns a handler that runs {@code first}, and that replies when a change which was begun there has ended. */
    public static CommandHandler around(CommandHandler first) {
        return call -> {
            ClusterChange change = call.client().states().find(KEY);
            if (change == null) {
                first.run(call);
            } else {
                change.resume(call);
            }
        };
    }

    /** Begins a change in place of a reply. Only for handlers within {@link #around}, if {@link #isNeeded}. */
    public static void begin(Call call, Definitions.Edit edit) {
        begin(call, edit, UnaryOperator.identity());
    }

    /** Begins a change like the other method of this name, and rewords its answer. */
    public static void begin(Call call, Definitions.Edit edit, UnaryOperator<String> reword) {
        Client client = call.client();
        Cluster cluster = Objects.requireNonNull(call.server().cluster());
        Definitions definitions = Objects.requireNonNull(cluster.definitions());
        if (!call.mayWait()) { // a transaction cannot be postponed halfway, so its event loop waits
            write(reword.apply(definitions.changeAtOnce(edit)), call.reply());
            return;
        }
        ClusterChange change = new ClusterChange();
        client.states().set(KEY, change);
        client.admitted(true);
        client.postponed(true);
        definitions.change(edit, answer -> {
            synchronized (change) {
                change.answer = reword.apply(answer);
            }
            client.connection().resume();
        });
    }

    /** Closes a client's connection. If the client waits for a change, it gets the reply first. Any thread. */
    public static void disconnect(Client client) {
        ClusterChange change = client.states().find(KEY);
        if ((change == null || !change.closeLater()) && !client.closeAfterReply()) {
            client.connection().kill();
        }
    }

    private synchronized boolean closeLater() {
        closes |= !isReplied;
        return closes;
    }

    private synchronized void resume(Call call) {
        Client client = call.client();
        if (answer == null) {
            client.postponed(true); // it was resumed for another reason
            return;
        }
        isReplied = true;
        if (closes) {
            client.closeAfterReply(true);
        }
        client.admitted(false);
        client.states().set(KEY, null);
        write(answer, call.reply());
    }

    /** Writes a reply of the form that {@link Definitions.Edit#apply} returns. */
    public static void write(String answer, Reply reply) {
        String text = answer.substring(1);
        switch (answer.charAt(0)) {
            case '+' -> reply.simple(text);
            case ':' -> reply.integer(Long.parseLong(text));
            case '$' -> reply.bulk(text);
            default -> reply.error(text);
        }
    }
}
