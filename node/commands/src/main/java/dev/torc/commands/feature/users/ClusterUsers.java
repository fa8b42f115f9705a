package dev.torc.commands.feature.users;

import dev.torc.commands.call.ServerState;
import dev.torc.commands.call.environment.ChangeResult;
import dev.torc.commands.call.environment.ChangeResult.Failure;
import dev.torc.commands.call.environment.Definitions;
import dev.torc.commands.call.environment.Definitions.Kind;
import dev.torc.commands.call.environment.Definitions.Subject;
import dev.torc.commands.call.state.StateKey;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The users among a cluster's {@link Definitions}. They replace the {@link Users} of this node's own files.
 * Thread-safe.
 *
 * <p>A user's text is {@code LIFE RULES}. The life is a random word that the user keeps until it is deleted. So a node
 * that has missed a deletion still ends the connections of the old user, although a new one has its name.
 */
public final class ClusterUsers {
    /** The text of a deleted user that some node may have in its own files. */
    public static final String DELETED = "deleted";

    /** The life of users that came from a node's files, or from a version that knew no lives. */
    private static final String FIRST_LIFE = "0";

    private static final int COUNT_MAX = 10_000;
    private static final int TEXT_MAX = 250_000;
    private static final int BYTES_MAX = 4 << 20;

    private static final StateKey<ServerState, ClusterUsers> KEY = new StateKey<>(ClusterUsers::new);

    private final ServerState server;
    private final Users users;

    /** The texts of the users that are not deleted, by name. */
    private final Map<String, String> texts = new HashMap<>();

    private final Set<String> configured = new HashSet<>();
    private long bytes;

    private ClusterUsers(ServerState server) {
        this.server = server;
        this.users = Users.of(server);
    }

    public static ClusterUsers of(ServerState server) {
        return server.states().get(KEY);
    }

    /** Returns the text for a user that an older version has kept as its rules alone. */
    public static String textOf(String rules) {
        return rules.equals(DELETED) ? DELETED : FIRST_LIFE + " " + rules;
    }

    /** Undoes {@link #textOf}. */
    public static String rulesIn(String text) {
        return text.substring(text.indexOf(' ') + 1);
    }

    private static String lifeIn(@Nullable String text) {
        return text == null ? FIRST_LIFE : text.substring(0, Math.max(0, text.indexOf(' ')));
    }

    /** Takes over the definitions that have changed. */
    public synchronized void take(Map<Subject, String> changes) {
        changes.forEach((key, text) -> {
            switch (key.kind()) {
                case USER -> take(key.name(), text);
                case CONFIGURED -> configured.add(key.name());
                case LIBRARY, RULE, NODE_RULE, INDEX, SETTING, NODE_MEMORY -> {}
            }
        });
        users.endConnections();
    }

    private void take(String name, String text) {
        boolean exists = !text.equals(Definitions.NONE) && !text.equals(DELETED);
        String old = exists ? texts.put(name, text) : texts.remove(name);
        bytes += size(name, exists ? text : null) - size(name, old);
        if (text.equals(Definitions.NONE)) {
            users.withdraw(name);
        } else {
            boolean isAnother = old != null && !lifeIn(old).equals(lifeIn(text));
            users.impose(name, exists ? read(name, rulesIn(text)) : null, isAnother);
        }
    }

    private static int size(String name, @Nullable String text) {
        return text == null ? 0 : name.length() + text.length();
    }

    private @Nullable User read(String name, String rules) {
        try {
            return UserCheck.read(
                    "user " + name + " " + rules, server.commands().table());
        } catch (RuleException e) {
            server.log().error("User '{}' of the cluster cannot log in here: {}", name, e.reason());
            return null;
        }
    }

    // ---- edits

    /** ACL SETUSER as a {@link Definitions.Edit}. */
    public synchronized ChangeResult set(String name, List<String> rules, Map<Subject, String> changes) {
        String old = texts.get(name);
        boolean isNew = old == null && users.find(name) == null;
        String text;
        try {
            String life = isNew ? Long.toHexString(server.random().getAsLong()) : lifeIn(old);
            text = life + " " + users.changed(name, rules).shortRules();
        } catch (RuleException e) {
            return new Failure("ERR " + e.getMessage());
        }
        int more = size(name, text) - size(name, old);
        // "off" is one byte longer than "on", and has to fit always.
        int bytesMax = more == 1 ? BYTES_MAX + COUNT_MAX : BYTES_MAX;
        if (old == null && texts.size() >= COUNT_MAX
                || more > 1 && size(name, text) > TEXT_MAX
                || more > 0 && bytes + more > bytesMax) {
            return new Failure("ERR no room for this user in the cluster, " + size(name, text) + " bytes beside "
                    + texts.size() + " users of " + bytes
                    + " bytes (expected: at most 10,000 users, 250 KB each and 4 MB in all)");
        }
        changes.put(new Subject(Kind.USER, name), text);
        return ChangeResult.ok();
    }

    /** ACL DELUSER as a {@link Definitions.Edit}. */
    public synchronized ChangeResult delete(List<String> names, Map<Subject, String> changes) {
        Set<String> own = users.ownNames();
        for (String name : names) {
            boolean isInAFile = configured.contains(name) || own.contains(name);
            if (isInAFile || texts.containsKey(name)) {
                changes.put(new Subject(Kind.USER, name), isInAFile ? DELETED : Definitions.NONE);
            }
        }
        return new ChangeResult.Count(names.stream()
                .distinct()
                .filter(name -> texts.containsKey(name) || users.find(name) != null)
                .count());
    }

    /**
     * Returns the definitions that tell the cluster which users this node has in its files, as far as it lacks them.
     */
    public synchronized Map<Subject, String> unannounced() {
        Map<Subject, String> missing = new HashMap<>();
        for (String name : users.ownNames()) {
            if (!name.equals(User.DEFAULT) && !configured.contains(name)) {
                missing.put(new Subject(Kind.CONFIGURED, name), "yes");
            }
        }
        return missing;
    }
}
