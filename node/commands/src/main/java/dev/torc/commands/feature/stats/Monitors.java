package dev.torc.commands.feature.stats;

import dev.torc.commands.call.Call;
import dev.torc.commands.call.ServerState;
import dev.torc.commands.call.client.Client;
import dev.torc.commands.call.client.ClientConnection;
import dev.torc.commands.call.state.StateKey;
import dev.torc.memory.Memory;
import dev.torc.protocol.text.QuotedWords;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.CopyOnWriteArrayList;

/**
 * Clients that receive every command (MONITOR). Any thread.
 *
 * <p>Lines are built on the heap, which is small. So a line shows about the first {@value #SHOWN_BYTES_MAX} bytes of a
 * request, and then how many bytes and arguments are missing, in the words of SLOWLOG.
 */
public final class Monitors {
    private static final StateKey<ServerState, Monitors> KEY = new StateKey<>(server -> {
        Monitors made = new Monitors();
        server.whenForgotten(made::remove);
        return made;
    });

    private static final int SHOWN_BYTES_MAX = 1 << 20;

    private final CopyOnWriteArrayList<Client> watching = new CopyOnWriteArrayList<>();

    public static Monitors of(ServerState server) {
        return server.states().get(KEY);
    }

    /** Whether there is such a client. One plain read, made for every command. */
    public boolean any() {
        return !watching.isEmpty();
    }

    public int count() {
        return watching.size();
    }

    public void add(Client client) {
        client.monitor(true);
        watching.add(client);
    }

    public void remove(Client client) {
        client.monitor(false);
        watching.remove(client);
    }

    /** Sends a command to all these clients: a script before it runs, any other afterwards. */
    public void feed(Call call, long nowMs) {
        if (call.spec().isSkipMonitor() && !call.server().commands().isScript(call.spec())
                || call.spec().isAdmin()) {
            return;
        }
        byte[] line = line(call, nowMs).getBytes(StandardCharsets.ISO_8859_1);
        for (Client client : watching) {
            if (client.hosted() == null || !call.client().member()) {
                client.connection().push(line);
            }
        }
    }

    private static String line(Call call, long nowMs) {
        StringBuilder out = new StringBuilder(128);
        out.append('+').append(nowMs / 1000).append('.');
        String micros = Long.toString(nowMs % 1000 * 1000 + 1_000_000);
        out.append(micros, 1, micros.length());
        ClientConnection connection = call.client().connection();
        out.append(" [").append(call.db()).append(' ');
        if (call.inScript()) {
            out.append("lua");
        } else if (connection.isUnix()) {
            String path = connection.remoteAddress();
            out.append("unix:").append(path, 0, path.lastIndexOf(':'));
        } else {
            out.append(connection.remoteAddress());
        }
        out.append(']');
        int left = SHOWN_BYTES_MAX;
        for (int i = 0; i < call.count(); i++) {
            if (left <= 0) {
                out.append(" \"... (").append(call.count() - i).append(" more arguments)\"");
                break;
            }
            out.append(' ');
            int length = call.length(i);
            int shown = Math.min(length, left);
            left -= shown + 1;
            if (call.isRedacted(i)) {
                out.append("\"(redacted)\"");
            } else {
                out.append(QuotedWords.quote(Memory.toLatin1(call.address(i), shown)));
                if (shown < length) {
                    out.insert(out.length() - 1, "... (" + (length - shown) + " more bytes)");
                }
            }
        }
        return out.append("\r\n").toString();
    }
}
