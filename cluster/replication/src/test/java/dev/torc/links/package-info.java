/** Tests of what goes over the link. */
@NullMarked
package dev.torc.links;

import org.jspecify.annotations.NullMarked;
