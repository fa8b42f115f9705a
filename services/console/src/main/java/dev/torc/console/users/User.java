package dev.torc.console.users;

import dev.torc.console.http.Problem;
import dev.torc.nodes.NodeAccess;
import dev.torc.protocol.client.RespValue;
import dev.torc.topology.Node;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/**
 * The sender of one request, whose login the servers have just accepted. It keeps no rights: it asks for each.
 *
 * @param isLocal whether the request comes from the console's own machine
 */
public record User(Credentials credentials, boolean isReadOnly, boolean isLocal, Commands commands) {
    public String name() {
        return credentials.shownName();
    }

    public NodeAccess access() {
        return commands.access();
    }

    /** Returns the same user, whose commands go to another database. */
    public User in(int database) {
        return new User(credentials, isReadOnly, isLocal, commands.in(database));
    }

    /** Returns the login options of a printed command. If the console has no password file, the user must name one. */
    public List<String> loginOptions(List<String> ofConsole) {
        List<String> options = new ArrayList<>(ofConsole);
        if (access().passwordToSend() != null && options.stream().noneMatch(word -> word.endsWith("-password-file"))) {
            options.addAll(options.contains("--user") ? List.of() : List.of("--user", name()));
            options.addAll(List.of("--password-file", "FILE"));
        }
        return options;
    }

    /** Asks any node for a right. */
    public boolean may(Right right) throws IOException {
        return right.isGrantedBy(commands.askAny(right.command()));
    }

    /** Asks one node for a right. A node that does not answer grants none. */
    public boolean mayAt(Node node, Right right) {
        try {
            return right.isGrantedBy(commands.ask(node, right.command()));
        } catch (IOException e) {
            return false;
        }
    }

    /** @throws Problem unless a node grants the right now */
    public void require(Right right) throws IOException {
        RespValue reply = commands.askAny(right.command());
        if (right.isGrantedBy(reply)) {
            return;
        }
        if (reply.isError()) {
            Problem problem = Commands.problem(reply.text());
            if (problem.status() != Problem.FORBIDDEN && problem.status() != Problem.BAD_REQUEST) {
                throw problem; // the node has not said no, and may say yes later
            }
        }
        throw new Problem(
                Problem.FORBIDDEN,
                "the user '" + name() + "' may not do this at the servers (expected: permission to run " + right.probe()
                        + ")");
    }

    /** @throws Problem if the user logged in only to look */
    public void requireChanges() throws Problem {
        if (isReadOnly) {
            throw new Problem(Problem.FORBIDDEN, "this session is read-only");
        }
    }
}
