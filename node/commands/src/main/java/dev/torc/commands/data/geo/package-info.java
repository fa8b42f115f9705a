/**
 * Commands on places on the earth. Places are members of sorted sets whose scores are geohashes of 52 bits. Neighbours
 * mostly have similar scores, so an area is a few ranges of scores.
 */
@NullMarked
package dev.torc.commands.data.geo;

import org.jspecify.annotations.NullMarked;
