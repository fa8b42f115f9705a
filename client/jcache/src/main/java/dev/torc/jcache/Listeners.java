package dev.torc.jcache;

import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import javax.cache.configuration.CacheEntryListenerConfiguration;
import javax.cache.event.CacheEntryCreatedListener;
import javax.cache.event.CacheEntryEvent;
import javax.cache.event.CacheEntryEventFilter;
import javax.cache.event.CacheEntryExpiredListener;
import javax.cache.event.CacheEntryListener;
import javax.cache.event.CacheEntryListenerException;
import javax.cache.event.CacheEntryRemovedListener;
import javax.cache.event.CacheEntryUpdatedListener;
import javax.cache.event.EventType;
import org.jspecify.annotations.Nullable;

/** The listeners of a cache in this process. */
final class Listeners<K, V> {
    private record Registered<K, V>(
            CacheEntryListenerConfiguration<K, V> configuration,
            CacheEntryListener<? super K, ? super V> listener,
            @Nullable CacheEntryEventFilter<? super K, ? super V> filter) {}

    private final List<Registered<K, V>> registered = new CopyOnWriteArrayList<>();
    private final ListenerThread thread;

    Listeners(ListenerThread thread) {
        this.thread = thread;
    }

    boolean isEmpty() {
        return registered.isEmpty();
    }

    void add(CacheEntryListenerConfiguration<K, V> configuration) {
        registered.add(new Registered<>(
                configuration,
                configuration.getCacheEntryListenerFactory().create(),
                Customizations.create(configuration.getCacheEntryEventFilterFactory())));
    }

    void remove(CacheEntryListenerConfiguration<K, V> configuration) {
        List<Registered<K, V>> leaving = registered.stream()
                .filter(one -> one.configuration().equals(configuration))
                .toList();
        registered.removeAll(leaving);
        leaving.forEach(Listeners::close);
    }

    void close() {
        registered.forEach(Listeners::close);
        registered.clear();
    }

    private static void close(Registered<?, ?> one) {
        Customizations.close(one.listener());
        Customizations.close(one.filter());
    }

    /** Tells all listeners of an event. Exceptions of synchronous listeners reach the caller. */
    void tell(Event<K, V> event) {
        for (Registered<K, V> one : registered) {
            if (one.configuration().isSynchronous()) {
                tell(one, event);
            } else {
                thread.run(() -> tellInBackground(one, event));
            }
        }
    }

    private static <K, V> void tellInBackground(Registered<K, V> one, Event<K, V> event) {
        try {
            tell(one, event);
        } catch (RuntimeException e) {
            System.getLogger(Listeners.class.getName())
                    .log(System.Logger.Level.WARNING, "A cache's listener failed", e);
        }
    }

    private static <K, V> void tell(Registered<K, V> one, Event<K, V> event) {
        try {
            if (one.filter() == null || one.filter().evaluate(event)) {
                call(one.listener(), event);
            }
        } catch (RuntimeException e) {
            throw e instanceof CacheEntryListenerException
                    ? e
                    : new CacheEntryListenerException("A listener failed: " + e, e);
        }
    }

    @SuppressWarnings("unchecked") // A listener of the keys' and values' supertypes takes these events too.
    private static <K, V> void call(CacheEntryListener<? super K, ? super V> listener, Event<K, V> event) {
        List<CacheEntryEvent<? extends K, ? extends V>> events = List.of(event);
        EventType type = event.getEventType();
        if (type == EventType.CREATED && listener instanceof CacheEntryCreatedListener<?, ?> created) {
            ((CacheEntryCreatedListener<K, V>) created).onCreated(events);
        } else if (type == EventType.UPDATED && listener instanceof CacheEntryUpdatedListener<?, ?> updated) {
            ((CacheEntryUpdatedListener<K, V>) updated).onUpdated(events);
        } else if (type == EventType.REMOVED && listener instanceof CacheEntryRemovedListener<?, ?> removed) {
            ((CacheEntryRemovedListener<K, V>) removed).onRemoved(events);
        } else if (type == EventType.EXPIRED && listener instanceof CacheEntryExpiredListener<?, ?> expired) {
            ((CacheEntryExpiredListener<K, V>) expired).onExpired(events);
        }
    }
}
