/** {@code torc warm}: fills a cache from another server before clients use it. */
@NullMarked
package dev.torc.warm;

import org.jspecify.annotations.NullMarked;
