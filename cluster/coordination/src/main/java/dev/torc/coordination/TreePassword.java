package dev.torc.coordination;

import java.io.IOException;
import java.security.NoSuchAlgorithmException;
import java.util.ArrayList;
import java.util.List;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.ZooDefs.Perms;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.data.ACL;
import org.apache.zookeeper.data.Id;
import org.apache.zookeeper.server.auth.DigestAuthenticationProvider;

/**
 * Changes the password of a cluster's tree while managers and nodes use it. Two passwords are valid until all processes
 * have the new one.
 */
public final class TreePassword {
    private static final int ATTEMPTS = 10;
    private static final long PATIENCE_MILLIS = 2_000;

    private TreePassword() {}

    /**
     * Makes exactly these passwords valid.
     *
     * @param settings settings with a currently valid password
     * @throws IOException if ZooKeeper does not answer or refuses the password
     */
    public static void set(CoordinationSettings settings, List<String> passwords) throws IOException {
        List<ACL> access = accessBy(passwords);
        ServerList servers = new ServerList(settings.addresses());
        for (int attempt = 0; attempt < ATTEMPTS; attempt++) {
            ZooKeeperSession session = new ZooKeeperSession(settings, servers.next(), path -> {});
            try {
                if (session.awaitOpen(PATIENCE_MILLIS)) {
                    protect(session.client(), settings.root(), access);
                    return;
                }
            } catch (KeeperException.NoAuthException e) {
                throw new IOException("this password does not open the cluster's tree", e);
            } catch (KeeperException.NoNodeException e) {
                throw new IOException("there is no cluster '" + settings.cluster() + "' at " + settings.servers(), e);
            } catch (KeeperException e) {
                throw new IOException(
                        "ZooKeeper did not change the password everywhere (" + e.getMessage() + "): try again", e);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw new IOException("interrupted", e);
            } finally {
                session.close();
            }
        }
        throw new IOException("no majority of the managers answers at " + settings.servers());
    }

    /**
     * Returns the access list that admits these passwords. ZooKeeper's list for a creator admits its certificate too.
     */
    static List<ACL> accessBy(List<String> passwords) {
        List<ACL> access = new ArrayList<>();
        for (String password : passwords) {
            access.add(new ACL(Perms.ALL, new Id("digest", digest(password))));
        }
        return access;
    }

    private static String digest(String password) {
        try {
            return DigestAuthenticationProvider.generateDigest(ZooKeeperSession.USER + password);
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("every Java has what ZooKeeper needs", e);
        }
    }

    /** Protects a node and all nodes below it. The root is first, because new nodes get its access list. */
    private static void protect(ZooKeeper client, String path, List<ACL> access)
            throws KeeperException, InterruptedException {
        client.setACL(path, access, -1);
        for (String child : client.getChildren(path, false)) {
            try {
                protect(client, path + "/" + child, access);
            } catch (KeeperException.NoNodeException deleted) {
                // The node was deleted meanwhile.
            }
        }
    }
}
