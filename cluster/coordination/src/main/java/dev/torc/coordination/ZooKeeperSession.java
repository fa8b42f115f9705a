package dev.torc.coordination;

import dev.torc.topology.Coordination.Outcome;
import dev.torc.topology.Paths;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import javax.net.ssl.SSLContext;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.KeeperException.Code;
import org.apache.zookeeper.WatchedEvent;
import org.apache.zookeeper.Watcher;
import org.apache.zookeeper.ZooDefs.Ids;
import org.apache.zookeeper.ZooDefs.Perms;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.client.ZKClientConfig;
import org.apache.zookeeper.data.ACL;
import org.jspecify.annotations.Nullable;

/**
 * One connection to one server, with one session of ZooKeeper. The session is not resumed after the connection is lost.
 *
 * <p>A session begins with a change that a majority has accepted. So its server has everything that was committed
 * before, and no read in a new session is older than one in an earlier session. ZooKeeper must not be configured for
 * local sessions, which begin without such a change.
 */
final class ZooKeeperSession implements Watcher {
    /** The user name that ZooKeeper expects before the password. */
    static final String USER = "torc:";

    private static final long PASSWORD_CHECK_MILLIS = 1_000;

    /**
     * The access to folders that several clusters share: their passwords may differ. (ZooKeeper asks this list for
     * null, which List.of refuses.)
     */
    private static final List<ACL> SHARED_FOLDER =
            Collections.singletonList(new ACL(Perms.READ | Perms.CREATE, Ids.ANYONE_ID_UNSAFE));

    private final CompletableFuture<Boolean> opened = new CompletableFuture<>();
    private final CompletableFuture<Boolean> ended = new CompletableFuture<>();
    private final Consumer<String> changes;
    private final OneServer server;
    private final ZooKeeper client;
    private final CoordinationSettings settings;
    private volatile List<ACL> access;
    private @Nullable String password;

    /** @param changes gets the path of each watched node that has changed */
    ZooKeeperSession(CoordinationSettings settings, InetSocketAddress address, Consumer<String> changes)
            throws IOException {
        this.changes = changes;
        server = new OneServer(address, this::end);
        this.settings = settings;
        password = settings.password();
        access = password == null ? Ids.OPEN_ACL_UNSAFE : TreePassword.accessBy(List.of(password));
        client = new ZooKeeper(
                settings.addresses(),
                settings.timeoutMillis(),
                this,
                false,
                server,
                configuration(settings.tlsFor(address)));
        logIn();
    }

    private void logIn() {
        if (password != null) {
            client.addAuthInfo("digest", (USER + password).getBytes(StandardCharsets.UTF_8));
        }
    }

    private static ZKClientConfig configuration(@Nullable SSLContext tls) {
        ZKClientConfig configuration = new ZKClientConfig();
        configuration.setProperty(ZKClientConfig.ENABLE_CLIENT_SASL_KEY, "false");
        if (tls != null) {
            configuration.setProperty(ZKClientConfig.SECURE_CLIENT, "true");
            configuration.setProperty(
                    ZKClientConfig.ZOOKEEPER_CLIENT_CNXN_SOCKET, "org.apache.zookeeper.ClientCnxnSocketNetty");
            configuration.setProperty("zookeeper.ssl." + ZooKeeperTls.PROPERTY, ZooKeeperTls.useInSessions(tls));
            configuration.setProperty("zookeeper.ssl.ciphersuites", ZooKeeperTls.suites(tls));
        }
        return configuration;
    }

    /** Handles notices. ZooKeeper calls this on the thread that also delivers answers, in order. */
    @Override
    public void process(WatchedEvent event) {
        if (event.getType() != Event.EventType.None) {
            changes.accept(event.getPath());
        } else if (event.getState() == Event.KeeperState.SyncConnected) {
            opened.complete(true);
        } else {
            end();
        }
    }

    /** Waits until the session is connected. Returns false after a time-out. */
    boolean awaitOpen(long millis) {
        return await(opened, millis);
    }

    private static boolean await(CompletableFuture<Boolean> event, long millis) {
        try {
            return event.get(millis, TimeUnit.MILLISECONDS);
        } catch (TimeoutException | InterruptedException | ExecutionException e) {
            return false;
        }
    }

    /** Creates the node with the cluster's tree and its parents if they are missing. Blocks. */
    void prepare(String root) throws KeeperException, InterruptedException {
        try {
            client.getData(root, false, null);
        } catch (KeeperException.NoNodeException missing) {
            for (int slash = root.indexOf('/', 1); slash > 0; slash = root.indexOf('/', slash + 1)) {
                create(root.substring(0, slash), SHARED_FOLDER);
            }
            create(root, access);
            client.getData(root, false, null);
        }
        // Use the existing access list instead of this process's own password, because the password may be changing.
        access = client.getACL(root, null);
    }

    /** Returns the clusters that exist here, if the one at this root does not. Its name may be wrong. Blocks. */
    List<String> othersThan(String root) throws KeeperException, InterruptedException {
        List<String> others = new ArrayList<>();
        if (client.exists(root + Paths.TOPOLOGY, false) == null) {
            String folder = root.substring(0, root.lastIndexOf('/'));
            for (String name : client.getChildren(folder, false)) {
                if (client.exists(folder + "/" + name + Paths.TOPOLOGY, false) != null) {
                    others.add(name);
                }
            }
        }
        return others;
    }

    private void create(String path, List<ACL> who) throws KeeperException, InterruptedException {
        try {
            client.create(path, new byte[0], who, CreateMode.PERSISTENT);
        } catch (KeeperException.NodeExistsException created) {
            // Another client has created it meanwhile.
        }
    }

    ZooKeeper client() {
        return client;
    }

    /** Returns the access list for nodes that this session creates. */
    List<ACL> access() {
        return access;
    }

    /** Returns the outcome that an answer of this session means. */
    Outcome outcome(int code) {
        if (ended.isDone()) {
            // ZooKeeper's client continues until it is closed. Its late answers may be older than those of the next
            // session.
            return Outcome.UNKNOWN;
        }
        Code known = Code.get(code);
        return switch (known) {
            case null -> Outcome.UNKNOWN;
            case OK -> Outcome.DONE;
            case BADVERSION, NODEEXISTS, NONODE, NOTEMPTY -> Outcome.CONFLICT;
            case NOAUTH, QUOTAEXCEEDED, THROTTLEDOP -> Outcome.UNAVAILABLE;
            default -> Outcome.UNKNOWN;
        };
    }

    /** Ends the session. Must be called when its connection is lost or useless. */
    void end() {
        ended.complete(true);
        opened.complete(false);
        server.close(); // otherwise the client would keep requests for a connection that never comes
    }

    /**
     * Waits for the session's end, and logs in again whenever the password changes, because the old one may be revoked.
     */
    void awaitEnd() {
        while (!await(ended, PASSWORD_CHECK_MILLIS)) {
            String current = settings.password();
            if (!Objects.equals(current, password)) {
                password = current;
                logIn();
                client.getACL(settings.root(), null, (_, _, _, list, _) -> access = list == null ? access : list, null);
            }
        }
    }

    /** Ends the session and ZooKeeper's threads for it. Blocks until the server has confirmed that, or a time-out. */
    void close() {
        end();
        try {
            client.close();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
