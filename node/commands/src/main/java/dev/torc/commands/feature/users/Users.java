package dev.torc.commands.feature.users;

import dev.torc.commands.call.ClusterChange;
import dev.torc.commands.call.ServerState;
import dev.torc.commands.call.client.Client;
import dev.torc.commands.call.client.HostedClient;
import dev.torc.commands.call.spec.CommandFlag;
import dev.torc.commands.call.spec.CommandSpec;
import dev.torc.commands.call.spec.CommandTable;
import dev.torc.commands.call.state.StateKey;
import dev.torc.commands.feature.pubsub.Kind;
import dev.torc.commands.feature.pubsub.Subscriptions;
import dev.torc.text.Digests;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The users of a server by name. A published user never changes. A change publishes another object.
 *
 * <p>In a cluster, the {@link ClusterUsers} are there besides the server's own, and replace those of the same name.
 */
public final class Users {
    private static final StateKey<ServerState, Users> KEY = new StateKey<>(Users::new);

    private final ServerState server;
    private final CommandTable<?> table;
    private final RefusalLog log;
    private final UserGate gate;

    /** Users of the configuration and, outside of a cluster, of ACL SETUSER. */
    private Map<String, User> own = new HashMap<>();

    /** The names in {@link #own}, or null after they have changed. */
    private @Nullable Set<String> ownNames;

    /** The names that the cluster has defined or deleted. */
    private final Set<String> imposed = new HashSet<>();

    /** Clients to disconnect. That may lock partitions, so it happens outside of this object's lock. */
    private final Queue<Client> forbidden = new ConcurrentLinkedQueue<>();

    private volatile Map<String, User> all = new ConcurrentHashMap<>();

    /** Whether the default user may do everything, so that its clients need no further check. */
    private volatile boolean defaultIsFree;

    private volatile Set<String> adminDigests = Set.of();

    private Users(ServerState server) {
        this.server = server;
        this.table = server.commands().table();
        this.log = new RefusalLog(server.settings().security.aclLogMaxLength);
        this.gate = new UserGate(server);
        setPassword();
        server.settings().security.requirePass.onChange(this::setPassword);
        server.settings().security.extraPassword.onChange(this::setPassword);
        server.settings().security.directPasswords.onChange(() -> {
            defaultChanged();
            return null;
        });
    }

    public static Users of(ServerState server) {
        return server.states().get(KEY);
    }

    /** Returns the log of refused commands and log-ins. */
    public RefusalLog log() {
        return log;
    }

    public UserGate gate() {
        return gate;
    }

    /** Makes the setting {@code requirepass} the default user's password. Returns why it cannot, or null. */
    private synchronized @Nullable String setPassword() {
        if (imposed.contains(User.DEFAULT)) {
            return "the cluster defines the default user (expected: ACL SETUSER default resetpass >PASSWORD)";
        }
        putOwn(withPassword(own.get(User.DEFAULT)));
        return null;
    }

    /** Returns the default user with the password of {@code requirepass}. Without a known one it may do everything. */
    private User withPassword(@Nullable User known) {
        String password = server.settings().security.requirePass.value();
        User user = known == null ? new User(User.DEFAULT, table, true) : known.copy();
        try {
            if (known == null) {
                applyAll(user, List.of("on", "allkeys", "+@all"));
            }
            applyAll(user, password.isEmpty() ? List.of("nopass") : List.of("resetpass", ">" + password));
            String extra = server.settings().security.extraPassword.value();
            if (!password.isEmpty() && !extra.isEmpty()) {
                user.apply(">" + extra, false);
            }
        } catch (RuleException e) {
            throw new IllegalStateException(e);
        }
        return user;
    }

    private static void applyAll(User user, List<String> rules) throws RuleException {
        for (String rule : rules) {
            user.apply(rule, false);
        }
    }

    // ---- who there is

    /** The result of a log-in. */
    public enum LogIn {
        DONE,
        WRONG,
        /** The user has reached its maximum number of connections. */
        TOO_MANY
    }

    /** Logs a client in if name and password are right. */
    public LogIn logIn(Client client, String name, byte[] password) {
        boolean isAdmin = name.equals(User.DEFAULT)
                && !adminDigests.isEmpty()
                && adminDigests.contains(Digests.hex("SHA-256", password));
        LogIn result =
                logIn(client, name, user -> gate.isOpen() && (isAdmin ? user.isEnabled() : accepts(user, password)));
        if (result == LogIn.DONE) {
            client.hasAdminPassword(isAdmin);
        }
        return result;
    }

    /** Makes the default user's other passwords those of applications. Called before the server listens. */
    public void requireAdminPassword(List<String> passwords) {
        adminDigests = passwords.stream()
                .map(password -> Digests.hex("SHA-256", password.getBytes(StandardCharsets.UTF_8)))
                .collect(Collectors.toUnmodifiableSet());
        server.featureSwitched();
    }

    public boolean requiresAdminPassword() {
        return !adminDigests.isEmpty();
    }

