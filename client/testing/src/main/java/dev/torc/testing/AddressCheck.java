package dev.torc.testing;

import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.BeanWrapper;
import org.springframework.beans.BeanWrapperImpl;
import org.springframework.beans.factory.BeanFactoryUtils;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.beans.factory.config.InstantiationAwareBeanPostProcessor;
import org.springframework.context.ApplicationContext;
import org.springframework.util.StringUtils;

/**
 * The last line of defence behind {@link ConnectionProperties}: fails the context if a bound setting or a placeholder
 * names another server. It looks only at results, so it also covers sources that cannot be filtered.
 */
final class AddressCheck implements InstantiationAwareBeanPostProcessor {
    /** Spring Boot names a bean of bound settings after its prefix and class. */
    private static final Pattern SETTINGS =
            Pattern.compile("(spring\\.data\\.redis|torc)-(org\\.springframework|dev\\.torc)\\..*");

    private static final Map<String, List<String>> ADDRESSES = Map.of(
            "spring.data.redis",
                    List.of("url", "host", "port", "cluster.nodes", "sentinel.nodes", "masterreplica.nodes"),
            "torc", List.of("uris", "nextRegions"));

    private final ConfigurableListableBeanFactory beans;
    private final ConnectionProperties expected;
    private volatile boolean placeholdersChecked;

    AddressCheck(ConfigurableListableBeanFactory beans, ConnectionProperties expected) {
        this.beans = beans;
        this.expected = expected;
    }

    /** Checks a parent context that started without a test server. */
    static void requireNoSettingsIn(ApplicationContext parent) {
        if (Arrays.stream(BeanFactoryUtils.beanNamesIncludingAncestors(parent)).anyMatch(SETTINGS.asMatchPredicate())) {
            throw new IllegalStateException("A parent context has the application's own connection settings."
                    + " Move @WithTorc to the class that declares that level of the @ContextHierarchy");
        }
    }

    /** Checks placeholders before the first ordinary bean, when all configurers have run. */
    @Override
    public @Nullable Object postProcessBeforeInstantiation(Class<?> type, String name) {
        if (!placeholdersChecked && beans.isConfigurationFrozen()) {
            ADDRESSES.forEach((prefix, keys) -> keys.forEach(key -> checkPlaceholder(prefix + "." + key)));
            placeholdersChecked = true;
        }
        return null;
    }

    private void checkPlaceholder(String property) {
        String placeholder = "${" + property + ":}";
        try {
            String value = beans.resolveEmbeddedValue(placeholder);
            if (!placeholder.equals(value)) {
                check(property, value);
            }
        } catch (IllegalArgumentException e) {
            // An unresolvable placeholder names no server.
        }
    }

    @Override
    public Object postProcessAfterInitialization(Object bean, String name) {
        Matcher settings = SETTINGS.matcher(name);
        if (settings.matches()) {
            BeanWrapper bound = new BeanWrapperImpl(bean);
            for (String key : ADDRESSES.getOrDefault(settings.group(1), List.of())) {
                if (bound.isReadableProperty(key)) {
                    check(settings.group(1) + "." + key, bound.getPropertyValue(key));
                }
            }
        }
        return bean;
    }

    /** The message omits the value, which may contain a password. */
    private void check(String property, @Nullable Object value) {
        String found = value instanceof List<?> list
                ? StringUtils.collectionToCommaDelimitedString(list)
                : Objects.toString(value, "");
        if (!found.isEmpty() && !found.equals(expected.valueOf(property))) {
            throw new IllegalStateException(
                    "@WithTorc cannot override " + property + ", so tests could reach another server."
                            + " Have the application read it from Spring's Environment, for example with @PropertySource");
        }
    }
}
