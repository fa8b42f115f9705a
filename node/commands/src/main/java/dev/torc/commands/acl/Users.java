package dev.torc.commands.acl;

import dev.torc.commands.call.ServerState;
import dev.torc.commands.channels.Kind;
import dev.torc.commands.channels.Subscriptions;
import dev.torc.commands.client.Client;
import dev.torc.commands.spec.CommandTable;
import dev.torc.commands.state.StateKey;
import dev.torc.store.Notes;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The users of a server by name. A published user never changes. A change publishes another object.
 *
 * <p><b>In a cluster</b>, all nodes have the same users. ACL SETUSER and DELUSER run on all shards, and their changes
 * are {@link Notes notes} of the keyspace. So replicas, restarted nodes and new shards have them, too. Users of the
 * configuration exist besides. A note with the same name replaces them.
 */
public final class Users {
    private static final StateKey<ServerState, Users> KEY = new StateKey<>(Users::new);

    /** Content of the note of a deleted user. */
    private static final String DELETED = "deleted";

    private final ServerState server;
    private final CommandTable<?> table;
    private final RefusalLog log;

    /** Users of the configuration and, outside of a cluster, of ACL SETUSER. */
    private Map<String, User> own = Map.of();

    private volatile Map<String, User> all = Map.of();

    /** Whether the default user may do everything, so that its clients need no further check. */
    private volatile boolean defaultIsFree;

    private volatile List<Notes.Note> seen = List.of();

