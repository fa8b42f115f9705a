package dev.torc.values.json.path;

import dev.torc.values.json.JsonException;
import dev.torc.values.json.Nodes;
import dev.torc.values.json.Place;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A parsed path, which selects nodes of a document. It is immutable, so threads may share it. */
public final class JsonPath {
    /** Maximum length of a path in bytes. */
    public static final int LENGTH_MAX = 64 * 1024;

    /** How deep filters, parentheses and functions may lie within each other; also a regular expression's parts. */
    public static final int NESTING_MAX = 32;

    /** Maximum number of nodes that a path selects, with the containers on the way to them. Each takes 36 bytes. */
    public static final int RESULTS_MAX = 2_000_000;

    /** Stands for no node. */
    public static final long NOTHING = -1;

    private final boolean legacy;
    private final boolean singular;
    private final List<Segment> segments;
    private final List<Operand.Query> rootQueries;

    /** @param rootQueries the filters' queries that begin with {@code $}, each behind those that it contains */
    JsonPath(boolean legacy, List<Segment> segments, List<Operand.Query> rootQueries) {
        this.legacy = legacy;
        this.singular = Segment.areSingular(segments);
        this.segments = segments;
        this.rootQueries = rootQueries;
    }

    /**
     * Parses a path of either form.
     *
     * @param text UTF-8; the path does not keep the array
     * @throws JsonException if the path is malformed, too long or nested too deeply
     */
    public static JsonPath parse(byte[] text) {
        return new PathParser(text).path();
    }

    /** Returns whether the path has the older form without {@code $}, for which commands reply with one value. */
    public boolean isLegacy() {
        return legacy;
    }

    public boolean isRoot() {
        return segments.isEmpty();
    }

    /** Returns whether each step is one name or one index, so that the path selects at most one node. */
    public boolean isSingular() {
        return singular;
    }

    /** Returns the name in the last step, or null unless that step is one name without {@code ..} before it. */
    public byte @Nullable [] lastName() {
        return !isRoot() && segments.getLast().single() instanceof Selector.Name name
                ? name.bytes().clone()
                : null;
    }

    /** Returns the path without its last step. The root has no parent. */
    public JsonPath parent() {
        if (isRoot()) {
            throw new IllegalStateException("the root has no parent");
        }
        return new JsonPath(legacy, segments.subList(0, segments.size() - 1), rootQueries);
    }

    /**
     * Returns the node that a {@linkplain #isSingular singular} path selects, or {@link #NOTHING}. Allocates nothing.
     */
    public long findOne(Nodes document) {
        long node = document.root();
        for (int i = 0; i < segments.size() && node != NOTHING; i++) {
            int index = ((Selector.Single) segments.get(i).selectors().getFirst()).indexIn(document, node);
            node = index < 0 ? NOTHING : document.child(node, index);
        }
        return node;
    }

    /**
     * Returns the selected nodes in the path's order. A node that is selected twice is listed twice. The list may be
     * immutable.
     *
     * @throws JsonException if the path takes too much work, or selects too many nodes
     */
    public List<Place> find(Nodes document, PathWork work) {
        if (!singular) {
            return new PathWalk(document, work).find(segments, rootQueries);
        }
        Place place = Place.root(document);
        for (int i = 0; i < segments.size(); i++) {
            int index = ((Selector.Single) segments.get(i).selectors().getFirst()).indexIn(document, place.node());
            if (index < 0) {
                return List.of();
            }
            place = place.child(index, document.child(place.node(), index));
        }
        return List.of(place);
    }

    /** Finds nodes for a caller that follows no other path. */
    public List<Place> find(Nodes document) {
        return find(document, new PathWork());
    }
}
