package dev.torc.commands.call;

import dev.torc.commands.call.client.Client;
import dev.torc.commands.call.client.Wait;
import dev.torc.commands.call.environment.ChangeResult;
import dev.torc.commands.call.environment.Cluster;
import dev.torc.commands.call.environment.Definitions;
import dev.torc.commands.call.spec.CommandSpec;
import dev.torc.protocol.reply.Errors;
import java.util.Arrays;
import java.util.Objects;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * A client's change of the cluster's {@link Definitions}. The client is postponed until the change has an outcome. Its
 * command then comes again without any check: the change may have taken the client's own rights away.
 */
public final class ClusterChange {

    private @Nullable ChangeResult result;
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
    public static AdmissionCheck outsideOfMulti(String... fullNames) {
        return new AdmissionCheck() {
            @Override
            public boolean appliesTo(CommandSpec spec) {
                return Arrays.asList(fullNames).contains(spec.fullName());
            }

            @Override
            public Verdict check(Call call, long hash, Context context) {
                return call.client().transaction() != null && isNeeded(call.server())
                        ? Verdict.refuse(Errors.NOT_INSIDE_MULTI)
                        : Verdict.RUN;
            }
        };
    }

    /** Returns a handler that runs {@code first}, and that replies when a change which was begun there has ended. */
    public static CommandHandler around(CommandHandler first) {
        return call -> {
            Wait<ClusterChange> wait = Wait.find(call.client(), ClusterChange.class);
            if (wait == null) {
                first.run(call);
            } else {
                wait.state().resume(call, wait);
            }
        };
    }

    /** Begins a change in place of a reply. Only for handlers within {@link #around}, if {@link #isNeeded}. */
    public static void begin(Call call, Definitions.Edit edit) {
        begin(call, edit, UnaryOperator.identity());
    }

    /** Begins a change like the other method of this name, and rewords its answer. */
    public static void begin(Call call, Definitions.Edit edit, UnaryOperator<ChangeResult> reword) {
        Client client = call.client();
        Cluster cluster = Objects.requireNonNull(call.server().cluster());
        Definitions definitions = Objects.requireNonNull(cluster.definitions());
        if (!call.mayWait()) { // a transaction cannot be postponed halfway, so its event loop waits
            reword.apply(definitions.changeAtOnce(edit)).writeTo(call.reply());
            return;
        }
        ClusterChange change = new ClusterChange();
        Wait<?> wait =
                Wait.begin(client, ClusterChange.class, change).skipChecks().postpone();
        definitions.change(edit, answer -> {
            synchronized (change) {
                change.result = reword.apply(answer);
            }
            wait.wake();
        });
    }

    /** Closes a client's connection. If the client waits for a change, it gets the reply first. Any thread. */
    public static void disconnect(Client client) {
        Wait<ClusterChange> wait = Wait.find(client, ClusterChange.class);
        if ((wait == null || !wait.state().closeLater()) && !client.closeAfterReply()) {
            client.connection().kill();
        }
    }

    private synchronized boolean closeLater() {
        closes |= !isReplied;
        return closes;
    }

    private synchronized void resume(Call call, Wait<?> wait) {
        Client client = call.client();
        if (result == null) {
            wait.postpone(); // it was resumed for another reason
            return;
        }
        isReplied = true;
        if (closes) {
            client.closeAfterReply(true);
        }
        wait.end();
        result.writeTo(call.reply());
    }
}
