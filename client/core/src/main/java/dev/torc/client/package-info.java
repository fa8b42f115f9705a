/**
 * A distributed loading cache for Java 17 and newer.
 *
 * <pre>{@code
 * var torc = Torc.connect("redis://localhost:7000");
 * var users = torc.cache("users", User.class).expireAfterWrite(ofMinutes(10)).nearCache(10_000)
 *         .build(id -> database.user(id));
 * User ann = users.get("42");
 * users.invalidateTag("team:7");
 * }</pre>
 *
 * <p>Reading order: {@link dev.torc.client.Torc} (a connection), {@link dev.torc.client.CacheBuilder} (options),
 * {@link dev.torc.client.Cache} (operations and guarantees), {@link dev.torc.client.error} (exceptions). The packages
 * below this one are its parts.
 */
@NullMarked
package dev.torc.client;

import org.jspecify.annotations.NullMarked;
