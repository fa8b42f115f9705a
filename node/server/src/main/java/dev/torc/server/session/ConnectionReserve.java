package dev.torc.server.session;

import dev.torc.commands.call.client.Client;
import dev.torc.commands.call.spec.CommandFlag;
import dev.torc.commands.call.spec.CommandSpec;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.SequencedSet;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Connections beyond {@code maxclients}, so that applications cannot lock out managers, replicas or the operator.
 *
 * <p>All of these use the clients' port, so a connection is accepted <em>on probation</em> until its commands show what
 * it is. It may log in and administer the server. A command of Torc's own links ends the probation. Any other command,
 * or a second of silence, gets the usual error and closes the connection. Thread-safe.
 */
public final class ConnectionReserve {
    /** The number of file descriptors that are reserved, unless the process may open only a few. */
    public static final int DESCRIPTORS_MAX = 1_024;

    static final long SILENCE_MS = 1_000;

    private static final Set<String> OF_LINKS = Set.of(
            "torc|ask",
            "torc|follow",
            "torc|fetch",
            "torc|alone",
            "torc|messages",
            "torc|missed",
            "torc|feed",
            "torc|changes");
    private static final Set<String> HARMLESS = Set.of("auth", "select", "info", "role", "torc|load");

    /** The sessions that have been silent for longest come first. */
    private final SequencedSet<Session> onProbation = new LinkedHashSet<>();

    private final Set<Session> links = new HashSet<>();
    private int descriptors = DESCRIPTORS_MAX;

    /** An eighth of the descriptors is for probation, half for incoming links, and the rest for outgoing ones. */
    public synchronized void descriptors(int count) {
        descriptors = count;
    }

    synchronized int size() {
        return onProbation.size() + links.size();
    }

    /** Puts a new session on probation. Returns the session that has to make room for it, or null. */
    synchronized @Nullable Session add(Session session) {
        onProbation.add(session);
        return onProbation.size() > descriptors / 8 ? onProbation.removeFirst() : null;
    }

    static boolean allows(Client client, @Nullable CommandSpec spec) {
        return client.member()
                || (spec != null
                        && (spec.has(CommandFlag.ADMIN)
                                || OF_LINKS.contains(spec.fullName())
                                || HARMLESS.contains(spec.fullName())));
    }

    /** Notes an allowed command of a session on probation. Returns whether the session is a link from now on. */
    synchronized boolean promotes(Session session, @Nullable CommandSpec spec) {
        if (!onProbation.remove(session)) {
            return false;
        }
        String name = spec == null ? "" : spec.fullName();
        boolean isLink = session.client.member() || (session.client.authenticated() && OF_LINKS.contains(name));
        if (isLink && links.size() < descriptors / 2) {
            return links.add(session);
        }
        onProbation.addLast(session);
        return false;
    }

    synchronized void remove(Session session) {
        onProbation.remove(session);
        links.remove(session);
    }
}
