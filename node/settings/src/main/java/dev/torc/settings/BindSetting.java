package dev.torc.settings;

import java.util.List;

/**
 * {@code bind}: addresses to listen on. {@code *} and {@code ::*} stand for all; a minus before one makes it optional.
 */
public final class BindSetting extends WordsSetting<List<String>> {
    static final int MOST_ADDRESSES = 16;

    BindSetting(Spec spec, String... defaultValue) {
        super(spec, List.of(defaultValue));
    }

    @Override
    List<String> parse(List<String> words) throws InvalidValueException {
        if (words.size() > MOST_ADDRESSES) {
            throw new InvalidValueException("Too many bind addresses specified.");
        }
        return listed(words);
    }

    @Override
    List<String> words(List<String> shown) {
        return shown;
    }
}
