package dev.torc.client.value;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.ObjectOutputStream;
import java.io.UncheckedIOException;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Finds out what the JDK's collections tell by no method, and hide from reflection. Their serialised form is part of
 * their specification, so this stream writes that of one object, with null for each object that it refers to. Nothing
 * is ever deserialised.
 */
final class SerialForm extends ObjectOutputStream {
    private static final Pattern WRAPPER = Pattern.compile(
            "java\\.util\\.Collections\\$(Unmodifiable|Synchronized|Checked|SetFromMap|SequencedSetFromMap)(?!.*List).*");

    private static final Pattern LIST_WRAPPER =
            Pattern.compile("java\\.util\\.Collections\\$(Unmodifiable|Synchronized|Checked).*List");

    /** A {@code HashMap}'s two sizes, its nulls and its end mark, then the field {@code accessOrder} as true. */
    private static final Pattern ACCESS_ORDER = Pattern.compile("(?s)w\\x08.{8}p*+x\\x01");

    private final ByteArrayOutputStream bytes;
    private boolean hasRoot;
    private @Nullable Object firstCollection;

    private SerialForm(ByteArrayOutputStream bytes) throws IOException {
        super(bytes);
        this.bytes = bytes;
        enableReplaceObject(true);
    }

    private static SerialForm of(Object root) {
        try (SerialForm form = new SerialForm(new ByteArrayOutputStream())) {
            form.writeObject(root);
            return form;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    protected @Nullable Object replaceObject(Object object) {
        if (!hasRoot) {
            hasRoot = true;
            return object;
        }
        if (firstCollection == null && (object instanceof Map<?, ?> || object instanceof Collection<?>)) {
            firstCollection = object;
        }
        return null;
    }

    /** Returns the map, set or queue inside the wrappers of {@code Collections}, or the argument if it is none. */
    static Object unwrapped(Object collection) {
        String name = collection.getClass().getName();
        Object inner = name.startsWith("java.util.Collections$")
                        && WRAPPER.matcher(name).matches()
                ? of(collection).firstCollection
                : null;
        return inner == null ? collection : unwrapped(inner);
    }

    /** Like {@link #unwrapped}, but also looks into the wrappers of lists, which costs some microseconds. */
    static Object withoutViews(Object collection) {
        Object inner =
                LIST_WRAPPER.matcher(collection.getClass().getName()).matches() ? of(collection).firstCollection : null;
        return inner == null ? unwrapped(collection) : withoutViews(inner);
    }

    static boolean hasAccessOrder(Object map) {
        return map instanceof LinkedHashMap<?, ?>
                && ACCESS_ORDER.matcher(of(map).bytes.toString(ISO_8859_1)).find();
    }
}
