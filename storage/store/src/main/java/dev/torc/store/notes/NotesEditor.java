package dev.torc.store.notes;

/**
 * The only way to add, change or remove {@link Notes}. A keyspace keeps its editor private and hands out the notes, so
 * no change can bypass the journal.
 */
public final class NotesEditor {
    private final Notes notes = new Notes();
    private final TransactionNotes transactions = new TransactionNotes();

    /** Returns the notes that this editor changes. */
    public Notes notes() {
        return notes;
    }

    public TransactionNotes transactions() {
        return transactions;
    }

    /** Removes the open transactions, because other data is about to be loaded. */
    public void clearTransactions() {
        transactions.clear();
    }

    /**
     * Sets a text's number, and adds the text if it is new. 0 removes it. Returns false if there is no room for another
     * text or the text is too long.
     */
    public boolean put(int db, String text, long number) {
        return text.startsWith(TransactionNotes.WORD) ? transactions.apply(text) : notes.put(db, text, number);
    }
}