    /** Whether a client is kept from administration, whatever its user's permissions. */
    public boolean isApplication(Client client) {
        if (client.hosted() instanceof HostedClient hosted) {
            return hosted.isApplication();
        }
        return requiresAdminPassword() && client.user().equals(User.DEFAULT) && !client.hasAdminPassword();
    }

    /** Beside {@code direct-passwords}, the default user's own passwords are only for applications behind a proxy. */
    private boolean accepts(User user, byte[] password) {
        String digests = server.settings().security.directPasswords.value();
        return digests.isEmpty() || !user.name().equals(User.DEFAULT)
                ? user.accepts(password)
                : user.isEnabled() && digests.contains(Digests.hex("SHA-256", password));
    }

    /** Logs a client in whose certificate has this name, if the user is on. Call it by {@link UserGate#whenOpen}. */
    public LogIn logInByCertificate(Client client, String name) {
        return logIn(client, name, User::isEnabled);
    }

    private LogIn logIn(Client client, String name, Predicate<User> admits) {
        while (true) {
            User user = find(name);
            if (user == null || !admits.test(user)) {
                return LogIn.WRONG;
            }
            int most = user.limits().connections();
            synchronized (this) { // otherwise two clients could both take the last connection
                if (most > 0 && connections(name, client) >= most) {
                    return LogIn.TOO_MANY;
                }
                if (user.equals(find(name)) && become(client, name)) {
                    client.authenticated(true);
                    client.proxied(false);
                    return LogIn.DONE;
                }
            }
        }
    }

    /** Gives a client a user's rights. Returns false if there is no such user. */
    public synchronized boolean become(Client client, String name) {
        if (find(name) == null) {
            return false;
        }
        client.user(name.equals(User.DEFAULT) ? User.DEFAULT : name);
        return true;
    }

    private long connections(String name, Client except) {
        return server.clients().all().stream()
                .filter(client -> !client.equals(except)
                        && !client.proxied() // the proxy counts its clients
                        && !client.member()
                        && client.authenticated()
                        && client.user().equals(name))
                .count();
    }

    /** Returns the user with this name, or null. */
    public @Nullable User find(String name) {
        return all.get(name);
    }

    /**
     * Returns whether a client may run a command and read every key of every database.
     *
     * @param command a full name like {@code acl|list}; nobody may run one that {@code rename-command} has removed
     */
    public boolean mayRunOnAllKeys(Client client, String command) {
        User user = find(client.user());
        CommandSpec spec = table.lookupFullName(command);
        if (spec == null || spec.has(CommandFlag.ADMIN) && isApplication(client)) {
            return false;
        }
        return client.member() || user != null && user.mayRunOnAllKeys(spec);
    }

    /** Returns the user whose permissions limit a client, or null for a member of the cluster. */
    public @Nullable User limiting(Client client) {
        return client.member()
                ? null
                : Objects.requireNonNullElseGet(find(client.user()), () -> new User("", table, false));
    }

    /** Returns all users, ordered by name. */
    public List<User> all() {
        return sorted(all.values());
    }

    private static List<User> sorted(Collection<User> users) {
        return users.stream().sorted(Comparator.comparing(User::name)).toList();
    }

    /** Returns the names of this server's own users. The set is the same object until they change. */
    public synchronized Set<String> ownNames() {
        if (ownNames == null) {
            ownNames = Set.copyOf(own.keySet());
        }
        return ownNames;
    }

    /** Returns whether clients of the default user may do everything. */
    boolean isDefaultFree() {
        return defaultIsFree;
    }

    // ---- what clients notice

    private void putOwn(User user) {
        if (own.put(user.name(), user) == null) {
            ownNames = null;
        }
        publish(user.name(), user, false);
    }

    /**
     * Replaces a user by the cluster's.
     *
     * @param user null if nobody may log in by this name
     * @param isAnother whether the user was deleted and made again
     */
    synchronized void impose(String name, @Nullable User user, boolean isAnother) {
        imposed.add(name);
        publish(name, user, isAnother);
    }

    /** Undoes {@link #impose}. */
    synchronized void withdraw(String name) {
        imposed.remove(name);
        publish(name, own.get(name), true);
    }

    private void publish(String name, @Nullable User user, boolean isAnother) {
        User old = user == null ? all.remove(name) : all.put(name, user);
        if (name.equals(User.DEFAULT)) {
            defaultChanged();
        }
        if (old != null) {
            for (Client client : server.clients().all()) {
                if (client.user().equals(name)) {
                    review(client, isAnother ? null : user);
                }
            }
        }
    }

    private void defaultChanged() {
        User byDefault = all.get(User.DEFAULT);
        defaultIsFree = byDefault != null && byDefault.isUnrestricted();
        server.requiresLogin(byDefault == null
                || !byDefault.isEnabled()
                || !byDefault.needsNoPassword()
                || !server.settings().security.directPasswords.value().isEmpty());
    }

    /** Closes the connections that the last changes have forbidden. */
    void endConnections() {
        for (Client client = forbidden.poll(); client != null; client = forbidden.poll()) {
            ClusterChange.disconnect(client);
        }
    }

