package dev.torc.search.vector;

import dev.torc.search.schema.Deadline;
import dev.torc.search.schema.FieldType;
import dev.torc.search.schema.Metric;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.SplittableRandom;
import org.jspecify.annotations.Nullable;

/**
 * Links the waiting nodes of a graph. Several threads choose neighbours under the read lock, which is nearly all of the
 * work. The links are made later, under the write lock.
 *
 * <p>Anything may change in between. So a plan names documents, because nodes get other numbers. It also has a ticket,
 * which stands in its node too. The plan is dropped if the document has no waiting node with that ticket any more.
 */
final class Linker {
    /** The bound of {@code EF_CONSTRUCTION}. Linking has no deadline, and writers wait for it. */
    private static final int BREADTH_MAX = 1_024;

    /** The work of one batch, in the steps of a deadline: about two milliseconds. */
    private static final int BATCH_WORK = 200_000;

    private static final int BATCH_MAX = 32;
    private static final int LEVEL_MAX = 15;

    /**
     * @param chosen for each of the node's layers, the documents of its neighbours. An irregular vector has no layer
     */
    private record Plan(int document, long ticket, int[][] chosen) {}

    private record Claim(int node, long ticket, int level) {}

    private final Graph graph;
    private final int dimensions;
    private final int breadth;
    private final int batch;
    private final SplittableRandom random;
    private long lastTicket;

    Linker(Graph graph, FieldType.Vector type, long seed) {
        this.graph = graph;
        this.dimensions = type.dimensions();
        this.breadth = Math.clamp(type.buildBreadth(), graph.chosenMax(), BREADTH_MAX);
        this.batch =
                Math.clamp(BATCH_WORK / (breadth * graph.chosenMax() * newCode().work()), 1, BATCH_MAX);
        this.random = new SplittableRandom(seed);
    }

    private Code newCode() {
        return new Code(Metric.L2, dimensions);
    }

    /** See {@link VectorIndex#prepareUpkeep}. */
    @Nullable Runnable prepare(Walk walk) {
        List<Claim> claims = claim();
        if (claims.isEmpty()) {
            return null;
        }
        List<Plan> plans = new ArrayList<>();
        List<Claim> earlier = new ArrayList<>();
        Code code = newCode();
        Code candidate = newCode();
        for (Claim claim : claims) {
            code.load(graph.nodes.code(claim.node));
            int[][] chosen = new int[code.isRegular() ? claim.level + 1 : 0][];
            if (code.isRegular()) {
                plan(code, candidate, earlier, walk, chosen);
                earlier.add(claim);
            }
            plans.add(new Plan(graph.nodes.document(claim.node), claim.ticket, chosen));
        }
        return () -> plans.forEach(this::carryOut);
    }

    private synchronized List<Claim> claim() {
        List<Claim> claims = new ArrayList<>();
        for (int node = graph.linked(); node < graph.nodes.size() && claims.size() < batch; node++) {
            if (graph.links.ticket(node) == 0) {
                int level = 0;
                while (level < LEVEL_MAX && random.nextInt(graph.chosenMax()) == 0) {
                    level++;
                }
                graph.links.setTicket(node, ++lastTicket);
                claims.add(new Claim(node, lastTicket, level));
            }
        }
        return claims;
    }

    /** Chooses a node's neighbours from the graph and from the earlier nodes of its batch, which are often alike. */
    private void plan(Code code, Code candidate, List<Claim> earlier, Walk walk, int[][] chosen) {
        Deadline never = Deadline.never();
        int top = graph.entry() == Graph.NO_ENTRY ? -1 : graph.links.level(graph.entry());
        int start = top < 0 ? Graph.NO_ENTRY : walk.descend(code, chosen.length - 1, never);
        for (int layer = chosen.length - 1; layer >= 0; layer--) {
            if (layer <= top) {
                walk.search(code, start, layer, breadth, never);
                start = walk.node(0);
            } else {
                walk.clear(breadth);
            }
            for (Claim other : earlier) {
                if (other.level >= layer) {
                    walk.offer(other.node, (float) code.squaredDistance(graph.nodes.code(other.node)));
                }
            }
            chosen[layer] = choose(walk, candidate);
        }
    }

    /** Returns the documents of the beam's nearest nodes that lie in different directions: the paper's heuristic. */
    private int[] choose(Walk walk, Code candidate) {
        int[] chosen = new int[graph.chosenMax()];
        int count = 0;
        for (int rank = 0; rank < walk.size() && count < chosen.length; rank++) {
            candidate.load(graph.nodes.code(walk.node(rank)));
            if (!isCovered(candidate, walk.distance(rank), chosen, count)) {
                chosen[count++] = walk.node(rank);
            }
        }
        // One near node can cover all others, and would be the only way to this one.
        for (int rank = 1; rank < walk.size() && count < chosen.length / 2; rank++) {
            int node = walk.node(rank);
            if (Arrays.stream(chosen, 0, count).noneMatch(other -> other == node)) {
                chosen[count++] = node;
            }
        }
        int[] documents = new int[count];
        Arrays.setAll(documents, i -> graph.nodes.document(chosen[i]));
        return documents;
    }

    /** Returns whether a candidate is nearer to a chosen node than to the new one, or is a duplicate of it. */
    private boolean isCovered(Code candidate, float distance, int[] chosen, int count) {
        for (int i = 0; i < count; i++) {
            float between = (float) candidate.squaredDistance(graph.nodes.code(chosen[i]));
            if (between < distance || between == 0) {
                return true;
            }
        }
        return false;
    }

    private void carryOut(Plan plan) {
        int node = graph.nodes.of(plan.document);
        if (node < graph.linked() || graph.links.ticket(node) != plan.ticket) {
            return;
        }
        if (plan.chosen.length == 0) {
            graph.admit(node);
            return;
        }
        int[][] chosen = new int[plan.chosen.length][];
        Arrays.setAll(chosen, layer -> nodesOf(plan.chosen[layer], layer));
        if (chosen[0].length <= plan.chosen[0].length / 2 && graph.entry() != Graph.NO_ENTRY) {
            // Too many of the neighbours have gone, so the node waits for a new plan.
            graph.links.setTicket(node, 0);
        } else {
            graph.insert(graph.admit(node), chosen);
        }
    }

    /** Returns the nodes of those documents that are in a layer now. */
    private int[] nodesOf(int[] documents, int layer) {
        int[] nodes = new int[documents.length];
        int count = 0;
        for (int document : documents) {
            int node = graph.nodes.of(document);
            if (node != NodeNumbers.NONE
                    && node < graph.linked()
                    && graph.links.level(node) >= layer
                    && Code.isRegular(graph.nodes.code(node))) {
                nodes[count++] = node;
            }
        }
        return Arrays.copyOf(nodes, count);
    }
}
