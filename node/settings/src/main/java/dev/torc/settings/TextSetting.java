package dev.torc.settings;

import dev.torc.protocol.text.QuotedWords;
import java.util.List;

/** Free text. The empty text means "not set", unless the default says otherwise. */
public final class TextSetting extends Setting<String> {
    enum Rule {
        ANY,
        /** A file's name without a path; may be empty. */
        FILE_NAME,
        /** A file's name without a path, not empty. Error messages call it "filename". */
        SOME_FILE_NAME,
        /** A file's name without a path, not empty. Error messages call it "dirname". */
        SOME_DIRECTORY_NAME,
        HOST_NAME,
        PROCESS_TITLE,
        /** A version such as 7.2.4; may be empty. */
        VERSION
    }

    private static final int HOST_NAME_LIMIT = 256;

    private final Rule rule;
    private final boolean unsetWhenEmpty;

    /** @param unsetWhenEmpty whether the empty text is no value, so that CONFIG REWRITE writes no line */
    TextSetting(Spec spec, String defaultValue, Rule rule, boolean unsetWhenEmpty) {
        super(spec, defaultValue);
        this.rule = rule;
        this.unsetWhenEmpty = unsetWhenEmpty;
    }

    public boolean isSet() {
        return !value().isEmpty();
    }

    /** Returns whether a text is a version of Redis: three numbers up to 99, with dots between them. */
    public static boolean isVersion(String text) {
        return text.matches("[0-9]{1,2}\\.[0-9]{1,2}\\.[0-9]{1,2}");
    }

    @Override
    String parse(List<String> words) throws InvalidValueException {
        String text = words.getFirst();
        switch (rule) {
            case ANY -> {}
            case FILE_NAME -> checkFileName(text, "filename");
            case SOME_FILE_NAME -> {
                checkNotEmpty(text);
                checkFileName(text, "filename");
            }
            case SOME_DIRECTORY_NAME -> {
                checkNotEmpty(text);
                checkFileName(text, "dirname");
            }
            case VERSION -> {
                if (!text.isEmpty() && !isVersion(text)) {
                    throw new InvalidValueException("not a version (expected: three numbers up to 99, such as 7.2.4)");
                }
            }
            case HOST_NAME -> checkHostName(text);
            case PROCESS_TITLE -> checkProcessTitle(text);
        }
        return text;
    }

    private void checkNotEmpty(String text) throws InvalidValueException {
        if (text.isEmpty()) {
            throw new InvalidValueException(name() + " can't be empty");
        }
    }

    private void checkFileName(String text, String kind) throws InvalidValueException {
        if (text.indexOf('/') >= 0 || text.indexOf('\\') >= 0) {
            throw new InvalidValueException(name() + " can't be a path, just a " + kind);
        }
    }

    /** A template is text with variables in braces. Two opening braces stand for one. The title must not be blank. */
    private static void checkProcessTitle(String template) throws InvalidValueException {
        String neverEmpty = "\\{(listen-addr|port|tls-port)}";
        String maybeEmpty = "\\{(title|server-mode|unixsocket|config-file)}";
        boolean isWellFormed = template.matches("([^{]|\\{\\{|" + neverEmpty + "|" + maybeEmpty + ")*+");
        if (!isWellFormed || template.matches("( |" + maybeEmpty + ")*+")) {
            throw new InvalidValueException("template format is invalid or contains unknown variables");
        }
    }

    private static void checkHostName(String text) throws InvalidValueException {
        if (text.length() >= HOST_NAME_LIMIT) {
            throw new InvalidValueException("Hostnames must be less than " + HOST_NAME_LIMIT + " characters");
        }
        if (!text.matches("[A-Za-z0-9.-]*")) {
            throw new InvalidValueException("Hostnames may only contain alphanumeric characters, hyphens or dots");
        }
    }

    @Override
    String text(String shown) {
        return shown;
    }

    @Override
    void rewrite(Rewriter rewriter) {
        if (isSet() || !unsetWhenEmpty) {
            rewriter.line(name(), QuotedWords.quote(value()), !isDefault());
        }
    }
}
