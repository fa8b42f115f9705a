/** Commands for caches: tags, invalidation, and leases, so that one client loads a missing value instead of many. */
@NullMarked
package dev.torc.commands.feature.caching;

import org.jspecify.annotations.NullMarked;
