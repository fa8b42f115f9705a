package dev.torc.sync;

import dev.torc.copy.Audit;
import dev.torc.copy.Command;
import dev.torc.copy.Copier;
import dev.torc.copy.DatabaseKey;
import dev.torc.copy.scan.KeyFetch;
import dev.torc.nodes.NodeClient;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Applies a source's commands to a target, one after the other.
 *
 * <p><b>Replay or fetch.</b> Most commands run at the target as they are. For some this is impossible or wrong. A
 * cluster's nodes only accept keys of one slot at a time. The target may lack the command. A key may have expired at
 * the target while the copy was behind, so that a command that extends its life comes too late. The keys of such a
 * command become <em>stale</em>, which means that they are fetched from the source. While the target is far behind, all
 * changed keys are stale, because a hundred changes of a key then cost one read.
 *
 * <p><b>Order.</b> A fetched value may contain commands that have not been replayed yet. The source tells the offset of
 * the value, and earlier commands are skipped for this key ({@code ahead}). A command with such a key and another one
 * makes both stale.
 *
 * <p><b>After a crash</b> of this process, the target may already have some commands that come again. Until the offset
 * that the source had at that moment ({@code unsureUntil}), no command is replayed, and all keys are stale.
 */
final class CommandReplayer {
    /** The target has caught up if there are fewer stale keys at a time. */
    private static final int STALE_FEW = 1_000;

    /** Maximum number of commands in a transaction. Longer ones are replayed command by command. */
    private static final int TRANSACTION_MAX = 10_000;

    /**
     * On this channel, Sentinels tell each other about the source's group. The target's Sentinels must not hear that.
     */
    private static final String SENTINELS = "__SENTINEL__:HELLO";

    /** Commands that are not replayed. Functions are left to the {@link Audit}. */
    private static final Set<String> NOT_FOR_TARGETS =
            Set.of("PING", "REPLCONF", "SELECT", "MULTI", "EXEC", "FUNCTION");

    private final CommandTable table;
    private final NodeClient source;
    private final KeyFetch fetch;
    private final Copy copy;
    private final Copier target;
    private final Set<DatabaseKey> stale;
    private final Map<DatabaseKey, Long> ahead = new LinkedHashMap<>();
    private int database;
    private @Nullable List<Command> transaction;
    private boolean catchesUp = true;
    private long read;
    private long applied;
    private final long unsureUntil;

    /**
     * Starts at the copy's position, and moves it on.
     *
     * @param unsureUntil offset until which the target may already have commands
     */
    CommandReplayer(NodeClient source, KeyFetch fetch, Copy copy, long unsureUntil) throws IOException {
        this.unsureUntil = unsureUntil;
        this.table = new CommandTable(source);
        this.source = source;
        this.fetch = fetch;
        this.copy = copy;
        this.target = copy.copier();
        this.stale = copy.stale();
        this.database = copy.position().database();
        this.read = copy.position().offset();
        this.applied = read;
    }

    /**
     * Ends this replayer. Keys that are ahead become stale, because the next one would replay commands that their
     * values already contain.
     */
    void end() {
        forgetBefore(applied);
        stale.addAll(ahead.keySet());
    }

    /** Returns the offset after the last complete command or transaction that was taken. */
    long applied() {
        return applied;
    }

    /** Returns the offset after the last command that was read. Within a transaction it is beyond {@link #applied}. */
    long read() {
        return read;
    }

    /** Keeps only the names of changed keys from now on, until the target has caught up. */
    void catchUp() {
        catchesUp = true;
    }

    boolean catchesUp() {
        return catchesUp;
    }

    /** @param end offset after the command */
    void next(List<byte[]> words, long end) throws IOException {
        read = end;
        String name = Command.name(words);
        switch (name) {
            case "SELECT" -> database = Integer.parseInt(Command.word(words, 1));
            case "MULTI" -> transaction = new ArrayList<>();
            case "EXEC" -> {
                List<Command> commands = transaction == null ? List.of() : transaction;
                transaction = null;
                run(commands, end);
            }
            default -> {
                if (!changesNothing(name, words)) {
                    add(new Command(database, words, keys(name, words)), end);
                }
            }
        }
        if (transaction == null) {
            applied = end;
        }
        // A new primary may not have got the old one's last PING. So the position stays before it.
        if (transaction == null && (name.equals("EXEC") || !changesNothing(name, words))) {
            copy.position(new Position(copy.position().history(), end, database));
        }
        forgetBefore(applied);
        if (stale.size() >= Copy.STALE_MAX) {
            settle();
        }
    }

