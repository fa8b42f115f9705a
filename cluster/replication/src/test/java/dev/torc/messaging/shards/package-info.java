/** Tests of the links between shards. */
@NullMarked
package dev.torc.messaging.shards;

import org.jspecify.annotations.NullMarked;
