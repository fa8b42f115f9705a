package dev.torc.store.notes;

import java.util.List;

/**
 * Keeps notes that hold for some seconds only. They travel like other {@link Notes}, in the journal, in copies and in
 * snapshots. Their number is 0, so a server that does not know them removes a note that it never had. Any thread may
 * call this, with partitions locked.
 */
public interface PassingNotes {
    /** Begins the text of each such note. */
    String WORD = Notes.PAST + "loads ";

    /** Takes a note that another server or an earlier process has written. */
    void repeat(int db, String text);

    /** Returns the notes that still hold. */
    List<Notes.Note> current();
}
