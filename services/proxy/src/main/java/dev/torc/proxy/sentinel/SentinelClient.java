package dev.torc.proxy.sentinel;

import dev.torc.protocol.reply.Bytes;
import dev.torc.protocol.request.PartialRequest;
import dev.torc.protocol.request.RequestLimits;
import dev.torc.protocol.request.RequestParser;
import dev.torc.protocol.request.Requests;
import dev.torc.proxy.resp.Answer;
import dev.torc.proxy.resp.CommandWords;
import dev.torc.transport.Connection;
import dev.torc.transport.ConnectionHandler;
import java.util.List;
import java.util.stream.IntStream;

/** A connection to the Sentinel port. It runs one request per turn, and only when all earlier replies are sent. */
final class SentinelClient implements ConnectionHandler {
    /** Leaves room for a long password or token in AUTH. */
    private static final int REQUEST_BYTES_MAX = 4 << 10;

    private static final int UNREAD_BYTES_MAX = 64 << 10;

    private final Sentinel sentinel;
    private final Connection connection;
    private final Sentinel.Buffers buffers;
    private final SentinelCommands commands;
    private final Bytes input;
    private final Bytes output;
    private boolean mayHaveRequest;
    private boolean isClosing;

    SentinelClient(Sentinel sentinel, Connection connection, Sentinel.Buffers buffers, long id) {
        this.sentinel = sentinel;
        this.connection = connection;
        this.buffers = buffers;
        this.commands = new SentinelCommands(sentinel, id);
        this.input = new Bytes(buffers.memory().pool());
        this.output = new Bytes(buffers.memory().pool());
    }

    /** Sends a message if the client has subscribed to it. Any thread may call this. */
    void publish(String channel, String text) {
        connection.loop().execute(() -> {
            if (!isClosing) {
                write(commands.message(channel, text));
                connection.wake();
            }
        });
    }

    private void write(byte[] reply) {
        if (reply.length > 0 && (output.length() > UNREAD_BYTES_MAX || !output.append(reply))) {
            connection.closeNow();
        }
    }

    @Override
    public long readAddress() {
        return buffers.memory().readAddress();
    }

    @Override
    public int readCapacity() {
        return REQUEST_BYTES_MAX - input.length();
    }

    @Override
    public void received(int bytes) {
        if (input.append(readAddress(), bytes)) {
            turn();
        } else {
            connection.closeNow();
        }
    }

    @Override
    public void turn() {
        Requests requests = buffers.requests();
        RequestParser.Outcome outcome =
                buffers.parser().parse(input.first(), input.length(), new PartialRequest(), RequestLimits.DEFAULT, 1);
        if (requests.commands() > 0) {
            CommandWords command = new CommandWords(requests);
            command.turnTo(0, input.first());
            List<String> words =
                    IntStream.range(0, command.count()).mapToObj(command::text).toList();
            // Client libraries try the next Sentinel after a lost connection, but not all do after an error.
            Group group = sentinel.group(connection);
            isClosing = group == null || words.getFirst().equalsIgnoreCase("quit");
            if (group != null) {
                write(commands.run(words, group));
            }
        } else if (outcome == RequestParser.Outcome.PROTOCOL_ERROR) {
            refuse("ERR " + requests.error());
        } else if (input.length() - requests.consumed() >= REQUEST_BYTES_MAX) {
            refuse("ERR Protocol error: the request is longer than " + REQUEST_BYTES_MAX + " bytes");
        }
        input.drop(requests.consumed());
        mayHaveRequest = requests.consumed() > 0 && !input.isEmpty();
    }

    private void refuse(String error) {
        write(Answer.error(error));
        isClosing = true;
    }

    @Override
    public boolean wantsTurn() {
        return mayHaveRequest && output.isEmpty() && !isClosing;
    }

    @Override
    public boolean wantsRead() {
        return !mayHaveRequest && output.isEmpty() && !isClosing;
    }

    @Override
    public boolean wantsClose() {
        return isClosing;
    }

    @Override
    public long outputAddress() {
        return output.first();
    }

    @Override
    public int outputLength() {
        return output.length();
    }

    @Override
    public void sent(int bytes) {
        output.drop(bytes);
    }

    @Override
    public void flushed() {}

    @Override
    public void closed() {
        isClosing = true;
        input.release();
        output.release();
        sentinel.closed(this);
    }
}
