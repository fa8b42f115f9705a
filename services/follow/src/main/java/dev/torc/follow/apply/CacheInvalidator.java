package dev.torc.follow.apply;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.torc.follow.rules.Rule;
import dev.torc.nodes.ClusterClient;
import dev.torc.nodes.ClusterClient.Request;
import dev.torc.nodes.NodeClient;
import dev.torc.nodes.RefusedException;
import dev.torc.nodes.Work;
import dev.torc.protocol.client.RespValue;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;

/** Sends invalidations to a cluster. Each method returns when all primaries have them, or throws. */
final class CacheInvalidator {
    private static final int NAMES_A_COMMAND = 1_000;
    private static final long ROOM_PAUSE_MS = 100;
    private static final long COMPLAIN_NS = TimeUnit.SECONDS.toNanos(10);

    /** As the last word of INVALIDATE TAG, this tag would also be an option. */
    private static final String OPTION = "regions";

    private final ClusterClient client;
    private final FollowStatus status;
    private final Set<String> patterns = new HashSet<>();

    /** Whether a pattern may be walking. At first it may be an earlier follower's. */
    private boolean mayWalk = true;

    private long idleNs = System.nanoTime();

    CacheInvalidator(ClusterClient client, List<Rule> rules, FollowStatus status) {
        this.client = client;
        this.status = status;
        rules.forEach(rule -> patterns.addAll(rule.tablePatterns()));
    }

    void rows(ChangeBatch batch) throws IOException {
        List<Request> requests = new ArrayList<>();
        if (client.cluster().map().isCluster()) {
            for (String key : batch.keys()) {
                byte[] name = key.getBytes(UTF_8);
                requests.add(Request.on(name, "DEL", name));
            }
        } else {
            addCommands(List.of("DEL"), batch.keys(), requests);
        }
        addTags(batch.tags(), requests);
        send(requests);
        status.rows.addAndGet(batch.rows());
        status.keys.addAndGet(batch.keys().size());
        status.tags.addAndGet(batch.tags().size());
    }

    void tables(List<Rule> rules) throws IOException {
        List<Request> requests = new ArrayList<>();
        addTags(rules.stream().flatMap(rule -> rule.tableTags().stream()).toList(), requests);
        send(requests);
        for (Rule rule : rules) {
            for (String pattern : rule.tablePatterns()) {
                mayWalk = true;
                match(pattern);
            }
        }
        status.tables.addAndGet(rules.size());
    }

    /** A node takes a limited number of patterns. It has room again when a walk has ended. */
    private void match(String pattern) throws IOException {
        while (true) {
            try {
                client.call(new Request(0, NodeClient.words("INVALIDATE", "MATCH", pattern)));
                return;
            } catch (RefusedException e) {
                if (!e.error().contains("patterns are waiting")) {
                    throw e;
                }
                Work.pause(ROOM_PAUSE_MS, TimeUnit.MILLISECONDS);
            }
        }
    }

    /** Whether a primary is still deleting the keys of a table. Until it is done, its replicas show old values. */
    boolean isWalking() throws IOException {
        mayWalk = mayWalk && client.atAll(this::isWalking).contains(true);
        if (!mayWalk) {
            idleNs = System.nanoTime();
        } else if (System.nanoTime() - idleNs > COMPLAIN_NS && status.problem() == null) {
            status.stoppedBy(
                    "the nodes are deleting a table's keys by pattern. INVALIDATE STATUS shows how far they are");
        }
        return mayWalk;
    }

    private boolean isWalking(NodeClient node) throws IOException {
        RespValue walks = node.ask("INVALIDATE", "STATUS").get("patterns");
        for (RespValue walk : walks == null ? List.<RespValue>of() : walks.items()) {
            RespValue pattern = walk.get("pattern");
            if (pattern != null && patterns.contains(pattern.text())) {
                return true;
            }
        }
        return false;
    }

    private static void addTags(Collection<String> tags, List<Request> requests) {
        List<String> together = new ArrayList<>();
        for (String tag : tags) {
            if (tag.equalsIgnoreCase(OPTION)) {
                addCommands(List.of("INVALIDATE", "TAG"), List.of(tag), requests);
            } else {
                together.add(tag);
            }
        }
        addCommands(List.of("INVALIDATE", "TAG"), together, requests);
    }

    private static void addCommands(List<String> command, Collection<String> names, List<Request> requests) {
        List<String> all = List.copyOf(names);
        for (int from = 0; from < all.size(); from += NAMES_A_COMMAND) {
            List<String> words = new ArrayList<>(command);
            words.addAll(all.subList(from, Math.min(all.size(), from + NAMES_A_COMMAND)));
            requests.add(new Request(0, NodeClient.words(words.toArray())));
        }
    }

    private void send(List<Request> requests) throws IOException {
        if (!requests.isEmpty()) {
            client.call(requests, (index, reply) -> {
                if (reply.isError()) {
                    String command = new String(requests.get(index).words()[0], UTF_8);
                    throw new RefusedException(command + " at " + client.cluster(), reply.text());
                }
            });
        }
    }
}
