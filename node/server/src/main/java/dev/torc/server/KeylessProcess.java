package dev.torc.server;

import dev.torc.commands.call.CommandRegistry;
import dev.torc.commands.call.ServerState;
import dev.torc.commands.feature.server.info.InfoCommand;
import dev.torc.commands.feature.server.info.InfoText;
import dev.torc.persistence.DiskPersistence;
import dev.torc.settings.Settings;
import dev.torc.store.Keyspace;
import dev.torc.transport.Listener;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.slf4j.LoggerFactory;

/**
 * Writes INFO for a proxy, which serves clients but has no keys. The server's own code describes the state of a server
 * that stays empty, so no field can be missing. That state has no thread, socket or file.
 */
public final class KeylessProcess extends JvmProcess {
    private static final int PARTITIONS = 16;

    private final String version;
    private final Listener listener;
    private final ServerState empty;

    /** @param listener the first one for clients */
    public KeylessProcess(String version, Serving serving, Listener listener) {
        super(serving);
        this.version = version;
        this.listener = listener;
        TorcServer.Surroundings system = TorcServer.Surroundings.none();
        ServerState.World world = system.world();
        Keyspace keyspace = new Keyspace(PARTITIONS, 1, serving.pages(), world::random, world.wallMs());
        empty = new ServerState(
                keyspace,
                CommandRegistry.builder().build(),
                new Settings("/"),
                world,
                LoggerFactory.getLogger(KeylessProcess.class));
        empty.process(this);
        empty.persistence(new DiskPersistence(empty, system::openStorage, () -> {}, 1));
    }

    /**
     * Returns the sections that are about a process. Any thread may call this.
     *
     * @param wanted as {@link InfoCommand#wanted} returns them
     * @param own values of fields that only the caller knows
     */
    public InfoText info(Set<String> wanted, Map<String, ?> own) {
        return InfoCommand.ofProxy(empty, wanted, own);
    }

    @Override
    public String version() {
        return version;
    }

    @Override
    public int port() {
        return listener.port();
    }

    @Override
    public String configFile() {
        return "";
    }

    @Override
    public List<String> listeners() {
        return List.of(listener.endpoint().toString());
    }

    @Override
    public String readUsers() {
        throw runsNoCommands();
    }

    @Override
    public void writeUsers(String text) {
        throw runsNoCommands();
    }

    @Override
    public String rewriteConfig() {
        throw runsNoCommands();
    }

    @Override
    public boolean shutdown(ShutdownRequest request) {
        throw runsNoCommands();
    }

    @Override
    public boolean abortShutdown() {
        throw runsNoCommands();
    }

    @Override
    public void purgeMemory() {
        throw runsNoCommands();
    }

    private static UnsupportedOperationException runsNoCommands() {
        return new UnsupportedOperationException("the empty server runs no commands");
    }
}
