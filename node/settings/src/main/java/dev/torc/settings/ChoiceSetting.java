package dev.torc.settings;

import java.util.ArrayList;
import java.util.List;

/** One or several words out of a fixed list. Read in any case, shown as listed. */
public sealed class ChoiceSetting extends Setting<List<String>> permits SlotStatsSetting {
    private final List<String> choices;
    private final boolean combining;
    private String synonym = "";
    private String meant = "";

    /**
     * @param choices the words, in the order in which error messages list them
     * @param combining whether several words may be given; the first listed then stands for none of the others
     */
    ChoiceSetting(Spec spec, boolean combining, String defaultValue, String... choices) {
        super(spec, List.of(defaultValue));
        this.choices = List.of(choices);
        this.combining = combining;
    }

    /** Adds a word that means the same as another and is shown as that one. */
    ChoiceSetting withSynonym(String word, String otherWord) {
        synonym = word;
        meant = otherWord;
        return this;
    }

    /** Returns the chosen word, or the first if there are several. */
    public String choice() {
        return value().getFirst();
    }

    public boolean is(String word) {
        return value().contains(word);
    }

    List<String> choices() {
        return choices;
    }

    @Override
    boolean takesManyWords() {
        return combining;
    }

    @Override
    List<String> parse(List<String> words) throws InvalidValueException {
        List<String> given = new ArrayList<>();
        for (String word : words) {
            String known = choices.stream()
                    .filter(choice -> ConfigText.lowerCase(choice).equals(ConfigText.lowerCase(word)))
                    .findFirst()
                    .orElseThrow(this::unknown);
            given.add(known.equals(synonym) ? meant : known);
        }
        if (given.isEmpty()) {
            throw unknown();
        }
        if (!combining) {
            return List.copyOf(given);
        }
        if (given.contains("save") && given.contains("nosave")) {
            throw new InvalidValueException("shutdown options SAVE and NOSAVE can't be used simultaneously");
        }
        List<String> none = List.of(choices.getFirst());
        List<String> inOrder = choices.stream()
                .filter(choice -> given.contains(choice) && !none.contains(choice))
                .toList();
        return inOrder.isEmpty() ? none : inOrder;
    }

    private InvalidValueException unknown() {
        return new InvalidValueException("argument(s) must be one of the following: " + String.join(", ", choices));
    }

    @Override
    String text(List<String> shown) {
        return String.join(" ", shown);
    }
}
