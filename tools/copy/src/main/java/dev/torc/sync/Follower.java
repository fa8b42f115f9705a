package dev.torc.sync;

import dev.torc.nodes.NodeClient;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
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
final class Follower {
    /** Maximum number of stale keys in memory. */
    private static final int STALE_MAX = 100_000;

    /** The target has caught up if there are fewer stale keys at a time. */
    private static final int STALE_FEW = 1_000;

    /** Maximum number of commands in a transaction. Longer ones are replayed command by command. */
    private static final int TRANSACTION_MAX = 10_000;

    /**
     * On this channel, Sentinels tell each other about the source's group. The target's Sentinels must not hear that.
     */
    private static final String SENTINELS = "__SENTINEL__:HELLO";

    private static final Set<String> NOT_FOR_TARGETS = Set.of("PING", "REPLCONF", "SELECT", "MULTI", "EXEC");

    private final CommandTable table;
    private final KeyFetch source;
    private final Target target;
    private final Filter filter;
    private final SourceSync.Job job;
    private final TargetKeys targetKeys;
    private final Set<DatabaseKey> stale;
    private final Map<DatabaseKey, Long> ahead = new LinkedHashMap<>();
    private Position position = Position.NONE;
    private int database;
    private @Nullable List<Command> transaction;
    private boolean catchesUp = true;
    private long read;
    private long applied;
    private long emptied;
    private final long unsureUntil;

    /** @param unsureUntil offset until which the target may already have commands */
    Follower(NodeClient source, Copy copy, long unsureUntil) throws IOException {
        this.unsureUntil = unsureUntil;
        this.table = new CommandTable(source);
        this.source = new KeyFetch(source, table, copy, true);
        this.target = copy.target();
        this.stale = copy.stale();
        this.job = copy.job();
        this.filter = job.filter();
        this.targetKeys = copy.targetKeys();
    }

    /**
     * Ends this follower. Keys that are ahead become stale, because the next follower would replay commands that their
     * values already contain.
     */
    void end() {
        forgetBefore(applied);
        stale.addAll(ahead.keySet());
    }

    /** Starts at a position of the source. */
    void startAt(Position start, boolean isBehind) {
        position = start;
        database = start.database();
        transaction = null;
        catchesUp = catchesUp || isBehind;
        read = start.offset();
        applied = read;
        ahead.clear();
    }

    /** Returns the position after the last change that was taken. Another connection can continue there. */
    Position position() {
        return position;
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

    /** Returns how often the source was emptied but the target was not, because it also has keys of others. */
    long emptied() {
        return emptied;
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
            position = new Position(position.history(), end, database);
        }
        forgetBefore(applied);
        if (stale.size() >= STALE_MAX) {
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
        List<DatabaseKey> keys = new ArrayList<>();
        for (byte[] key : table.keys(words)) {
            keys.add(DatabaseKey.of(database, key));
        }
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
            target.runTransaction(commands);
            return;
        }
        for (Command command : commands) {
            run(command, end);
        }
    }

    private void run(Command command, long end) throws IOException {
        switch (command.name()) {
            case "FLUSHALL" -> empty(command, -1, end);
            case "FLUSHDB" -> empty(command, command.database(), end);
            case "SWAPDB" -> swap(command, end);
            case "PUBLISH", "SPUBLISH" -> {
                if (end > unsureUntil) {
                    target.run(new Command(0, command.words(), List.of()));
                }
            }
            default -> {
                if (command.keys().isEmpty()) {
                    target.runEverywhere(new Command(0, command.words(), List.of())); // functions and scripts
                } else if (canReplay(command, end)) {
                    target.run(command);
                } else if (!command.keys().stream().allMatch(key -> isAhead(key, end))) {
                    command.keys().stream().filter(filter::has).forEach(stale::add);
                }
            }
        }
    }

    private boolean canReplay(Command command, long end) {
        if (catchesUp || end <= unsureUntil || !target.canRun(command) || command.hasRelativeExpiry()) {
            return false;
        }
        for (DatabaseKey key : command.keys()) {
            if (!filter.has(key) || stale.contains(key) || isAhead(key, end)) {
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

    /** @param only number of a database, or -1 for all */
    private void empty(Command command, int only, long end) throws IOException {
        if (only >= 0 && !filter.hasDatabase(only)) {
            return;
        }
        if (!job.mayEmpty()) {
            emptied++;
            return;
        }
        if (!job.isAlone()) {
            target.drain();
            targetKeys.addAll(stale); // the target also has keys of other primaries
            return;
        }
        if (filter.database() == null || only >= 0) {
            target.runEverywhere(command);
        } else {
            target.runEverywhere(new Command(filter.database(), List.of(Target.ascii("FLUSHDB")), List.of()));
        }
        for (Map.Entry<DatabaseKey, Long> entry : ahead.entrySet()) {
            if (entry.getValue() >= end && (only < 0 || entry.getKey().database() == only)) {
                stale.add(entry.getKey()); // the fetched value is newer than the command
            }
        }
    }

    private void swap(Command command, long end) throws IOException {
        int one = Integer.parseInt(Command.word(command.words(), 1));
        int other = Integer.parseInt(Command.word(command.words(), 2));
        if (!filter.isAll() || !job.mayEmpty()) {
            throw new IOException("SWAPDB at the source exchanged databases " + one + " and " + other
                    + " (expected: none, while --db, --match or --into-data is given). Start again");
        }
        if (end <= unsureUntil || target.isCluster()) {
            throw new CopyAgainException("databases were exchanged, which the target has done already, or cannot do");
        }
        target.drain(); // failed commands name their keys with the old numbers of databases
        target.runEverywhere(command);
        Set<DatabaseKey> unsure = new LinkedHashSet<>(stale);
        ahead.forEach((key, offset) -> {
            if (offset >= end) {
                unsure.add(key);
            }
        });
        for (DatabaseKey key : unsure) {
            if (key.database() == one || key.database() == other) {
                stale.add(new DatabaseKey(one, key.name()));
                stale.add(new DatabaseKey(other, key.name()));
            }
        }
    }

    /** Waits until the target has everything that was taken, as far as that is possible now. */
    void settle() throws IOException {
        target.drain();
        if (stale.isEmpty()) {
            catchesUp = false;
            return;
        }
        List<DatabaseKey> keys = new ArrayList<>(stale);
        keys.sort(Comparator.comparingInt(DatabaseKey::database));
        stale.clear();
        try {
            target.refreshIfUnsure();
            source.fetch(keys, this::take);
            target.finishValues();
        } catch (IOException e) {
            stale.addAll(keys);
            throw e;
        }
        target.drain();
        catchesUp = catchesUp && keys.size() >= STALE_FEW;
    }

    private void take(DatabaseKey key, byte @Nullable [] payload, long expireAtMs, long offset) throws IOException {
        if (payload == null) {
            target.run(new Command(key.database(), List.of(Target.ascii("DEL"), key.bytes()), List.of(key)));
        } else {
            target.restore(key, expireAtMs, payload);
        }
        ahead.remove(key);
        ahead.put(key, offset);
    }

    /** Returns whether the target has everything that was taken. */
    boolean isSettled() {
        return stale.isEmpty();
    }
}
