package dev.torc.settings;

import dev.torc.protocol.text.QuotedWords;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.jspecify.annotations.Nullable;

/**
 * One setting: its name and rules, its current value, and its listeners. Readers keep the object and ask it; a read is
 * one volatile load. Only {@link Settings} stores values.
 *
 * @param <V> the value's type, immutable
 */
public abstract class Setting<V> {
    /** Hears of new values after they were stored. */
    @FunctionalInterface
    public interface Listener {
        /**
         * Applies the new value, which the setting already has. Called under the registry's lock, so it must be brief.
         *
         * @return null if it took effect. Otherwise the reason, as the client reads it: then every value of the same
         *     CONFIG SET is put back, and the listeners already called are called again to apply the old values
         */
        @Nullable String changed();
    }

    private final Spec spec;
    private volatile V defaultValue;
    private final List<Listener> listeners = new CopyOnWriteArrayList<>();
    private volatile V value;

    /** Whether a file or the command line gave the value. */
    private boolean given;

    Setting(Spec spec, V defaultValue) {
        this.spec = spec;
        this.defaultValue = defaultValue;
        this.value = defaultValue;
    }

    public final String name() {
        return spec.name();
    }

    public final @Nullable String alias() {
        return spec.alias().isEmpty() ? null : spec.alias();
    }

    public final Use use() {
        return spec.use();
    }

    final Spec spec() {
        return spec;
    }

    public final V value() {
        return value;
    }

    public final V defaultValue() {
        return defaultValue;
    }

    public final boolean isDefault() {
        return value.equals(defaultValue);
    }

    final boolean isGiven() {
        return given;
    }

    /** Replaces the default by one that fits this machine. A value that was given stays. */
    final void changeDefault(V to) {
        defaultValue = to;
        if (!given) {
            store(to);
        }
    }

    /** Sets the default that {@link #isDefault} compares with; the value stays. */
    final void compareWithDefault(V to) {
        defaultValue = to;
    }

    /** Takes the value and default of the same setting in another registry. No listener is called. */
    @SuppressWarnings("unchecked") // settings with one name have one type
    final void copyFrom(Setting<?> twin) {
        defaultValue = (V) twin.defaultValue;
        given = twin.given;
        store((V) twin.value);
    }

    /** Returns the value as CONFIG GET shows it. */
    public final String text() {
        return text(value);
    }

    /**
     * Adds a listener. One that is added to several settings is called once for each CONFIG SET that changes any of
     * them, or that names one whose files are to be read again.
     */
    public final void onChange(Listener listener) {
        listeners.add(listener);
    }

    final List<Listener> listeners() {
        return listeners;
    }

    void store(V newValue) {
        value = newValue;
    }

    /** Parses and stores a value from CONFIG SET. */
    final void set(String text) throws InvalidValueException {
        store(supported(parse(takesManyWords() ? ConfigText.splitAtSpaces(text) : List.of(text))));
    }

    /** Parses and stores the words behind the name in a line of a file; {@code save "60 1"} is {@code save 60 1}. */
    final void load(List<String> words) throws InvalidValueException {
        if (!takesManyWords() && words.size() != 1) {
            throw new InvalidValueException("wrong number of arguments");
        }
        boolean inOne =
                takesManyWords() && words.size() == 1 && !words.getFirst().isEmpty();
        List<String> split = inOne ? QuotedWords.split(words.getFirst()) : words;
        if (split == null) {
            throw new InvalidValueException("unbalanced quotes");
        }
        store(supported(parseLoaded(split)));
        given = true;
    }

    private V supported(V parsed) throws InvalidValueException {
        if (use() == Use.UNSUPPORTED && !parsed.equals(defaultValue)) {
            throw new InvalidValueException(
                    "Torc does not support this value. Remove the setting, or use " + defaultInFile());
        }
        return parsed;
    }

    /** Whether a line of a file has several words for one value. CONFIG SET then splits its text at spaces. */
    boolean takesManyWords() {
        return false;
    }

    /** Parses a line of a file, for settings whose lines add up. */
    V parseLoaded(List<String> words) throws InvalidValueException {
        return parse(words);
    }

    abstract V parse(List<String> words) throws InvalidValueException;

    abstract String text(V shown);

    /** Returns the words that restore the default in a file, for settings that {@link #rewrite} leaves out then. */
    String defaultInFile() {
        return QuotedWords.quote(text(defaultValue));
    }

    /** Returns the text with which CONFIG SET restores the value, even where CONFIG GET hides a part of it. */
    public String exactText() {
        return text();
    }

    /** Writes this setting's lines into a rewritten file. */
    void rewrite(Rewriter rewriter) {
        rewriter.line(name(), text(), !isDefault());
    }
}
