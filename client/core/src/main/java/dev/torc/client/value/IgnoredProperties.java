package dev.torc.client.value;

import com.fasterxml.jackson.annotation.JacksonAnnotation;
import com.fasterxml.jackson.annotation.JsonAutoDetect;
import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonIgnoreType;
import com.fasterxml.jackson.annotation.JsonIncludeProperties;
import com.fasterxml.jackson.annotation.JsonProperty;
import java.lang.annotation.Annotation;
import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The properties that Jackson's annotations keep out of JSON. Nobody may touch their values: a lazy collection would
 * load itself, or throw.
 *
 * @param included if not null, all other names are ignored too
 */
record IgnoredProperties(List<String> names, @Nullable List<String> included) {
    static final IgnoredProperties NONE = new IgnoredProperties(List.of(), null);

    /**
     * A field that no annotation ignores.
     *
     * @param name in JSON
     * @param inValue what the field's annotations ignore in its value, or in the elements of that
     * @param isHidden whether JSON lacks it after all, unless the codec writes all fields
     */
    record Kept(Field field, String name, IgnoredProperties inValue, boolean isHidden) {}

    boolean has(String name) {
        return names.contains(name) || (included != null && !included.contains(name));
    }

    /** Returns nothing if the field is ignored in objects of this class. */
    static Optional<Kept> kept(Class<?> owner, Field field) {
        List<Class<?>> types = withParents(owner);
        List<AnnotatedElement> members = new ArrayList<>(List.of(field));
        types.stream()
                .flatMap(type -> Arrays.stream(type.getDeclaredMethods()))
                .filter(method -> isAccessor(method, field))
                .forEach(members::add);
        Optional<JsonProperty> property = first(members, JsonProperty.class);
        String name = property.map(JsonProperty::value)
                .filter(given -> !given.isEmpty())
                .orElse(field.getName());
        boolean isIgnored = of(types).has(name)
                || first(members, JsonIgnore.class).filter(JsonIgnore::value).isPresent()
                || property.filter(it -> it.access() == JsonProperty.Access.WRITE_ONLY)
                        .isPresent()
                || first(withParents(field.getType()), JsonIgnoreType.class)
                        .filter(JsonIgnoreType::value)
                        .isPresent();
        return isIgnored ? Optional.empty() : Optional.of(new Kept(field, name, of(members), isHidden(field, types)));
    }

    /** Returns whether a field is not public, and neither a getter nor an annotation can show it to Jackson. */
    private static boolean isHidden(Field field, List<Class<?>> types) {
        List<Field> fields = types.stream()
                .flatMap(type -> Arrays.stream(type.getDeclaredFields()))
                .toList();
        boolean hasGetter = types.stream()
                .flatMap(type -> Arrays.stream(type.getDeclaredMethods()))
                .filter(method -> method.getParameterCount() == 0)
                .anyMatch(method -> isAccessor(method, field)
                        || (mayShow(method, field) && fields.stream().noneMatch(other -> isAccessor(method, other))));
        return !hasGetter
                && !Modifier.isPublic(field.getModifiers())
                && !field.getDeclaringClass().isRecord()
                && !isAnnotated(field)
                && first(types, JsonAutoDetect.class).isEmpty();
    }

    /** A getter may have another name than its field. */
    private static boolean mayShow(Method method, Field field) {
        Class<?> result = method.getReturnType();
        return (method.getName().startsWith("get") || isAnnotated(method))
                && (result.isAssignableFrom(field.getType()) || field.getType().isAssignableFrom(result));
    }

    private static boolean isAnnotated(AnnotatedElement member) {
        return Arrays.stream(member.getAnnotations())
                .anyMatch(any -> any.annotationType().isAnnotationPresent(JacksonAnnotation.class));
    }

    private static IgnoredProperties of(List<? extends AnnotatedElement> places) {
        return new IgnoredProperties(
                first(places, JsonIgnoreProperties.class)
                        .filter(it -> !(it.allowGetters() && it.allowSetters()))
                        .map(it -> List.of(it.value()))
                        .orElse(List.of()),
                first(places, JsonIncludeProperties.class)
                        .map(it -> List.of(it.value()))
                        .orElse(null));
    }

    private static boolean isAccessor(Method method, Field field) {
        List<String> prefixes = switch (method.getParameterCount()) {
            case 0 -> List.of("get", "is");
            case 1 -> List.of("set");
            default -> List.of();
        };
        return prefixes.stream().anyMatch(prefix -> method.getName().equalsIgnoreCase(prefix + field.getName()));
    }

    private static <A extends Annotation> Optional<A> first(List<? extends AnnotatedElement> places, Class<A> kind) {
        return places.stream()
                .map(place -> place.getDeclaredAnnotation(kind))
                .filter(Objects::nonNull)
                .findFirst();
    }

    /** Returns a class, its interfaces and its superclasses, without those of the JDK. */
    private static List<Class<?>> withParents(Class<?> type) {
        List<Class<?>> types = new ArrayList<>();
        if (!ClassFacts.isOfJdk(type)) {
            types.add(type);
            Stream.concat(Arrays.stream(type.getInterfaces()), Stream.ofNullable(type.getSuperclass()))
                    .forEach(parent -> types.addAll(withParents(parent)));
        }
        return types;
    }
}
