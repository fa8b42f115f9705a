package dev.torc.client.value;

import com.fasterxml.jackson.annotation.JsonTypeInfo;
import java.lang.reflect.Modifier;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import tools.jackson.databind.DatabindContext;
import tools.jackson.databind.DefaultTyping;
import tools.jackson.databind.JavaType;
import tools.jackson.databind.jsontype.NamedType;
import tools.jackson.databind.jsontype.PolymorphicTypeValidator;
import tools.jackson.databind.jsontype.TypeIdResolver;
import tools.jackson.databind.jsontype.impl.ClassNameIdResolver;
import tools.jackson.databind.jsontype.impl.DefaultTypeResolverBuilder;

/**
 * Writes the name of each value's class. Some collections can only be created by another object, for example a
 * {@code subList} or a {@code keySet}. They get the name of a collection with the same elements. {@link Difference}
 * notices if that is not enough.
 */
final class ClassNames extends DefaultTypeResolverBuilder {
    private static final long serialVersionUID = 1;

    private final AllowedClasses allowed;

    ClassNames(AllowedClasses allowed) {
        super(allowed, DefaultTyping.NON_FINAL, JsonTypeInfo.As.PROPERTY);
        this.allowed = allowed;
    }

    @Override
    protected TypeIdResolver idResolver(
            DatabindContext context,
            JavaType baseType,
            PolymorphicTypeValidator validator,
            Collection<NamedType> subtypes,
            boolean forWriting,
            boolean forReading) {
        return new Names(baseType, subtypes, allowed);
    }

    private static final class Names extends ClassNameIdResolver {
        private static final long serialVersionUID = 1;

        private final AllowedClasses allowed;

        Names(JavaType baseType, Collection<NamedType> subtypes, AllowedClasses allowed) {
            super(baseType, subtypes, allowed);
            this.allowed = allowed;
        }

        @Override
        protected String _idFrom(DatabindContext context, Object value, Class<?> type) {
            Class<?> equal = type;
            if (value instanceof Collection<?> || value instanceof Map<?, ?>) {
                equal = equal(value, type);
            } else if (value instanceof Map.Entry<?, ?>) {
                equal = Map.Entry.class;
            }
            return equal == type ? super._idFrom(context, value, type) : equal.getName();
        }

        private Class<?> equal(Object value, Class<?> type) {
            boolean isSorted = value instanceof SortedMap<?, ?> || value instanceof SortedSet<?>;
            if (isSorted && type.getName().startsWith("java.util.Collections$")) {
                return value instanceof Map<?, ?> ? TreeMap.class : TreeSet.class; // Jackson would make an unsorted one
            }
            // Callers may cast to a subclass that has a name, also if it adds nothing.
            boolean isNamedSubclass = !ClassFacts.isOfJdk(type)
                    && !type.isAnonymousClass()
                    && ClassFacts.isOfJdk(ClassFacts.of(value).essence());
            if (value instanceof EnumSet<?> || value instanceof EnumMap<?, ?> || isNamedSubclass || canBeMade(type)) {
                return type;
            }
            if (value instanceof Map<?, ?>) {
                return value instanceof SortedMap<?, ?> ? TreeMap.class : LinkedHashMap.class;
            }
            if (value instanceof Set<?>) {
                return value instanceof SortedSet<?> ? TreeSet.class : LinkedHashSet.class;
            }
            return value instanceof Queue<?> && !(value instanceof List<?>) ? ArrayDeque.class : ArrayList.class;
        }

        private boolean canBeMade(Class<?> type) {
            String name = type.getName();
            if (name.startsWith("java.util.ImmutableCollections$")
                    || name.startsWith("java.util.Collections$") && !name.endsWith("CopiesList")
                    || name.equals("java.util.Arrays$ArrayList")) {
                return true; // Jackson knows these.
            }
            try {
                return allowed.isAllowed(name)
                        && Modifier.isPublic(type.getConstructor().getModifiers());
            } catch (NoSuchMethodException e) {
                return false;
            }
        }
    }
}
