package dev.torc.server;

import dev.torc.commands.feature.users.UserLine;
import dev.torc.commands.feature.users.Users;
import dev.torc.settings.Settings;
import dev.torc.settings.SettingsException;
import dev.torc.storage.FileNames;
import dev.torc.text.TextFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

final class RunningProcess extends JvmProcess {
    private final TorcServer server;
    private final TorcServer.Surroundings surroundings;

    RunningProcess(TorcServer server, TorcServer.Surroundings surroundings, Serving serving) {
        super(serving);
        this.server = server;
        this.surroundings = surroundings;
    }

    @Override
    public String version() {
        return surroundings.version();
    }

    @Override
    public String commit() {
        return surroundings.commit();
    }

    @Override
    public boolean isWarm() {
        return surroundings.isWarm();
    }

    @Override
    void giveWay(boolean isBackground) {
        surroundings.giveWay(isBackground);
    }

    @Override
    public int port() {
        Settings settings = server.state().settings();
        int port = settings.network.port.intValue();
        return port != 0 ? port : settings.tls.port.intValue();
    }

    @Override
    public String configFile() {
        return FileNames.value(surroundings.configFile());
    }

    @Override
    public List<String> listeners() {
        return server.listening().describe();
    }

    @Override
    public @Nullable String rewriteConfig() {
        if (surroundings.configFile().isEmpty()) {
            return "ERR The server is running without a config file";
        }
        if (!server.state().settings().security.enableConfigRewrite.isOn()) {
            return rewriteFailed("the file is generated, so changes to it would be lost (enable-config-rewrite no)");
        }
        Path file = Path.of(surroundings.configFile());
        try {
            String text = Files.exists(file) ? TextFile.read(file).latin1() : "";
            boolean usersApart =
                    !server.state().settings().security.aclFile.value().isEmpty();
            List<String> users =
                    usersApart ? List.of() : Users.of(server.state()).lines();
            if (usersApart && !Files.exists(usersFile())) {
                throw new IOException(
                        "aclfile " + usersFile() + " is missing, and a start needs it (ACL SAVE writes it)");
            }
            requireReadable(users);
            replace(file, server.state().settings().rewrite(text, users, this::asListed));
            return null;
        } catch (IOException e) {
            return rewriteFailed(String.valueOf(e.getMessage()));
        } catch (SettingsException e) {
            return rewriteFailed(e.reason());
        }
    }

    private String rewriteFailed(String reason) {
        server.state().log().warn("CONFIG REWRITE failed: {}", reason);
        String advice = server.state().cluster() == null
                ? ""
                : ". To keep a setting on all nodes, run: torc cluster config set NAME VALUE";
        return "ERR Rewriting config file: " + reason.replace('\r', ' ').replace('\n', ' ') + advice;
    }

    private String asListed(String userLine) {
        return UserLine.asListed(server.state(), userLine);
    }

    /** Refuses lines of users that a start would not read, or would read as other users. */
    private void requireReadable(List<String> userLines) throws IOException {
        for (String line : userLines) {
            if (!asListed(line).equals(line)) {
                throw new IOException("no line of a file can hold user '" + line.split(" ", 3)[1]
                        + "' (delete the user, or change its rules)");
            }
        }
    }

    /** Returns {@code aclfile}, which is relative to {@code dir} as in Redis. */
    private Path usersFile() throws IOException {
        Settings settings = server.state().settings();
        return FileNames.path(settings.persistence.directory.value(), settings.security.aclFile.value());
    }

    @Override
    public String readUsers() throws IOException {
        return TextFile.read(usersFile()).latin1();
    }

    @Override
    public void writeUsers(String text) throws IOException {
        requireReadable(text.lines().toList());
        replace(usersFile(), text);
    }

    private void replace(Path file, String text) throws IOException {
        FileRewrite.replace(file, text);
        if (Files.getPosixFilePermissions(file).contains(PosixFilePermission.OTHERS_READ)) {
            server.state().log().warn("All users can read the passwords in {}. Its owner should run chmod o=", file);
        }
    }

    @Override
    public boolean shutdown(ShutdownRequest request) {
        server.state().log().info("Received SHUTDOWN");
        return server.shutdown(request);
    }

    @Override
    public boolean delaysShutdown() {
        return server.shutdownDelay().isNeeded();
    }

    @Override
    public void shutdownLater(ShutdownRequest request, Consumer<Boolean> ends) {
        server.state().log().info("Received SHUTDOWN");
        server.shutdownLater(request, ends);
    }

    @Override
    public long shutdownInMs() {
        return server.shutdownDelay().remainingMs();
    }

    @Override
    public boolean abortShutdown() {
        return server.abortShutdown();
    }

    @Override
    public void purgeMemory() {
        server.memoryKeeper().purge();
    }
}
