/** INFO. A class writes one section or a few, with Redis 7.0's field names in Redis's order. */
@NullMarked
package dev.torc.commands.feature.server.info;

import org.jspecify.annotations.NullMarked;