    private Users(ServerState server) {
        this.server = server;
        this.table = server.commands().table();
        this.log = new RefusalLog(server.settings().security.aclLogMaxLength);
        setPassword();
        server.settings().security.requirePass.onChange(() -> {
            setPassword();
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

    /** Makes the setting {@code requirepass} the default user's password. */
    private synchronized void setPassword() {
        publish(with(own, withPassword(own.get(User.DEFAULT))));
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

    private static Map<String, User> with(Map<String, User> users, User user) {
        Map<String, User> next = new TreeMap<>(users);
        next.put(user.name(), user);
        return next;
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
        User user = find(name);
        if (user == null || !user.accepts(password)) {
            return LogIn.WRONG;
        }
        int most = user.limits().connections();
        synchronized (this) { // otherwise two clients could both take the last connection
            if (most > 0 && connections(name, client) >= most) {
                return LogIn.TOO_MANY;
            }
            client.user(name.equals(User.DEFAULT) ? User.DEFAULT : name);
            client.authenticated(true);
            client.proxied(false);
        }
        return LogIn.DONE;
    }

    private long connections(String name, Client except) {
        return server.clients().all().stream()
                .filter(client -> !client.equals(except)
                        && !client.proxied() // the proxy counts its clients
                        && client.authenticated()
                        && client.user().equals(name))
                .count();
    }

    /** Returns the user with this name, or null. */
    public @Nullable User find(String name) {
        follow();
        return all.get(name);
    }

    /** Returns all users, ordered by name. */
    public Iterable<User> all() {
        follow();
        return all.values();
    }

    /** Returns whether clients of the default user may do everything. */
    boolean isDefaultFree() {
        return defaultIsFree && !hasNews();
    }

    private boolean hasNews() {
        return server.cluster() != null && isNew(server.keyspace().notes().all());
    }

    @SuppressWarnings("ReferenceEquality") // each change of the notes makes another list
    private boolean isNew(List<Notes.Note> notes) {
        return notes != seen;
    }

    /** Takes over the changes of other nodes in a cluster. */
    private void follow() {
        if (hasNews()) {
            publish(null);
        }
    }

    /** @param next new users of this server, or null to keep them */
    private synchronized void publish(@Nullable Map<String, User> next) {
        own = next == null ? own : Collections.unmodifiableMap(next);
        Map<String, User> now = new TreeMap<>(own);
        if (server.cluster() != null) {
            List<Notes.Note> notes = server.keyspace().notes().all();
            for (Notes.Note note : notes) {
                if (note.text().startsWith(Notes.USER)) {
                    takeOver(note.text().substring(Notes.USER.length()), now);
                }
            }
            seen = notes;
        }
        Map<String, User> before = all;
        all = Collections.unmodifiableMap(now);
        User byDefault = now.get(User.DEFAULT);
        defaultIsFree = byDefault != null && byDefault.isUnrestricted();
        server.requiresLogin(byDefault == null || !byDefault.isEnabled() || !byDefault.needsNoPassword());
        endConnections(before);
    }

    private void takeOver(String text, Map<String, User> to) {
        int blank = text.indexOf(' ');
        String name = text.substring(0, blank);
        String rules = text.substring(blank + 1);
        if (rules.equals(DELETED)) {
            to.remove(name);
            return;
        }
        try {
            User user = new User(name, table, false);
            applyAll(user, RuleText.split(rules));
            user.rulesAre(rules);
            to.put(name, user);
        } catch (RuleException e) {
            server.log().error("User '{}' of the cluster cannot be used here: {}", name, e.reason());
        }
    }

    /** Closes connections whose user was deleted, or whose subscriptions are no longer allowed. */
    private void endConnections(Map<String, User> before) {
        if (before.isEmpty()) {
            return;
        }
        for (Client client : server.clients().all()) {
            User old = before.get(client.user());
            User now = all.get(client.user());
            if (old != null
                    && !client.closeAfterReply()
                    && !old.equals(now)
                    && (now == null || !mayHearAll(client, now))) {
                client.connection().kill();
            }
        }
    }

    private static boolean mayHearAll(Client client, User user) {
        Subscriptions subscriptions = Subscriptions.of(client);
        for (Kind kind : Kind.values()) {
            for (byte[] name : subscriptions.names(kind)) {
                if (!user.mayHear(name, kind == Kind.PATTERN)) {
                    return false;
                }
            }
        }
        return true;
    }

    // ---- changes

    /**
     * Applies all rules to a user, or none if one is invalid. Creates the user if it does not exist. In a cluster, the
     * caller has locked all partitions.
     *
     * @param rules rules of ACL SETUSER, with each selector as one rule
     * @throws WrongRule for the first invalid rule
     */
    public synchronized void set(String name, List<String> rules) throws WrongRule {
        follow();
        User known = all.get(name);
        User user = known != null ? known.copy() : newUser(name);
        for (String rule : rules) {
            try {
                user.apply(rule, hasAllChannelsAtFirst());
            } catch (RuleException e) {
                throw new WrongRule(rule, e.reason());
            }
        }
        if (server.cluster() == null) {
            publish(with(own, user));
        } else if (!note(name, user.rules())) {
            throw new WrongRule(
                    name,
                    "no room for this user (expected: at most 1,000 users and libraries, 250 KB each and 4 MB in all)");
        }
    }

    private User newUser(String name) {
        return new User(name, table, hasAllChannelsAtFirst());
    }

    private boolean hasAllChannelsAtFirst() {
        return server.settings().security.aclPubsubDefault.is("allchannels");
    }

    /**
     * Deletes a user and closes its connections. Returns false if it does not exist. In a cluster, the caller has
     * locked all partitions.
     */
    public synchronized boolean delete(String name) {
        follow();
        if (!all.containsKey(name)) {
            return false;
        }
        if (server.cluster() != null) {
            note(name, DELETED);
        } else {
            Map<String, User> next = new TreeMap<>(own);
            next.remove(name);
            publish(next);
        }
        return true;
    }

    /**
     * Replaces the cluster's note about a user. Returns false if there is no room; only a deletion takes effect then.
     */
    private boolean note(String name, String rules) {
        String head = Notes.USER + name + " ";
        List<Notes.Note> before = server.keyspace().notes().of(head);
        String text = head + rules;
        // The new note comes first, so that a replica is at no moment without the user.
        boolean fits = server.keyspace().note(0, text, 1);
        if (fits || rules.equals(DELETED)) {
            before.stream()
                    .filter(old -> !old.text().equals(text))
                    .forEach(old -> server.keyspace().note(0, old.text(), 0));
        }
        publish(null);
        return fits;
    }

    /**
     * Replaces all users by those of a file or of the configuration. If a line is wrong, nothing changes.
     *
     * @param lines lines of the form {@code user NAME RULES}
     * @return a description of each wrong line; empty if the users were replaced
     */
    public synchronized List<String> replaceAll(List<String> lines) {
        List<String> faults = new ArrayList<>();
        Map<String, User> next = new TreeMap<>();
        for (int i = 0; i < lines.size(); i++) {
            String line = lines.get(i).trim();
            if (!line.isEmpty()) {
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
        publish(next);
        return faults;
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

    /** Returns all users as lines of a file. */
    public List<String> lines() {
        List<String> lines = new ArrayList<>();
        all().forEach(user -> lines.add("user " + user.name() + " " + user.rules()));
        return lines;
    }

    /** An invalid rule of ACL SETUSER. */
    public static final class WrongRule extends Exception {
        private static final long serialVersionUID = 1;

        private WrongRule(String rule, String reason) {
            super("Error in ACL SETUSER modifier '" + rule + "': " + reason, null, false, false);
        }
    }
}
