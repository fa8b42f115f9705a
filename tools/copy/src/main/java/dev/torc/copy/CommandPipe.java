package dev.torc.copy;

import dev.torc.nodes.NodeClient;
import dev.torc.protocol.client.RespValue;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.BiConsumer;

/**
 * Sends commands to one node without waiting for each answer, and reports the commands that failed there.
 *
 * <p>The target runs a command later than the source did, so its key may have expired in between. HSET then begins a
 * new hash without an error, and a following PEXPIREAT would keep that fragment alive. So a PTTL goes ahead of each
 * PEXPIREAT, and counts as failed if the key has no expiry time.
 */
final class CommandPipe implements AutoCloseable {
    private static final int SENT_MAX = 500;
    private static final long BYTES_MAX = 512 << 10;

    /** The source sends these commands only if they changed something. If one returns 0, the target lacks the key. */
    private static final Set<String> NEVER_ZERO =
            Set.of("PEXPIREAT", "EXPIREAT", "PEXPIRE", "EXPIRE", "PERSIST", "RENAMENX", "MOVE", "COPY");

    /** These commands answer with a negative number for a field that the target lacks. */
    private static final Set<String> ON_FIELDS = Set.of("HPEXPIREAT", "HPERSIST");

    private final NodeClient client;
    private final BiConsumer<Command, String> failed;

    /** Commands without an answer yet. Each list is a single command or a transaction. */
    private final Deque<List<Command>> sent = new ArrayDeque<>();

    /** Keys of the commands that have failed since the last drain. Later commands may have spread their values. */
    private final Set<DatabaseKey> wrong = new HashSet<>();

    private final Set<Integer> databases = new HashSet<>(Set.of(0));
    private long bytes;
    private int database;

    /** @param failed gets commands that were refused, had no effect, or got no answer */
    CommandPipe(NodeClient client, BiConsumer<Command, String> failed) {
        this.client = client;
        this.failed = failed;
    }

    /** Sends a command, or several as one transaction. */
    void send(List<Command> commands) throws IOException {
        for (Command command : commands) {
            requireDatabase(command.database());
        }
        List<Command> all = new ArrayList<>();
        for (Command command : commands) {
            if (command.database() != database) {
                all.add(select(command.database()));
            }
            if (command.name().equals("PEXPIREAT")) {
                byte[][] probe = NodeClient.words("PTTL", command.words().get(1));
                all.add(new Command(command.database(), List.of(probe), command.keys()));
            }
            all.add(command);
        }
        if (commands.size() > 1) {
            client.send(NodeClient.words("MULTI"));
            add(all);
            client.send(NodeClient.words("EXEC"));
        } else {
            for (Command command : all) {
                add(List.of(command));
            }
        }
        if (sent.size() >= SENT_MAX || bytes >= BYTES_MAX) {
            drain();
        }
    }

    /** Tries a database once. The commands behind a SELECT that fails would run in another one. */
    private void requireDatabase(int number) throws IOException {
        if (databases.add(number)) {
            drain();
            client.select(number);
            database = number;
        }
    }

    private Command select(int wanted) {
        database = wanted;
        return new Command(wanted, List.of(NodeClient.words("SELECT", wanted)), List.of());
    }

    private void add(List<Command> commands) throws IOException {
        sent.add(commands);
        for (Command command : commands) {
            client.send(command.words().toArray(byte[][]::new));
            for (byte[] word : command.words()) {
                bytes += word.length;
            }
        }
    }

    /** Waits for all answers. */
    void drain() throws IOException {
        while (!sent.isEmpty()) {
            List<Command> next = sent.getFirst();
            if (next.size() == 1) {
                check(next.getFirst(), client.receive());
            } else {
                checkTransaction(next);
            }
            sent.removeFirst();
        }
        wrong.clear();
        bytes = 0;
    }

    private void checkTransaction(List<Command> commands) throws IOException {
        for (int i = 0; i <= commands.size(); i++) {
            client.receive(); // OK to MULTI, and QUEUED or an error, which EXEC repeats
        }
        RespValue answer = client.receive();
        for (int i = 0; i < commands.size(); i++) {
            check(commands.get(i), answer.isError() ? answer : answer.item(i));
        }
    }

    private void check(Command command, RespValue answer) throws IOException {
        if (answer.isError() || showsLoss(command.name(), answer) || !Collections.disjoint(wrong, command.keys())) {
            fail(command, answer.isError() ? answer.text() : "the target had another value");
        }
    }

    /** Returns whether an answer shows that the target may have lacked a key or field which the source had. */
    private static boolean showsLoss(String command, RespValue answer) throws IOException {
        if (ON_FIELDS.contains(command)) {
            return answer.items(RespValue::integer).stream().anyMatch(result -> result < 0);
        }
        return command.equals("PTTL") ? answer.integer() < 0 : NEVER_ZERO.contains(command) && answer.integer() == 0;
    }

    private void fail(Command command, String why) {
        wrong.addAll(command.keys());
        if (!command.name().equals("SELECT")) {
            failed.accept(command, why);
        }
    }

    /** Reports all commands without an answer as failed, and closes the connection. */
    void abandon(String why) {
        for (List<Command> commands : sent) {
            commands.forEach(command -> fail(command, why));
        }
        sent.clear();
        close();
    }

    @Override
    public void close() {
        client.close();
    }
}
