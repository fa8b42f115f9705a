package dev.torc.testing;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;

/** A server's settings, functions and users, as the commands that recreate them. */
record Setup(List<List<String>> commands) {
    static Setup of(Resp server) {
        try {
            List<List<String>> commands = new ArrayList<>();
            String[] settings = server.require("CONFIG GET *").split("\n", -1);
            for (int i = 0; i + 1 < settings.length; i += 2) {
                commands.add(List.of("CONFIG", "SET", settings[i], settings[i + 1]));
            }
            commands.add(List.of("FUNCTION", "RESTORE", server.require("FUNCTION DUMP"), "FLUSH"));
            for (String user : server.require("ACL LIST").lines().toList()) {
                commands.add(List.of(
                        user.replaceFirst("user (\\S+)", "ACL SETUSER $1 reset").split(" ", -1)));
            }
            return new Setup(commands);
        } catch (IOException e) {
            return new Setup(List.of()); // stopped, or refusing these commands: only its arguments apply
        }
    }

    /** Runs the commands that would change something. */
    void applyTo(Resp server) {
        Setup current = of(server);
        try {
            for (List<String> command : commands) {
                if (!current.commands.contains(command)) {
                    server.require(command);
                }
            }
        } catch (IOException e) {
            throw new UncheckedIOException(
                    "Cannot repeat @BeforeAll's changes on a new server. Move them to @BeforeEach", e);
        }
    }
}
