/**
 * Commands for caches: tags, invalidation, and load leases. A load lease prevents a cache stampede: one client loads a
 * missing value instead of many.
 */
@NullMarked
package dev.torc.commands.feature.caching;

import org.jspecify.annotations.NullMarked;
