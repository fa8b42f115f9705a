package dev.torc.jcache;

import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.NoSuchElementException;
import java.util.function.Consumer;
import javax.cache.Cache.Entry;
import org.jspecify.annotations.Nullable;

/** Reads a cache's entries, some at a time. */
final class EntryIterator<K, V> implements Iterator<Entry<K, V>> {
    private static final int READ_AHEAD = 64;

    private final TorcCache<K, V> cache;
    private final Entries<K, V> entries;
    private final Consumer<Entry<K, V>> returned;
    private final Iterator<K> keys;
    private Iterator<Entry<K, V>> ahead = List.<Entry<K, V>>of().iterator();
    private @Nullable K last;

    /** @param returned hears of each entry before the caller gets it */
    EntryIterator(TorcCache<K, V> cache, Entries<K, V> entries, Consumer<Entry<K, V>> returned) {
        this.cache = cache;
        this.entries = entries;
        this.returned = returned;
        this.keys = entries.keys();
    }

    @Override
    public boolean hasNext() {
        while (!ahead.hasNext() && keys.hasNext()) {
            List<K> next = new ArrayList<>();
            while (next.size() < READ_AHEAD && keys.hasNext()) {
                next.add(keys.next());
            }
            List<Entry<K, V>> found = new ArrayList<>();
            entries.readAll(next).forEach((key, value) -> found.add(new Pair<>(key, value)));
            ahead = found.iterator();
        }
        return ahead.hasNext();
    }

    @Override
    public Entry<K, V> next() {
        cache.checkOpen();
        if (!hasNext()) {
            throw new NoSuchElementException();
        }
        Entry<K, V> entry = ahead.next();
        returned.accept(entry);
        last = entry.getKey();
        return entry;
    }

    @Override
    public void remove() {
        if (last == null) {
            throw new IllegalStateException("There is no entry to remove: call next first");
        }
        cache.remove(last);
        last = null;
    }
}
