/**
 * Connects {@code dev.torc.search} to the server: the FT commands, their threads, and where indexes are defined.
 *
 * <p>{@code StoredIndexes} keeps the definitions, as metadata records or among a cluster's definitions. With the first
 * one it makes the {@code SearchState}, which has the indexes and their threads. Until then only {@code SearchGroup}
 * and {@code StoredIndexes} are loaded, so neither may name a class of {@code dev.torc.search}.
 */
@NullMarked
package dev.torc.commands.feature.search;

import org.jspecify.annotations.NullMarked;