    /** Forbids a connection if its user was deleted, or if its subscriptions are no longer allowed. */
    private void review(Client client, @Nullable User user) {
        if (!client.member() && (user == null || !mayHearAll(client, user))) {
            forbidden.add(client);
        }
    }

    private boolean mayHearAll(Client client, User user) {
        Subscriptions subscriptions = Subscriptions.of(client);
        for (Kind kind : Kind.values()) {
            for (byte[] name : subscriptions.names(kind)) {
                boolean allowed = kind == Kind.RELAY ? mayRelay(user) : user.mayHear(name, kind == Kind.PATTERN);
                if (!allowed) {
                    return false;
                }
            }
        }
        return true;
    }

    /** A link of TORC MESSAGES names no channel. It lasts while its user may open it. */
    private boolean mayRelay(User user) {
        CommandSpec spec = table.lookupFullName("torc|messages");
        return spec != null && user.allRights().anyMatch(rights -> rights.allowsCommand(spec));
    }

    // ---- changes

    /**
     * Applies all rules to one of this server's own users, or none if one is invalid. Creates the user if it does not
     * exist.
     *
     * @param rules rules of ACL SETUSER, with each selector as one rule
     * @throws RuleException for the first invalid rule
     */
    public void set(String name, List<String> rules) throws RuleException {
        synchronized (this) {
            putOwn(changed(name, rules));
        }
        endConnections();
    }

    /** Returns a user as these rules would leave it. */
    User changed(String name, List<String> rules) throws RuleException {
        User known = find(name);
        User user = known != null ? known.copy() : newUser(name);
        for (String rule : rules) {
            try {
                user.apply(rule, hasAllChannelsAtFirst());
            } catch (RuleException e) {
                throw new RuleException("Error in ACL SETUSER modifier '" + rule + "': " + e.reason());
            }
        }
        return user;
    }

    private User newUser(String name) {
        return new User(name, table, hasAllChannelsAtFirst());
    }

    private boolean hasAllChannelsAtFirst() {
        return server.settings().security.aclPubsubDefault.is("allchannels");
    }

    /** Deletes one of this server's own users and closes its connections. Returns false if it does not exist. */
    public boolean delete(String name) {
        synchronized (this) {
            if (own.remove(name) == null) {
                return false;
            }
            ownNames = null;
            publish(name, null, false);
        }
        endConnections();
        return true;
    }

    /**
     * Replaces this server's own users by those of a file or of the configuration. If a line is wrong, nothing changes.
     *
     * @param lines lines of the form {@code user NAME RULES}, and comments that begin with {@code #}
     * @return a description of each wrong line; empty if the users were replaced
     */
    public List<String> replaceAll(List<String> lines) {
        List<String> faults = new ArrayList<>();
        Map<String, User> next = new HashMap<>();
        for (int i = 0; i < lines.size(); i++) {
            String line = lines.get(i).trim();
            if (!line.isEmpty() && !line.startsWith("#")) {
                String fault = read(line, next);
                if (fault != null) {
                    faults.add((i + 1) + ": " + fault);
                }
            }
        }
        if (!faults.isEmpty()) {
            return faults;
        }
        next.computeIfAbsent(User.DEFAULT, name -> withPassword(null));
        replaceOwn(next);
        endConnections();
        return faults;
    }

    /** Publishes all new users at the same moment. */
    private synchronized void replaceOwn(Map<String, User> next) {
        own = next;
        ownNames = null;
        Map<String, User> now = new ConcurrentHashMap<>(next);
        for (String name : imposed) {
            now.compute(name, (_, _) -> find(name));
        }
        Map<String, User> before = all;
        all = now;
        defaultChanged();
        for (Client client : server.clients().all()) {
            if (before.containsKey(client.user())) {
                review(client, now.get(client.user()));
            }
        }
    }

    private @Nullable String read(String line, Map<String, User> to) {
        String[] parts = line.split("[ \t]+", 3);
        if (!parts[0].equals("user") || parts.length < 2) {
            return "should start with user keyword followed by the username";
        }
        if (to.containsKey(parts[1])) {
            return "Duplicate user '" + parts[1] + "' found";
        }
        User user = newUser(parts[1]);
        List<String> rules;
        try {
            rules = RuleText.split(parts.length == 3 ? parts[2] : "");
        } catch (RuleException e) {
            return e.reason();
        }
        for (String rule : rules) {
            try {
                user.apply(rule, hasAllChannelsAtFirst());
            } catch (RuleException e) {
                return "Error in applying operation '" + rule + "': " + e.reason();
            }
        }
        to.put(parts[1], user);
        return null;
    }

    /** Returns all users as ACL LIST shows them. */
    public List<String> list() {
        return all().stream().map(Users::line).toList();
    }

    /** Returns this server's own users as lines of a file. In a file, a cluster's user would outlive its deletion. */
    public synchronized List<String> lines() {
        return sorted(own.values()).stream()
                .filter(user -> user.name().equals(User.DEFAULT) || all.containsKey(user.name()))
                .map(Users::line)
                .toList();
    }

    private static String line(User user) {
        return "user " + user.name() + " " + user.rules();
    }
}
