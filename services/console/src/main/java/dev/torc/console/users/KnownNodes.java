package dev.torc.console.users;

import dev.torc.nodes.AskedOwners;
import dev.torc.nodes.NodeAccess;
import dev.torc.nodes.Owners;
import dev.torc.topology.Node;
import java.io.IOException;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** What one login has learned about the nodes: who has which slot, and who answers. Its requests share it. */
final class KnownNodes {
    private final NodeAccess access;
    private final List<AskedOwners> seeds;
    private final Supplier<List<Node>> watched;
    private volatile Owners.@Nullable Table table;
    private volatile @Nullable AskedOwners answering;
    private volatile @Nullable Node answeredLast;

    /**
     * Begins with the seeds.
     *
     * @param seeds addresses of any nodes, {@code HOST:PORT}
     * @param watched returns further nodes of the seeds' cluster
     */
    KnownNodes(NodeAccess access, List<String> seeds, Supplier<List<Node>> watched) {
        this.access = access;
        this.seeds = seeds.stream().map(seed -> AskedOwners.at(access, seed)).toList();
        this.watched = watched;
    }

    NodeAccess access() {
        return access;
    }

    /** Asks the nodes anew who has which slot. */
    Owners.Table refresh() throws IOException {
        IOException problem = new IOException("no node is known");
        for (AskedOwners seed : seeds) {
            try {
                Owners.Table now = seed.now();
                answering = seed;
                table = now;
                return now;
            } catch (IOException e) {
                problem = e;
            }
        }
        throw problem;
    }

    Owners.Table owners() throws IOException {
        Owners.Table known = table;
        return known == null ? refresh() : known;
    }

    /** Called when a primary did not answer: another node may have its role by now. */
    void forgetOwners() {
        table = null;
    }

    AskedOwners asked() throws IOException {
        owners();
        return Objects.requireNonNull(answering);
    }

    /** Returns nodes for a command that any of them can answer, the most promising first. */
    Set<Node> candidates() {
        Set<Node> nodes = new LinkedHashSet<>();
        seeds.forEach(seed -> nodes.addAll(seed.primaries()));
        nodes.addAll(watched.get());
        Set<Node> ordered = new LinkedHashSet<>();
        Node last = answeredLast;
        if (last != null && nodes.contains(last)) {
            ordered.add(last);
        }
        ordered.addAll(nodes);
        return ordered;
    }

    void answered(Node node) {
        answeredLast = node;
    }
}
