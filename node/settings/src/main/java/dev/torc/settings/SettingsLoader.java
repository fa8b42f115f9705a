package dev.torc.settings;

import dev.torc.protocol.text.QuotedWords;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.IntFunction;
import java.util.function.Predicate;

/** Reads the lines of redis.conf into the settings as Redis does, and notes those that have no effect. */
final class SettingsLoader {
    /** How deep files may include others. Redis follows a file that includes itself until it crashes. */
    private static final int MOST_NESTED_INCLUDES = 16;

    /** Names of former settings, which Redis ignores if they have one argument. */
    private static final Set<String> FORGOTTEN =
            Set.of("list-max-ziplist-entries", "list-max-ziplist-value", "lua-replicate-commands");

    static final Set<String> DIRECTIVES = Set.of("include", "rename-command", "user", "loadmodule", "sentinel");

    private final List<String> users = new ArrayList<>();
    private final Settings settings;
    private final Includes includes;
    private final RenamedCommands renamed;
    private final Set<Setting<?>> withoutEffect = new LinkedHashSet<>();
    private final Set<String> directivesWithoutEffect = new LinkedHashSet<>();
    private final List<String> problems = new ArrayList<>();
    private boolean hasModuleSetting;
    private int depth;

    SettingsLoader(Settings settings, Includes includes, Predicate<String> isCommand) {
        this.settings = settings;
        this.includes = includes;
        renamed = new RenamedCommands(isCommand);
    }

    /** Reads a text with all that it includes, then the options of the command line; see {@link Settings#load}. */
    void load(String text, String options) {
        read(text, number -> "Line " + number + ": ");
        read(options, _ -> "--");
        if (!problems.isEmpty()) {
            throw SettingsException.ofLines(problems);
        }
        if (settings.tls.cluster.isOn() && !settings.tls.replication.isOn()) {
            throw new SettingsException(
                    "tls-cluster yes needs tls-replication yes, which encrypts all links between nodes");
        }
        if (settings.cluster.enabled.isOn() && !settings.replication.replicaOf.isDefault()) {
            throw new SettingsException(
                    "replicaof and cluster-enabled exclude each other: a cluster chooses its replicas itself");
        }
        if (settings.cluster.enabled.isOn() && settings.cluster.managers.isDefault()) {
            throw new SettingsException("cluster-enabled yes needs cluster-managers, because a Torc cluster has"
                    + " managers instead of a cluster bus. Remove the setting to run a standalone server");
        }
        if (hasModuleSetting && !directivesWithoutEffect.contains("loadmodule")) {
            throw new SettingsException("there are settings of a module, but no loadmodule line");
        }
    }

    Map<String, String> renamedCommands() {
        return renamed.names();
    }

    /** @param place gives what stands before a wrong line of this number */
    private void read(String text, IntFunction<String> place) {
        if (++depth > MOST_NESTED_INCLUDES) {
            throw new SettingsException("include is nested deeper than " + MOST_NESTED_INCLUDES + " files");
        }
        int number = 0;
        for (String each : ConfigText.lines(text)) {
            String line = each;
            number++;
            if (!ConfigText.isBlankOrComment(line)) {
                try {
                    int nul = line.indexOf('\0');
                    if (nul >= 0) {
                        line = line.substring(0, nul);
                        throw new InvalidValueException("a NUL byte follows this (expected: text, as ASCII or UTF-8)");
                    }
                    readLine(line);
                } catch (InvalidValueException e) {
                    problems.add(place.apply(number) + line + "\n" + e.reason());
                }
            }
        }
        depth--;
    }

    private void readLine(String line) throws InvalidValueException {
        List<String> words = QuotedWords.split(line);
        if (words == null) {
            throw new InvalidValueException("a quote is unterminated, or is not followed by a space");
        }
        if (words.isEmpty()) {
            return;
        }
        String name = ConfigText.lowerCase(words.getFirst());
        Setting<?> setting = settings.find(name);
        if (setting == null) {
            direct(name, words);
            return;
        }
        setting.load(words.subList(1, words.size()));
        if (setting.use().isWithoutEffect()) {
            withoutEffect.add(setting);
        }
    }

    private void direct(String name, List<String> words) throws InvalidValueException {
        int count = words.size();
        if (FORGOTTEN.contains(name) && count == 2) {
            directivesWithoutEffect.add(name);
        } else if (name.equals("include") && count == 2) {
            for (String file : includes.matching(fromDirectory(words.get(1)))) {
                read(includes.read(file), number -> file + ": Line " + number + ": ");
            }
        } else if (name.equals("rename-command") && count == 3) {
            renamed.rename(words.get(1), words.get(2));
        } else if (name.equals("user") && count >= 2) {
            users.add(String.join(" ", words));
        } else if (name.equals("loadmodule") && count >= 2) {
            directivesWithoutEffect.add(name);
        } else if (name.startsWith(SearchSettings.PREFIX) && count >= 2) {
            directivesWithoutEffect.add(name);
        } else if (name.indexOf('.') >= 0) {
            if (count < 2) {
                throw new InvalidValueException("a value is missing");
            }
            hasModuleSetting = true;
        } else if (name.equals("sentinel")) {
            throw new InvalidValueException("Torc cannot run as a Sentinel");
        } else if (FORGOTTEN.contains(name) || DIRECTIVES.contains(name) || name.isEmpty()) {
            throw new InvalidValueException("wrong number of values");
        } else {
            int equals = name.indexOf('=');
            String nearest = NearestName.of(equals > 0 ? name.substring(0, equals) : name, knownNames());
            String hint = equals > 0 ? "; a space separates it from its value" : "";
            throw new InvalidValueException("there is no setting '" + name + "'"
                    + (nearest.isEmpty() ? "" : " (the nearest is '" + nearest + "'" + hint + ")"));
        }
    }

    /** Returns the lines that declare users, {@code user} included. */
    List<String> users() {
        return users;
    }

    private Set<String> knownNames() {
        Set<String> names = new TreeSet<>(settings.names());
        names.addAll(DIRECTIVES);
        return names;
    }

    /** Resolves the path of an include against {@code dir} if a line above has set that, as Redis does. */
    private String fromDirectory(String path) {
        DirectorySetting directory = settings.persistence.directory;
        return path.startsWith("/") || directory.isDefault() ? path : directory.value() + "/" + path;
    }

    /**
     * Returns one line for each setting that was given a value and has no effect. Those at their defaults share one
     * line.
     */
    List<String> warnings() {
        List<String> warnings = new ArrayList<>();
        List<String> atDefault = new ArrayList<>();
        for (Setting<?> setting : withoutEffect) {
            if (setting.isDefault()) {
                atDefault.add(setting.name());
            } else {
                warnings.add(warning(setting.name()));
            }
        }
        for (String directive : directivesWithoutEffect) {
            warnings.add(warning(directive));
        }
        if (!atDefault.isEmpty()) {
            warnings.add("Settings accepted without effect, at their defaults: " + String.join(", ", atDefault));
        }
        return warnings;
    }

    private static String warning(String name) {
        return "Setting '" + name + "' is accepted without effect: Torc does not "
                + (name.equals("loadmodule") ? "load modules" : "need it");
    }
}
