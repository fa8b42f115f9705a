package dev.torc.search.document;

import dev.torc.search.schema.Field;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The value of one entry. It is valid only while the entry's partition is locked. Expired fields are missing. */
public interface Value {
    /**
     * Copies the fields of the index.
     *
     * @throws SearchException if a field has a value of the wrong kind, which keeps the entry out of the index
     */
    Document document();

    /** Copies one field's vector into an array of its length. Returns false if the entry has no such vector. */
    boolean vector(Field field, float[] into);

    /**
     * Returns a hash's field, or what a JSONPath finds, as a reply has it. Returns null if there is nothing.
     *
     * @param dialect from 3 on, a path gives a JSON array of all that it finds
     */
    @Nullable String load(String identifier, int dialect);

    /** Returns names and values in turn: all fields of a hash, or {@code $} and the text of a JSON document. */
    List<String> loadAll(int dialect);
}
