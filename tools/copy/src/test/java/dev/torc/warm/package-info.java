/** Tests of filling a cache from another one. */
@NullMarked
package dev.torc.warm;

import org.jspecify.annotations.NullMarked;
