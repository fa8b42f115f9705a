package dev.torc.client.value;

import dev.torc.client.value.IgnoredProperties.Kept;
import java.lang.reflect.Field;
import java.lang.reflect.Member;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * What {@link Difference} needs to know of a class. Reflection finds it once.
 *
 * @param fields those that must come back: not transient, not ignored by Jackson's annotations, and not of the JDK
 * @param essence the nearest class, from this one upward, that has fields or methods of its own
 * @param isFunction whether the class is a lambda, a comparator or a function of the JDK's interfaces
 * @param isPlainCollection whether a library's collection offers nothing but its elements
 * @param isOrdered whether callers may rely on the order of a map or set
 */
record ClassFacts(
        List<Kept> fields,
        Class<?> essence,
        boolean hasEquals,
        boolean isFunction,
        boolean isPlainCollection,
        boolean isOrdered) {
    /** Collections that stand in for those of the JDK. Their fields hold elements, or the means to load them. */
    private static final List<String> PLAIN = List.of(
            "com.google.common.collect.Immutable",
            "com.google.common.collect.RegularImmutable",
            "com.google.common.collect.SingletonImmutable",
            "com.google.common.collect.Lists$",
            "com.google.common.collect.Maps$",
            "com.google.common.collect.Sets$",
            "com.google.common.collect.Collections2$",
            "com.google.protobuf.",
            "kotlin.collections.",
            "org.hibernate.collection.",
            "org.eclipse.persistence.indirection.");

    private static final ClassValue<ClassFacts> KNOWN = new ClassValue<>() {
        @Override
        protected ClassFacts computeValue(Class<?> type) {
            return new ClassFacts(
                    fields(type),
                    essence(type),
                    hasEquals(type),
                    isFunction(type),
                    isOfJdk(essence(type)) || PLAIN.stream().anyMatch(type.getName()::startsWith),
                    isOrdered(type));
        }
    };

    static ClassFacts of(Object value) {
        return KNOWN.get(value.getClass());
    }

    static boolean isOfJdk(Class<?> type) {
        return type.getName().startsWith("java.");
    }

    private static List<Kept> fields(Class<?> of) {
        // An inner class of a collection refers to its maker even if it never uses it.
        boolean skipsSynthetic = Collection.class.isAssignableFrom(of) || Map.class.isAssignableFrom(of);
        List<Kept> fields = new ArrayList<>();
        for (Class<?> type = of; !isOfJdk(type); type = type.getSuperclass()) {
            for (Field field : type.getDeclaredFields()) {
                if ((field.getModifiers() & (Modifier.STATIC | Modifier.TRANSIENT)) == 0
                        && !(skipsSynthetic && field.isSynthetic())
                        && field.trySetAccessible()) {
                    IgnoredProperties.kept(of, field).ifPresent(fields::add);
                }
            }
        }
        return fields;
    }

    private static Class<?> essence(Class<?> type) {
        boolean addsNothing = !isOfJdk(type)
                && Arrays.stream(type.getDeclaredFields()).allMatch(ClassFacts::isIncidental)
                && Arrays.stream(type.getDeclaredMethods()).allMatch(ClassFacts::isIncidental);
        return addsNothing ? essence(type.getSuperclass()) : type;
    }

    private static boolean isIncidental(Member member) {
        return member.isSynthetic() || Modifier.isStatic(member.getModifiers());
    }

    private static boolean hasEquals(Class<?> type) {
        try {
            return type.getMethod("equals", Object.class).getDeclaringClass() != Object.class;
        } catch (NoSuchMethodException e) {
            return false;
        }
    }

    private static boolean isFunction(Class<?> type) {
        return type.isHidden()
                || Comparator.class.isAssignableFrom(type)
                || Arrays.stream(type.getInterfaces())
                        .anyMatch(any -> any.getPackageName().equals("java.util.function"));
    }

    private static boolean isOrdered(Class<?> type) {
        return type != Object.class
                && (Stream.of("Linked", "Tree", "SkipList", "EnumMap", "EnumSet")
                                .anyMatch(type.getName()::contains)
                        || isOrdered(type.getSuperclass()));
    }
}
