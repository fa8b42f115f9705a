package dev.torc.sync;

import dev.torc.copy.DatabaseKey;
import dev.torc.nodes.NodeClient;
import dev.torc.nodes.RefusedException;
import dev.torc.protocol.client.RespValue;
import java.io.IOException;
import java.util.LinkedHashSet;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Collects the names of changed keys from a server's key-space events. The server sends them if its setting
 * {@code notify-keyspace-events} is on.
 */
final class KeyEvents implements AutoCloseable {
    static final int NAMES_MAX = 100_000;
    private static final Pattern CHANNEL = Pattern.compile("__keyevent@([0-9]{1,9})__:.*", Pattern.DOTALL);

    private final NodeClient subscriber;
    private final boolean areComplete;
    private Set<DatabaseKey> changed = new LinkedHashSet<>();
    private boolean isClosed;
    private volatile @Nullable IOException problem;

    /**
     * @param asked connection for questions
     * @param subscriber connection that only receives events; the thread ends when it and this object are closed
     */
    KeyEvents(NodeClient asked, NodeClient subscriber) throws IOException {
        this.subscriber = subscriber;
        this.areComplete = subscribe() && areComplete(asked);
    }

    private static boolean areComplete(NodeClient asked) throws IOException {
        try {
            RespValue setting = asked.call("CONFIG", "GET", "notify-keyspace-events");
            String kinds = setting.items().size() < 2 ? "" : setting.item(1).text();
            return kinds.contains("A") && kinds.contains("E");
        } catch (RefusedException e) {
            return false; // the server may still report some changes
        }
    }

    /** Returns false if the user may not subscribe to events. */
    private boolean subscribe() throws IOException {
        try {
            subscriber.call("PSUBSCRIBE", "__keyevent@*__:*");
        } catch (RefusedException e) {
            return false;
        }
        Thread.ofPlatform().daemon().name("sync-events").start(this::hear);
        return true;
    }

    private void hear() {
        try {
            while (true) {
                RespValue message = subscriber.receive();
                Matcher channel = CHANNEL.matcher(message.item(2).text());
                byte[] key = message.item(3).bytes();
                if (channel.matches() && key != null) {
                    add(DatabaseKey.of(Integer.parseInt(channel.group(1)), key));
                }
            }
        } catch (IOException | InterruptedException e) {
            problem = e instanceof IOException io ? io : new IOException(e);
        }
    }

    /** Waits while there are too many keys. The server then closes the connection, and all keys are read again. */
    private synchronized void add(DatabaseKey key) throws InterruptedException {
        while (changed.size() >= NAMES_MAX && !isClosed) {
            wait();
        }
        changed.add(key);
    }

    /** Returns whether the server reports each change of a key. */
    boolean areComplete() {
        return areComplete;
    }

    /** Returns the keys that have changed since the last call. */
    synchronized Set<DatabaseKey> take() throws IOException {
        if (problem != null) {
            throw problem;
        }
        Set<DatabaseKey> taken = changed;
        changed = new LinkedHashSet<>();
        notifyAll();
        return taken;
    }

    /** Ends the thread's wait for {@link #take}, which nobody calls any more. */
    @Override
    public synchronized void close() {
        isClosed = true;
        notifyAll();
    }
}
