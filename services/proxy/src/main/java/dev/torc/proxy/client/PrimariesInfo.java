package dev.torc.proxy.client;

import dev.torc.protocol.client.InfoReply;
import dev.torc.proxy.link.LinkKind;
import dev.torc.proxy.link.NodeLink;
import dev.torc.proxy.merge.InfoTotals;
import dev.torc.proxy.topology.NodeAddress;
import dev.torc.proxy.topology.Shard;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/** Fetches the primaries' INFO for one loop, whose clients share each round of questions. */
final class PrimariesInfo {
    /** How long an answer may be reused. Some frameworks ask once for each web request. */
    private static final long KEPT_NS = 1_000_000_000;

    /** How long INFO waits for the nodes. It must also work while they are away. */
    private static final long PATIENCE_NS = 1_000_000_000;

    /** Servers before Redis 7 take only one section at a time. */
    private static final List<List<String>> QUESTIONS = List.of(List.of("INFO"), List.of("INFO", "commandstats"));

    private final ClientLoop loop;

    /** A silent primary keeps its last answer, because a sum that drops looks like a counter reset. */
    private final Map<NodeAddress, InfoReply> answers = new HashMap<>();

    /** Those who wait for the next round. A running one may have missed their writes. */
    private final List<Runnable> waiting = new ArrayList<>();

    private boolean isAsking;
    private boolean isComplete;
    private long oldFromNs;

    PrimariesInfo(ClientLoop loop) {
        this.loop = loop;
        this.oldFromNs = loop.nowNs();
    }

    InfoTotals totals() {
        return new InfoTotals(List.copyOf(answers.values()));
    }

    /** Whether every primary has answered in the last round. */
    boolean isComplete() {
        return isComplete;
    }

    boolean isOld() {
        return loop.nowNs() - oldFromNs >= 0;
    }

    /** Asks the primaries, and runs an action when all have answered or the time is over. */
    void ask(Runnable then) {
        waiting.add(then);
        if (!isAsking) {
            new Round().begin();
        }
    }

    private final class Round {
        private final List<Runnable> served = new ArrayList<>(waiting);
        private final Set<NodeAddress> primaries =
                loop.placement().shards().stream().map(Shard::primary).collect(Collectors.toSet());
        private final Map<NodeAddress, String> texts = new HashMap<>();
        private int unanswered = primaries.size() * QUESTIONS.size();
        private boolean hasFailed = primaries.isEmpty();
        private boolean isOver;

        void begin() {
            isAsking = true;
            waiting.clear();
            loop.later(hasFailed ? 0 : PATIENCE_NS, this::end);
            for (NodeAddress node : primaries) {
                NodeLink link = loop.links().shared(node, LinkKind.of(false, false, 0));
                for (List<String> question : QUESTIONS) {
                    if (link == null
                            || link.busyError() != null
                            || !link.ask(question, reply -> answered(node, reply), _ -> answered(node, ""))) {
                        answered(node, "");
                    }
                }
            }
        }

        private void answered(NodeAddress node, String reply) {
            if (!reply.startsWith("$")) {
                hasFailed = true;
            } else if (texts.remove(node) instanceof String first) {
                answers.put(node, InfoReply.parse(first + reply));
            } else {
                texts.put(node, reply);
            }
            if (--unanswered == 0) {
                end();
            }
        }

        private void end() {
            if (isOver) {
                return;
            }
            if (!Collections.disjoint(primaries, answers.keySet())) {
                answers.keySet().retainAll(primaries);
            }
            isOver = true;
            isAsking = false;
            isComplete = unanswered == 0 && !hasFailed;
            oldFromNs = loop.nowNs() + KEPT_NS;
            if (!isComplete) { // another round would only double the wait
                served.addAll(waiting);
                waiting.clear();
            }
            served.forEach(Runnable::run);
            served.clear();
            if (!waiting.isEmpty()) {
                new Round().begin();
            }
        }
    }
}
