package dev.torc.commands.feature.tracking;

import dev.torc.commands.call.client.Client;
import dev.torc.commands.call.spec.CommandSpec;
import dev.torc.commands.call.state.StateKey;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.NavigableSet;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** The options of one client's tracking. Belongs to its event loop; other threads read it. */
public final class ClientTracking {
    /** Which of the keys that the client reads are tracked. */
    public enum Choice {
        ALL,
        /** Keys of commands that follow CLIENT CACHING YES. */
        OPTIN,
        /** Keys of all commands but those that follow CLIENT CACHING NO. */
        OPTOUT
    }

    /** About how many bytes a prefix takes beside its text. */
    private static final long PREFIX_BYTES = 100;

    /** Whether the client hears of all keys with certain prefixes, not only of those that it has read. */
    final boolean broadcast;

    final Choice choice;

    /** Whether the client is not told of its own changes. */
    final boolean noLoop;

    /** The id of the client that gets the messages; 0 for the tracking client itself. */
    final long redirect;

    /** The prefixes of broadcast mode; otherwise empty. Only the client's event loop uses them. */
    private NavigableSet<byte[]> prefixes = new TreeSet<>(Arrays::compareUnsigned);

    /** About how many bytes of the heap the prefixes take. */
    private long prefixBytes;

    /** Whether CLIENT CACHING was sent for the next command. */
    boolean caching;

    /** Whether the client that should get the messages has disconnected. */
    volatile boolean redirectBroken;

    private static final StateKey<Client, ClientTracking> KEY = new StateKey<>();

    public ClientTracking(boolean broadcast, Choice choice, boolean noLoop, long redirect, List<byte[]> prefixes) {
        this.broadcast = broadcast;
        this.choice = choice;
        this.noLoop = noLoop;
        this.redirect = redirect;
        this.prefixes.addAll(prefixes);
        this.prefixBytes = prefixes.stream()
                .mapToLong(prefix -> PREFIX_BYTES + prefix.length)
                .sum();
    }

    /** Returns a client's tracking, or null. */
    public static @Nullable ClientTracking of(Client client) {
        return client.states().find(KEY);
    }

    static void set(Client client, @Nullable ClientTracking how) {
        client.states().set(KEY, how);
    }

    /** Whether the keys that a command reads now are tracked. */
    public boolean remembersReads() {
        return !broadcast && (choice == Choice.ALL || (choice == Choice.OPTIN) == caching);
    }

    /** Ends CLIENT CACHING after the command that it was for. Inside a transaction it lasts until the end. */
    public void ran(CommandSpec command, boolean inTransaction) {
        CommandSpec container = command.container();
        if (caching && !inTransaction && !(container != null && container.name().equals("client"))) {
            caching = false;
        }
    }

    public boolean broadcast() {
        return broadcast;
    }

    public Choice choice() {
        return choice;
    }

    public boolean noLoop() {
        return noLoop;
    }

    public long redirect() {
        return redirect;
    }

    public NavigableSet<byte[]> prefixes() {
        return Collections.unmodifiableNavigableSet(prefixes);
    }

    long prefixBytes() {
        return prefixBytes;
    }

    /** Takes over the prefixes of the client's earlier options. */
    void keepPrefixes(ClientTracking before) {
        before.prefixes.addAll(prefixes);
        prefixes = before.prefixes;
        prefixBytes += before.prefixBytes;
    }

    public boolean isCaching() {
        return caching;
    }

    public void caching(boolean to) {
        caching = to;
    }

    public boolean isRedirectBroken() {
        return redirectBroken;
    }
}
