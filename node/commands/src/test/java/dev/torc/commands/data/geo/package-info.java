/** Places, beside redis-server. */
@NullMarked
package dev.torc.commands.data.geo;

import org.jspecify.annotations.NullMarked;
