package dev.torc.commands.call;

import dev.torc.commands.call.environment.Definitions.Kind;
import dev.torc.store.notes.Notes.Note;
import java.util.function.UnaryOperator;

/** How the definitions of one kind are written as metadata records, see docs/format/journal.md. */
public sealed interface DefinitionFormat {
    Kind kind();

    /** Returns the word that the records of this kind begin with, followed by a space. */
    String prefix();

    String name(Note note);

    String text(Note note);

    Note note(String name, String text);

    /** The record holds the definition's text, which contains its name. */
    record Text(Kind kind, String prefix, UnaryOperator<String> nameInText) implements DefinitionFormat {
        @Override
        public String name(Note note) {
            return nameInText.apply(text(note));
        }

        @Override
        public String text(Note note) {
            return note.text().substring(prefix.length());
        }

        @Override
        public Note note(String name, String text) {
            return new Note(0, prefix + text, 1);
        }
    }

    /** The definition's text is a positive number. The record holds the name and that number. */
    record Numeric(Kind kind, String prefix) implements DefinitionFormat {
        @Override
        public String name(Note note) {
            return note.text().substring(prefix.length());
        }

        @Override
        public String text(Note note) {
            return Long.toString(note.number());
        }

        @Override
        public Note note(String name, String text) {
            return new Note(0, prefix + name, text.matches("[0-9]{1,18}") ? Long.parseLong(text) : 0);
        }
    }
}
