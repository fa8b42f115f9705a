package dev.torc.proxy.tenant;

import dev.torc.commands.feature.users.User;
import dev.torc.nodes.RateLimit;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/** A group of clients that log in with the same name and password, and share limits. Any thread may use it. */
public final class Tenant {
    /** The tenant of clients that log in without a name. */
    public static final String DEFAULT = "default";

    /**
     * An operator's settings for a tenant.
     *
     * @param password null if clients need none
     * @param clientsMax most connections at a time; 0 for no limit of the tenant's own
     * @param requestsMax most requests of all its clients together in a second; 0 for no limit
     * @param extraPasswords further passwords that are accepted during a rotation
     * @param adminPasswords passwords of the nodes that administer during a rotation, besides the proxy's own
     * @param followsDefaultUser whether replacing the password of the nodes' default user replaces these passwords too
     */
    public record Settings(
            String name,
            @Nullable String password,
            int clientsMax,
            int requestsMax,
            List<String> extraPasswords,
            List<String> adminPasswords,
            boolean followsDefaultUser) {
        public Settings(String name, @Nullable String password, int clientsMax, int requestsMax) {
            this(name, password, clientsMax, requestsMax, List.of(), List.of(), false);
        }
    }

    private final AtomicInteger clients = new AtomicInteger();
    private final RateLimit rate = new RateLimit(0);
    private volatile Settings settings;

    /** The user of the nodes that this is; null for a tenant of the proxy's own. */
    private volatile @Nullable User user;

    public Tenant(Settings settings) {
        this.settings = settings;
        rate.set(settings.requestsMax());
    }

    Tenant(User user) {
        this(settings(user));
        this.user = user;
    }

    private static Settings settings(User user) {
        return new Settings(user.name(), "", user.connectionsMax(), 0);
    }

    /** Takes over changed rules. Clients stay connected. */
    Tenant become(User now) {
        settings = settings(now);
        user = now;
        return this;
    }

    /** Returns the user of the nodes that this is; null for a tenant of the proxy's own. */
    public @Nullable User user() {
        return user;
    }

    /** Takes over another tenant's password and limits. Clients stay connected. */
    Tenant become(Tenant now) {
        settings = now.settings;
        rate.set(settings.requestsMax());
        return this;
    }

    public String name() {
        return settings.name();
    }

    public int clients() {
        return clients.get();
    }

    /**
     * Whether this tenant's clients may see another tenant's. The default tenant sees all, since whoever knows its
     * password runs the proxy. Users of the nodes see all too, if they may run such commands at all.
     *
     * @param other null for clients that have not logged in
     */
    public boolean sees(@Nullable Tenant other) {
        return other == this || user != null || needsPassword() && name().equals(DEFAULT);
    }

    /** Returns a tenant's name for people. Null stands for clients that have not logged in. */
    public static String nameOf(@Nullable Tenant tenant) {
        return tenant == null ? "" : tenant.name();
    }

    public boolean needsPassword() {
        return settings.password() != null;
    }

    /** Whether a password is right. Each of its characters is one byte. */
    public boolean isRight(String password) {
        User ofNodes = user;
        if (ofNodes != null) {
            return ofNodes.accepts(password.getBytes(StandardCharsets.ISO_8859_1));
        }
        Settings now = settings;
        return now.password() == null
                || matches(now.password(), password)
                || now.extraPasswords().stream().anyMatch(extra -> matches(extra, password));
    }

    /**
     * Whether a password is right for this tenant, whose clients act as the nodes' default user.
     *
     * @param nodePassword that user's password according to the proxy's configuration
     */
    public boolean isRight(String password, User defaultUser, String nodePassword) {
        if (!defaultUser.isEnabled()) {
            return false;
        }
        boolean isShared = nodePassword.equals(settings.password());
        boolean opensNodes =
                !defaultUser.needsNoPassword() && defaultUser.accepts(password.getBytes(StandardCharsets.ISO_8859_1));
        boolean isReplaced = (isShared || settings.followsDefaultUser())
                && !defaultUser.accepts(nodePassword.getBytes(StandardCharsets.UTF_8));
        return isReplaced ? opensNodes : isRight(password) || isShared && opensNodes;
    }

    public boolean isAdminPassword(String password) {
        return settings.adminPasswords().stream().anyMatch(admin -> matches(admin, password));
    }

    /** Compares a configured password in constant time with a client's, each of whose characters is one byte. */
    public static boolean matches(String wanted, String given) {
        return MessageDigest.isEqual(
                wanted.getBytes(StandardCharsets.UTF_8), given.getBytes(StandardCharsets.ISO_8859_1));
    }

    /** Counts a new client. Returns false if there are too many. */
    public boolean enter() {
        int most = settings.clientsMax();
        if (clients.incrementAndGet() > most && most > 0) {
            clients.decrementAndGet();
            return false;
        }
        return true;
    }

    /** Ends the count of a client that has {@link #enter entered}. */
    public void leave() {
        clients.decrementAndGet();
    }

    /** Returns the limit that the requests of all its clients share. */
    public RateLimit rate() {
        return rate;
    }
}
