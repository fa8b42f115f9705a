package dev.torc.commands.call;

import dev.torc.commands.call.environment.ChangeResult;
import dev.torc.commands.call.environment.ChangeResult.Failure;
import dev.torc.commands.call.environment.Definitions;
import dev.torc.commands.call.environment.Definitions.Subject;
import dev.torc.store.Keyspace;
import dev.torc.store.notes.Notes.Note;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/**
 * The function libraries, the shield rules or the search indexes of a server, as texts by name. A single server
 * journals them as metadata records, so that restarts and replicas have them. A cluster shares them through its
 * {@link Definitions}. Cluster-wide settings are only shared, so their store is never {@linkplain #open opened}.
 *
 * <p>Thread-safe. The lock order is partitions, metadata records, this store, and last whatever the listener locks.
 */
public final class DefinitionStore {
    private record Journaled(Note note, String name, String text) {}

    private final Keyspace keyspace;
    private final DefinitionFormat format;
    private final UnaryOperator<String> noRoomError;
    private final Consumer<SortedMap<String, String>> listener;

    /**
     * By the record's text, oldest first. A merged dump may add a second record for a name, and the later one counts.
     */
    private final Map<String, Journaled> journaled = new LinkedHashMap<>();

    private volatile SortedMap<String, String> texts = Collections.emptySortedMap();
    private volatile boolean isShared;
    private boolean isChanging;

    /**
     * @param noRoomError returns the error for a name whose definition does not fit among the metadata records
     * @param listener gets all definitions after each change, before {@link #all} shows them
     */
    public DefinitionStore(
            Keyspace keyspace,
            DefinitionFormat format,
            UnaryOperator<String> noRoomError,
            Consumer<SortedMap<String, String>> listener) {
        this.keyspace = keyspace;
        this.format = format;
        this.noRoomError = noRoomError;
        this.listener = listener;
    }

    /** Starts to follow the metadata records. Call it once, when the listener is ready. */
    public void open() {
        keyspace.notes().listen(format.prefix(), this::noteChanged);
    }

    /** Returns an immutable map, which is the same object until the definitions change. */
    public SortedMap<String, String> all() {
        return texts;
    }

    /** Whether the definitions are a cluster's, so that the metadata records do not count. */
    public boolean isShared() {
        return isShared;
    }

    /** Applies changes of the cluster's definitions. From the first call on, the store {@link #isShared}. */
    public synchronized void take(Map<Subject, String> changes) {
        SortedMap<String, String> next = isShared ? new TreeMap<>(texts) : new TreeMap<>();
        isShared = true;
        changes.forEach((subject, text) -> {
            if (subject.kind() == format.kind()) {
                next.compute(subject.name(), (_, _) -> text.equals(Definitions.NONE) ? null : text);
            }
        });
        publish(next);
    }

    /**
     * Makes a change on this server and its replicas, or in its whole cluster, and replies. For handlers within
     * {@link ClusterChange#around}, with all partitions locked.
     */
    public void change(Call call, Definitions.Edit edit) {
        if (ClusterChange.isNeeded(call.server())) {
            ClusterChange.begin(call, edit);
        } else {
            changeLocally(edit).writeTo(call.reply());
        }
    }

    /** Journals a change completely or not at all. The caller has locked all partitions. */
    public ChangeResult changeLocally(Definitions.Edit edit) {
        Map<Subject, String> changes = new LinkedHashMap<>();
        ChangeResult result = edit.apply(changes);
        if (result instanceof Failure) {
            return result;
        }
        List<Note> added = new ArrayList<>();
        changes.forEach((subject, text) -> {
            if (!text.equals(Definitions.NONE)) {
                added.add(format.note(subject.name(), text));
            }
        });
        List<Note> replaced = beginChange(changes);
        try {
            removeExcept(replaced, added);
            for (Note note : added) {
                if (!write(note)) {
                    removeExcept(added, replaced);
                    replaced.forEach(this::write);
                    return new Failure(noRoomError.apply(format.name(note)));
                }
            }
            return result;
        } finally {
            endChange();
        }
    }

    /** A record that is about to be overwritten stays, because a replica would otherwise briefly lose it. */
    private void removeExcept(List<Note> removed, List<Note> overwritten) {
        Set<String> kept = overwritten.stream().map(Note::text).collect(Collectors.toSet());
        removed.stream()
                .filter(note -> !kept.contains(note.text()))
                .forEach(note -> keyspace.note(note.db(), note.text(), 0));
    }

    private boolean write(Note note) {
        return keyspace.note(note.db(), note.text(), note.number());
    }

    /** Hides the steps of a change from readers, and returns the records that it replaces. */
    private synchronized List<Note> beginChange(Map<Subject, String> changes) {
        isChanging = true;
        return journaled.values().stream()
                .filter(each -> changes.containsKey(new Subject(format.kind(), each.name)))
                .map(Journaled::note)
                .toList();
    }

    private synchronized void endChange() {
        isChanging = false;
        publishJournaled();
    }

    private synchronized void noteChanged(Note note) {
        if (note.number() == 0) {
            journaled.remove(note.text());
        } else {
            journaled.put(note.text(), new Journaled(note, format.name(note), format.text(note)));
        }
        publishJournaled();
    }

    private void publishJournaled() {
        if (!isShared && !isChanging) {
            SortedMap<String, String> next = new TreeMap<>();
            journaled.values().forEach(each -> next.put(each.name, each.text));
            publish(next);
        }
    }

    private void publish(SortedMap<String, String> next) {
        if (!next.equals(texts)) {
            listener.accept(next);
            texts = Collections.unmodifiableSortedMap(next);
        }
    }
}
