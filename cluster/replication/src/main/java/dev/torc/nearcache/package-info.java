/** What has changed since a position: clients that cache keys ask for it after a broken link. */
@NullMarked
package dev.torc.nearcache;

import org.jspecify.annotations.NullMarked;
