package dev.torc.commands.data.json;

import dev.torc.commands.CommandFixture;
import dev.torc.commands.FakeConnection;
import dev.torc.commands.FakeProcess;
import dev.torc.commands.call.client.Client;

/** A server without a network that takes commands as lines, and gives replies as lines. */
final class JsonServer implements AutoCloseable {
    final CommandFixture commands = new CommandFixture();

    JsonServer() {
        commands.server().process(new FakeProcess());
    }

    String send(String command) {
        return send(commands.client(), command);
    }

    String send(Client by, String command) {
        return line(commands.run(by, command.split(" ")));
    }

    /** Returns what a client has got since its last reply. */
    String heard(Client by) {
        return line(commands.heard(by) + ((FakeConnection) by.connection()).pushed());
    }

    private static String line(String reply) {
        return reply.replaceAll("(?m)^([$*]-1|_)$", "nil")
                .replaceAll("(?m)^\\$\\d+\r\n", "")
                .replace("\r\n", " ")
                .strip();
    }

    @Override
    public void close() {
        commands.close();
    }
}
