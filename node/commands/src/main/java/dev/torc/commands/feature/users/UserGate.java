package dev.torc.commands.feature.users;

import dev.torc.commands.call.AdmissionCheck;
import dev.torc.commands.call.Call;
import dev.torc.commands.call.ServerState;
import dev.torc.commands.call.Verdict;
import dev.torc.commands.call.client.Client;
import dev.torc.commands.call.client.WaitList;
import dev.torc.commands.call.environment.Cluster;
import dev.torc.commands.call.spec.CommandSpec;
import dev.torc.protocol.reply.Errors;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Lets nobody in while a node does not know its cluster's users. Just after the start, clients wait for that. Later
 * they get an error. Thread-safe.
 */
public final class UserGate implements AdmissionCheck {
    static final String UNKNOWN = "LOADING this node does not know the users of its cluster yet (expected: a"
            + " connection to the managers; during an upgrade, a place in a shard)";

    private enum State {
        /** The users will be known in a moment. */
        HOLDING,
        REFUSING,
        OPEN
    }

    private final ServerState server;
    private final WaitList waiting = new WaitList();
    private final Map<Client, Runnable> logIns = new ConcurrentHashMap<>();
    private volatile State state = State.OPEN;

    UserGate(ServerState server) {
        this.server = server;
    }

    /** Shuts the gate. Called before the server listens. */
    public void shut() {
        state = State.HOLDING;
        server.whenForgotten(logIns::remove);
    }

    /** Lets no client wait any longer. */
    public synchronized void stopHolding() {
        if (state == State.HOLDING) {
            state = State.REFUSING;
            waiting.release();
        }
    }

    /** Opens the gate for good. Called after the cluster's users were taken. */
    public synchronized void open() {
        if (state == State.OPEN) {
            return;
        }
        logIns.values().forEach(Runnable::run);
        logIns.clear();
        if (!server.requiresPassword()) {
            server.clients().all().forEach(client -> client.authenticated(true)); // as if they had come now
        }
        state = State.OPEN;
        waiting.release();
    }

    /**
     * Runs a log-in that no command asks for, as soon as the users are known. That is before the client's first
     * command, and may be on another thread.
     */
    public void whenOpen(Client client, Runnable logIn) {
        synchronized (this) {
            if (!isOpen()) {
                logIns.put(client, logIn);
                return;
            }
        }
        logIn.run();
    }

    public boolean isOpen() {
        return state == State.OPEN;
    }

    /** Returns whether a client is logged in as the default user without AUTH. */
    public boolean admitsEverybody() {
        return isOpen() && !server.requiresPassword();
    }

    @Override
    public Verdict check(Call call, long hash, Context context) {
        if (call.client().authenticated()) {
            return Verdict.RUN_REPEATS;
        }
        CommandSpec spec = call.spec();
        if (isOpen()) {
            // The gate may have opened after the dispatcher has asked whether a password is needed.
            return server.requiresPassword() && !spec.isNoAuth() ? Verdict.refuse(Errors.NO_AUTH) : Verdict.RUN;
        }
        boolean isMember = spec.fullName().equals("torc|ask")
                || spec.name().equals("auth") && call.count() == 3 && call.is(1, Cluster.MEMBER);
        if (isMember || spec.name().equals("quit")) {
            return Verdict.RUN;
        }
        if (!context.mayWait()) {
            return Verdict.refuse(UNKNOWN);
        }
        String error = hold(call.client());
        return call.client().postponed() ? Verdict.WAIT : Verdict.refuse(error);
    }

    /**
     * Turns a client away that has found the gate shut.
     *
     * @return the error to reply, unless the client is postponed now
     */
    public synchronized String hold(Client client) {
        if (state != State.REFUSING) {
            waiting.add(client);
        }
        if (state == State.OPEN) {
            waiting.release();
        }
        return UNKNOWN;
    }
}
