package dev.torc.coordination;

import java.lang.reflect.Field;

/** ZooKeeper lets subclasses replace its parts, but has no accessors for what they need. */
final class ZooKeeperFields {
    private ZooKeeperFields() {}

    static <T> Object get(Class<T> type, String name, T owner) {
        try {
            return field(type, name).get(owner);
        } catch (ReflectiveOperationException e) {
            throw missing(type, name, e);
        }
    }

    static <T> void set(Class<T> type, String name, T owner, Object value) {
        try {
            field(type, name).set(owner, value);
        } catch (ReflectiveOperationException e) {
            throw missing(type, name, e);
        }
    }

    private static Field field(Class<?> type, String name) throws NoSuchFieldException {
        Field field = type.getDeclaredField(name);
        field.setAccessible(true);
        return field;
    }

    private static LinkageError missing(Class<?> type, String name, Exception cause) {
        return new LinkageError("this version of ZooKeeper has no " + type.getSimpleName() + "." + name, cause);
    }
}
