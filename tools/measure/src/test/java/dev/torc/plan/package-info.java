/** Tests of the sizes of clusters. */
@NullMarked
package dev.torc.plan;

import org.jspecify.annotations.NullMarked;
