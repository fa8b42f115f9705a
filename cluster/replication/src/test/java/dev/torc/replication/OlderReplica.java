package dev.torc.replication;

import dev.torc.journal.Effects;
import dev.torc.journal.EpochTable;
import dev.torc.journal.FrameCheck;
import dev.torc.links.FollowRequest;
import dev.torc.links.Inbox;
import dev.torc.links.Login;
import dev.torc.links.MessageType;
import dev.torc.links.Start;
import dev.torc.peers.FakeServer;
import dev.torc.protocol.client.RespClient;
import dev.torc.store.Change;
import java.io.IOException;
import java.io.PushbackInputStream;
import java.net.Socket;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Plays a replica of a release that announces no format level, and shows what its primary sends. */
final class OlderReplica implements AutoCloseable {
    private final Node primary;
    private final FakeServer ownPort = new FakeServer();
    private @Nullable Socket socket;
    private @Nullable Inbox inbox;
    private long position;
    private EpochTable epochs = EpochTable.EMPTY;

    /** @param level the format level that its port answers for, or 0 for answers that tell none */
    OlderReplica(Node primary, int level) throws IOException {
        this.primary = primary;
        ownPort.answer(words -> switch (level) {
            case 0 -> "-DENIED protected mode\r\n";
            case 1, 2 -> {
                if (words.getFirst().equals("TORC")) {
                    yield "-ERR this server is no node of a cluster\r\n";
                }
                yield level == 1 ? "-ERR unknown command 'XADD'\r\n" : "-ERR wrong number of arguments\r\n";
            }
            default -> "+" + level + "\r\n";
        });
    }

    int port() {
        return Integer.parseInt(ownPort.port());
    }

    /** Asks to follow, and reads the primary's first message. Returns the primary's error, or an empty string. */
    String follow(String... more) throws IOException {
        Socket open = new Socket("127.0.0.1", primary.port);
        socket = open;
        open.setSoTimeout(60_000);
        List<String> words = new ArrayList<>(List.of("TORC", "FOLLOW"));
        words.addAll(
                new FollowRequest("old" + port(), "", port(), 100, position, epochs, FollowRequest.Copy.NONE, false, 0)
                        .arguments());
        words.subList(words.indexOf("formats"), words.indexOf("formats") + 2).clear();
        words.addAll(List.of(more));
        open.getOutputStream().write(Login.command(words));
        PushbackInputStream in = new PushbackInputStream(open.getInputStream());
        int first = in.read();
        in.unread(first);
        if (first == '-') {
            return new RespClient(in, open.getOutputStream(), open).line();
        }
        inbox = new Inbox(in, primary.server().state().keyspace().pages());
        Inbox message = readUntil(MessageType.START);
        Start start = Start.read(message.body(), message.length());
        position = start.position();
        epochs = start.epochs();
        return "";
    }

    Inbox readUntil(MessageType type) throws IOException {
        Inbox messages = Objects.requireNonNull(inbox);
        MessageType found = messages.next();
        while (found != type) {
            found = messages.next();
        }
        return messages;
    }

    /** Checks the next frame, and returns the cause of its first effect. */
    Change.Cause nextCause() throws IOException {
        Inbox frames = readUntil(MessageType.FRAMES);
        new FrameCheck(16).frame(frames.body(), frames.length(), position);
        position += FrameCheck.span(frames.body());
        return new Effects().of(frames.body()).next().cause();
    }

    void disconnect() throws IOException {
        Objects.requireNonNull(socket).close();
        if (inbox != null) {
            inbox.close();
            inbox = null;
        }
    }

    @Override
    public void close() throws IOException {
        disconnect();
        ownPort.close();
    }
}
