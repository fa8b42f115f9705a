package dev.torc.settings;

import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;

/**
 * Makes the text for CONFIG REWRITE, and loads it as the next start would. A text that gives other settings or users is
 * never returned. Included files stay as they are: a setting that they would change is written behind them.
 */
record ConfigRewrite(Settings running, Start start, String original) {
    /** What a start has besides the file's text; see {@link Settings#load}. */
    record Start(String workingDirectory, String options, Includes includes, Predicate<String> isCommand) {
        Settings load(String text, String withOptions) {
            Settings settings = new Settings(workingDirectory);
            settings.load(text, withOptions, includes, isCommand);
            return settings;
        }
    }

    /** See {@link Settings#rewrite(String, List, UnaryOperator)}. */
    String text(List<String> users, UnaryOperator<String> asListed) {
        List<String> own = withoutThoseElsewhere(users, asListed);
        String text = write(Set.of(), own);
        Set<String> overridden = differences(text);
        if (overridden.isEmpty()) {
            return text;
        }
        text = write(overridden, own);
        Set<String> wrong = differences(text);
        if (!wrong.isEmpty()) {
            throw new SettingsException("a file cannot hold the value of " + String.join(", ", wrong));
        }
        return text;
    }

    /** Leaves out the users of included files and options, because a start refuses a user that is declared twice. */
    private List<String> withoutThoseElsewhere(List<String> users, UnaryOperator<String> asListed) {
        Set<String> all = new HashSet<>(users);
        Set<String> elsewhere = new HashSet<>();
        for (String line :
                start.load(write(Set.of(), List.of()), start.options()).users()) {
            String listed = asListed.apply(line);
            if (!all.contains(listed) || !elsewhere.add(listed)) {
                throw new SettingsException("user '" + line.split(" ", 3)[1]
                        + "' stands in an included file or an option, and differs from the server's"
                        + " (expected: the same; change or remove it there)");
            }
        }
        return users.stream().filter(line -> !elsewhere.contains(line)).toList();
    }

    /** @param last names of the settings whose lines must stand at the end */
    private String write(Set<String> last, List<String> users) {
        Rewriter rewriter = new Rewriter(original, last, running);
        for (Setting<?> setting : running.all()) {
            setting.rewrite(rewriter);
            if (last.contains(setting.name()) && !rewriter.hasWritten(setting.name())) {
                rewriter.line(setting.name(), setting.defaultInFile(), true);
            }
        }
        for (String line : users) {
            rewriter.line("user", ConfigText.join(ConfigText.splitAtSpaces(line.substring("user ".length()))), true);
        }
        return rewriter.text();
    }

    /** Returns the names of the settings that have another value after a start with this text. */
    private Set<String> differences(String text) {
        Settings next = start.load(text, "");
        Set<String> names = new HashSet<>();
        for (Setting<?> setting : running.all()) {
            Setting<?> loaded = Objects.requireNonNull(next.find(setting.name()));
            // Some defaults depend on the machine, and the next start computes them again.
            boolean bothDefault = setting.isDefault() && !loaded.isGiven();
            if (!bothDefault && !loaded.text().equals(setting.text())) {
                names.add(setting.name());
            }
        }
        return names;
    }
}
