package dev.torc.acceptance.sharing;

import java.lang.invoke.VarHandle;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.Arrays;
import java.util.IdentityHashMap;
import java.util.Map;

/** Where this JVM has put fields and elements within their objects. For one thread. */
final class Layout {
    /**
     * @param holder the class that has a static field
     * @param isConstant whether compiled code has the value, and does not read it
     */
    record Member(Class<?> holder, String name, long offset, boolean isConstant) {}

    record Elements(long base, long scale) {}

    private final Map<Object, Member> members = new IdentityHashMap<>();
    private final Map<Class<?>, Elements> arrays = new IdentityHashMap<>();

    /** Returns the field of a {@code VarHandle}, or of a constant such as {@code java.util.HashMap.size}. */
    Member member(Object site) {
        return members.computeIfAbsent(site, Layout::find);
    }

    Elements elements(Object array) {
        return arrays.computeIfAbsent(
                array.getClass(), type -> new Elements(ask("arrayBaseOffset", type), ask("arrayIndexScale", type)));
    }

    private static Member find(Object site) {
        if (site instanceof VarHandle handle) {
            return find(
                    handle.coordinateTypes().getFirst(),
                    handle.describeConstable().orElseThrow().constantName());
        }
        String text = (String) site;
        int dot = text.lastIndexOf('.');
        try {
            return find(
                    Class.forName(text.substring(0, dot), false, Layout.class.getClassLoader()),
                    text.substring(dot + 1));
        } catch (ClassNotFoundException e) {
            throw new IllegalStateException(e);
        }
    }

    private static Member find(Class<?> owner, String name) {
        for (Class<?> type = owner; type != null; type = type.getSuperclass()) {
            for (Field field : type.getDeclaredFields()) {
                if (field.getName().equals(name)) {
                    boolean isStatic = Modifier.isStatic(field.getModifiers());
                    return new Member(
                            type,
                            nameOf(type) + "." + name,
                            ask(isStatic ? "staticFieldOffset" : "objectFieldOffset", field),
                            isStatic && Modifier.isFinal(field.getModifiers()));
                }
            }
        }
        if (Arrays.stream(owner.getFields()).noneMatch(field -> field.getName().equals(name))) {
            throw new IllegalStateException(owner + " has no field " + name);
        }
        return new Member(owner, name, 0, true); // a constant of an interface
    }

    static String nameOf(Class<?> type) {
        return type.getName().substring(type.getName().lastIndexOf('.') + 1);
    }

    private static long ask(String question, Object about) {
        try {
            Class<?> type = Class.forName("jdk.internal.misc.Unsafe");
            Object unsafe = type.getMethod("getUnsafe").invoke(null);
            return ((Number) type.getMethod(question, about.getClass()).invoke(unsafe, about)).longValue();
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException(e);
        }
    }
}
