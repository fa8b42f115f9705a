package dev.torc.settings;

import dev.torc.protocol.text.Glob;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * All settings of one server: those of Redis 8.8 and Valkey 9.1, and Torc's own.
 *
 * <p>Readers hold the settings they need ({@code settings.memory.maxMemory.longValue()} is a volatile read) and may
 * subscribe to changes. CONFIG's subcommands are {@link #get}, {@link #set} and {@link #rewrite}. At the start,
 * {@link #load} reads the file and the command line, made into one text by {@link CommandLine}.
 *
 * <p>Names are found in any case and by their older aliases. Texts are Latin-1 strings, a byte a character. Changes and
 * listings take a lock; reading a setting takes none.
 */
public final class Settings {
    public record Pair(String name, String value) {}

    /** One name of a setting, either its own or its alias. CONFIG SET takes the two for different settings. */
    private record Named(String name, Setting<?> setting) {}

    public final NetworkSettings network = new NetworkSettings();
    public final TlsSettings tls = new TlsSettings();
    public final SecuritySettings security = new SecuritySettings();
    public final MemorySettings memory = new MemorySettings();
    public final ServerSettings server = new ServerSettings();
    public final ObservabilitySettings observability = new ObservabilitySettings();
    public final PersistenceSettings persistence;
    public final ReplicationSettings replication = new ReplicationSettings();
    public final ClusterSettings cluster = new ClusterSettings();
    public final RegionSettings regions = new RegionSettings();
    public final DataTypeSettings dataTypes = new DataTypeSettings();
    public final ProducerSettings producers = new ProducerSettings();
    public final SearchSettings search = new SearchSettings();
    private final NewerServersSettings newerServers = new NewerServersSettings();
    public final ClusterOverrides overrides = new ClusterOverrides(this);

    private final List<SettingGroup> groups;
    private final Map<String, Named> byName = LinkedHashMap.newLinkedHashMap(300);
    private List<String> warnings = List.of();
    private Map<String, String> renamedCommands = Map.of();
    private List<String> users = List.of();
    private ConfigRewrite.Start start;

    /**
     * Creates settings at their defaults.
     *
     * @param workingDirectory the process's, absolute: the default of {@code dir}
     */
    public Settings(String workingDirectory) {
        start = new ConfigRewrite.Start(workingDirectory, "", _ -> "", _ -> true);
        persistence = new PersistenceSettings(workingDirectory);
        groups = List.of(
                network,
                tls,
                security,
                memory,
                server,
                observability,
                persistence,
                replication,
                cluster,
                regions,
                dataTypes,
                producers,
                search,
                newerServers);
        for (SettingGroup group : groups) {
            for (Setting<?> setting : group.settings()) {
                register(setting.name(), setting);
                String alias = setting.alias();
                if (alias != null) {
                    register(alias, setting);
                }
            }
        }
    }

    private void register(String name, Setting<?> setting) {
        if (byName.put(name, new Named(name, setting)) != null) {
            throw new IllegalStateException("two settings are called " + name);
        }
    }

    /** Returns the chapters of the manual. */
    public List<SettingGroup> groups() {
        return groups;
    }

    /** Returns all names in lower case, aliases included. */
    public Set<String> names() {
        return Collections.unmodifiableSet(byName.keySet());
    }

    /** Finds a setting by its name or alias, in any case. */
    public @Nullable Setting<?> find(String name) {
        Named named = named(name);
        return named == null ? null : named.setting();
    }

    /** Whether logs must not show values of this name, so that the arguments of CONFIG SET are redacted. */
    public boolean isSensitive(String name) {
        Setting<?> setting = find(name);
        return setting != null && setting.spec().sensitive();
    }

    /**
     * Loads a file's text at the start; no listener is called.
     *
     * @param includes reads the files that the text includes
     * @param isCommand whether Torc or Redis has a command of this name, in lower case; for {@code rename-command}
     * @throws SettingsException with Redis's reports of all wrong lines; the settings must not be used then
     */
    public void load(String text, Includes includes, Predicate<String> isCommand) {
        load(text, "", includes, isCommand);
    }

    /**
     * Loads a text and then {@link CommandLine#options options}, which win over the text. Errors name them as options.
     */
    public synchronized void load(String text, String options, Includes includes, Predicate<String> isCommand) {
        SettingsLoader loader = new SettingsLoader(this, includes, isCommand);
        loader.load(text, options);
        start = new ConfigRewrite.Start(start.workingDirectory(), options, includes, isCommand);
        warnings = loader.warnings();
        renamedCommands = Map.copyOf(loader.renamedCommands());
        users = List.copyOf(loader.users());
    }

    /** Returns one line for the log about each loaded setting that has no effect. */
    public synchronized List<String> warnings() {
        return warnings;
    }

    /**
     * Returns the commands that {@code rename-command} has renamed: new names by the commands' own, both in lower case.
     * "" removes a command.
     */
    public synchronized Map<String, String> renamedCommands() {
        return renamedCommands;
    }

    /** Returns the lines that declare users, {@code user} included, as they were loaded. */
    public synchronized List<String> users() {
        return users;
    }

    /**
     * CONFIG GET: returns the settings that match any of the patterns, each name once. A name without {@code * ? [} is
     * found even if it is hidden, and is returned as it was spelled.
     */
    public synchronized List<Pair> get(List<String> patterns) {
        Map<String, Pair> matches = new LinkedHashMap<>();
        for (String pattern : patterns) {
            if (!isPattern(pattern)) {
                Named named = named(pattern);
                if (named != null) {
                    matches.putIfAbsent(
                            named.name(), new Pair(pattern, named.setting().text()));
                }
                continue;
            }
            for (Named named : byName.values()) {
                if (!named.setting().spec().hidden() && Glob.matches(pattern, named.name(), true)) {
                    matches.putIfAbsent(
                            named.name(), new Pair(named.name(), named.setting().text()));
                }
            }
        }
        return List.copyOf(matches.values());
    }

    /**
     * CONFIG SET: sets all of the values or none.
     *
     * @param arguments names and values by turns
     * @param localClient whether the client is on this machine, which some protected settings require
     * @return null when done; otherwise the error to reply with its code, and nothing has changed
     */
    public synchronized @Nullable String set(List<String> arguments, boolean localClient) {
        if (arguments.size() % 2 != 0) {
            return "ERR syntax error";
        }
        List<Named> targets = new ArrayList<>();
        for (int i = 0; i < arguments.size(); i += 2) {
            String name = arguments.get(i);
            Named named = named(name);
            if (named == null) {
                return "ERR Unknown option or number of arguments for CONFIG SET - '" + printable(name) + "'";
            }
            Spec spec = named.setting().spec();
            if (spec.immutable()) {
                return failure(name, "can't set immutable config");
            }
            if (spec.secured() && !maySetProtected(localClient)) {
                return failure(name, "can't set protected config");
            }
            if (targets.contains(named)) {
                return failure(name, "duplicate parameter");
            }
            targets.add(named);
        }
        return new Change().apply(targets, arguments);
    }

    private boolean maySetProtected(boolean localClient) {
        ChoiceSetting allowed = security.enableProtectedConfigs;
        return allowed.is("yes") || (allowed.is("local") && localClient);
    }

    /**
     * CONFIG REWRITE: returns the file's text with the current values.
     *
     * @param original the text as it is, "" for a file that does not exist yet
     */
    public synchronized String rewrite(String original) {
        return rewrite(original, users, UnaryOperator.identity());
    }

    /**
     * CONFIG REWRITE: returns the file's text with the current values and users.
     *
     * @param userLines the server's users, as ACL LIST shows them
     * @param asListed returns what ACL LIST would show for a line that declares a user
     * @throws SettingsException if no text would give the next start the same settings and users
     */
    public synchronized String rewrite(String original, List<String> userLines, UnaryOperator<String> asListed) {
        Settings own = overrides.forRewrite();
        own.memory.beforeRewrite();
        persistence.beforeRewrite(own.persistence);
        return new ConfigRewrite(own, start, original).text(userLines, asListed);
    }

    /** Returns a registry with the same values, but without listeners. */
    Settings copy() {
        Settings copy = new Settings(start.workingDirectory());
        all().forEach(setting -> copy.require(setting.name()).copyFrom(setting));
        return copy;
    }

    List<Setting<?>> all() {
        return groups.stream().flatMap(group -> group.settings().stream()).toList();
    }

    Setting<?> require(String name) {
        return Objects.requireNonNull(find(name), name);
    }

    /** Takes the named values from a {@link #copy}, like {@link #set}. */
    synchronized @Nullable String setFrom(Settings source, Collection<String> names) {
        Change change = new Change();
        names.forEach(name -> change.copy(require(name), source.require(name)));
        return change.commit();
    }

    private @Nullable Named named(String name) {
        String lowerCase = ConfigText.lowerCase(name);
        return byName.get(NewerServersSettings.RENAMED.getOrDefault(lowerCase, lowerCase));
    }

    private static boolean isPattern(String name) {
        return name.indexOf('*') >= 0 || name.indexOf('?') >= 0 || name.indexOf('[') >= 0;
    }

    private static String failure(String name, String reason) {
        return "ERR CONFIG SET failed (possibly related to argument '" + printable(name) + "') - " + printable(reason);
    }

    /** Replaces line breaks, because an error is one line. */
    private static String printable(String text) {
        return text.replace('\r', ' ').replace('\n', ' ');
    }

    private static final class Change {
        private final List<Runnable> undo = new ArrayList<>();

        /** Listeners to call, each with the name of the first setting that concerns it. */
        private final Map<Setting.Listener, String> listeners = new LinkedHashMap<>();

        @Nullable String apply(List<Named> targets, List<String> arguments) {
            for (int i = 0; i < targets.size(); i++) {
                Named named = targets.get(i);
                try {
                    set(named.setting(), named.name(), arguments.get(2 * i + 1));
                } catch (InvalidValueException e) {
                    undo();
                    return failure(named.name(), e.reason());
                }
            }
            return commit();
        }

        @Nullable String commit() {
            List<Setting.Listener> told = new ArrayList<>();
            for (Map.Entry<Setting.Listener, String> entry : listeners.entrySet()) {
                told.add(entry.getKey());
                String veto = entry.getKey().changed();
                if (veto != null) {
                    undo();
                    told.forEach(Setting.Listener::changed);
                    return failure(entry.getValue(), veto);
                }
            }
            return null;
        }

        private <V> void set(Setting<V> setting, String name, String text) throws InvalidValueException {
            V before = setting.value();
            setting.set(text);
            record(setting, name, before);
        }

        <V> void copy(Setting<V> setting, Setting<?> twin) {
            V before = setting.value();
            setting.copyFrom(twin);
            record(setting, setting.name(), before);
        }

        private <V> void record(Setting<V> setting, String name, V before) {
            undo.add(() -> setting.store(before));
            if (setting.spec().reread() || !before.equals(setting.value())) {
                for (Setting.Listener listener : setting.listeners()) {
                    listeners.putIfAbsent(listener, name);
                }
            }
        }

        /** Puts the old values back in reverse order, because one setting may have been set twice by its two names. */
        private void undo() {
            undo.reversed().forEach(Runnable::run);
        }
    }

    /** Whether links between nodes go to their TLS ports: by choice, or because a cluster's nodes have no others. */
    public boolean linksUseTlsPort() {
        return tls.replication.isOn()
                || cluster.managers.isSet() && network.port.intValue() == 0 && tls.port.intValue() != 0;
    }
}
