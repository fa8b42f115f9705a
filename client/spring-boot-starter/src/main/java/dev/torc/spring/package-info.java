/**
 * Spring's caching annotations on Torc. The starter provides a {@code CacheManager}; {@code @EnableCaching} and
 * {@code @Cacheable} do the rest.
 *
 * <p>{@code @Cacheable(sync = true)} loads a value once across all processes. {@code @CacheEvict(allEntries = true)}
 * takes constant time. {@link dev.torc.spring.CacheTags} and {@link dev.torc.spring.InvalidateTags} invalidate by tag.
 */
@NullMarked
package dev.torc.spring;

import org.jspecify.annotations.NullMarked;
