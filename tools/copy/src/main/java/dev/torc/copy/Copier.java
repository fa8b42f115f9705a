package dev.torc.copy;

import dev.torc.journal.Effects;
import dev.torc.nodes.Cluster;
import dev.torc.nodes.ClusterClient;
import dev.torc.nodes.NodeClient;
import dev.torc.nodes.RefusedException;
import dev.torc.protocol.client.RespValue;
import dev.torc.store.Change;
import dev.torc.store.DivergedValueException;
import dev.torc.store.Record;
import dev.torc.store.hashing.Homes;
import dev.torc.store.types.OpaqueTypes;
import dev.torc.topology.Node;
import java.io.IOException;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Writes a source's entries and changes to any server or cluster, and counts in {@link Losses} what the target cannot
 * take. Not thread-safe. Nothing is certain to be written before {@link #finish} returns, and only a
 * {@link TargetMonitor} tells whether the target has kept it.
 *
 * <p><b>Two lanes.</b> Writing a whole value is idempotent, so it is retried until the slot's primary has them
 * ({@link ValueWriter}). Commands that change a value must not run twice, so they are sent once
 * ({@link CommandWriter}). If one fails, its keys become <em>stale</em>: the source must read them again.
 *
 * <p><b>Order.</b> No value is sent while commands are unanswered, and no command while a value of its keys waits. The
 * target therefore gets each key's writes in their order, and commands of a broken link never land after a new copy.
 */
public final class Copier implements AutoCloseable {
    /** For how long a target may be without a primary. */
    public static final Duration PATIENCE = Duration.ofMinutes(1);

    private final Losses losses;
    private final @Nullable Set<DatabaseKey> stale;
    private final ClusterClient client;
    private final CommandWriter commands;
    private final ValueWriter values;

    /** Creates a copier for a source that cannot read keys again. It takes only whole values. */
    public Copier(Cluster target, boolean replaces, Losses losses) throws IOException {
        this(target, replaces, losses, null);
    }

    /**
     * @param replaces whether {@link #restore} overwrites keys that the target has
     * @param stale gets the keys that a followed source must read again. Keys whose new values cannot be carried are
     *     then deleted, because their old values would be wrong for ever
     */
    public Copier(Cluster target, boolean replaces, Losses losses, @Nullable Set<DatabaseKey> stale)
            throws IOException {
        this.losses = losses;
        this.stale = stale;
        this.client = new ClusterClient(target, PATIENCE);
        this.commands = new CommandWriter(target, this::failed);
        this.values = new ValueWriter(client, replaces, stale != null, losses, commands);
    }

    /**
     * Returns a message if a target lacks one of a source's databases, or else an empty text.
     *
     * @param canChoose whether the command has the option {@code --db}
     */
    public static String missingDatabase(Cluster target, Set<Integer> databases, boolean canChoose) throws IOException {
        int last = databases.isEmpty() ? 0 : Collections.max(databases);
        try (ClusterClient client = new ClusterClient(target, PATIENCE)) {
            client.select(last);
            client.atAll(_ -> true);
            return "";
        } catch (RefusedException e) {
            if (last == 0 || !e.error().startsWith("ERR")) {
                throw e;
            }
            return "the source has keys in databases " + databases + ", and the target has no database " + last
                    + (canChoose ? " (--db N copies one; " : " (")
                    + (target.map().isCluster() ? "cluster-databases" : "databases")
                    + " in the target's configuration says how many there are)";
        }
    }

    /**
     * Writes a value of any server's DUMP.
     *
     * @param expireAtMs Unix milliseconds, or 0 for never
     * @param payload null deletes the key
     */
    public void restore(DatabaseKey key, long expireAtMs, byte @Nullable [] payload) throws IOException {
        values.restore(key, expireAtMs, payload);
    }

    /**
     * Makes an effect of one key in the native form. A SET and the pieces that directly follow it are written as one
     * value.
     */
    public void change(Change effect) throws IOException {
        DatabaseKey key = DatabaseKey.of(effect.db(), effect.keyToArray());
        try {
            if (effect.effect() == Change.Effect.DELETE) {
                values.restore(key, 0, null);
            } else if (effect.effect() == Change.Effect.SET || values.isOpen(key)) {
                values.apply(key, effect);
            } else if (stale != null && values.takesEntries() && !losses.has(key) && fitsAnyCopy(effect)) {
                byte[][] words = NodeClient.words("ENTRY", "APPLY", key.bytes(), Effects.toArray(effect));
                run(new Command(key.database(), List.of(words), List.of(key)));
            } else {
                fail(key, "it changes after it was written");
            }
        } catch (DivergedValueException e) {
            fail(key, String.valueOf(e.getMessage()));
        }
    }

    /** A key that was read by DUMP may have other bytes at the target. A patch would damage them unnoticed. */
    private static boolean fitsAnyCopy(Change effect) {
        return effect.effect() != Change.Effect.EDIT
                || !Record.isOpaqueType(effect.type())
                || OpaqueTypes.of(effect.type()).keepsBytesInRdb();
    }

    /**
     * Runs an action once the target has taken the value of a key, and never if the key is left out or deleted. Call it
     * before the value is handed in.
     */
    public void whenWritten(DatabaseKey key, Runnable action) throws IOException {
        values.whenWritten(key, action);
    }

    /** Counts a key that cannot be carried. */
    public void leaveOut(DatabaseKey key, Loss reason, String why) throws IOException {
        values.leaveOut(key, reason, why);
    }

    /** Counts a part that the value of a key lacks. Call this after {@link #restore}. */
    public void lacks(DatabaseKey key, Loss reason) {
        losses.add(reason, key, "");
    }

    /** Returns whether a command can run at the target, which needs its keys whole and at one node. */
    public boolean canRun(Command command) {
        Homes homes = commands.map().homes();
        return command.keys().stream()
                .noneMatch(key -> losses.has(key) || isCluster() && key.home(homes) != command.slot(homes));
    }

    public boolean isCluster() {
        return commands.map().isCluster();
    }

    /** Replays a command of the source. */
    public void run(Command command) throws IOException {
        run(List.of(command));
    }

    /** Replays commands as one transaction. More than one need a target that is no cluster. */
    public void run(List<Command> transaction) throws IOException {
        for (Command command : transaction) {
            for (DatabaseKey key : command.keys()) {
                if (values.isWaiting(key)) {
                    values.finish();
                }
            }
        }
        commands.send(transaction);
    }

    /**
     * Runs a command without keys at all primaries, after all earlier writes. Returns false, and counts it, if one
     * refuses it.
     *
     * @param isRepeatable whether the command may be sent again after a connection has broken
     */
    public boolean runEverywhere(Command command, boolean isRepeatable) throws IOException {
        return runEverywhere(command, isRepeatable, _ -> false);
    }

    /** @param isDone recognizes the errors which mean that the command's effect is there already */
    public boolean runEverywhere(Command command, boolean isRepeatable, Predicate<String> isDone) throws IOException {
        finish();
        client.select(command.database());
        ClusterClient.Dialogue<RespValue> dialogue =
                node -> node.ask(command.words().toArray());
        try {
            if (isRepeatable) {
                client.atAll(dialogue);
            } else {
                for (Node primary : client.cluster().map().primaries()) {
                    client.at(primary, dialogue);
                }
            }
            return true;
        } catch (RefusedException e) {
            if (isDone.test(e.error())) {
                return true;
            }
            failed(command, e.error());
            return false;
        }
    }

    /** Waits until the target has answered everything. */
    public void finish() throws IOException {
        values.finish();
    }

    /** Returns how many values the target has taken. */
    public long written() {
        return values.written();
    }

    /** Returns how many values were not written because the target had their keys already. */
    public long kept() {
        return values.kept();
    }

    private void failed(Command command, String why) {
        if (command.keys().isEmpty()) {
            losses.add(Loss.COMMANDS, command.name() + " (" + why + ")");
        }
        if (stale != null) {
            stale.addAll(command.keys());
        }
    }

    private void fail(DatabaseKey key, String why) throws IOException {
        if (stale != null) {
            stale.add(key);
        } else if (!losses.has(Loss.REFUSED, key)) {
            values.leaveOut(key, Loss.REFUSED, why);
        }
    }

    @Override
    public void close() throws IOException {
        client.close();
        values.close();
        commands.close();
    }
}
