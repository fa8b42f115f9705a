package dev.torc.app.aof;

import dev.torc.app.process.LocalPorts;
import dev.torc.commands.call.ServerState;
import dev.torc.commands.execution.CommandGroups;
import dev.torc.protocol.client.RespClient;
import dev.torc.server.TorcServer;
import dev.torc.settings.Settings;
import dev.torc.storage.FileNames;
import dev.torc.store.Keyspace;
import dev.torc.text.Plural;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.function.Consumer;

/** One conversion of an AOF to {@code dump.rdb} in a working directory. */
final class AofConversion implements TorcServer.Surroundings {
    /** The range of a file that has complete commands. */
    private record Commands(Path file, long start, long end) {}

    private final Path directory;
    private final Settings settings;
    private final Consumer<String> warnings;
    private final ReplayClock clock = new ReplayClock();
    private final String password = UUID.randomUUID().toString();

    /**
     * @param directory an empty directory
     * @param lines of redis.conf, for the private server
     */
    AofConversion(Path directory, List<String> lines, Consumer<String> warnings) throws IOException {
        this.directory = directory;
        this.warnings = warnings;
        settings = new Settings(FileNames.value(directory));
        settings.load("""
                bind 127.0.0.1
                port %d
                requirepass %s
                event-loops 1
                save ""
                maxmemory-policy noeviction
                %s""".formatted(LocalPorts.anyFree(), password, String.join("\n", lines)), _ -> "", _ -> false);
    }

    @Override
    public ServerState.World world() {
        return clock;
    }

    /** @param aof a single file, or a directory with a manifest */
    void run(Path aof, long nowMs) throws IOException {
        List<Path> files = Files.isDirectory(aof) ? AofManifest.parts(aof) : List.of(aof);
        List<Commands> parts = new ArrayList<>();
        for (Path file : files) {
            parts.add(prepare(file, parts.isEmpty(), file.equals(files.getLast())));
        }
        try (TorcServer server = new TorcServer(settings, CommandGroups.all(), this)) {
            server.start();
            // No key may be freed while the clock shows the present for another key's command.
            server.state().keyspace().hold(Keyspace.Hold.HANDOVER, true);
            replay(parts, server, nowMs);
        }
    }

    /** Checks a file's syntax, and copies its preamble to where the server loads it. */
    private Commands prepare(Path file, boolean isFirst, boolean isLast) throws IOException {
        try (AofReader reader = new AofReader(file)) {
            long start = isFirst ? reader.preambleBytes() : 0;
            if (start > 0) {
                try (OutputStream out = Files.newOutputStream(
                        directory.resolve(ConvertAofCommand.DUMP), StandardOpenOption.CREATE_NEW)) {
                    reader.copy(0, start, out);
                }
            }
            reader.seek(start);
            long end = reader.completeBytes();
            long lost = Files.size(file) - end;
            if (lost > 0) {
                String problem = file + " ends with an incomplete command or transaction of " + Plural.of(lost, "byte")
                        + " at offset " + end;
                if (!isLast) {
                    throw new IOException(problem + ", but is not the last file. Restore it from a backup");
                }
                if (!settings.persistence.loadTruncated.isOn()) {
                    throw new IOException(problem + ". --node 'aof-load-truncated yes' skips it");
                }
                warnings.accept(problem + ", which is skipped, as in Redis.");
            }
            return new Commands(file, start, end);
        }
    }

    private void replay(List<Commands> parts, TorcServer server, long nowMs) throws IOException {
        try (Socket socket = new Socket("127.0.0.1", server.port())) {
            socket.setTcpNoDelay(true);
            OutputStream out = new BufferedOutputStream(socket.getOutputStream());
            RespClient client = new RespClient(socket.getInputStream(), out, socket);
            client.authenticate(null, password);
            AofReplay replay = new AofReplay(client, out, clock, nowMs, server.state());
            for (Commands part : parts) {
                try (AofReader reader = new AofReader(part.file)) {
                    reader.seek(part.start);
                    replay.run(reader, part.end);
                }
            }
            replay.reportSkipped(warnings);
            clock.set(nowMs);
            client.call("SAVE");
        }
    }
}
