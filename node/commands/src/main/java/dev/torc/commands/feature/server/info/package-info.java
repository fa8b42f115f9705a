/** INFO. A class writes one section or a few, with Redis's field names in its order. */
@NullMarked
package dev.torc.commands.feature.server.info;

import org.jspecify.annotations.NullMarked;
