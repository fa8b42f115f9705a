package dev.torc.proxy.tenant;

import dev.torc.commands.call.spec.CommandTable;
import dev.torc.commands.feature.users.RuleException;
import dev.torc.commands.feature.users.User;
import dev.torc.commands.feature.users.UserCheck;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The users that ACL SETUSER has made at the nodes, each with the clients that are logged in as it. Any thread may
 * read.
 *
 * <p>The proxy checks their passwords, and refuses what it would answer itself or send in parts. All else the nodes
 * check: requests go there on connections that belong to the user.
 */
public final class NodeUsers {
    private static final Logger LOG = LoggerFactory.getLogger(NodeUsers.class);

    private static final long RECENT_NS = 1_000_000_000;

    private final CommandTable<?> commands;
    private volatile Consumer<Runnable> source = Runnable::run;
    private volatile Map<String, Tenant> byName = Map.of();
    private volatile List<String> seen = List.of();
    private volatile @Nullable User defaultUser;
    private volatile boolean hasAnswer;
    private volatile long askedNs = System.nanoTime() - RECENT_NS;

    /** The users of the lines that were seen last, so that only changed lines are read. */
    private Map<String, User> byLine = Map.of();

    /** Users that were deleted, as long as they have clients. */
    private final Set<Tenant> deleted = new HashSet<>();

    public NodeUsers(CommandTable<?> commands) {
        this.commands = commands;
    }

    /** @param to asks the nodes for their users, and runs its argument when they are known */
    public void source(Consumer<Runnable> to) {
        source = to;
    }

    /** Asks the nodes, and runs {@code then} when everything that had changed before is known here. */
    public void ask(Runnable then) {
        source.accept(() -> {
            askedNs = System.nanoTime();
            then.run();
        });
    }

    /** Whether the nodes were asked within the last second. */
    public boolean areRecent() {
        return System.nanoTime() - askedNs < RECENT_NS;
    }

    /** Whether a node has ever answered, even if it has refused to list its users. */
    public boolean hasAnswer() {
        return hasAnswer;
    }

    /** Returns the nodes' default user as it was last listed, or null if it never was. */
    public @Nullable User defaultUser() {
        return defaultUser;
    }

    /**
     * Returns the user of this name, or null. There is no default user: clients that give no name are the proxy's own
     * tenant, whose password may differ from the nodes'.
     */
    public @Nullable Tenant find(String name) {
        return byName.get(name);
    }

    /** Whether the nodes have told their users. Each node has one at least. */
    public boolean areKnown() {
        return !seen.isEmpty();
    }

    /** Whether anybody is logged in as one of these users. */
    public boolean haveClients() {
        return byName.values().stream().anyMatch(user -> user.clients() > 0) || !deleted.isEmpty();
    }

    /** Takes what ACL LIST returns. Returns the deleted users whose connections have to be closed. */
    public Set<Tenant> take(List<String> lines) {
        deleted.removeIf(user -> user.clients() == 0);
        if (lines.equals(seen)) {
            hasAnswer = true;
            return Set.copyOf(deleted);
        }
        seen = lines;
        Map<String, Tenant> next = new HashMap<>();
        Map<String, User> read = new HashMap<>();
        for (String line : lines) {
            try {
                User user = byLine.get(line);
                user = user != null ? user : UserCheck.read(line, commands);
                read.put(line, user);
                Tenant known = byName.get(user.name());
                next.put(user.name(), known == null ? new Tenant(user) : known.become(user));
            } catch (RuleException e) {
                LOG.warn("A user of the nodes cannot log in here, {}: {}", line.split(" ", 3)[1], e.reason());
            }
        }
        byLine = read;
        if (next.remove(User.DEFAULT) instanceof Tenant byDefault) {
            defaultUser = byDefault.user();
        }
        hasAnswer = true;
        byName.forEach((name, user) -> {
            if (!next.containsKey(name)) {
                deleted.add(user);
            }
        });
        byName = Map.copyOf(next);
        return Set.copyOf(deleted);
    }
}
