package dev.torc.member.definitions;

import dev.torc.commands.call.environment.Definitions.Subject;
import dev.torc.topology.Coordination.Change;
import dev.torc.topology.Coordination.Outcome;
import dev.torc.topology.Coordination.Versioned;
import dev.torc.topology.MalformedException;
import dev.torc.topology.Paths;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.LongSupplier;

/**
 * Reads and changes the definitions in the coordination tree. Not thread-safe.
 *
 * <p>A change replaces the {@link Head}. If the head would get too long, the writer first creates the parts of a new
 * base. They count from the commit of the head that names them, which also deletes all other parts.
 */
final class DefinitionTree {
    /** A change that may have been made, or may still be. */
    static final class UncertainException extends IOException {
        UncertainException() {
            super("the connection to the managers was lost during the change");
        }
    }

    private static final int HEAD_BYTES_MAX = 16 << 10;

    /** ZooKeeper takes less than 1 MB in one request. */
    private static final int PART_BYTES = 512 << 10;

    /** Commands have lower limits. This one holds for what shards and nodes' files bring along, too. */
    private static final int PARTS_MAX = 64;

    private static final int WRITERS_MAX = 32;
    private static final int DELETIONS_MAX = 1_000;

    private final WaitingCoordination tree;
    private final LongSupplier random;
    private Edition known = Edition.NONE;

    DefinitionTree(WaitingCoordination tree, LongSupplier random) {
        this.tree = tree;
        this.random = random;
    }

    private String newWord() {
        return Long.toHexString(random.getAsLong());
    }

    /** Returns the edition that was read or written last. */
    Edition known() {
        return known;
    }

    /** Reads the definitions, and creates them if the cluster has none. The first result is never outdated. */
    Edition read() throws IOException {
        while (true) {
            Versioned found = tree.read(Paths.DEFINITIONS);
            if (found == null) {
                tree.tryCommit(new Change.Create(
                        Paths.DEFINITIONS, Head.first(newWord()).encode()));
                continue;
            }
            // A manager may lag behind the others. A commit goes through their majority.
            boolean isDoubtful = known.version() < 0 || found.version() < known.version();
            if (isDoubtful && !isNewest(found.version())) {
                continue;
            }
            try {
                if (adopt(found)) {
                    return known;
                }
            } catch (MalformedException e) {
                throw new IOException("the managers have " + e.getMessage(), e);
            }
        }
    }

    /** Returns whether {@link #known} is the newest edition. */
    boolean isCurrent() throws IOException {
        return isNewest(known.version());
    }

    private boolean isNewest(int version) throws IOException {
        return tree.tryCommit(new Change.Check(Paths.DEFINITIONS, version));
    }

    /** Returns false if the head's base has been replaced meanwhile. */
    private boolean adopt(Versioned found) throws IOException {
        Head head = Head.decode(found.value());
        Map<Subject, String> base = known.base();
        if (!head.base().equals(known.head().base())) {
            StringBuilder text = new StringBuilder();
            for (int i = 0; i < head.parts(); i++) {
                Versioned part = tree.read(part(head.base(), i));
                if (part == null && isNewest(found.version())) {
                    throw new MalformedException("definitions without " + part(head.base(), i));
                }
                if (part == null) {
                    return false;
                }
                text.append(new String(part.value(), StandardCharsets.ISO_8859_1));
            }
            base = Entries.decode(text.toString());
        }
        known = new Edition(found.version(), head, base);
        return true;
    }

    private static String part(String base, int index) {
        return Paths.DEFINITIONS + "/" + base + "-" + index;
    }

