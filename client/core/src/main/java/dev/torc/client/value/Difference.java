package dev.torc.client.value;

import dev.torc.client.value.IgnoredProperties.Kept;
import java.lang.reflect.Field;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Deque;
import java.util.IdentityHashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Finds what a value has lost by a codec. It also compares what {@code equals} ignores: arrays, the order and the
 * {@link Behaviour} of collections, classes, and objects without their own {@code equals}. Transient fields and
 * {@link IgnoredProperties} may be lost.
 *
 * <p>A class whose own {@code equals} finds no difference may lose data, such as a cached hash code. Below such an
 * object the comparison is <em>lenient</em>: it only looks for lost behaviour. It then does not look into a field that
 * JSON has not read, which may hold a lazy collection. Otherwise it does, but goes by {@link Laziness} there.
 */
final class Difference {
    private static final int TEXT_MAX = 100;
    private static final Behaviour PLAIN = Behaviour.of(List.of());

    /** What each object was compared with. Objects may refer to each other in a circle. */
    private final IdentityHashMap<Object, Object> compared = new IdentityHashMap<>();

    /** The steps from the root to the difference, added on the way back. */
    private final Deque<String> path = new ArrayDeque<>();

    private final boolean writesAllFields;

    /** What the field that led here ignores in its value. */
    private IgnoredProperties ignored = IgnoredProperties.NONE;

    /** Whether a field that JSON has not read led here. */
    private boolean isUnread;

    private String found = "";

    private Difference(boolean writesAllFields) {
        this.writesAllFields = writesAllFields;
    }

    /**
     * Describes the first difference between two values, or returns null if there is none.
     *
     * @param writesAllFields whether the codec also writes fields that have no getter
     */
    static @Nullable String of(@Nullable Object was, @Nullable Object is, boolean writesAllFields) {
        Difference difference = new Difference(writesAllFields);
        if (!difference.differ(was, is, false)) {
            return null;
        }
        String at = String.join("", difference.path);
        return (at.isEmpty() ? "it" : at.startsWith(".") ? at.substring(1) : at) + difference.found;
    }

    @SuppressWarnings("ReferenceEquality") // Saves looking into what is the same object.
    private boolean differ(@Nullable Object was, @Nullable Object is, boolean lenient) {
        if (was == is || ((was instanceof String || was instanceof Number) && was.equals(is))) {
            return false;
        }
        Laziness laziness = isUnread && was != null ? Laziness.of(was, is) : Laziness.LOADED;
        if (laziness != Laziness.LOADED) {
            return (laziness == Laziness.UNKNOWN && !lenient)
                    && report(shorten(was), shorten(is) + " (a lazy collection needs @JsonIgnore)");
        }
        if (was == null || is == null) {
            return (!lenient || (was != null && hasBehaviour(was))) && report(shorten(was), shorten(is));
        }
        if (compared.put(was, is) == is) {
            return false;
        }
        return (was instanceof Map<?, ?> && is instanceof Map<?, ?>)
                        || (was instanceof Collection<?> && is instanceof Collection<?>)
                ? collectionsDiffer(was, is, lenient)
                : objectsDiffer(was, is, lenient && !hasBehaviour(was));
    }

    private boolean differAt(Supplier<String> step, @Nullable Object was, @Nullable Object is, boolean lenient) {
        boolean differ = differ(was, is, lenient);
        if (differ) {
            path.addFirst(step.get());
        }
        return differ;
    }

    private static boolean hasBehaviour(Object value) {
        return value instanceof Map<?, ?> || value instanceof Collection<?>
                ? !Behaviour.of(SerialForm.unwrapped(value)).equals(PLAIN)
                : ClassFacts.of(value).isFunction();
    }

    private boolean objectsDiffer(Object was, Object is, boolean lenient) {
        if (was instanceof Optional<?> a && is instanceof Optional<?> b) {
            return differ(a.orElse(null), b.orElse(null), lenient);
        }
        if (was instanceof AtomicReference<?> a && is instanceof AtomicReference<?> b) {
            return differ(a.get(), b.get(), lenient);
        }
        if (was instanceof Map.Entry<?, ?> a && is instanceof Map.Entry<?, ?> b) {
            return differAt(() -> ".key", a.getKey(), b.getKey(), lenient)
                    || differAt(() -> ".value", a.getValue(), b.getValue(), lenient);
        }
        if (was instanceof Object[] a && is instanceof Object[] b && a.getClass() == b.getClass()) {
            return elementsDiffer(Arrays.asList(a), Arrays.asList(b), lenient);
        }
        boolean isEqual = !(was instanceof Record) && Objects.deepEquals(was, is);
        if (was.getClass().isArray() || isOfRuntime(was)) {
            return !isEqual && !lenient && !looksEqual(was, is) && report(shorten(was), shorten(is));
        }
        if (was.getClass() != is.getClass()) {
            boolean addsNothing = ClassFacts.of(was).essence() == is.getClass();
            return addsNothing
                    ? fieldsDiffer(is, was, is, lenient || isEqual)
                    : (isEqual || !lenient) && report(shorten(was), shorten(is));
        }
        if (was instanceof Throwable && !lenient && !looksEqual(was, is)) {
            return report(shorten(was), shorten(is));
        }
        return fieldsDiffer(was, was, is, lenient || isEqual);
    }

