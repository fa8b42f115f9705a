/**
 * Geospatial commands. A location is a sorted set member scored by its 52-bit geohash, so an area maps to a few score
 * ranges.
 */
@NullMarked
package dev.torc.commands.data.geo;

import org.jspecify.annotations.NullMarked;
