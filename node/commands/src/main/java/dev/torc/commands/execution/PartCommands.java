package dev.torc.commands.execution;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import dev.torc.commands.call.Call;
import dev.torc.commands.call.CommandException;
import dev.torc.commands.call.client.KeptRequest;
import dev.torc.commands.call.client.Transaction;
import dev.torc.commands.call.spec.CommandSpec;
import dev.torc.commands.feature.scripting.ScriptCache;
import dev.torc.heap.SharedHeap;
import dev.torc.memory.NativeBuffer;
import dev.torc.store.notes.TransactionNotes;
import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Objects;

/**
 * Converts between a queued transaction and the commands of a prepared part, which any later primary can run. Each
 * command is its number of words and then each word's length and bytes. Numbers have four bytes, big-endian.
 */
final class PartCommands {
    private static final int BYTES_MAX = TransactionNotes.COMMAND_BYTES_MAX;

    private static final String TOO_LARGE = "EXECABORT Transaction discarded because of: its commands for one shard are"
            + " too large (expected: at most " + (BYTES_MAX >> 20) + " MB, or keys with one hash tag)";

    /** A part is copied this often while it is journaled. */
    private static final int COPIES = 4;

    private PartCommands() {}

    /**
     * Returns the commands as Latin-1 text.
     *
     * @throws CommandException if they are too large
     */
    static String encode(Call call, Transaction transaction) {
        if (transaction.bytes() > 4L * BYTES_MAX) {
            throw new CommandException(TOO_LARGE);
        }
        SharedHeap.PROCESS.require(COPIES * transaction.bytes(), 0);
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        for (long at = transaction.first(); at != 0; at = KeptRequest.next(at)) {
            CommandSpec spec = call.server().commands().spec(KeptRequest.specIndex(at));
            List<byte[]> words = KeptRequest.words(at);
            String name = spec.container() instanceof CommandSpec container ? container.name() : spec.name();
            // A successor may lack the script.
            if (name.startsWith("evalsha")
                    && ScriptCache.of(call.server()).source(new String(words.get(1), ISO_8859_1))
                            instanceof byte[] source) {
                name = name.replace("sha", "");
                words.set(1, source);
            }
            words.set(0, name.getBytes(ISO_8859_1));
            writeNumber(bytes, words.size());
            for (byte[] word : words) {
                writeNumber(bytes, word.length);
                bytes.writeBytes(word);
            }
            if (bytes.size() > BYTES_MAX) {
                throw new CommandException(TOO_LARGE);
            }
        }
        return bytes.toString(ISO_8859_1);
    }

    private static void writeNumber(ByteArrayOutputStream to, int number) {
        to.writeBytes(ByteBuffer.allocate(Integer.BYTES).putInt(number).array());
    }

    /**
     * Queues the commands of a part.
     *
     * @throws CommandException if there is no memory for them, or this node lacks one of them
     */
    static void decode(Call call, String commands, Transaction into) {
        Call.Request outer = call.request();
        try (NativeBuffer bytes = NativeBuffer.copyOf(commands)) {
            ByteBuffer rest = ByteBuffer.wrap(commands.getBytes(ISO_8859_1));
            while (rest.hasRemaining()) {
                int count = Objects.checkIndex(rest.getInt() - 1, rest.remaining()) + 1;
                long[] addresses = new long[count];
                int[] lengths = new int[count];
                for (int i = 0; i < count; i++) {
                    lengths[i] = Objects.checkIndex(rest.getInt(), rest.remaining() + 1);
                    addresses[i] = bytes.address() + rest.position();
                    rest.position(rest.position() + lengths[i]);
                }
                call.arguments(addresses, lengths, 0, count);
                CommandSpec spec = specOf(call);
                if (!into.add(call, spec, call.hashOfKey(spec))) {
                    throw new CommandException("TRYAGAIN there is no memory for the transaction (network-memory)");
                }
            }
        } finally {
            call.request(outer);
        }
    }

    /** Finds the call's command by its original name, whatever {@code rename-command} says on this node. */
    private static CommandSpec specOf(Call call) {
        CommandSpec spec = call.server().commands().table().resolve(call);
        String name = call.text(0);
        if (spec == null || !spec.fullName().equals(name)) {
            spec = call.server().commands().table().own(name);
            if (spec != null && !spec.subcommands().isEmpty() && call.count() > 1) {
                spec = spec.subcommand(call.text(1));
            }
        }
        if (spec == null || !spec.allowsArguments(call.count())) {
            throw new CommandException("ERR a prepared transaction needs '" + name
                    + "', which this node lacks (expected: the same rename-command on all nodes)");
        }
        return spec;
    }
}
