package dev.torc.commands.feature.survey;

import dev.torc.protocol.kinds.KeyKind;
import dev.torc.protocol.kinds.KindCounter;
import dev.torc.store.prefixes.NameParts;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Finds the kind of a key, by a tree of the parts of names. Any thread. Only a new kind allocates.
 *
 * <p>Some identifiers look like words, such as the names of users. So where a node has {@value #WORDS_MAX} words below
 * it, further ones count as identifiers. When the tree is full, the unknown rest of a name counts as one.
 */
final class KindTree {
    static final int NODES_MAX = 4_096;
    static final int WORDS_MAX = 64;

    /** Also bounds the nodes that differ only in their separators. */
    private static final int CHILDREN_MAX = 2 * WORDS_MAX;

    private static final int DEPTH_MAX = 24;

    /**
     * Names that branch more than this, as URLs do, get only half of the tree. The rest is for kinds that come later.
     */
    private static final int SPREAD_MAX = 128;

    private static final class Node {
        final byte[] text;
        final NameParts.Type type;
        final List<Node> children = new ArrayList<>(0);

        /** The keys that end here, and those that go on in a way for which there was no room. */
        @Nullable KindFigures ending;

        @Nullable KindFigures longer;

        Node(byte[] text, NameParts.Type type) {
            this.text = text;
            this.type = type;
        }
    }

    private final NameParts parts = new NameParts();
    private final Node root = new Node(new byte[0], NameParts.Type.WORD);
    private int nodes;

    synchronized KindFigures of(long key, int length) {
        parts.begin(key, length);
        Node node = root;
        int spread = 1;
        for (int depth = 0; parts.next(); depth++) {
            Node child = depth < DEPTH_MAX ? child(node, spread > SPREAD_MAX ? NODES_MAX / 2 : NODES_MAX) : null;
            if (child == null) {
                node.longer = node.longer == null ? new KindFigures() : node.longer;
                return node.longer;
            }
            spread = Math.min(spread * node.children.size(), NODES_MAX);
            node = child;
        }
        node.ending = node.ending == null ? new KindFigures() : node.ending;
        return node.ending;
    }

    /** Returns the node for the present part, or null if there is no room for it. */
    private @Nullable Node child(Node parent, int nodesMax) {
        Node found = find(parent);
        if (found == null && parts.type() == NameParts.Type.WORD && parent.children.size() >= WORDS_MAX) {
            parts.widen();
            found = find(parent);
        }
        if (found == null && nodes < nodesMax && parent.children.size() < CHILDREN_MAX) {
            found = new Node(parts.text(), parts.type());
            parent.children.add(found);
            nodes++;
        }
        return found;
    }

    private @Nullable Node find(Node parent) {
        for (int i = 0; i < parent.children.size(); i++) {
            Node child = parent.children.get(i);
            if (child.type == parts.type() && parts.hasText(child.text)) {
                return child;
            }
        }
        return null;
    }

    /** Returns all kinds, none of them as shielded. Several may have the same pattern. */
    synchronized List<KeyKind> list() {
        List<KeyKind> kinds = new ArrayList<>();
        collect(root, "", false, kinds);
        return kinds;
    }

    /** @param isOpen whether the pattern ends in an identifier. Identifiers that follow each other share one star */
    private static void collect(Node node, String pattern, boolean isOpen, List<KeyKind> kinds) {
        String stem = isOpen ? pattern.substring(0, pattern.length() - 1) : pattern;
        add(node.type == NameParts.Type.NUMBER ? stem + KeyKind.NUMBER : pattern, node.ending, kinds);
        add(stem + "*", node.longer, kinds);
        for (Node child : node.children) {
            boolean isWord = child.type == NameParts.Type.WORD;
            String below =
                    isWord ? pattern + quoted(child.text) : isOpen ? pattern : pattern + quoted(child.text) + "*";
            collect(child, below, !isWord, kinds);
        }
    }

    private static void add(String pattern, @Nullable KindFigures figures, List<KeyKind> kinds) {
        Map<KindCounter, Long> signs = figures == null ? Map.of() : figures.signs();
        if (!signs.isEmpty()) {
            kinds.add(new KeyKind(pattern, false, signs));
        }
    }

    private static String quoted(byte[] text) {
        StringBuilder pattern = new StringBuilder();
        for (char c : new String(text, StandardCharsets.UTF_8).toCharArray()) {
            pattern.append("*?[]\\".indexOf(c) >= 0 ? "\\" : "").append(c == NameParts.ANY ? '?' : c);
        }
        return pattern.toString();
    }
}
