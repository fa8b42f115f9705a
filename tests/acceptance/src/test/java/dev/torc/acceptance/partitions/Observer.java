package dev.torc.acceptance.partitions;

import dev.torc.peers.RespConnection;
import dev.torc.peers.RespReply;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** One thread's connection to one host, which no cut touches. It follows no redirect, and connects again by itself. */
final class Observer implements AutoCloseable {
    /** Stands for the reply to a command that was not sent. */
    private static final RespReply NOT_SENT = RespReply.line('-', "ERR not executed: no connection");

    final String host;
    private final String address;
    private final int timeoutMs;
    private final List<List<String>> greeting;
    private @Nullable RespConnection connection;
    private Consumer<RespReply> listener = _ -> {};

    /** @param greeting commands for each new connection */
    Observer(Hosts hosts, String host, int timeoutMs, List<List<String>> greeting) {
        this.host = host;
        this.address = hosts.forObservers(host);
        this.timeoutMs = timeoutMs;
        this.greeting = greeting;
    }

    /** Runs one command that must succeed, on a connection of its own. */
    static RespReply expect(Hosts hosts, String host, String... command) throws IOException {
        try (RespConnection once = new RespConnection(hosts.forObservers(host), Hosts.PORT)) {
            RespReply reply = once.call(command);
            if (!isDone(reply)) {
                throw new IOException(host + ", " + String.join(" ", command) + ": " + reply);
            }
            return reply;
        }
    }

    static boolean isDone(RespReply reply) {
        return !reply.isError() && !isLost(reply);
    }

    /** Whether a write may have been executed or not. */
    static boolean isUnknown(RespReply reply) {
        return isLost(reply) || reply.isError() && reply.text().matches("(?s)(UNCERTAIN|PARTIAL).*");
    }

    private static boolean isLost(RespReply reply) {
        return reply.kind() == RespReply.CLOSED || reply.kind() == RespReply.BROKEN;
    }

    /** Sets who gets the messages that come between replies. */
    void listen(Consumer<RespReply> to) {
        listener = to;
    }

    RespReply call(String... command) {
        return callAll(List.of(List.of(command))).getFirst();
    }

    /** Sends commands together, and returns a reply for each. */
    List<RespReply> callAll(List<List<String>> commands) {
        if (connection == null) {
            try {
                connection = new RespConnection(address, Hosts.PORT, timeoutMs);
            } catch (IOException _) {
                return Collections.nCopies(commands.size(), NOT_SENT);
            }
            if (!callAll(greeting).stream().allMatch(Observer::isDone)) {
                close();
                return Collections.nCopies(commands.size(), NOT_SENT);
            }
        }
        StringBuilder bytes = new StringBuilder();
        commands.forEach(words -> RespConnection.encode(words, bytes));
        connection.send(bytes.toString());
        List<RespReply> replies = new ArrayList<>();
        while (replies.size() < commands.size()) {
            RespReply reply = connection == null ? RespReply.END : connection.read();
            if (reply.kind() == '>') {
                listener.accept(reply);
            } else {
                replies.add(reply);
            }
            if (isLost(reply)) {
                close();
            }
        }
        return replies;
    }

    @Override
    public void close() {
        if (connection != null) {
            connection.close();
            connection = null;
        }
    }
}
