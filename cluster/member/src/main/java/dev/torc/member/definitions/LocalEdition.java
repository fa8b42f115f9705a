package dev.torc.member.definitions;

import dev.torc.commands.call.ServerState;
import dev.torc.commands.call.environment.Definitions.Subject;
import dev.torc.commands.feature.scripting.Libraries;
import dev.torc.commands.feature.search.StoredIndexes;
import dev.torc.commands.feature.server.StoredSettings;
import dev.torc.commands.feature.shield.Shield;
import dev.torc.commands.feature.users.ClusterUsers;
import dev.torc.commands.feature.users.Users;
import dev.torc.store.notes.Notes;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The definitions that this node's clients see. They are the managers' if those are complete. Otherwise they are the
 * copy on the disk, and without a copy the shard's notes. Other threads may only call {@link #shown}.
 */
final class LocalEdition {
    private final ServerState server;
    private final StoredEdition file;
    private final DefinitionNotes notes;
    private final @Nullable Edition copy;
    private final ShardMemory memory;

    /** The edition whose settings are in force. Unlike users, they apply from the copy before any data is loaded. */
    private Edition configured = Edition.NONE;

    private volatile Edition shown = Edition.NONE;
    private @Nullable List<Notes.Note> shownNotes;

    LocalEdition(ServerState server, Path directory, ShardMemory memory) {
        this.server = server;
        this.file = new StoredEdition(directory, server.log());
        this.notes = new DefinitionNotes(server.keyspace(), server.log());
        this.copy = file.read();
        this.memory = memory;
        if (copy != null) {
            configure(copy);
        }
    }

    ShardMemory memory() {
        return memory;
    }

    private void configure(Edition edition) {
        StoredSettings.of(server).take(edition.changesSince(configured));
        memory.apply(edition);
        configured = edition;
    }

    Edition shown() {
        return shown;
    }

    /** Returns this node's complete edition if it is a later one than the managers', or else null. */
    @Nullable Edition newerThan(Head theirs) {
        Edition own = shown.head().isComplete() ? shown : copy;
        if (own == null || !own.head().origin().equals(theirs.origin())) {
            return null;
        }
        return own.head().count() > theirs.count() || !theirs.isComplete() ? own : null;
    }

    /** Shows a complete edition of the managers, and stores it. */
    void adopt(Edition edition) {
        if (!edition.isSameAs(shown)) {
            show(edition);
            file.write(edition);
        }
    }

    /** Shows the copy on the disk, unless the managers have told something. Returns false if there is neither. */
    boolean fallBack() {
        if (copy != null && !shown.head().isComplete()) {
            show(copy);
        }
        return shown.head().isComplete();
    }

    /** Returns the server's notes, or null if they are shown already. */
    @SuppressWarnings("ReferenceEquality") // each change of the notes makes another list
    @Nullable List<Notes.Note> newNotes() {
        List<Notes.Note> now = server.keyspace().notes().all();
        return now == shownNotes ? null : now;
    }

    /** Shows what a whole shard's notes say. */
    void show(List<Notes.Note> all) {
        shownNotes = all;
        show(Edition.of(DefinitionNotes.read(all)));
    }

    private void show(Edition edition) {
        Map<Subject, String> changes = edition.changesSince(shown);
        ClusterUsers.of(server).take(changes);
        if (edition.head().isComplete()) {
            Map<Subject, String> news = shown.head().isComplete() ? changes : edition.all();
            Libraries.of(server).take(news);
            Shield.of(server).store().take(news);
            StoredIndexes.of(server).take(news);
            notes.take(news);
            configure(edition);
        }
        shown = edition;
        Users.of(server).gate().open();
    }

    /** Repeats the shown edition in the notes. Only for a primary. */
    void repeatInNotes() {
        notes.repeat(shown);
    }
}
