/**
 * What FT.CREATE defines, and what all parts of search share: its errors and its time limit.
 *
 * <p>In all of search, a {@code String} has one character for each byte (Latin-1), so keys and values are binary-safe,
 * and compare as Redis compares them.
 */
@NullMarked
package dev.torc.search.schema;

import org.jspecify.annotations.NullMarked;
