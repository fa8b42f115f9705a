package dev.torc.client.value;

import java.lang.reflect.Method;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Whether a value would load itself from a database if somebody looked at its elements. */
enum Laziness {
    /** The value is no collection, or has its elements in memory. */
    LOADED,
    /** The collection has no elements in memory, so a codec loses none. */
    NOT_LOADED,
    /** Only a look at the elements could tell. */
    UNKNOWN;

    /** The methods by which the collections of Hibernate and EclipseLink tell that they are loaded. */
    private static final List<String> QUESTIONS = List.of("wasInitialized", "isInstantiated");

    /** @param fresh what a new object has in the value's place */
    static Laziness of(Object value, @Nullable Object fresh) {
        if (!(value instanceof Collection<?> || value instanceof Map<?, ?>)) {
            return LOADED;
        }
        Object inner = SerialForm.withoutViews(value);
        if (ClassFacts.isOfJdk(inner.getClass())) {
            return LOADED;
        }
        for (Method method : inner.getClass().getMethods()) {
            if (QUESTIONS.contains(method.getName()) && method.getParameterCount() == 0) {
                try {
                    return Boolean.FALSE.equals(method.invoke(inner)) ? NOT_LOADED : LOADED;
                } catch (ReflectiveOperationException e) {
                    return UNKNOWN;
                }
            }
        }
        // A collection that an object makes for itself does not come from a database.
        boolean isOwn = fresh != null && SerialForm.withoutViews(fresh).getClass() == inner.getClass();
        return isOwn || ClassFacts.of(inner).isPlainCollection() ? LOADED : UNKNOWN;
    }
}
