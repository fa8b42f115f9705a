package dev.torc.testing;

import java.lang.reflect.Method;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Properties;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.config.InstantiationAwareBeanPostProcessor;
import org.springframework.beans.factory.config.PlaceholderConfigurerSupport;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.EnumerablePropertySource;
import org.springframework.core.env.MapPropertySource;
import org.springframework.core.env.PropertySource;
import org.springframework.core.env.SystemEnvironmentPropertySource;
import org.springframework.test.util.ReflectionTestUtils;
import org.springframework.util.ReflectionUtils;
import org.springframework.util.StringUtils;

/**
 * Replaces an application's connection properties. Overriding them is not enough, because the mere presence of one such
 * as {@code sentinel.master} selects another topology, so they are hidden in every property source.
 */
final class ConnectionProperties implements InstantiationAwareBeanPostProcessor {
    private static final String SOURCE = "torcUnderTest";
    private static final List<String> PREFIXES = List.of("spring.data.redis.", "spring.redis.");

    /** Each dot stands for any separators or none, as in relaxed binding. */
    private static final String NAMES = "spring.(data.)?redis.(url|host|port|user.name|pass.word|data.base|ssl|cluster"
            + "|sentinel|master.replica|lettuce.read.from|redisson)|torc.(uris|next.regions)";

    private static final Predicate<String> CONNECTION = Pattern.compile(
                    "(?i)(" + NAMES.replace(".", "[\\W_]*") + ")([._\\[].*)?")
            .asMatchPredicate();

    /** These get a neutral value if the application sets them, so that its placeholders still resolve. */
    private static final Map<String, String> NEUTRAL =
            Map.of("username", "", "password", "", "database", "0", "ssl", "false", "ssl.enabled", "false");

    private final ConfigurableEnvironment environment;
    private final Map<String, Object> values = new ConcurrentHashMap<>();
    private final String variablePrefix;

    ConnectionProperties(ConfigurableEnvironment environment, boolean cluster, List<Resp> servers) {
        this.environment = environment;
        PropertySource<?> variables = environment.getPropertySources().get("systemEnvironment");
        variablePrefix = variables == null ? "" : Objects.toString(prefixOf(variables), "");
        String[] uris = servers.stream()
                .map(server -> "redis://127.0.0.1:" + server.port())
                .toArray(String[]::new);
        String password = servers.get(0).password();
        String encoded = URLEncoder.encode(password, StandardCharsets.UTF_8).replace("+", "%20");
        String login = password.isEmpty() ? "//" : "//default:" + encoded + "@";
        values.put("torc.uris", String.join(",", uris).replace("//", login));
        for (String prefix : PREFIXES) {
            values.put(prefix + "url", uris[0].replace("//", login));
            if (!password.isEmpty()) {
                values.put(prefix + "password", password);
            }
            values.put(prefix + "host", "127.0.0.1");
            values.put(prefix + "port", servers.get(0).port());
            if (cluster) {
                values.put(prefix + "cluster.nodes", String.join(",", uris).replace("redis://", ""));
                values.computeIfAbsent(prefix + "cluster.max-redirects", environment::getProperty);
            }
        }
        addNeutralValues(environment::containsProperty); // keeps those of a parent context
        environment.getPropertySources().addFirst(new MapPropertySource(SOURCE, values) {
            @Override
            public @Nullable Object getProperty(String name) {
                return valueOf(name);
            }
        });
        hideOthers();
    }

    /** Returns the test's value for any spelling of a property, such as {@code SPRING_DATA_REDIS_PORT}. */
    @Nullable String valueOf(String name) {
        String wanted = withoutSeparators(name);
        for (Map.Entry<String, Object> value : values.entrySet()) {
            if (wanted.equalsIgnoreCase(withoutSeparators(value.getKey()))
                    || wanted.equalsIgnoreCase(withoutSeparators(variablePrefix + value.getKey()))) {
                return value.getValue().toString();
            }
        }
        return null;
    }

    private static String withoutSeparators(String name) {
        return StringUtils.deleteAny(name, "._-");
    }

    private void addNeutralValues(Predicate<String> isSet) {
        NEUTRAL.forEach((name, none) -> {
            for (String prefix : PREFIXES) {
                if (isSet.test(prefix + name) || isSet.test(variablePrefix + "." + prefix + name)) {
                    values.putIfAbsent(prefix + name, none);
                }
            }
        });
    }

