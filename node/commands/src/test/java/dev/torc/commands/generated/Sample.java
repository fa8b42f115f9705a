package dev.torc.commands.generated;

import java.util.List;

/**
 * One generated command.
 *
 * @param isSpoilt whether its form departs from the spec, so that the roles of its words may be wrong
 */
record Sample(List<Word> words, boolean isSpoilt) {
    /** What a word was generated as. */
    enum Role {
        KEY,
        TOKEN,
        VALUE
    }

    record Word(String text, Role role) {}

    List<String> texts() {
        return words.stream().map(Word::text).toList();
    }

    List<String> texts(Role role) {
        return words.stream().filter(word -> word.role == role).map(Word::text).toList();
    }

    @Override
    public String toString() {
        return String.join(" ", texts());
    }
}
