/**
 * JCache (JSR-107) on the Torc client. All processes that open a cache of the same name on the same servers share its
 * entries.
 *
 * <p>Reading order: {@link dev.torc.jcache.TorcCachingProvider} finds managers by address,
 * {@link dev.torc.jcache.TorcCacheManager} the caches, and {@link dev.torc.jcache.TorcCache} implements the operations.
 * Values are JSON with class names ({@link dev.torc.client.value.FieldJson}), because the specification lets a cache
 * hold objects of any class.
 *
 * <p><b>Atomic</b> operations ({@link dev.torc.jcache.Changes}) use compare-and-set with retries, so an entry processor
 * may run more than once.
 *
 * <p><b>Listeners</b> receive only their own process's changes, and no expiry events.
 */
@NullMarked
package dev.torc.jcache;

import org.jspecify.annotations.NullMarked;