    /** A placeholder configurer's files bypass the environment, so this edits their contents before it applies them. */
    @Override
    public Object postProcessAfterInitialization(Object bean, String name) {
        if (bean instanceof PlaceholderConfigurerSupport configurer) {
            Properties local = Objects.requireNonNull(ReflectionTestUtils.invokeMethod(configurer, "mergeProperties"));
            addNeutralValues(local::containsKey);
            List<String> hidden = local.keySet().stream()
                    .map(Object::toString)
                    .filter(CONNECTION)
                    .toList();
            if (!hidden.isEmpty()) {
                hidden.forEach(key -> local.compute(key, (same, old) -> valueOf(key)));
                configurer.setLocations();
                configurer.setProperties(local);
            }
        }
        return bean;
    }

    /** Sources such as {@code @PropertySource} appear while the context starts, so this checks before each bean. */
    @Override
    public @Nullable Object postProcessBeforeInstantiation(Class<?> type, String name) {
        hideOthers();
        return null;
    }

    private synchronized void hideOthers() {
        for (PropertySource<?> source : environment.getPropertySources()) {
            if (needsFilter(source)) {
                addNeutralValues(source::containsProperty);
                environment.getPropertySources().replace(source.getName(), filter(source));
            }
        }
    }

    private static boolean needsFilter(PropertySource<?> source) {
        // Spring Boot's "configurationProperties" is a view of the other sources, and stubs are replaced later.
        return !(source instanceof Filtered || source instanceof PropertySource.StubPropertySource)
                && !List.of(SOURCE, "configurationProperties").contains(source.getName())
                && (!(source instanceof EnumerablePropertySource<?> listed)
                        || Arrays.stream(listed.getPropertyNames()).anyMatch(connectionIn(source)));
    }

    private static Predicate<String> connectionIn(PropertySource<?> source) {
        String prefix = prefixOf(source);
        if (prefix == null) {
            return CONNECTION;
        }
        Pattern start = Pattern.compile("(?i)^" + prefix.replaceAll("[\\W_]+", "[._-]*") + "[._-]");
        return CONNECTION.or(name -> CONNECTION.test(start.matcher(name).replaceFirst("")));
    }

    /** Returns the prefix from {@code setEnvironmentPrefix}. Its interface differs between Spring Boot's versions. */
    private static @Nullable String prefixOf(PropertySource<?> source) {
        Method getter = ReflectionUtils.findMethod(source.getClass(), "getPrefix");
        if (getter == null || !(source instanceof SystemEnvironmentPropertySource)) {
            return null;
        }
        ReflectionUtils.makeAccessible(getter);
        return (String) ReflectionUtils.invokeMethod(getter, source);
    }

    private static PropertySource<?> filterVariables(SystemEnvironmentPropertySource source) {
        Map<String, Object> kept = new HashMap<>(source.getSource());
        kept.keySet().removeIf(connectionIn(source));
        String prefix = prefixOf(source);
        try {
            return prefix == null
                    ? new SystemEnvironmentPropertySource(source.getName(), kept)
                    : ReflectionUtils.accessibleConstructor(source.getClass(), String.class, Map.class, String.class)
                            .newInstance(source.getName(), kept, prefix);
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException(
                    "@WithTorc cannot hide the Redis variables with the prefix '" + prefix + "'. Unset them for tests",
                    e);
        }
    }

    /** Keeps the kind of source, because that decides how Spring Boot maps names. */
    private static PropertySource<?> filter(PropertySource<?> source) {
        if (source instanceof SystemEnvironmentPropertySource variables) {
            return filterVariables(variables);
        }
        Filtered filtered = new Filtered(source);
        if (!(source instanceof EnumerablePropertySource<?> listed)) {
            return filtered;
        }
        // A new name, because Spring looks up its dynamic properties by name and expects its own class.
        return new EnumerablePropertySource<Object>(source.getName() + " #" + System.identityHashCode(source)) {
            @Override
            public String[] getPropertyNames() {
                return Arrays.stream(listed.getPropertyNames())
                        .filter(CONNECTION.negate())
                        .toArray(String[]::new);
            }

            @Override
            public @Nullable Object getProperty(String name) {
                return filtered.getProperty(name);
            }
        };
    }

    private static final class Filtered extends PropertySource<Object> {
        private final PropertySource<?> original;

        Filtered(PropertySource<?> original) {
            super(original.getName(), original.getSource());
            this.original = original;
        }

        @Override
        public @Nullable Object getProperty(String name) {
            return CONNECTION.test(name) ? null : original.getProperty(name);
        }
    }
}