    /** Returns whether a value is of the JDK, also of its inner classes such as those that implement Path. */
    private static boolean isOfRuntime(Object value) {
        return ClassFacts.isOfJdk(value.getClass()) || value.getClass().getClassLoader() == null;
    }

    /** Compares by their text objects of the JDK that have no {@code equals}. */
    private static boolean looksEqual(Object was, Object is) {
        return was.getClass() == is.getClass()
                && (!ClassFacts.of(was).hasEquals() || was instanceof Throwable)
                && was.toString().equals(is.toString())
                && !(was instanceof Pattern a && is instanceof Pattern b && a.flags() != b.flags());
    }

    /** @param model has the fields that are compared */
    private boolean fieldsDiffer(Object model, Object was, Object is, boolean lenient) {
        IgnoredProperties here = ignored;
        boolean isUnreadHere = isUnread;
        for (Kept kept : ClassFacts.of(model).fields()) {
            if (here.has(kept.name())) {
                continue;
            }
            Field field = kept.field();
            ignored = kept.inValue();
            boolean isHidden = kept.isHidden() && !writesAllFields;
            isUnread |= isHidden;
            try {
                Object value = field.get(was);
                boolean isLeftAlone = lenient && isHidden && (value == null || !hasBehaviour(value));
                if (!isLeftAlone && differAt(() -> "." + field.getName(), value, field.get(is), lenient)) {
                    return true;
                }
            } catch (IllegalAccessException e) {
                throw new IllegalStateException(e);
            } finally {
                ignored = here;
                isUnread = isUnreadHere;
            }
        }
        return false;
    }

    private boolean collectionsDiffer(Object was, Object is, boolean lenient) {
        Object inner = SerialForm.unwrapped(was);
        Object innerNow = SerialForm.unwrapped(is);
        Behaviour before = Behaviour.of(inner);
        // JSON's own maps keep the order of insertion, and to ask one costs microseconds.
        Behaviour after =
                innerNow.getClass() == LinkedHashMap.class && before.equals(PLAIN) ? PLAIN : Behaviour.of(innerNow);
        if (before.needsItsOwnKeys()) {
            return report(before.kind(), "one with copies of its keys");
        }
        if (!before.kind().equals(after.kind())) {
            return report(before.kind(), after.kind());
        }
        if (differAt(() -> ".comparator", before.comparator(), after.comparator(), false)) {
            return true;
        }
        if (!ClassFacts.of(inner).isPlainCollection()) {
            if (inner.getClass() != innerNow.getClass()) {
                return report(
                        "a " + inner.getClass().getName(),
                        "a " + innerNow.getClass().getName());
            }
            if (fieldsDiffer(inner, inner, innerNow, false)) {
                return true;
            }
        }
        if (was instanceof Map<?, ?> a && is instanceof Map<?, ?> b) {
            return elementsDiffer(
                    a.entrySet(), ClassFacts.of(inner).isOrdered() ? b.entrySet() : alike(a.keySet(), b), lenient);
        }
        if (was instanceof Set<?> a && !ClassFacts.of(inner).isOrdered()) {
            Map<Object, Object> elements = new LinkedHashMap<>();
            ((Collection<?>) is).forEach(element -> elements.put(element, element));
            return elementsDiffer(
                    a, alike(a, elements).stream().map(Map.Entry::getKey).toList(), lenient);
        }
        return elementsDiffer((Collection<?>) was, (Collection<?>) is, lenient);
    }

    /** Returns a map's entries in the order of these keys. Keys that it lacks get the other entries, in their order. */
    private static List<Map.Entry<?, ?>> alike(Set<?> keys, Map<?, ?> map) {
        Map<Object, Map.Entry<?, ?>> rest = new LinkedHashMap<>();
        map.entrySet().forEach(entry -> rest.put(entry.getKey(), entry));
        List<Map.Entry<?, ?>> entries = new ArrayList<>();
        keys.forEach(key -> entries.add(rest.remove(key)));
        Iterator<Map.Entry<?, ?>> others = rest.values().iterator();
        entries.replaceAll(entry -> entry == null && others.hasNext() ? others.next() : entry);
        entries.removeIf(Objects::isNull);
        others.forEachRemaining(entries::add);
        return entries;
    }

    private boolean elementsDiffer(Collection<?> was, Collection<?> is, boolean lenient) {
        if (was.size() != is.size() && !lenient) {
            return report(shorten(was), shorten(is));
        }
        Iterator<?> others = is.iterator();
        int count = 0;
        for (Object element : was) {
            int index = count++;
            Supplier<String> step =
                    () -> "[" + (element instanceof Map.Entry<?, ?> entry ? shorten(entry.getKey()) : index) + "]";
            if (differAt(step, element, others.hasNext() ? others.next() : null, lenient)) {
                return true;
            }
        }
        return false;
    }

    private boolean report(String was, String is) {
        found = " was " + was + ", and comes back as " + is;
        return true;
    }

    private String shorten(@Nullable Object value) {
        if (value == null) {
            return "null";
        }
        if (isUnread && (!isOfRuntime(value) || value instanceof Collection<?> || value instanceof Map<?, ?>)) {
            return "a " + value.getClass().getName(); // its text may show a lazy collection
        }
        String text = String.valueOf(value);
        String type = value instanceof String ? "" : value.getClass().getSimpleName() + " ";
        return type + (text.length() > TEXT_MAX ? text.substring(0, TEXT_MAX) + "…" : text);
    }
}