    /**
     * Changes the edition that was read last. If that changes nothing, only checks that it is the newest.
     *
     * @param completes whether all shards have handed in their notes with this change
     * @return false if another node was faster, so that nothing was changed
     * @throws UncertainException if the outcome is unknown; after any other IOException nothing was changed
     */
    boolean change(Map<Subject, String> changes, boolean completes, Deadline deadline) throws IOException {
        Head old = known.head();
        Map<Subject, String> since = new LinkedHashMap<>(old.changes());
        changes.forEach((key, text) -> {
            if (!text.equals(known.get(key))) {
                since.put(key, text);
            }
        });
        boolean isComplete = completes || old.isComplete();
        if (since.equals(old.changes()) && isComplete == old.isComplete()) {
            return isCurrent();
        }
        Head head =
                new Head(old.origin(), old.count() + 1, isComplete, old.base(), old.parts(), nextWriters(old), since);
        return head.encode().length <= HEAD_BYTES_MAX
                ? commit(head, known.base(), List.of(), deadline)
                : commitAsBase(head, Edition.merged(known.base(), since), deadline);
    }

    /**
     * Replaces the edition that was read last with a node's own. The count stays, so that a still newer one wins.
     *
     * @return false if the managers have another edition by now, so that nothing was changed
     */
    boolean replaceWith(Edition own, Deadline deadline) throws IOException {
        Head old = own.head();
        Head head = new Head(old.origin(), old.count(), true, old.base(), old.parts(), nextWriters(old), Map.of());
        return commitAsBase(head, own.all(), deadline);
    }

    private List<String> nextWriters(Head old) {
        List<String> writers = new ArrayList<>(old.writers());
        writers.add(newWord());
        writers.subList(0, Math.max(0, writers.size() - WRITERS_MAX)).clear();
        return writers;
    }

    private boolean commitAsBase(Head whole, Map<Subject, String> base, Deadline deadline) throws IOException {
        byte[] bytes = Entries.encode(base).getBytes(StandardCharsets.ISO_8859_1);
        int parts = Math.ceilDiv(bytes.length, PART_BYTES);
        if (parts > PARTS_MAX) {
            throw new IOException("users and functions of " + bytes.length + " bytes (expected: at most 32 MB)");
        }
        // Whoever has created one of these parts has read this version or an older one, and cannot win after us.
        List<Change> deletions = tree.children(Paths.DEFINITIONS).stream()
                .limit(DELETIONS_MAX)
                .<Change>map(name -> new Change.Delete(Paths.DEFINITIONS + "/" + name, 0))
                .toList();
        String name = whole.writers().getLast();
        for (int i = 0; i < parts; i++) {
            byte[] part = Arrays.copyOfRange(bytes, i * PART_BYTES, Math.min(bytes.length, (i + 1) * PART_BYTES));
            Change create = new Change.Create(part(name, i), part);
            if (!tree.tryCommit(new Change.Check(Paths.DEFINITIONS, known.version()), create)) {
                return false;
            }
        }
        Head head = new Head(whole.origin(), whole.count(), whole.isComplete(), name, parts, whole.writers(), Map.of());
        return commit(head, base, deletions, deadline);
    }

    private boolean commit(Head head, Map<Subject, String> base, List<Change> more, Deadline deadline)
            throws IOException {
        List<Change> changes = new ArrayList<>(more);
        changes.add(new Change.Put(Paths.DEFINITIONS, head.encode(), known.version()));
        Outcome outcome = tree.commit(changes);
        if (outcome == Outcome.UNAVAILABLE) {
            throw WaitingCoordination.away();
        }
        boolean isDone = outcome == Outcome.UNKNOWN ? settle(changes, head, deadline) : outcome == Outcome.DONE;
        if (isDone) {
            known = new Edition(known.version() + 1, head, base);
        }
        return isDone;
    }

    /** Repeats a commit whose answer was lost, which cannot happen twice. Returns whether it has happened. */
    private boolean settle(List<Change> changes, Head head, Deadline deadline) throws UncertainException {
        do {
            try {
                if (tree.tryCommit(changes.toArray(Change[]::new))) {
                    return true;
                }
                Versioned found = tree.read(Paths.DEFINITIONS);
                if (found == null || found.version() - known.version() > WRITERS_MAX) {
                    break;
                }
                return Head.decode(found.value())
                        .writers()
                        .contains(head.writers().getLast());
            } catch (IOException | MalformedException e) {
                // The managers may be back before the deadline.
            }
        } while (deadline.pause());
        throw new UncertainException();
    }
}
