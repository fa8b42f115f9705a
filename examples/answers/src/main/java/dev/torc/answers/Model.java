package dev.torc.answers;

import java.sql.SQLException;
import java.util.List;

/** Writes answers. In an application this is a slow and costly call to a language model. */
interface Model {
    /** @param sources a tag for each row that the text was made from; at least one */
    record Answer(String text, List<String> sources) {}

    Answer answer(String question) throws SQLException;
}
