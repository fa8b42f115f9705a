package dev.torc.proxy.client;

import dev.torc.protocol.client.InfoReply;
import dev.torc.proxy.link.LinkKind;
import dev.torc.proxy.link.NodeLink;
import dev.torc.proxy.topology.Shard;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/**
 * The nodes' maxmemory-policy, for INFO. Frameworks read it to learn whether their keys can be evicted. So of several
 * policies it is the one that spares the fewest keys. One object serves a loop.
 */
final class NodesPolicy {
    /** How long an answer is used. Some frameworks ask once for each web request. */
    private static final long KEPT_NS = 1_000_000_000;

    /** How long INFO waits for the nodes. It must also work while they are away. */
    private static final long PATIENCE_NS = 1_000_000_000;

    private static final List<String> FROM_SPARING_TO_EVICTING = List.of("noeviction", "volatile", "allkeys");

    private final ClientLoop loop;
    private String policy = "unknown";
    private long oldFromNs;

    /** What runs when the nodes have answered. Empty while they are not being asked. */
    private List<Runnable> waiting = new ArrayList<>();

    NodesPolicy(ClientLoop loop) {
        this.loop = loop;
        this.oldFromNs = loop.nowNs();
    }

    /** Returns what the nodes have told last. */
    String policy() {
        return policy;
    }

    boolean isOld() {
        return loop.nowNs() - oldFromNs >= 0 && !loop.placement().isMemcached();
    }

    /** Asks the primaries, and runs an action when all have answered or the time is over. */
    void ask(Runnable then) {
        waiting.add(then);
        if (waiting.size() == 1) {
            new Round().begin(loop.placement().shards());
        }
    }

    private static int evictsHowMuch(String policy) {
        int rank = FROM_SPARING_TO_EVICTING.indexOf(policy.split("-", 2)[0]);
        return rank < 0 ? FROM_SPARING_TO_EVICTING.size() : rank;
    }

    /** One question to all primaries. */
    private final class Round {
        private final List<String> told = new ArrayList<>();
        private int unanswered;
        private boolean isOver;

        void begin(List<Shard> shards) {
            unanswered = shards.size() + 1;
            for (Shard shard : shards) {
                NodeLink link = loop.links().shared(shard.primary(), LinkKind.of(false, false, 0));
                if (link == null || !link.ask(List.of("INFO", "memory"), this::answered, _ -> answered(""))) {
                    answered("");
                }
            }
            loop.later(PATIENCE_NS, this::end);
            answered("");
        }

        private void answered(String info) {
            String one = InfoReply.parse(info).text("maxmemory_policy");
            if (!one.isEmpty()) {
                told.add(one);
            }
            if (--unanswered == 0) {
                end();
            }
        }

        private void end() {
            if (isOver) {
                return;
            }
            isOver = true;
            policy = told.stream()
                    .max(Comparator.comparingInt(NodesPolicy::evictsHowMuch))
                    .orElse(policy);
            oldFromNs = loop.nowNs() + KEPT_NS;
            List<Runnable> ready = waiting;
            waiting = new ArrayList<>();
            ready.forEach(Runnable::run);
        }
    }
}
