/** {@code torc cache}: sets a cache's policy for all Java clients. */
@NullMarked
package dev.torc.app.cache;

import org.jspecify.annotations.NullMarked;
