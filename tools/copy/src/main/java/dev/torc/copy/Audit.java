package dev.torc.copy;

import dev.torc.nodes.Cluster;
import dev.torc.nodes.ClusterClient;
import dev.torc.nodes.NodeClient;
import dev.torc.nodes.RefusedException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * Carries a source's functions and users to a target, and counts the losses that no write shows: functions, users and
 * scripts that stay behind, and keys that the target has evicted. It asks both sides, so it works for every kind of
 * source. Safe for use by several threads.
 */
public final class Audit implements AutoCloseable {
    private static final Duration PATIENCE = Duration.ofSeconds(10);

    private final ClusterClient from;
    private final ClusterClient to;
    private final boolean replaces;
    private final boolean addsUsers;
    private final Losses losses;

    /** The names of the source's libraries at the last run. */
    private final Set<String> known = new HashSet<>();

    /** The lines of ACL LIST that this audit has written to the target, by the users' names. */
    private final Map<String, String> created = new TreeMap<>();

    private final Evictions evictions = new Evictions();

    /**
     * @param replaces whether the source's library replaces one of the target with the same name
     * @param addsUsers whether to create the users that the target lacks, and to follow their changes. The target's own
     *     users never change
     */
    public Audit(Cluster source, Cluster target, boolean replaces, boolean addsUsers, Losses losses) {
        this.from = new ClusterClient(source, PATIENCE);
        this.to = new ClusterClient(target, PATIENCE);
        this.replaces = replaces;
        this.addsUsers = addsUsers;
        this.losses = losses;
    }

    /** Evictions count from the first run on. */
    public synchronized void run() throws IOException {
        carry(Loss.FUNCTIONS, this::carryFunctions);
        carry(Loss.USERS, this::carryUsers);
        countScripts();
        losses.set(Loss.EVICTED, evictions.count(to));
    }

    /** Counts what is certain to stay behind, and changes nothing. */
    public synchronized void foresee() throws IOException {
        if (!addsUsers) {
            carry(Loss.USERS, this::carryUsers);
        }
        countScripts();
    }

    /** No server lists its scripts, so they cannot be copied. */
    private void countScripts() throws IOException {
        List<Long> scripts = from.atAll(node -> Info.of(node, "memory").number("number_of_cached_scripts"));
        losses.set(Loss.SCRIPTS, Collections.max(scripts));
    }

    /** Carries something, and adds the names of what stays behind to a list. */
    private interface Carrier {
        void carry(List<String> behind) throws IOException;
    }

    private void carry(Loss reason, Carrier carrier) throws IOException {
        List<String> behind = new ArrayList<>();
        try {
            carrier.carry(behind);
        } catch (RefusedException e) {
            if (e.isForTheMoment()) {
                throw e;
            }
            behind.add("any that there are (" + e.getMessage() + ")");
        }
        losses.set(reason, behind);
    }

    private void carryFunctions(List<String> behind) throws IOException {
        Map<String, String> wanted = new TreeMap<>();
        Definitions.libraries(from).forEach(wanted::putAll);
        if (wanted.isEmpty() && known.isEmpty()) {
            return;
        }
        List<Map<String, String>> present = Definitions.libraries(to);
        boolean deletes = followsDeletions(wanted);
        for (String name : known) {
            if (deletes && !wanted.containsKey(name)) {
                // A primary that lacks the library answers with an error, which does no harm.
                to.atAll(node -> {
                    node.send(NodeClient.words("FUNCTION", "DELETE", name));
                    return node.receive();
                });
            }
        }
        known.clear();
        known.addAll(wanted.keySet());
        for (Map.Entry<String, String> library : wanted.entrySet()) {
            String name = library.getKey();
            if (!present.stream()
                    .allMatch(at -> replaces ? library.getValue().equals(at.get(name)) : at.containsKey(name))) {
                note(name, Definitions.load(to, library.getValue().getBytes(StandardCharsets.ISO_8859_1)), behind);
            }
        }
    }

    /** A source that has lost everything by a restart must not empty the target. */
    private boolean followsDeletions(Map<String, String> wanted) throws IOException {
        return replaces
                && (!wanted.isEmpty()
                        || from.atAll(NodeClient::databases).stream().anyMatch(keys -> !keys.isEmpty()));
    }

    private void carryUsers(List<String> behind) throws IOException {
        Map<String, String> wanted = new TreeMap<>();
        Definitions.users(from).forEach(wanted::putAll);
        wanted.remove("default"); // every server has it
        for (String name : List.copyOf(created.keySet())) {
            String line = wanted.get(name);
            if (line == null ? followsDeletions(wanted) : !line.equals(created.get(name))) {
                to.atAll(node -> node.ask("ACL", "DELUSER", name)); // a changed user is created anew below
                created.remove(name);
            }
        }
        List<Map<String, String>> present = wanted.isEmpty() ? List.of() : Definitions.users(to);
        for (Map.Entry<String, String> user : wanted.entrySet()) {
            String name = user.getKey();
            long nodes = present.stream().filter(at -> at.containsKey(name)).count();
            if (nodes == 0) {
                String problem = addsUsers ? Definitions.addUser(to, user.getValue()) : "--users copies it";
                note(name, problem, behind);
                if (problem.isEmpty()) {
                    created.put(name, user.getValue());
                }
            } else if (nodes < present.size()) {
                note(name, "only some of the target's primaries have it", behind);
            }
        }
    }

    private static void note(String name, String problem, List<String> behind) {
        if (!problem.isEmpty()) {
            behind.add(name + " (" + problem + ")");
        }
    }

    @Override
    public synchronized void close() {
        from.close();
        to.close();
    }
}