    private static boolean changesNothing(String name, List<byte[]> words) {
        return NOT_FOR_TARGETS.contains(name)
                || name.equals("PUBLISH")
                        && words.size() > 1
                        && Command.word(words, 1).equals(SENTINELS);
    }

    private List<DatabaseKey> keys(String name, List<byte[]> words) throws IOException {
        List<DatabaseKey> keys = new ArrayList<>(table.keys(database, words));
        int other = otherDatabase(name, words);
        if (other >= 0 && !keys.isEmpty()) {
            keys.add(new DatabaseKey(other, keys.getLast().name()));
        }
        return keys;
    }

    /** Returns the database that MOVE or COPY writes to, or -1 for the current one. */
    private static int otherDatabase(String name, List<byte[]> words) {
        if (name.equals("MOVE")) {
            return Integer.parseInt(Command.word(words, 2));
        }
        for (int i = 3; name.equals("COPY") && i + 1 < words.size(); i++) {
            if (Command.word(words, i).equals("DB")) {
                return Integer.parseInt(Command.word(words, i + 1));
            }
        }
        return -1;
    }

    private void add(Command command, long end) throws IOException {
        if (transaction == null) {
            run(List.of(command), end);
            return;
        }
        transaction.add(command);
        if (transaction.size() >= TRANSACTION_MAX) {
            List<Command> commands = transaction;
            transaction = new ArrayList<>();
            for (Command each : commands) {
                run(each, end);
            }
        }
    }

    private void run(List<Command> commands, long end) throws IOException {
        if (commands.size() > 1
                && !target.isCluster()
                && commands.stream().allMatch(command -> !command.keys().isEmpty() && canReplay(command, end))) {
            target.run(commands);
            return;
        }
        for (Command command : commands) {
            run(command, end);
        }
    }

    private void run(Command command, long end) throws IOException {
        switch (command.name()) {
            case "FLUSHALL" -> copy.empty(-1, aheadOf(end));
            case "FLUSHDB" -> copy.empty(command.database(), aheadOf(end));
            case "SWAPDB" ->
                copy.swap(
                        Integer.parseInt(Command.word(command.words(), 1)),
                        Integer.parseInt(Command.word(command.words(), 2)),
                        end <= unsureUntil,
                        aheadOf(end));
            case "PUBLISH", "SPUBLISH" -> {
                if (end > unsureUntil) {
                    target.run(new Command(0, command.words(), List.of()));
                }
            }
            default -> {
                if (ReplicatedIndexCommand.matches(command.name())) {
                    target.runEverywhere(
                            ReplicatedIndexCommand.translate(command), true, ReplicatedIndexCommand.IS_DONE);
                } else if (command.keys().isEmpty()) {
                    target.runEverywhere(new Command(0, command.words(), List.of()), true); // such as SCRIPT LOAD
                } else if (canReplay(command, end)) {
                    target.run(command);
                } else if (!command.keys().stream().allMatch(key -> isAhead(key, end))) {
                    command.keys().stream().filter(copy::has).forEach(stale::add);
                }
            }
        }
    }

    private boolean canReplay(Command command, long end) {
        if (catchesUp || end <= unsureUntil || !target.canRun(command) || command.hasRelativeExpiry()) {
            return false;
        }
        for (DatabaseKey key : command.keys()) {
            if (!copy.has(key) || stale.contains(key) || isAhead(key, end)) {
                return false;
            }
        }
        return true;
    }

    private boolean isAhead(DatabaseKey key, long end) {
        Long offset = ahead.get(key);
        return offset != null && offset >= end;
    }

    private void forgetBefore(long end) {
        Iterator<Long> offsets = ahead.values().iterator();
        while (offsets.hasNext() && offsets.next() <= end) {
            offsets.remove();
        }
    }

    private List<DatabaseKey> aheadOf(long end) {
        return ahead.keySet().stream().filter(key -> isAhead(key, end)).toList();
    }

    /** Waits until the target has everything that was taken, as far as that is possible now. */
    void settle() throws IOException {
        boolean areMany = stale.size() >= STALE_FEW;
        copy.settle(source, fetch, value -> {
            ahead.remove(value.key());
            ahead.put(value.key(), value.offset());
        });
        catchesUp &= areMany;
    }
}
