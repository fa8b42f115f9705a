package dev.torc.client.node;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.lettuce.core.protocol.AsyncCommand;
import io.lettuce.core.protocol.ProtocolKeyword;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** A command with its arguments. It can be sent several times. */
public final class Request {
    private final Keyword command;
    private byte @Nullable [] key;
    private final List<byte[]> arguments = new ArrayList<>();
    private boolean patient;
    private boolean fromReplica;
    private Consumer<List<Object>> late = reply -> {};

    private Request(String command, byte @Nullable [] key) {
        this.command = new Keyword(command);
        this.key = key;
    }

    /** A command without a key. */
    public static Request of(String command, Object... arguments) {
        return new Request(command, null).with(arguments);
    }

    /** A command whose first argument is a key. */
    public static Request onKey(String command, byte[] key, Object... arguments) {
        Request request = new Request(command, key);
        request.arguments.add(key);
        return request.with(arguments);
    }

    /** Adds keys that one server has. The first one decides where the request goes. */
    public Request onKeys(List<byte[]> keys) {
        key = keys.get(0);
        arguments.addAll(keys);
        return this;
    }

    /** Adds arguments: byte arrays as they are, anything else as text. */
    public Request with(Object... more) {
        for (Object argument : more) {
            arguments.add(
                    argument instanceof byte[] bytes
                            ? bytes
                            : argument.toString().getBytes(UTF_8));
        }
        return this;
    }

    /**
     * It is sent again until the time-out, as long as a server refuses it for now or cannot be reached. For writes:
     * reads have the loader instead.
     */
    public Request patient() {
        patient = true;
        return this;
    }

    boolean isPatient() {
        return patient;
    }

    /** Allows a replica to answer. */
    public Request fromReplica() {
        fromReplica = true;
        return this;
    }

    boolean mayGoToReplica() {
        return fromReplica;
    }

    /** Hears of a reply that comes after the caller has given up, in the thread that reads replies. */
    public Request whenLate(Consumer<List<Object>> action) {
        late = action;
        return this;
    }

    Consumer<List<Object>> late() {
        return late;
    }

    public String command() {
        return command.text;
    }

    public byte @Nullable [] key() {
        return key;
    }

    /**
     * The reply is a list: the elements of an array, or a single element. Strings are byte arrays, integers are Long.
     */
    AsyncCommand<byte[], byte[], List<Object>> toLettuce() {
        return new AsyncCommand<>(new EncodedCommand(command, arguments));
    }

    private record Keyword(String text) implements ProtocolKeyword {
        @Override
        public byte[] getBytes() {
            return text.getBytes(UTF_8);
        }

        @Override
        public String toString() {
            return text;
        }
    }
}
