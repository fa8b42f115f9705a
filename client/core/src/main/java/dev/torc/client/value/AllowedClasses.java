package dev.torc.client.value;

import java.util.List;
import java.util.Set;
import tools.jackson.databind.DatabindContext;
import tools.jackson.databind.JavaType;
import tools.jackson.databind.jsontype.PolymorphicTypeValidator;

/**
 * The classes that a stored value may name: the JDK's plain values and collections, and those that the application
 * allows. Otherwise anybody who can write to the server could make this process create objects of any class, and some
 * are dangerous.
 */
final class AllowedClasses extends PolymorphicTypeValidator {
    private static final long serialVersionUID = 1;
    private static final List<String> PLAIN =
            List.of("java.lang.", "java.math.", "java.time.", "java.util.", "java.util.concurrent.atomic.");

    /** Classes of other packages that only hold a value. {@code URL} is not among them: comparing one asks DNS. */
    private static final Set<String> HARMLESS = Set.of(
            "java.io.File",
            "java.net.InetAddress",
            "java.net.URI",
            "java.nio.file.Path",
            "java.sql.Date",
            "java.sql.Time",
            "java.sql.Timestamp",
            "java.util.concurrent.ConcurrentHashMap",
            "java.util.concurrent.ConcurrentLinkedDeque",
            "java.util.concurrent.ConcurrentLinkedQueue",
            "java.util.concurrent.ConcurrentSkipListMap",
            "java.util.concurrent.ConcurrentSkipListSet",
            "java.util.concurrent.CopyOnWriteArrayList",
            "java.util.concurrent.CopyOnWriteArraySet",
            "java.util.regex.Pattern");

    private final List<String> beginnings;

    /** @param beginnings prefixes of the names of further classes */
    AllowedClasses(List<String> beginnings) {
        this.beginnings = beginnings;
    }

    @Override
    public Validity validateBaseType(DatabindContext context, JavaType baseType) {
        return Validity.INDETERMINATE;
    }

    @Override
    public Validity validateSubClassName(DatabindContext context, JavaType baseType, String className) {
        return isAllowed(className) ? Validity.ALLOWED : Validity.DENIED;
    }

    @Override
    public Validity validateSubType(DatabindContext context, JavaType baseType, JavaType subType) {
        return isAllowed(subType.getRawClass().getName()) ? Validity.ALLOWED : Validity.DENIED;
    }

    boolean isAllowed(String name) {
        int element = name.lastIndexOf('[') + 1;
        if (element > 0 && name.charAt(element) != 'L') {
            return true; // an array of numbers
        }
        String of = element > 0 ? name.substring(element + 1).replace(";", "") : name;
        return isPlain(of) || HARMLESS.contains(of) || beginnings.stream().anyMatch(of::startsWith);
    }

    /**
     * Returns whether a class is directly in a package of values and collections. Subpackages also have other classes.
     */
    private static boolean isPlain(String name) {
        return PLAIN.stream().anyMatch(plain -> name.startsWith(plain) && name.indexOf('.', plain.length()) < 0);
    }
}
