package dev.torc.proxy.link;

import dev.torc.proxy.topology.NodeAddress;
import dev.torc.proxy.topology.Placement;
import dev.torc.proxy.topology.Shard;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Ends the {@link Term} of a demoted primary. That node says where its journal ended, and its successor whether it has
 * everything up to there. Any other outcome, such as an older release's error, counts as a loss.
 */
public final class Handover {
    private static final long RETRY_NS = 20_000_000;
    private static final long TIMEOUT_NS = 5_000_000_000L;

    private final LinkTable links;
    private final Term from;
    private final Term to;

    private Handover(LinkTable links, Term from, Term to) {
        this.links = links;
        this.from = from;
        this.to = to;
    }

    /** Ends the terms of the nodes that are no longer primaries. */
    public static void follow(LinkTable links, Placement before, Placement now) {
        Set<NodeAddress> primaries = now.shards().stream().map(Shard::primary).collect(Collectors.toSet());
        links.stats().forEach((node, stats) -> stats.isPrimary(primaries.contains(node)));
        for (Shard shard : before.shards()) {
            if (!primaries.contains(shard.primary()) && links.stats().containsKey(shard.primary())) {
                Term ending = links.term(shard.primary());
                shard.replicas().stream()
                        .filter(primaries::contains)
                        .findFirst()
                        .ifPresentOrElse(
                                next -> new Handover(links, ending, links.term(next)).begin(),
                                () -> endWithoutSuccessor(links, ending, heirOf(shard, before, now)));
            }
        }
    }

    /** Returns the primary of another shard to which a removed shard's last slots have migrated, or null. */
    private static @Nullable NodeAddress heirOf(Shard removed, Placement before, Placement now) {
        return before.isCluster()
                        && now.isCluster()
                        && now.shard(removed.group()) instanceof Shard heir
                        && before.shards().stream()
                                .anyMatch(shard -> shard.primary().equals(heir.primary()))
                ? heir.primary()
                : null;
    }

    /** A migration ends only when the target's replicas have the keys, so there is nothing to ask. */
    private static void endWithoutSuccessor(LinkTable links, Term ending, @Nullable NodeAddress heir) {
        if (heir == null) {
            ending.lose();
        } else {
            ending.beginHandover();
            ending.handOverTo(links.term(heir));
        }
    }

    private void begin() {
        from.beginHandover();
        links.later(TIMEOUT_NS, from::lose);
        askOldPrimary();
    }

    private void askOldPrimary() {
        ask(from.node(), List.of("TORC", "ASK", "handover"), reply -> {
            if (reply.startsWith("+")) {
                askNewPrimary(reply.substring(1));
            } else {
                links.later(RETRY_NS, this::askOldPrimary);
            }
        });
    }

    private void askNewPrimary(String position) {
        ask(to.node(), List.of("TORC", "AWAIT", position, "1"), reply -> {
            if (reply.equals(":1")) {
                from.handOverTo(to);
            } else {
                links.later(RETRY_NS, () -> askNewPrimary(position));
            }
        });
    }

    private void ask(NodeAddress node, List<String> words, Consumer<String> then) {
        NodeLink link = from.isOver() ? null : links.shared(node, LinkKind.of(false, false, 0));
        Consumer<String> onReply = reply -> {
            if (reply.startsWith("-")) {
                from.lose();
            } else {
                then.accept(reply.strip());
            }
        };
        if (link == null || !link.ask(words, onReply, _ -> from.lose())) {
            from.lose();
        }
    }
}
