/** Estimates what compression would save on a running Torc or Redis, from a random sample of its keys. */
@NullMarked
package dev.torc.savings;

import org.jspecify.annotations.NullMarked;
